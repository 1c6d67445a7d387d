"""history_client.py serve [MODE] | ask [MODE]: a register and its client, for tests/machines/histories.

The server is durable, unless it forgets (it syncs nothing). After a restart it is slow (it sleeps for 3 s), or
read-only. The client buffers its output, is lazy (it sleeps from 1 s to 8 s), or only reads from 1 s to 4 s.
"""
import os
import socket
import sys
import time

MODE = sys.argv[2] if len(sys.argv) > 2 else ""


def serve() -> None:
    has_restarted = os.path.exists("value")
    file = os.open("value", os.O_RDWR | os.O_CREAT)
    os.fsync(os.open(".", os.O_RDONLY))
    if has_restarted and MODE == "slow":
        time.sleep(3)
    listener = socket.create_server(("", 80))
    while True:
        with listener.accept()[0] as client:
            request = client.recv(99)
            if request != b"null" and has_restarted and MODE == "read-only":
                client.sendall(b"no")
                continue
            if request != b"null":
                os.pwrite(file, request.ljust(9), 0)
                if MODE != "forgets":
                    os.fsync(file)
            client.sendall(os.pread(file, 9, 0).strip(b" \0") or b"null")


def tell(kind: str, function: str, value: str) -> None:
    print(f'{{"type": "{kind}", "f": "{function}", "value": {value}}}', flush=MODE != "buffers")


def call(function: str, value: str) -> None:
    tell("invoke", function, value)
    kind = "fail"
    try:
        with socket.create_connection(("10.0.0.1", 80), timeout=0.3) as server:
            kind = "info"
            server.sendall(value.encode())
            answer = server.recv(99).decode()
        if answer:
            kind, value = ("fail", value) if answer == "no" else ("ok", answer)
    except OSError:
        pass
    tell(kind, function, value)


def ask() -> None:
    began = time.monotonic()
    for number in range(1, 99):
        age = time.monotonic() - began
        if age > 9:
            return
        time.sleep(8 - age if MODE == "lazy" and 1 < age < 8 else 0.2)
        if number == 1 or 1 < age < 4 and MODE == "reads":
            call("read", "null")
            continue
        call("write", str(number))
        call("read", "null")


if sys.argv[1] == "serve":
    serve()
else:
    ask()
