"""A store for all workloads, and its adapter, for tests/machines/adapters.

line_store.py serve WORKLOAD BUG   listens on port 80, and applies one request per connection
line_store.py adapt                forwards each request to its server
"""
import json
import socket
import sys

BUG = sys.argv[-1]
values, lists, balances, holders = {}, {}, {}, {}


def apply(f, key, value, client):
    items = lists.setdefault(key, [])
    if f in ("write", "put"):
        values[key] = value
    elif f == "cas":
        return values.get(key) == value[0] and apply("write", key, value[1], client) is None
    elif f in ("add", "enqueue", "send"):
        items += [value] * (2 if BUG == "duplicates" else 1)
        return len(items) - 1
    elif f == "dequeue":
        return items.pop(0) if items else None
    elif f == "poll":
        return list(enumerate(items))[value:-1 if BUG == "loses" else None][:5]  # in batches
    elif f == "txn":
        return [[step, k, list(lists.get(k, [])) if step == "r" else apply("add", k, v, client)]
                for step, k, v in value]
    elif f == "transfer":
        source, target, amount = value
        if balances.get(source, 100) < amount and BUG != "overdraws":
            return False
        if BUG != "loses":
            balances[source] = balances.get(source, 100) - amount
            balances[target] = balances.get(target, 100) + amount * (2 if BUG == "duplicates" else 1)
        return True
    elif f == "acquire":
        if key in holders and BUG != "shares":
            return None
        holders[key] = client
        items.append(client)
        return 1 if BUG == "duplicates" else len(items)
    elif f == "release":
        return BUG == "shares" or holders.get(key) == client and bool(holders.pop(key))
    else:
        return values.get(key) if key else {"set": items, "counter": sum(items), "bank": balances}[sys.argv[2]]


def serve():
    listener = socket.create_server(("", 80))
    while True:
        connection, (client, _) = listener.accept()
        with connection:
            try:
                request = json.loads(connection.recv(65536))
                response = {"type": "ok", "value": apply(request["f"], request["key"], request["value"], client)}
                if BUG == "aborts" and request["f"] == "send":
                    response = {"type": "fail", "error": "aborted", "rejected": True}
                connection.sendall(json.dumps(response).encode())
            except (OSError, ValueError):
                pass


def adapt():
    print('{"type": "ready"}', flush=True)
    for line in sys.stdin:
        request = json.loads(line)
        print('{"process": 0, "type": "ok", "f": "on stderr"}', file=sys.stderr)
        try:
            with socket.create_connection((request["host"], request["port"])) as connection:
                connection.sendall(line.encode())
                response = json.load(connection.makefile())
        except (OSError, ValueError) as error:
            response = {"type": "info", "error": str(error)}
        print(json.dumps(response), flush=True)


serve() if sys.argv[1] == "serve" else adapt()
