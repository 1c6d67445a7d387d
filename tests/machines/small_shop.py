"""small_shop.py ROLE: a shop whose services speak plain HTTP. It imports little, so that it starts quickly.

The API retries a charge without an idempotency key, and counts sales with a read and a write but no lock.
"""
import _socket
import sys


def call(host, request):
    connection = _socket.socket()
    try:
        connection.connect((host.encode(), 80))
        connection.sendall(f"{request} HTTP/1.1\r\nHost: {host}\r\nContent-Length: 0\r\n\r\n".encode())
        return connection.recv(9000).decode().partition("\r\n\r\n")[2]
    finally:
        connection.close()


def serve(handle):
    listener = _socket.socket()
    listener.setsockopt(_socket.SOL_SOCKET, _socket.SO_REUSEADDR, 1)
    listener.bind((b"0.0.0.0", 80))
    listener.listen()
    while True:
        connection = _socket.socket(fileno=listener._accept()[0])
        request = connection.recv(9000).decode().split()
        if request:
            status, body = handle(request[0], *request[1].split("/")[1:])
            connection.sendall(f"HTTP/1.1 {status} X\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n"
                               f"{body}".encode())
        connection.close()


tables = {"orders": [], "charges": [], "sold": []}


def store(method, table, value=None):
    if method == "GET":
        return 200, ",".join(tables[table])
    tables[table] = [value] if method == "PUT" else [*tables[table], value]
    if table == "charges":
        print(f"charged <b>{value}</b>", flush=True)
    return 200, ""


def api(method, order):
    if method == "GET":
        return 200, f"[{call('db', 'GET /orders')}]"
    if order == "500":
        return 500, "out of stock"
    call("db", f"POST /orders/{order}")
    try:
        call("bank", f"POST /charges/{order}")
    except OSError:
        call("bank", f"POST /charges/{order}")
    call("db", f"PUT /sold/{int(call('db', 'GET /sold') or 0) + 1}")
    return 200, ""


def audit():
    for _ in range(5):
        orders = call("db", "GET /orders").split(",")
    charges = call("bank", "GET /charges").split(",")
    for order in orders:
        if "sdk" in sys.argv:
            print('{"antithesis_assert": {"assert_type": "always", "must_hit": true, "hit": true, "id": "1", '
                  f'"message": "paid once", "condition": {str(charges.count(order) == 1).lower()}, '
                  f'"details": {{"order": {order}}}}}}}', flush=True)
            continue
        assert charges.count(order) == 1, f"order {order} was charged {charges.count(order)} times"
    sold = int(call("db", "GET /sold"))
    assert sold == len(orders), f"{len(orders)} orders, but {sold} sold"


if sys.argv[1] == "audit":
    audit()
else:
    serve(api if sys.argv[1] == "api" else store)
