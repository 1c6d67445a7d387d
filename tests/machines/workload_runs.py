"""Runs of built-in workloads against the servers of tiny_store.py."""
import json
import pathlib
import re
import subprocess
import sys
import tempfile
from typing import Any

Json = dict[str, Any]
STORE = pathlib.Path(__file__).resolve().with_name("tiny_store.py")
FUNCTIONS = {"register": ["read", "write", "cas"], "key-value": ["get", "put", "append", "cas"], "set": ["add", "read"],
             "counter": ["add", "read"], "queue": ["enqueue", "dequeue"], "list-append": ["txn"]}


def template(function: str) -> Json:
    body: Json = {"f": function, "key": "{key}"}
    if function == "txn":
        return {"post": "/", "body": {"f": "txn", "key": "", "value": "{json steps}"}, "result": "/result/*",
                "append": ["push", "{json key}", "{json value}"], "read": ["read", "{json key}", None]}
    if function in ("read", "get", "dequeue"):
        return {"post": "/", "body": body, "result": "/result"}
    if function == "cas":
        return {"post": "/", "body": {**body, "value": ["{json old}", "{json new}"]}, "result": "/result"}
    return {"post": "/", "body": {**body, "value": "{json value}"}}


def store(mode: str = "correct", **more: Any) -> Json:
    return {"command": ["python3", "-S", str(STORE), mode], **more}


def workload(kind: str = "register", **more: Any) -> Json:
    http: Json = {"failed": [429], **{function: template(function) for function in FUNCTIONS[kind]}}
    return {"workload": kind, "to": "db:80", "count": 2, "think": "20ms", "timeout": "100ms",
            **({} if "resp" in more else {"http": http}), **more}


class Run:
    """The servers listen long before 1 s, when the clients start. The finale begins at 2.4 s."""

    def __init__(self, client: Json, faults: list[Json] | None = None, **servers: Json) -> None:
        scenario = {"machines": {**(servers or {"db": store()}), "c": {"start": "1s", **client}}, "until": "3s",
                    "network": {"latency": "1ms"}, "faults": faults or []}
        with tempfile.TemporaryDirectory() as logs:
            done = subprocess.run([sys.argv[1], "run", "-", "--json", "--logs", logs], input=json.dumps(scenario),
                                  capture_output=True, text=True, cwd=STORE.parent)
            assert done.returncode in (0, 1, 3), done.stdout + done.stderr
            text = "".join(file.read_text() for file in sorted(pathlib.Path(logs).iterdir()))
        self.events: list[Json] = [{**json.loads(line), "at": float(at)}
                                   for at, line in re.findall(r'^\W*([\d.]+)[^{\n]*(\{"process.*)', text, re.M)]
        self.done = [json.loads(line) for line in re.findall(r"did (.*)", text)]
        self.report = json.loads(done.stdout)
        self.verdict = self.report["verdict"]
        self.violated = [p["check"] for p in self.report["properties"] if p["verdict"] == "violated"]

    def of(self, final: bool = False, **members: Any) -> list[Json]:
        return [event for event in self.events if members.items() <= event.items() and ("final?" in event) == final]

    def finding(self, check: str) -> str:
        (found,) = [p for p in self.report["properties"] if p["check"] == check]
        return f"{found['verdict']}: {found.get('text')}"

    def endings(self) -> set[tuple[str, str]]:
        return {(event["f"], event["type"]) for event in self.of() if event["type"] != "invoke"}
