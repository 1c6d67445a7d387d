"""An ordinary end-to-end test, which knows nothing of Faultline. It also passes after `docker compose up`."""
import json
import time
import urllib.request

API, PAYMENTS = "http://localhost:8000", "http://localhost:8001"


def get(url: str) -> list[int]:
    return list(json.load(urllib.request.urlopen(url)))


def test_each_order_is_charged_once() -> None:
    order = 1000 + len(get(f"{API}/orders"))
    urllib.request.urlopen(f"{API}/orders/{order}", b"")
    deadline = time.monotonic() + 2
    while order in get(f"{API}/unpaid"):
        assert time.monotonic() < deadline, f"order {order} was never paid"
        time.sleep(0.1)
    charges = get(f"{PAYMENTS}/charges")
    for each in get(f"{API}/orders"):
        assert charges.count(each) == 1, f"order {each} was charged {charges.count(each)} times"
