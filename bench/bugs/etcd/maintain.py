"""maintain.py compact|defragment HOST: runs that operator command at one member."""
import json
import sys
from http.client import HTTPConnection
from typing import Any


def post(path: str, body: dict[str, Any]) -> Any:
    connection = HTTPConnection(sys.argv[2], 2379, timeout=0.5)
    connection.request("POST", f"/v3/{path}", json.dumps(body))
    return json.load(connection.getresponse())


if sys.argv[1] == "defragment":
    post("maintenance/defragment", {})
else:
    post("kv/compaction", {"revision": post("kv/range", {"key": "AA=="})["header"]["revision"]})
