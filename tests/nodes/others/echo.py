#!/usr/bin/env python3
"""A node in Python for Maelstrom's workload echo."""
import json
import sys

for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    answer = {**body, "type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": answer}), flush=True)
