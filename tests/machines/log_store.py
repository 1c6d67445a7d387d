"""An embedded store of registers, which appends each write to a log. $BUG lists its bugs, and SIGUSR1 compacts."""
import json
import os
import signal
import sys
import zlib

BUGS = os.environ.get("BUG", "").split()


def record(key, value):
    text = json.dumps([key, value])
    return f"{zlib.crc32(text.encode())} {text}\n".encode()


def write_all(file, data):
    while data:
        data = data[os.write(file, data):]


def sync_directory():
    directory = os.open(".", os.O_RDONLY)
    os.fsync(directory)
    os.close(directory)


def recover():
    try:
        data = os.pread(log, 1 << 24, 0)
    except OSError:
        if "starts-empty-after-failed-read" not in BUGS:
            raise
        data = b""
    size = 0
    for line in data.splitlines(keepends=True):
        checksum, _, text = line.partition(b" ")
        if not text.endswith(b"\n") or checksum != b"%d" % zlib.crc32(text[:-1]):
            break
        key, values[key] = json.loads(text)
        size += len(line)
    os.ftruncate(log, size)
    os.fsync(log)
    sync_directory()


def compact():
    global log
    name = "log" if "compacts-in-place" in BUGS else "new"
    log = os.open(name, os.O_RDWR | os.O_CREAT | os.O_TRUNC | os.O_APPEND)
    write_all(log, b"".join(record(*item) for item in values.items()))
    os.fsync(log)
    os.rename(name, "log")
    sync_directory()


def write(key, value):
    try:
        write_all(log, record(key, value))
    except OSError as error:
        if "hangs-after-failed-write" in BUGS:
            signal.pause()
        if "appends-after-torn-write" not in BUGS:
            raise
        return {"type": "info", "error": str(error)}
    try:
        os.fsync(log)
    except OSError:
        if "retries-failed-sync" not in BUGS:
            raise
        os.fsync(log)
    values[key] = value
    return {"type": "ok"}


values, due = {}, []
signal.signal(signal.SIGUSR1, lambda *_: due.append(compact))
with open("/run/pid", "w") as pid:
    pid.write(str(os.getpid()))
log = os.open("log", os.O_RDWR | os.O_CREAT | os.O_APPEND)
recover()
print('{"type": "ready"}', flush=True)
for request in map(json.loads, sys.stdin):
    while due:
        due.pop()()
    key = request["key"]
    response = {"type": "ok", "value": values.get(key)} if request["f"] == "read" else write(key, request["value"])
    print(json.dumps(response), flush=True)
