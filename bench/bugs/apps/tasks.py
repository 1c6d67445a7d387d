"""A Celery task, and an API that enqueues it."""
import http.server
import importlib
import json

celery, redis = importlib.import_module("celery"), importlib.import_module("redis")
store = redis.Redis("db")
app = celery.Celery("tasks", broker="redis://db")
app.conf.update(task_acks_late=True, broker_transport_options={"visibility_timeout": 5})


def mark_as_done(n: int) -> None:
    store.sadd("done", n)


work = app.task(name="work", autoretry_for=(redis.RedisError,), default_retry_delay=1)(mark_as_done)


class Api(http.server.BaseHTTPRequestHandler):
    wbufsize = -1

    def reply(self, value: object) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(value).encode())

    def do_POST(self) -> None:
        n = int(self.path.split("/")[-1])
        work.delay(n)
        store.sadd("jobs", n)
        self.reply("ok")

    def do_GET(self) -> None:
        self.reply([int(n) for n in store.smembers(self.path[1:])])


if __name__ == "__main__":
    http.server.ThreadingHTTPServer(("", 8000), Api).serve_forever()
