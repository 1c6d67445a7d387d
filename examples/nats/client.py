"""client.py create|publish|read SERVERS [CLIENT]: a JetStream client that speaks the NATS text protocol.

SERVERS is a comma-separated list of hostnames, and CLIENT is the index of this client. `create` creates a stream with a
replica on each server, `publish` adds numbers to it forever, and `read` reads each replica. The last two print the
history of a set.
"""
import json
import random
import socket
import sys
import time
from typing import Any, Iterator

STREAM = "numbers"
NO_SUCH_STREAM = 10059
Answer = dict[str, Any]


class Connection:
    """Each method raises OSError if the server is gone, or silent for a second."""

    def __init__(self, server: str) -> None:
        self.socket = socket.create_connection((server, 4222), timeout=1)
        self.input = self.socket.makefile("rb")
        self.inbox = f"inbox.{random.getrandbits(64)}"
        self.socket.sendall(f'CONNECT {{"verbose": false}}\r\nSUB {self.inbox}.* 1\r\n'.encode())

    def receive(self) -> tuple[str, bytes]:
        """Returns the subject and the body of the next message."""
        while (line := self.input.readline()).endswith(b"\n"):
            words = line.decode().split()
            if words[0] == "PING":
                self.socket.sendall(b"PONG\r\n")
            elif words[0] == "MSG" and (body := self.input.read(int(words[-1]) + 2)).endswith(b"\r\n"):
                return words[1], body[:-2]
        raise ConnectionResetError

    def ask(self, subject: str, body: object) -> Answer:
        text = json.dumps(body)
        self.socket.sendall(f"PUB {subject} {self.inbox}.answer {len(text)}\r\n{text}\r\n".encode())
        return dict(json.loads(self.receive()[1]))


def connections(servers: list[str]) -> Iterator[Connection]:
    """Yields new connections to random servers, forever."""
    while True:
        try:
            connection = Connection(random.choice(servers))
            with connection.socket, connection.input:
                yield connection
        except OSError:
            pass
        time.sleep(0.1)


def ask(connection: Connection, subject: str, body: object) -> Answer:
    try:
        return connection.ask(subject, body)
    except OSError as error:
        return {"error": {"description": str(error)}}


def record(kind: str, function: str, value: object) -> None:
    event = {"type": kind, "f": function, "value": value, **({"final?": True} if function == "read" else {})}
    sys.stdout.write(json.dumps(event) + "\n")
    sys.stdout.flush()


def create(servers: list[str]) -> None:
    stream = {"name": STREAM, "subjects": [STREAM], "storage": "file", "num_replicas": len(servers)}
    for connection in connections(servers):
        if "error" not in ask(connection, f"$JS.API.STREAM.CREATE.{STREAM}", stream):
            return


def publish(servers: list[str], client: int) -> None:
    number = client * 1_000_000
    for connection in connections(servers):
        is_acknowledged = True
        while is_acknowledged:
            number += 1
            record("invoke", "add", number)
            is_acknowledged = "error" not in ask(connection, STREAM, number)
            record("ok" if is_acknowledged else "info", "add", number)
            time.sleep(random.uniform(0, 0.5))


def read_replica(connection: Connection, unread: set[str]) -> list[int]:
    """Reads the replica that NATS chooses, and removes it from `unread`. Raises OSError on failure."""
    if connection.ask(f"$JS.API.STREAM.INFO.{STREAM}", {}).get("error", {}).get("err_code") == NO_SUCH_STREAM:
        print("NATS says that there is no such stream", flush=True)
        unread.clear()
        return []
    # A replica may lag, but once it has this new record, it must have every record acknowledged earlier.
    end = connection.inbox
    if "error" in connection.ask(STREAM, end):
        raise ConnectionError
    consumer = {"deliver_subject": f"records.{end}", "ack_policy": "none", "num_replicas": 1}
    replica = subject = ""
    while replica not in unread:
        answer = connection.ask(f"$JS.API.CONSUMER.CREATE.{STREAM}", {"stream_name": STREAM, "config": consumer})
        if "error" in answer:
            raise ConnectionError
        replica = answer["cluster"].get("leader") if "cluster" in answer else min(unread)  # a single server has none
        subject = str(consumer["deliver_subject"])
        consumer["deliver_subject"] = f"records.{random.getrandbits(64)}"
        time.sleep(0.1)
    connection.socket.sendall(f"SUB {subject} 2\r\n".encode())
    numbers = []
    while (value := json.loads(connection.receive()[1])) != end:
        if isinstance(value, int):
            numbers.append(value)
    print(f"{replica} has {len(numbers)} numbers", flush=True)
    unread.remove(replica)
    return numbers


def read(servers: list[str]) -> None:
    unread = set(servers)
    for connection in connections(servers):
        record("invoke", "read", None)
        try:
            record("ok", "read", read_replica(connection, unread))
        except OSError:
            record("fail", "read", None)
        if not unread:
            return


def main() -> None:
    action, servers = sys.argv[1], sys.argv[2].split(",")
    if action == "publish":
        publish(servers, int(sys.argv[3]))
    else:
        {"create": create, "read": read}[action](servers)


main()
