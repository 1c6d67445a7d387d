"""audit.py SECONDS: waits until every job that the API has accepted is done."""
import json
import sys
import time
import urllib.request


def get(path: str) -> set[int]:
    return set(json.load(urllib.request.urlopen("http://api:8000" + path, timeout=1)))


def find_problem() -> str:
    try:
        missing = get("/jobs") - get("/done")
    except OSError as error:
        return f"the API does not answer: {error}"
    return f"job {min(missing)} of {len(missing)} jobs was never done" if missing else ""


deadline = time.time() + float(sys.argv[1])
while (problem := find_problem()) and time.time() < deadline:
    time.sleep(0.5)
sys.exit(problem or 0)
