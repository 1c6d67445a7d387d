"""Performs the requests of the register workload with kazoo, in one session per server."""
import functools
import json
import os
import sys
from typing import Any

from kazoo.client import KazooClient  # type: ignore[import-not-found]
from kazoo.exceptions import BadVersionError, KazooException, NoNodeError  # type: ignore[import-not-found]
from kazoo.handlers.threading import KazooTimeoutError  # type: ignore[import-not-found]


@functools.cache
def session(host: str, port: int) -> tuple[Any, Any]:
    zk = KazooClient(f"{host}:{port}", timeout=2, connection_retry={"max_tries": -1, "max_delay": 0.3})
    return zk, zk.start_async()


def perform(zk: Any, f: str, path: str, value: Any, wait: float) -> Any:
    if f != "write" and os.environ["READS"] == "after-write":
        zk.set_async("/", b"").get(timeout=wait)  # unlike sync(), a write needs a quorum
    try:
        if f == "write":
            zk.set_async(path, b"%d" % value).get(timeout=wait)
            return None
        data, stat = zk.get_async(path).get(timeout=wait)
    except NoNodeError:
        if f == "write":
            zk.create_async(path, b"%d" % value).get(timeout=wait)
        return False if f == "cas" else None
    if f == "read":
        return int(data)
    if int(data) != value[0]:
        return False
    zk.set_async(path, b"%d" % value[1], stat.version).get(timeout=wait)
    return True


def respond(f: str, key: str, value: Any, host: str, port: int, timeout: float, **_: Any) -> dict[str, Any]:
    zk, connected = session(host, port)
    wait = timeout / 4  # a request has up to four steps
    if not connected.wait(wait):
        return {"type": "fail", "error": "not connected"}
    try:
        return {"type": "ok", "value": perform(zk, f, "/" + key, value, wait)}
    except BadVersionError:
        return {"type": "fail", "error": "concurrent write", "rejected": True}
    except (KazooException, KazooTimeoutError) as error:
        return {"type": "info", "error": repr(error)}


print(json.dumps({"type": "ready"}), flush=True)
for line in sys.stdin:
    print(json.dumps(respond(**json.loads(line))), flush=True)
