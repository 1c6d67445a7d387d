"""hasty_store.py MODE: a server of SET, GET, SADD and SMEMBERS in RESP. It imports little, to start fast.

MODE is safe (it syncs before it answers), hasty (it answers 5 ms before it syncs), or deaf (it is safe, but it answers
nothing after a restart).
"""
import posix
import select
import sys
import time
from _socket import SO_REUSEADDR, SOL_SOCKET, socket

MODE = sys.argv[1]
journal = posix.open("journal", posix.O_RDWR | posix.O_CREAT | posix.O_APPEND)
posix.fsync(posix.open(".", posix.O_RDONLY))
old_lines = posix.read(journal, 1 << 20).split(b"\n")[:-1]
values = {words[0]: words[1] for words in map(bytes.split, old_lines) if len(words) == 2}
is_deaf = MODE == "deaf" and len(old_lines) > 0


def serve(client: int, words: list[bytes]) -> None:
    if words[0] == b"GET":
        value = values.get(words[1])
        posix.write(client, b"$-1\r\n" if value is None else b"$%d\r\n%s\r\n" % (len(value), value))
        return
    if words[0] == b"SMEMBERS":
        posix.write(client, b"*%d\r\n" % len(values) + b"".join(b"$%d\r\n%s\r\n" % (len(v), v) for v in values))
        return
    key = words[2] if words[0] == b"SADD" else words[1]
    values[key] = words[2]
    posix.write(journal, b"%s %s\n" % (key, words[2]))
    if MODE != "hasty":
        posix.fsync(journal)
    posix.write(client, b":1\r\n" if words[0] == b"SADD" else b"+OK\r\n")
    if MODE == "hasty":
        time.sleep(0.005)
        posix.fsync(journal)


listener = socket()
listener.setsockopt(SOL_SOCKET, SO_REUSEADDR, 1)
listener.bind(("", 6379))
listener.listen()
print("serves", len(values), "keys", flush=True)
clients: list[int] = []
while True:
    for ready in select.select([listener.fileno(), *clients], [], [])[0]:
        if ready == listener.fileno():
            clients.append(getattr(listener, "_accept")()[0])
            continue
        try:
            request = posix.read(ready, 4096)
            if request and not is_deaf:
                serve(ready, request.split(b"\r\n")[2::2])
        except ConnectionError:
            request = b""
        if not request:
            clients.remove(ready)
            posix.close(ready)
