"""store.py lmdb|rocksdb LIBRARY: an adapter for list-append transactions, through the library's C API."""
import ctypes
import json
import os
import sys
from ctypes import byref, c_char_p, c_size_t, c_void_p
from typing import Any

library = ctypes.CDLL(sys.argv[2])


class Lmdb:
    READ_ONLY, NOT_FOUND = 0x20000, -30798

    class Value(ctypes.Structure):
        _fields_ = [("size", c_size_t), ("data", c_char_p)]

    def __init__(self) -> None:
        self.environment, self.table = c_void_p(), ctypes.c_uint()
        self.call("env_create", byref(self.environment))
        self.call("env_set_mapsize", self.environment, c_size_t(64 << 20))
        self.call("env_open", self.environment, b".", 0, 0o600)
        transaction = self.begin(0)
        self.call("dbi_open", transaction, None, 0, byref(self.table))
        self.call("txn_commit", transaction)

    def call(self, name: str, *arguments: Any) -> bool:
        code: int = getattr(library, f"mdb_{name}")(*arguments)
        if code not in (0, self.NOT_FOUND):
            sys.exit(f"mdb_{name} failed with {code}")
        return code == 0

    def begin(self, flags: int) -> c_void_p:
        transaction = c_void_p()
        self.call("txn_begin", self.environment, None, flags, byref(transaction))
        return transaction

    def get(self, key: bytes) -> bytes:
        transaction, value = self.begin(self.READ_ONLY), (c_size_t * 2)()
        is_found = self.call("get", transaction, self.table, byref(self.Value(len(key), key)), value)
        text = ctypes.string_at(value[1], value[0]) if is_found else b"[]"
        library.mdb_txn_abort(transaction)
        return text

    def commit(self, texts: dict[bytes, bytes]) -> None:
        transaction = self.begin(0)
        for pair in texts.items():
            self.call("put", transaction, self.table, *(byref(self.Value(len(part), part)) for part in pair), 0)
        self.call("txn_commit", transaction)

    def maintain(self) -> None:
        self.call("reader_check", self.environment, None)


class Rocksdb:
    def __init__(self) -> None:
        options, self.reads, self.writes = (self.call(f"{kind}options_create") for kind in ("", "read", "write"))
        self.call("options_set_create_if_missing", options, 1)
        self.call("options_set_write_buffer_size", options, c_size_t(256 << 10))
        self.call("writeoptions_set_sync", self.writes, 1)
        self.db = self.call("open", options, b"db")

    def call(self, name: str, *arguments: Any) -> c_void_p:
        """A function that cannot fail ignores the last argument."""
        function, error = getattr(library, f"rocksdb_{name}"), c_char_p()
        function.restype = c_void_p
        result = c_void_p(function(*arguments, byref(error)))
        if error.value:
            sys.exit(error.value.decode())
        return result

    def get(self, key: bytes) -> bytes:
        size = c_size_t()
        value = self.call("get", self.db, self.reads, key, c_size_t(len(key)), byref(size))
        return ctypes.string_at(value, size.value) if value else b"[]"

    def commit(self, texts: dict[bytes, bytes]) -> None:
        batch = self.call("writebatch_create")
        for key, text in texts.items():
            self.call("writebatch_put", batch, key, c_size_t(len(key)), text, c_size_t(len(text)))
        self.call("write", self.db, self.writes, batch)

    def maintain(self) -> None:
        self.call("compact_range", self.db, None, c_size_t(), None, c_size_t())


store: Lmdb | Rocksdb = Lmdb() if sys.argv[1] == "lmdb" else Rocksdb()
print(json.dumps({"type": "ready"}), flush=True)
for request in map(json.loads, sys.stdin):
    if os.path.exists("/dev/shm/maintain"):
        os.remove("/dev/shm/maintain")
        store.maintain()
    written: dict[bytes, bytes] = {}
    for step in request["value"]:
        key = step[1].encode()
        items = json.loads(written.get(key) or store.get(key))
        if step[0] == "r":
            step[2] = items
        else:
            written[key] = json.dumps([*items, step[2]]).encode()
    if written:
        store.commit(written)
    print(json.dumps({"type": "ok", "value": request["value"]}), flush=True)
