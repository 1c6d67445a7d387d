"""Renews a lease, and fails if it ends sooner than its TTL after a confirmed renewal."""
import json
import sys
import time
from http.client import HTTPConnection, HTTPException

TTL = 3
SHORTEST_LIFE = 0.9 * TTL  # clocks may drift
lease, renewed, member, end = 0, 0.0, 0, time.monotonic() + 12
while time.monotonic() < end:
    time.sleep(0.2)
    sent = time.monotonic()
    try:
        connection = HTTPConnection(f"etcd{member % 3}", 2379, timeout=0.3)
        path, body = ("keepalive", {"ID": lease}) if lease else ("grant", {"TTL": TTL})
        connection.request("POST", f"/v3/lease/{path}", json.dumps(body))
        response = json.load(connection.getresponse())
    except (OSError, HTTPException, ValueError):
        member += 1
        continue
    response = response.get("result", response)
    if "TTL" in response:
        lease, renewed = response["ID"], sent
    elif "ID" in response:
        if time.monotonic() - renewed < SHORTEST_LIFE:
            sys.exit(f"the lease ended {time.monotonic() - renewed:.1f} s after its renewal")
        lease = 0
