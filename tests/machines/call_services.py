"""call_services.py ROLE [ARGUMENT...]: small HTTP services for the tests of calls, on raw sockets to start fast."""
import os
import signal
import socket
import sys
import time


def serve(handle):
    with socket.create_server(("", 80)) as server:
        while True:
            with server.accept()[0] as peer:
                try:
                    request = peer.recv(1000).decode()
                    if request:
                        body = str(handle(*request.split()[:2]))
                        head = f"HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n"
                        peer.sendall((head + body).encode())
                except OSError as error:
                    print("failed:", type(error).__name__, flush=True)


def call(host, request, timeout=1.0):
    """Returns the status and the body."""
    with socket.create_connection((host, 80), timeout) as peer:
        peer.sendall(f"{request} HTTP/1.1\r\nHost: {host}\r\n\r\n".encode())
        response = peer.recv(10000).decode()
    if not response:
        raise ConnectionAbortedError
    return int(response.split()[1]), response.partition("\r\n\r\n")[2]


def echo():
    serve(lambda method, path: print("serves", path, flush=True))


def poll(host):
    """Calls /n/1, /n/2, ... once a second."""
    for n in range(1, 1000):
        time.sleep(1)
        try:
            print(f"call {n}:", call(host, f"GET /n/{n}", 0.5)[0], flush=True)
        except OSError as error:
            print(f"call {n}:", type(error).__name__, flush=True)


def counter(mode):
    """Adds with POST /ID/AMOUNT. The mode "once" remembers the ids."""
    amounts = {}

    def handle(method, path):
        if method == "POST":
            _, key, amount = path.split("/")
            amounts[key if mode == "once" else len(amounts)] = int(amount)
        return sum(amounts.values())
    serve(handle)


def graceful(seconds):
    def stop(*_):
        print("stopping", flush=True)
        time.sleep(float(seconds))
        os._exit(0)
    signal.signal(signal.SIGTERM, stop)
    print("started", flush=True)
    while True:
        signal.pause()


def bank():
    """Charges with POST /charge/ORDER, and only once with ?once. It also lends one lock, and keeps a number."""
    charges, state = [], {"free_at": 0.0, "sold": "0"}

    def handle(method, path):
        if path.startswith("/charge/"):
            order = int(path[8:].partition("?")[0])
            if not path.endswith("?once") or order not in charges:
                charges.append(order)
        elif path.startswith("/lock?ttl="):
            if time.monotonic() < state["free_at"]:
                return "busy"
            state["free_at"] = time.monotonic() + int(path[10:])
        elif path == "/unlock":
            state["free_at"] = 0.0
        elif path.startswith("/sold"):
            state["sold"] = path[6:] or state["sold"]
            return state["sold"]
        return charges
    serve(handle)


def retry(request):
    while True:
        try:
            status, body = call("bank", request)
            if status == 200 and body != "busy":
                return body
        except OSError:
            pass
        time.sleep(0.1)


def shop(mode):
    """Charges each order. The mode "lock" also counts the orders under a lock with a lease of 5 s."""
    def handle(method, path):
        if method == "GET":
            return retry("GET /")
        if mode == "lock":
            retry("POST /lock?ttl=5")
            sold = int(retry("GET /sold"))
            retry(f"PUT /sold/{sold + 1}")
            retry("POST /unlock")
        return retry(f"POST /charge{path}" + ("" if mode == "retry" else "?once"))
    serve(handle)


def audit(mode):
    charges = retry("GET /")[1:-1].replace(",", "").split()
    for order in charges:
        assert charges.count(order) == 1, f"order {order} was charged {charges.count(order)} times"
    assert mode != "lock" or int(retry("GET /sold")) >= len(charges), "too few were sold"


globals()[sys.argv[1]](*sys.argv[2:])
