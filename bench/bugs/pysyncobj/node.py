"""node.py NAME NAME,NAME,...: a key-value store on PySyncObj with a journal. Reads go through the log too."""
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

from pysyncobj import SyncObj, SyncObjConf, SyncObjException, replicated  # type: ignore[import-not-found]


def log_role(_old: int, new: int) -> None:
    print("role:", ["follower", "candidate", "leader"][new], flush=True)


class Store(SyncObj):  # type: ignore[misc]
    def __init__(self, name: str, names: list[str]) -> None:
        settings = SyncObjConf(journalFile="journal", fullDumpFile="dump", useFork=False, connectionRetryTime=0.5,
                               onStateChanged=log_role)
        super().__init__(f"{name}:7000", [f"{other}:7000" for other in names if other != name], settings)
        self.values: dict[str, bytes] = {}

    @replicated  # type: ignore[untyped-decorator]
    def access(self, key: str, value: bytes) -> bytes:
        if value:
            self.values[key] = value
        return self.values.get(key, b"")


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self) -> None:
        value = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        try:
            body = store.access(self.path, value, sync=True, timeout=1)
            status = 200 if body else 404
        except SyncObjException:
            body, status = b"", 500
        self.wfile.write(b"HTTP/1.1 %d -\r\nContent-Length: %d\r\n\r\n%s" % (status, len(body), body))

    do_PUT = do_GET


class Server(ThreadingHTTPServer):
    def handle_error(self, request: Any, client_address: Any) -> None:
        """Clients that time out close their connections."""


store = Store(sys.argv[1], sys.argv[2].split(","))
Server(("", 8000), Handler).serve_forever()
