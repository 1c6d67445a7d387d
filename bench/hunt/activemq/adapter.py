"""Performs the queue workload over STOMP. A dequeue subscribes, and acknowledges one message."""
import contextlib
import json
import socket
import sys
from typing import Any


def send(link: socket.socket, command: str, *headers: str, body: str = "") -> None:
    link.sendall("\n".join([command, *headers, "", body + "\0"]).encode())


def receive(link: socket.socket, expected: str) -> tuple[dict[str, str], str]:
    data = b""
    while (end := (waiting := link.recv(1 << 16, socket.MSG_PEEK)).find(b"\0")) < 0:
        if not waiting:
            raise OSError("the server closed the connection")
        data += link.recv(len(waiting))
    head, _, body = (data + link.recv(end + 1))[:-1].decode(errors="replace").lstrip("\n").partition("\n\n")
    command, *headers = head.split("\n")
    if command != expected:
        raise OSError(f"the server responded {head}")
    return dict(header.split(":", 1) for header in headers), body


def perform(link: socket.socket, f: str, value: Any) -> Any:
    if f == "enqueue":
        send(link, "SEND", "destination:/queue/q", "persistent:true", "receipt:1", body=str(value))
        return receive(link, "RECEIPT") and None
    send(link, "SUBSCRIBE", "destination:/queue/q", "id:1", "ack:client-individual", "activemq.prefetchSize:1")
    try:
        headers, body = receive(link, "MESSAGE")
    except TimeoutError:  # STOMP cannot ask whether a queue is empty, so see whether the broker still responds
        send(link, "DISCONNECT", "receipt:1")
        return receive(link, "RECEIPT") and None
    with contextlib.suppress(OSError):  # the message may then come again, which total-queue allows
        send(link, "ACK", f"id:{headers['ack']}")
    return body


print(json.dumps({"type": "ready"}), flush=True)
for request in map(json.loads, sys.stdin):
    response = {"type": "fail"}
    try:
        with socket.create_connection((request["host"], request["port"]), 0.1) as link:
            send(link, "CONNECT", "accept-version:1.2", "host:localhost")
            receive(link, "CONNECTED")
            if request["f"] == "enqueue":  # a message that was not acknowledged returns to the queue
                response = {"type": "info"}
            response = {"type": "ok", "value": perform(link, request["f"], request["value"])}
    except OSError as error:
        response["error"] = repr(error)
    print(json.dumps(response), flush=True)
