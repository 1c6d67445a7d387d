"""Performs the register workload with PyMongo, which finds the primary itself. Each key is one document."""
import functools
import json
import os
import sys
from typing import Any

import pymongo  # type: ignore


@functools.cache
def registers() -> Any:
    uri = f"mongodb://{sys.argv[1]}/?{os.environ['OPTIONS']}"
    return pymongo.MongoClient(uri, connectTimeoutMS=1000, heartbeatFrequencyMS=1000).test.registers


def perform(f: str, key: str, value: Any) -> Any:
    if f == "read":
        return (registers().find_one({"_id": key}) or {}).get("value")
    if f == "write":
        registers().update_one({"_id": key}, {"$set": {"value": value}}, upsert=True)
        return None
    # A mismatch also changes the document, because a deposed primary can acknowledge an update that changes nothing.
    old, new = value
    update = {"value": {"$cond": [{"$eq": ["$value", old]}, new, "$value"]}, "attempt": new}
    before = registers().find_one_and_update({"_id": key}, [{"$set": update}], upsert=True)
    return (before or {}).get("value") == old


print(json.dumps({"type": "ready", "routes": True}), flush=True)
for request in map(json.loads, sys.stdin):
    try:
        with pymongo.timeout(request["timeout"] / 2):
            response = {"type": "ok", "value": perform(request["f"], request["key"], request["value"])}
    except pymongo.errors.PyMongoError as error:
        response = {"type": "info", "error": type(error).__name__}
    print(json.dumps(response), flush=True)
