"""A Maelstrom node for every workload, with one defect. It is the only node of its cluster."""
import copy
import json
import sys
import time

TROUBLE_BEGINS = 2  # seconds after the start
WRITES = {"add", "broadcast", "write", "cas", "txn", "send"}


def apply(data, workload, body):
    """The correct service. Returns the fields of the response."""
    kind = body["type"]
    if kind == "echo":
        return {"echo": body["echo"]}
    if kind == "generate":
        data["id"] = data.get("id", 0) + 1
        return {"id": data["id"]}
    if workload in ("broadcast", "g-set"):
        elements = data.setdefault("set", [])
        elements += [body[field] for field in ("message", "element") if field in body]
        return {"messages" if workload == "broadcast" else "value": list(elements)} if kind == "read" else {}
    if workload.endswith("counter"):
        data["sum"] = data.get("sum", 0) + body.get("delta", 0)
        return {"value": data["sum"]} if kind == "read" else {}
    if workload == "lin-kv":
        key = body["key"]
        if kind != "write" and (key not in data or data[key] != body.get("from", data[key])):
            return {"type": "error", "code": 22 if key in data else 20}
        if kind == "read":
            return {"value": data[key]}
        data[key] = body["value" if kind == "write" else "to"]
        return {}
    if kind == "txn":
        steps = []
        for action, key, value in body["txn"]:
            if action != "r":
                data[key] = [*data.get(key, []), value] if action == "append" else value
            steps.append([action, key, data.get(key) if action == "r" else value])
        return {"txn": steps}
    if kind == "send":
        data.setdefault(body["key"], []).append(body["msg"])
        return {"offset": len(data[body["key"]]) - 1}
    if kind == "poll":
        return {"msgs": {key: list(enumerate(data.get(key, [])))[first:] for key, first in body["offsets"].items()}}
    committed = data.setdefault("committed", {})
    committed.update({key: max(offset, committed.get(key, 0)) for key, offset in body.get("offsets", {}).items()})
    return {"offsets": dict(committed)} if kind == "list_committed_offsets" else {}


def names_key_one(body):
    keys = [body.get("key"), *(step[1] for step in body.get("txn", []))]
    return 1 in keys or "1" in keys


def misread(body, defect, written):
    """The request as a node understands it that expects narrower requests than those of Maelstrom."""
    if defect == "drops-zero":
        return {name: value for name, value in body.items() if name not in ("message", "element") or value}
    if defect == "one-key" and "key" in body:
        return {**body, "key": 0}
    if defect == "only-grows" and -100 < body.get("delta", 0) < 0:
        return {**body, "delta": 0}
    if defect == "indexes-values" and "msg" in body:
        return {**body, "key": written.setdefault(body["msg"], body["key"])}
    if defect == "indexes-values" and "txn" in body:
        return {**body, "txn": [[a, k if a == "r" else written.setdefault(v, k), v] for a, k, v in body["txn"]]}
    return body


def serve(workload, defect):
    data, first_results, written, began = {}, {}, {}, time.monotonic()
    for message in map(json.loads, sys.stdin):
        body = misread(message["body"], defect, written)
        is_late = time.monotonic() - began > TROUBLE_BEGINS
        if is_late and defect == "hangs":
            continue
        if is_late and defect == "forgets":
            data, defect = {}, "none"
        if body["type"] in ("init", "topology"):
            result = {}
        elif defect == "rejects" or (defect == "partial" and names_key_one(body)):
            result = {"type": "error", "code": 11}
        else:
            before = copy.deepcopy(data)
            result = apply(data, workload, body)
            is_late_write = is_late and data != before and (body["type"] in WRITES or body["type"] == "generate")
            if defect == "idle" or (is_late_write and defect == "loses"):
                data = before
            if is_late_write and defect == "repeats":
                apply(data, workload, body)
            if is_late_write and defect in ("loses", "repeats"):
                defect = "none"
            if defect == "constant" and body["type"] == "txn":
                result["txn"] = [[a, k, first_results.setdefault(k, v) if a == "r" else v] for a, k, v in result["txn"]]
            elif defect == "constant" and "type" not in result:
                result = first_results.setdefault(body["type"], result)
        response = {"type": body["type"] + "_ok", **result, "in_reply_to": body["msg_id"]}
        print(json.dumps({"src": message["dest"], "dest": message["src"], "body": response}), flush=True)
