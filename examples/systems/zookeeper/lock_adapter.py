"""lock_adapter.py SERVERS: performs the requests of the lock workload with kazoo, in one session for all servers."""
import contextlib
import json
import sys
from typing import Any

from kazoo.client import KazooClient  # type: ignore[import-not-found]
from kazoo.exceptions import KazooException, NodeExistsError, NoNodeError  # type: ignore[import-not-found]
from kazoo.handlers.threading import KazooTimeoutError  # type: ignore[import-not-found]

zk = KazooClient(sys.argv[1], timeout=2, connection_retry={"max_tries": -1, "max_delay": 0.3})
connected = zk.start_async()


def release(path: str, wait: float) -> bool:
    with contextlib.suppress(NoNodeError):
        _, stat = zk.get_async(path).get(timeout=wait)
        if zk.client_id and stat.ephemeralOwner == zk.client_id[0]:
            zk.delete_async(path).get(timeout=wait)
            return True
    return False


def acquire(path: str, wait: float) -> Any:
    try:
        _, stat = zk.create_async(path, ephemeral=True, include_data=True).get(timeout=wait)
        return stat.czxid
    except NodeExistsError:
        release(path, wait)  # the node may be ours, from a request that timed out
        return None


def respond(f: str, key: str, timeout: float, **_: Any) -> dict[str, Any]:
    wait = timeout / 4  # a request has up to four steps
    if not connected.wait(wait):
        return {"type": "fail", "error": "not connected"}
    try:
        return {"type": "ok", "value": (acquire if f == "acquire" else release)("/" + key, wait)}
    except (KazooException, KazooTimeoutError) as error:
        return {"type": "info", "error": repr(error)}


print(json.dumps({"type": "ready", "routes": True}), flush=True)
for line in sys.stdin:
    print(json.dumps(respond(**json.loads(line))), flush=True)
