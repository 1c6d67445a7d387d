#!/usr/bin/python3 -uS
"""A node for Maelstrom with a thread for each request. With the argument "racy", it makes ids without a lock.

It passes lin-kv on to the service. Logs and lists are only in its memory, so they are right only with one node.
"""
import json
import queue
import sys
import threading
import time
from typing import Any

Body = dict[str, Any]
lock, output = threading.Lock(), threading.Lock()
waiting: dict[int, "queue.Queue[Body]"] = {}
lists: dict[Any, list[int]] = {}
ids = 0


def send(source: str, to: str, body: Body) -> None:
    with output:
        sys.stdout.write(json.dumps({"src": source, "dest": to, "body": body}) + "\n")


def next_id() -> int:
    global ids
    mine = ids
    time.sleep(0.02)
    ids = mine + 1
    return mine


def ask_service(node: str, body: Body) -> Body:
    with lock:
        number = time.time_ns()
        waiting[number] = queue.Queue()
    send(node, "lin-kv", {**body, "msg_id": number})
    return waiting[number].get()


def execute(node: str, body: Body) -> Body:
    kind = body["type"]
    if kind == "echo":
        return {"echo": body["echo"]}
    if kind == "generate":
        return {"id": [node, next_id()]}
    if kind == "send":
        lists.setdefault(body["key"], []).append(body["msg"])
        return {"offset": len(lists[body["key"]]) - 1}
    if kind == "poll":
        return {"msgs": {key: list(enumerate(lists.get(key, [])))[at:] for key, at in body["offsets"].items()}}
    if kind == "list_committed_offsets":
        return {"offsets": {}}
    if kind == "txn":
        for step in body["txn"]:
            if step[0] == "r":
                step[2] = list(lists.get(step[1], []))
            else:
                lists.setdefault(step[1], []).append(step[2])
        return {"txn": body["txn"]}
    return {}


def serve(client: str, node: str, body: Body) -> None:
    sys.stderr.write(f"said {client}\n")
    if body["type"] in ("read", "write", "cas"):
        answer = ask_service(node, body)
    elif "racy" in sys.argv:
        answer = execute(node, body)
    else:
        with lock:
            answer = execute(node, body)
    send(node, client, {"type": body["type"] + "_ok", **answer, "in_reply_to": body["msg_id"]})


for line in sys.stdin:
    message = json.loads(line)
    if message["src"] != "lin-kv":
        threading.Thread(target=serve, args=(message["src"], message["dest"], message["body"])).start()
    elif message["body"]["in_reply_to"] in waiting:
        waiting[message["body"]["in_reply_to"]].put(message["body"])
