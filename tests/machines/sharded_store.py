"""sharded_store.py INDEX STATUS [BUG]: an HTTP store for tests/machines/redirects, whose key kN is on db(N mod 2).

The other server responds with STATUS and a Location. A PUT with ?version= requires that version of the key.
"""
import json
import socket
import sys

INDEX, STATUS, BUG = int(sys.argv[1]), int(sys.argv[2]), sys.argv[-1]
store = {}


def respond(method, path, body):
    key, _, wanted = path.rpartition("/")[2].partition("?version=")
    owner = 1 - INDEX if BUG == "circles" else int(key[1:]) % 2
    if owner != INDEX:
        return STATUS, f"location: http://db{owner}/moved{path}", ""
    value, version = store.get(key, (None, 0))
    if method == "GET":
        return 200, f"etag: {version}", json.dumps({"value": value, "version": version})
    if wanted and int(wanted) != version:
        return 412, "x: y", ""
    print("writes", path, flush=True)
    if not (BUG == "loses" and key == "k3"):
        store[key] = body, version + 1
    return 200, "x: y", ""


listener = socket.create_server(("", 80))
while True:
    with listener.accept()[0] as connection:
        head, _, text = connection.recv(65536).decode().partition("\r\n\r\n")
        if head:
            status, header, text = respond(*head.split()[:2], text)
            connection.sendall(f"HTTP/1.1 {status} X\r\n{header}\r\nConnection: close\r\n"
                               f"Content-Length: {len(text)}\r\n\r\n{text}".encode())
