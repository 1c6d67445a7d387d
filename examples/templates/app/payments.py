"""A mock of the payment provider. POST /charges/ID charges an order, and GET /charges lists the charged IDs.

Like real providers, it ignores a request that repeats an Idempotency-Key.
"""
import http.server
import json
import socketserver

charges: dict[object, int] = {}


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.respond(list(charges.values()))

    def do_POST(self) -> None:
        key = self.headers.get("Idempotency-Key") or object()
        charges.setdefault(key, int(self.path.rpartition("/")[2]))
        self.respond("ok")

    def respond(self, value: object) -> None:
        body = json.dumps(value).encode()
        self.wfile.write(b"HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))


socketserver.ThreadingTCPServer(("", 8000), Handler).serve_forever()
