"""Runs after the last fault, and fails unless each order was charged exactly once."""
import http.client
import json
import sys
import time


def get(host: str, path: str) -> list[int]:
    """Retries, because a service may still be restarting."""
    while True:
        try:
            connection = http.client.HTTPConnection(host, 8000, timeout=0.5)
            connection.request("GET", path)
            return list(json.load(connection.getresponse()))
        except (OSError, http.client.HTTPException):
            time.sleep(0.1)


orders = get("api", "/orders")
deadline = time.monotonic() + 1.5  # the audit has the last fifth of the run
while unpaid := get("api", "/unpaid"):
    if time.monotonic() > deadline:
        sys.exit(f"order {unpaid[0]} was never paid")
    time.sleep(0.1)
charges = get("payments", "/charges")
for order in orders:
    if charges.count(order) != 1:
        sys.exit(f"order {order} was charged {charges.count(order)} times")
print(len(orders), "orders were charged once each")
