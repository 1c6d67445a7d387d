"""store.py duckdb|turso: an adapter for list-append transactions. After an error it exits, to open the store again."""
import importlib
import json
import os
import sys

engine = importlib.import_module(sys.argv[1])
try:
    if sys.argv[1] == "duckdb":
        db = engine.connect("store.db", config={"checkpoint_threshold": "256KB", "autoinstall_known_extensions": False})
        checkpoint = "CHECKPOINT"
    else:
        db = engine.connect("store.db", isolation_level=None)
        db.execute("PRAGMA synchronous = FULL")
        checkpoint = "PRAGMA wal_checkpoint(TRUNCATE)"
    db.execute("CREATE TABLE IF NOT EXISTS items (key TEXT, position INTEGER, value TEXT, PRIMARY KEY (key, position))")
    print(json.dumps({"type": "ready"}), flush=True)
    for request in map(json.loads, sys.stdin):
        if os.path.exists("/dev/shm/maintain"):
            os.remove("/dev/shm/maintain")
            db.execute(checkpoint).fetchall()
        db.execute("BEGIN")
        for step in request["value"]:
            rows = db.execute("SELECT value FROM items WHERE key = ? ORDER BY position", [step[1]]).fetchall()
            if step[0] == "r":
                step[2] = [value for value, in rows]
            else:
                db.execute("INSERT INTO items VALUES (?, ?, ?)", [step[1], len(rows), str(step[2])])
        db.execute("COMMIT")
        print(json.dumps({"type": "ok", "value": request["value"]}), flush=True)
except engine.Error as error:
    sys.exit(str(error))
