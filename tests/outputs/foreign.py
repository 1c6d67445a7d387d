"""Files of users and of other tools that resemble our outputs, by their extension."""
import io
import json
import tarfile


def archive() -> bytes:
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz") as tar:
        member = tarfile.TarInfo("files")
        member.type, member.uname = tarfile.DIRTYPE, "me"
        tar.addfile(member)
    return packed.getvalue()


SCENARIO = {"processes": 2, "protocol": "EagerReliableBroadcast", "until": "1s", "seed": 7, "faults": []}
FOREIGN = {
    ".html": [b'<!doctype html>\n<html lang="en">\n<head>\n<title>Notes - Faultline</title>\n'],
    ".xml": [b'<?xml version="1.0" encoding="UTF-8"?>\n<testsuite name="pytest" tests="0">\n</testsuite>\n'],
    ".svg": [b'<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9">\n<style>\n</style>\n</svg>\n'],
    ".csv": [b"time_ms,client\n1,2\n"],
    ".md": [b"# A bug\n\nFound by hand.\n"],
    ".json": [json.dumps(SCENARIO).encode(), (json.dumps(SCENARIO, indent=2) + "\n").encode()],
    ".jsonl": [b'{"process": 0, "type": "invoke", "f": "read", "value": null, "time": 0}\n'],
    ".gz": [archive()],
}
