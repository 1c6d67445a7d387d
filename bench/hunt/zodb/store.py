"""An adapter for list-append transactions on ZODB's FileStorage. After an error the program exits, to open it again."""
import json
import os
import sys

import transaction  # type: ignore[import-not-found]
import ZODB  # type: ignore[import-not-found]

try:
    db = ZODB.DB("Data.fs")
    root = db.open().root()
    print(json.dumps({"type": "ready"}), flush=True)
    for request in map(json.loads, sys.stdin):
        if os.path.exists("/dev/shm/maintain"):
            os.remove("/dev/shm/maintain")
            db.pack()
        with transaction.manager:
            for step in request["value"]:
                if step[0] == "r":
                    step[2] = root.get(step[1], [])
                else:
                    root[step[1]] = [*root.get(step[1], []), step[2]]
        print(json.dumps({"type": "ok", "value": request["value"]}), flush=True)
except OSError as error:
    sys.exit(str(error))
