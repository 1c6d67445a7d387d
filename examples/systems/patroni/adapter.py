"""Performs the list-append and bank workloads as SQL transactions, at the level in the variable ISOLATION."""
import json
import os
import sys
from typing import Any

import pg8000.native  # type: ignore

APPEND = """INSERT INTO lists VALUES (:key, :items)
            ON CONFLICT (key) DO UPDATE SET items = lists.items || excluded.items"""
SET_BALANCE = "INSERT INTO accounts VALUES (:key, :balance) ON CONFLICT (key) DO UPDATE SET balance = :balance"
INITIAL_BALANCE = 100


def perform(db: Any, f: str, value: Any) -> Any:
    if f == "txn":
        for step in value:
            if step[0] == "append":
                db.run(APPEND, key=step[1], items=[step[2]])
            else:
                step[2] = [item for item, in db.run("SELECT unnest(items) FROM lists WHERE key = :key", key=step[1])]
        return value
    balances = dict(db.run("SELECT key, balance FROM accounts"))
    if f == "read":
        return balances
    source, target, amount = value
    if balances.get(source, INITIAL_BALANCE) < amount:
        return False
    for key, change in sorted([(source, -amount), (target, amount)]):
        db.run(SET_BALANCE, key=key, balance=balances.get(key, INITIAL_BALANCE) + change)
    return True


connections: dict[str, Any] = {}
print(json.dumps({"type": "ready"}), flush=True)
for request in map(json.loads, sys.stdin):
    host, committing = request["host"], False
    try:
        if host not in connections:
            connections[host] = pg8000.native.Connection("postgres", host, port=request["port"], ssl_context=False,
                                                         timeout=request["timeout"] / 2)
        connections[host].run(f"ROLLBACK; BEGIN ISOLATION LEVEL {os.environ['ISOLATION']} READ WRITE")
        result = perform(connections[host], request["f"], request["value"])
        committing = True
        connections[host].run("COMMIT")
        response = {"type": "ok", "value": result}
    except pg8000.native.DatabaseError as error:
        aborted = not committing or error.args[0]["C"] == "40001"  # serialization_failure
        response = {"type": "fail", "rejected": True} if aborted else {"type": "info"}
        response["error"] = error.args[0]["M"]
    except (pg8000.native.InterfaceError, OSError) as error:
        connections.pop(host, None)
        response = {"type": "info" if committing else "fail", "error": str(error)}
    print(json.dumps(response), flush=True)
