"""Registers in SQLite. Faultline sends one request per line, and checks that the responses are linearizable."""
import json
import sqlite3
import sys

db = sqlite3.connect("store.db", isolation_level=None)
db.execute("PRAGMA journal_mode = WAL")
db.execute("PRAGMA synchronous = NORMAL")  # FULL keeps each commit across a power loss
db.execute("CREATE TABLE IF NOT EXISTS registers (key TEXT PRIMARY KEY, value)")
print(json.dumps({"type": "ready"}), flush=True)
for request in map(json.loads, sys.stdin):
    response = {"type": "ok"}
    try:
        if request["f"] == "write":
            db.execute("REPLACE INTO registers VALUES (:key, :value)", request)
        else:
            response["value"] = db.execute("SELECT max(value) FROM registers WHERE key = :key", request).fetchone()[0]
    except sqlite3.Error as error:
        response = {"type": "info", "error": str(error)}  # a failed write may still take effect
    print(json.dumps(response), flush=True)
