"""Compacts the history or defragments a random member, about twice a second."""
import contextlib
import json
import random
import time
from http.client import HTTPConnection, HTTPException
from typing import Any


def post(path: str, body: dict[str, Any]) -> Any:
    connection = HTTPConnection(f"etcd{random.randrange(3)}", 2379, timeout=0.5)
    connection.request("POST", f"/v3/{path}", json.dumps(body))
    return json.load(connection.getresponse())


end = time.monotonic() + 7
while time.monotonic() < end:
    time.sleep(random.random())
    with contextlib.suppress(OSError, HTTPException, ValueError, KeyError):
        if random.randrange(2):
            post("maintenance/defragment", {})
        else:
            post("kv/compaction", {"revision": post("kv/range", {"key": "AA=="})["header"]["revision"]})
