"""Plays the part of Maelstrom: starts `faultline node` several times, routes their messages, and is their client."""
import json
import os
import selectors
import subprocess
import tempfile
import time
from typing import Callable

PATIENCE = 120  # seconds; only ends a test that would hang


class Cluster:
    def __init__(self, faultline: str, algorithm: str, size: int) -> None:
        self.names = [f"n{i}" for i in range(size)]
        self.cut_off: set[str] = set()  # these nodes lose all messages from and to other nodes
        self.lost = 0
        self.answers: list[dict] = []  # all messages to clients, in their order
        self.last_id = 0
        self.log = tempfile.TemporaryFile("a+")
        self.selector = selectors.DefaultSelector()
        self.unread = {name: b"" for name in self.names}
        self.unwritten = {name: b"" for name in self.names}
        self.nodes = {}
        for name in self.names:
            node = subprocess.Popen([faultline, "node", algorithm], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                    stderr=self.log)
            os.set_blocking(node.stdin.fileno(), False)  # a node may wait until its output is read
            self.selector.register(node.stdout, selectors.EVENT_READ, name)
            self.nodes[name] = node

    def __enter__(self) -> "Cluster":
        return self

    def __exit__(self, *_: object) -> None:
        """Ends the input of each node. The node must then end with 0."""
        for node in self.nodes.values():
            node.communicate()
        log = self.read_log()
        self.log.close()
        codes = [node.returncode for node in self.nodes.values()]
        if any(codes):
            raise AssertionError(f"the nodes ended with {codes}, and wrote:\n{log}")

    def read_log(self) -> str:
        """What the nodes have written to their standard error."""
        return os.pread(self.log.fileno(), 1 << 20, 0).decode(errors="replace")

    def write_line(self, node: str, line: bytes) -> None:
        self.unwritten[node] += line + b"\n"

    def send(self, node: str, body: dict, client: str = "c1") -> int:
        """Returns the msg_id of the request."""
        self.last_id += 1
        message = {"src": client, "dest": node, "body": body | {"msg_id": self.last_id}}
        self.write_line(node, json.dumps(message).encode())
        return self.last_id

    def route(self, sender: str, line: bytes) -> None:
        message = json.loads(line)
        if message["src"] != sender:
            raise AssertionError(f"{sender} wrote a message with another src: {message}")
        if message["dest"] not in self.nodes:
            self.answers.append(message)
        elif self.cut_off & {sender, message["dest"]}:
            self.lost += 1
        else:
            self.write_line(message["dest"], line)

    def exchange(self) -> None:
        """Writes what the nodes take, and routes what they have written. Waits a moment if there is nothing."""
        for name, node in self.nodes.items():
            if self.unwritten[name]:
                try:
                    self.unwritten[name] = self.unwritten[name][os.write(node.stdin.fileno(), self.unwritten[name]):]
                except BlockingIOError:
                    pass  # the pipe is full
        for key, _ in self.selector.select(0.02):
            part = os.read(key.fd, 1 << 16)
            if not part:
                raise AssertionError(f"{key.data} has ended before its input")
            *lines, self.unread[key.data] = (self.unread[key.data] + part).split(b"\n")
            for line in lines:
                self.route(key.data, line)

    def wait_until(self, is_done: Callable[[], object], what: str) -> None:
        end = time.monotonic() + PATIENCE
        while not is_done():
            if time.monotonic() > end:
                raise AssertionError(f"waited in vain for {what}; the last answers were {self.answers[-3:]}")
            self.exchange()

    def find_answer(self, msg_id: int) -> dict | None:
        return next((m for m in reversed(self.answers) if m["body"].get("in_reply_to") == msg_id), None)

    def wait_for_answer(self, msg_id: int) -> dict:
        """Returns the body of the answer, without in_reply_to."""
        self.wait_until(lambda: self.find_answer(msg_id), f"the answer to request {msg_id}")
        return {key: value for key, value in self.find_answer(msg_id)["body"].items() if key != "in_reply_to"}

    def ask(self, node: str, body: dict) -> dict:
        return self.wait_for_answer(self.send(node, body))

    def start(self) -> None:
        requests = [self.send(name, {"type": "init", "node_id": name, "node_ids": self.names}) for name in self.names]
        answers = [self.wait_for_answer(request) for request in requests]
        if answers != [{"type": "init_ok"}] * len(requests):
            raise AssertionError(f"the answers to init are {answers}")
