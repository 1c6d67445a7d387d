"""Registers in OVSDB. Every transaction writes, because only those are promised to be linearizable."""
import json
import socket
import sys
from typing import Any

connections: dict[str, socket.socket] = {}


def put(key: str, value: int) -> list[Any]:
    return [{"op": "delete", "table": "t", "where": [["k", "==", key]]},
            {"op": "insert", "table": "t", "row": {"k": key, "v": value}}]


def steps_of(f: str, key: str, value: Any) -> list[Any]:
    where = [["k", "==", key]]
    if f == "write":
        return put(key, value)
    if f == "read":
        return [{"op": "select", "table": "t", "where": where}, *put("tick", 0)]
    update = {"op": "update", "table": "t", "where": [*where, ["v", "==", value[0]]], "row": {"v": value[1]}}
    return [update, *put("tick", 0)]


def perform(f: str, key: str, value: Any, host: str, port: int, **_: Any) -> Any:
    if host not in connections:
        connections[host] = socket.create_connection((host, port), 0.8)
    call = {"id": 1, "method": "transact", "params": ["kv", *steps_of(f, key, value)]}
    connections[host].sendall(json.dumps(call).encode())
    reply = json.loads(connections[host].recv(65536))
    if reply["error"] or any(not step or "error" in step for step in reply["result"]):
        raise RuntimeError(reply)
    first = reply["result"][0]
    if f == "cas":
        return first["count"] == 1
    return first["rows"][0]["v"] if first.get("rows") else None


print(json.dumps({"type": "ready"}), flush=True)
for request in map(json.loads, sys.stdin):
    try:
        response = {"type": "ok", "value": perform(**request)}
    except Exception as error:
        response = {"type": "info" if connections.pop(request["host"], None) else "fail", "error": repr(error)}
    print(json.dumps(response), flush=True)
