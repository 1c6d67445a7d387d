# Keeps the registers itself, which is correct for one client. With "wrong", each read returns -1.
import json
import sys

registers = {}
print(json.dumps({"type": "ready"}), flush=True)
for request in map(json.loads, sys.stdin):
    assert (request["host"], request["port"]) == ("db", 7000) and request["timeout"] > 0
    key, value, response = request["key"], request["value"], {"type": "ok"}
    if request["f"] == "read":
        response["value"] = -1 if "wrong" in sys.argv else registers.get(key)
    elif request["f"] == "write":
        registers[key] = value
    else:
        assert request["f"] == "cas"
        response["value"] = registers.get(key) == value[0]
        if response["value"]:
            registers[key] = value[1]
    print(json.dumps(response), flush=True)
