"""Groups of machines that talk HTTP/1.1 with Python's own server and client, for decoded_calls and pcap."""
SERVER = """
import http.server

class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def respond(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        print("serves", self.command, self.path, flush=True)
        self.send_response(500 if self.path == "/broken" else 200)
        self.send_header("Content-Length", str(len(body) or 5))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body or b"hello")

    do_GET = do_HEAD = do_POST = respond

http.server.HTTPServer(("", 80), Handler).serve_forever()
"""
CLIENT = """
import http.client, time

time.sleep(1)
web = http.client.HTTPConnection("web")
for method, path, body in [("GET", "/a", None), ("HEAD", "/a", None), ("POST", "/large", b"x" * 1000000),
                           ("GET", "/broken", None)]:
    web.request(method, path, body)
    response = web.getresponse()
    print(method, path, response.status, len(response.read()), flush=True)
time.sleep(100)
"""


def python(source):
    return {"command": ["/usr/bin/python3", "-S", "-c", source]}


HTTP_PEERS = {"web": python(SERVER), "user": python(CLIENT)}
