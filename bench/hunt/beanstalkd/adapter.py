"""Performs the queue workload on beanstalkd. A dequeue reserves a job and deletes it."""
import contextlib
import json
import socket
import sys
from typing import Any, BinaryIO


def ask(server: BinaryIO, command: str, *expected: str) -> list[str]:
    server.write(f"{command}\r\n".encode())
    server.flush()
    words = server.readline().decode().split()
    if not words or words[0] not in expected:
        raise OSError(f"the server responded {words}")
    return words


def perform(server: Any, f: str, value: Any) -> Any:
    if f == "enqueue":
        return ask(server, f"put 0 0 1 {len(str(value))}\r\n{value}", "INSERTED") and None
    job = ask(server, "reserve-with-timeout 0", "RESERVED", "TIMED_OUT")
    if job[0] == "TIMED_OUT":
        return None
    body = server.read(int(job[2]) + 2)[:-2].decode(errors="replace")
    with contextlib.suppress(OSError):  # the job may then come again, which total-queue allows
        ask(server, f"delete {job[1]}", "DELETED")
    return body


print(json.dumps({"type": "ready"}), flush=True)
for request in map(json.loads, sys.stdin):
    response = {"type": "fail"}
    try:
        with socket.create_connection((request["host"], request["port"]), 0.3) as link, link.makefile("rwb") as file:
            if request["f"] == "enqueue":  # a reserved job returns to the queue
                response = {"type": "info"}
            response = {"type": "ok", "value": perform(file, request["f"], request["value"])}
    except OSError as error:
        response["error"] = repr(error)
    print(json.dumps(response), flush=True)
