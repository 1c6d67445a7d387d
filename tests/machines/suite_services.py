"""suite_services.py ROLE [ARGUMENT...]: a counter behind an API, and its tests, on raw sockets to start fast."""
import os
import socket
import sys
import time


def lines_of(peer):
    try:
        while line := peer.recv(1000):
            yield line.decode()
    except OSError:
        return


def store():
    """Speaks a private protocol, on one connection at a time."""
    total = 0
    with socket.create_server(("", 7000)) as server:
        while True:
            with server.accept()[0] as peer:
                for line in lines_of(peer):
                    total += line == "add\n"
                    try:
                        peer.sendall(b"%d\n" % total)
                    except OSError:
                        break


class Api:
    def __init__(self, bug):
        self.bug, self.pool, self.has_given_up = bug, 10, False
        self.host = socket.gethostbyname("store") if bug == "keeps-address" else "store"

    def ask(self, command):
        if self.pool == 0 or self.has_given_up:
            raise ConnectionError
        try:
            with socket.create_connection((self.host, 7000), 1) as peer:
                peer.sendall(command.encode() + b"\n")
                return int(peer.recv(100) or self.after_close(command))
        except ConnectionRefusedError:
            self.has_given_up = self.bug == "gives-up"
            raise
        except ConnectionResetError:
            self.pool -= self.bug == "leaks"
            raise

    def after_close(self, command):
        if self.bug != "repeats":
            raise ConnectionError
        return self.ask(command)

    def respond(self, request):
        try:
            return 200, self.ask("add" if request.startswith("POST") else "get")
        except OSError:
            return {"degrades": (200, -1), "says-error": (200, "error")}.get(self.bug, (503, ""))


def api(bug):
    time.sleep(12 if bug == "starts-slowly" else 0)
    service = Api(bug)
    if bug == "migrates":
        if service.ask("get") == 1:
            sys.exit("the schema is dirty")
        while service.ask("add") < 2:
            pass
    with socket.create_server(("", 80)) as server:
        while True:
            with server.accept()[0] as peer:
                for request in lines_of(peer):
                    status, body = service.respond(request)
                    try:
                        peer.sendall(f"HTTP/1.1 {status} X\r\nContent-Length: {len(str(body))}\r\n\r\n{body}".encode())
                    except OSError:
                        pass
                    break


def call(method):
    with socket.create_connection(("localhost", 8080)) as peer:
        peer.sendall(f"{method} /n HTTP/1.1\r\n\r\n".encode())
        return int(peer.recv(1000).decode().partition("\r\n\r\n")[2])


def test_read():
    assert call("GET") >= 0


def test_add():
    before = call("GET")
    assert call("POST") == before + 1, "the sum is wrong"


test_or_skip = test_read


def test_cached():
    if not os.path.exists("cache"):
        test_read()
        os.mkdir("cache")


def test_fresh():
    assert call("POST") == 1, "the data are not fresh"


def test_broken():
    assert call("GET") < 0, "it never works"


def test_alone():
    time.sleep(0.1)


def tests(*names):
    cases = []
    for name in [os.environ["FAULTLINE_TEST"]] if "FAULTLINE_TEST" in os.environ else names:
        try:
            globals()[name]()
            cases.append(f'<testcase name="{name}"/>')
        except (AssertionError, OSError, ValueError) as error:
            if name == "test_or_skip":
                cases.append(f'<testcase name="{name}"><skipped/></testcase>')
                continue
            cases.append(f'<testcase name="{name}"><failure message="{error}"/></testcase>')
    with open("report.xml", "w") as report:
        report.write(f"<testsuites><testsuite>{''.join(cases)}</testsuite></testsuites>")
    sys.exit("<failure" in "".join(cases))


globals()[sys.argv[1]](*sys.argv[2:])
