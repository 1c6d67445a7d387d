"""Charges each unpaid order, and then marks it as paid. After an error, the next round retries the order."""
import http.client
import json
import time


def call(method: str, host: str, path: str, headers: dict[str, str]) -> bytes:
    connection = http.client.HTTPConnection(host, 8000, timeout=0.5)
    try:
        connection.request(method, path, headers=headers)
        response = connection.getresponse()
        if response.status != 200:
            raise http.client.HTTPException(f"{method} {path} returned {response.status}")
        return response.read()
    finally:
        connection.close()


def charge(order: int) -> None:
    # The bug: a retry charges again. To fix it, replace {} below with {"Idempotency-Key": str(order)}.
    call("POST", "payments", f"/charges/{order}", headers={})
    call("POST", "api", f"/paid/{order}", {})


while True:
    try:
        for unpaid in json.loads(call("GET", "api", "/unpaid", {})):
            charge(unpaid)
    except (OSError, ValueError, http.client.HTTPException) as error:
        print("will retry:", error, flush=True)
    time.sleep(0.25)
