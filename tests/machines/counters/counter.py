"""counter.py BUG: a RESP counter with one of the bugs that tests/machines/saved_failures describes."""
import os
import socket
import sys
import threading
import time

FIXED = 0
STARTUP_MS = 0
MODE = sys.argv[1]
BUG = "" if FIXED else MODE


def lock():
    global locked_at
    while BUG != "race":
        with guard:
            if locked_at is None or (BUG == "lease" and time.monotonic() - locked_at > 0.03):
                locked_at = time.monotonic()
                return
        time.sleep(0.002)


def store(total):
    if BUG == "truncate":
        os.ftruncate(file, 0)
        os.fsync(file)
    os.pwrite(file, b"%8d" % total, 0)
    if BUG != "unsynced":
        os.fsync(file)


def serve(peer):
    global value, locked_at
    try:
        while request := peer.recv(99):
            lock()
            total = value + (int(request[-3:]) if request.startswith(b"*3") else 0)
            time.time()
            if MODE == "lease":
                time.sleep(0.001)
                time.sleep(0.001)
            elif MODE != "race":
                store(value if BUG == "behind" else total)
            value, locked_at = total, None
            peer.send(b":%d\r\n" % total)
    except ConnectionError:
        peer.close()


time.sleep(STARTUP_MS / 1000)
file = os.open("counter", os.O_RDWR | os.O_CREAT)
value, locked_at, guard = int(os.read(file, 8).strip(b"\0") or 0), None, threading.Lock()
listener = socket.create_server(("", 6379))
while True:
    threading.Thread(target=serve, args=(listener.accept()[0],)).start()
