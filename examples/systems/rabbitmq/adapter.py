"""Performs the queue workload with Pika."""
import contextlib
import json
import os
import sys
from typing import Any

import pika  # type: ignore[import-not-found]

channels: dict[str, Any] = {}


def channel_to(host: str) -> Any:
    if host not in channels:
        channel = pika.BlockingConnection(pika.ConnectionParameters(host, heartbeat=0, socket_timeout=0.5)).channel()
        channel.queue_declare("queue", durable=True, arguments={"x-queue-type": "quorum"})
        if os.environ["CONFIRM"] == "yes":
            channel.confirm_delivery()
        channels[host] = channel
    return channels[host]


def perform(channel: Any, f: str, value: Any) -> Any:
    if f == "enqueue":
        return channel.basic_publish("", "queue", str(value), pika.BasicProperties(delivery_mode=2), mandatory=True)
    delivery, _, body = channel.basic_get("queue")
    if delivery is None:
        return None
    with contextlib.suppress(pika.exceptions.AMQPError):  # the message then comes again, which total-queue allows
        channel.basic_ack(delivery.delivery_tag)
    return body.decode()


print(json.dumps({"type": "ready"}), flush=True)
for request in map(json.loads, sys.stdin):
    response = {"type": "fail"}
    try:
        channel = channel_to(request["host"])
        if request["f"] == "enqueue":  # a message without an acknowledgement returns to the queue
            response = {"type": "info"}
        response = {"type": "ok", "value": perform(channel, request["f"], request["value"])}
    except (pika.exceptions.AMQPError, OSError) as error:
        channels.pop(request["host"], None)
        response["error"] = repr(error)
    print(json.dumps(response), flush=True)
