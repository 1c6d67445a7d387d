"""client.py MEMBERS SECONDS: writes 1, 2, 3, ... to etcd for some seconds, each to a key of its own.

In the end each of the members, whose names have commas between them, must have all acknowledged writes.
"""
import base64
import http.client
import json
import random
import sys
import time
from typing import Any, Optional


def encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def post(member: str, path: str, **body: str) -> Optional[dict[str, Any]]:
    """Returns the answer, or None if the member has refused or has not answered in time."""
    connection = http.client.HTTPConnection(member, 2379, timeout=0.5)
    try:
        connection.request("POST", "/v3/kv/" + path, json.dumps(body).encode())
        response = connection.getresponse()
        return dict(json.load(response)) if response.status == 200 else None
    except (OSError, ValueError, http.client.HTTPException):
        return None
    finally:
        connection.close()


def write_for(members: list[str], seconds: float) -> set[str]:
    """Returns the keys whose writes were acknowledged."""
    acknowledged = set()
    end, number = time.monotonic() + seconds, 0
    while time.monotonic() < end:
        number += 1
        if post(random.choice(members), "put", key=encoded(f"k{number}"), value=encoded("x")) is not None:
            acknowledged.add(f"k{number}")
        time.sleep(0.1)
    print(f"{len(acknowledged)} of {number} writes were acknowledged", flush=True)
    return acknowledged


def keys_of(member: str) -> set[str]:
    while (answer := post(member, "range", key=encoded("k"), range_end=encoded("l"))) is None:
        time.sleep(0.2)
    return {base64.b64decode(pair["key"]).decode() for pair in answer.get("kvs", [])}


def main() -> None:
    members = sys.argv[1].split(",")
    acknowledged = write_for(members, float(sys.argv[2]))
    while not acknowledged:  # without a write, the check below could not fail
        acknowledged = write_for(members, 1)
    for member in members:
        if lost := acknowledged - keys_of(member):
            sys.exit(f"{member} has lost the acknowledged writes {sorted(lost)}")
    print("all members have them")


main()
