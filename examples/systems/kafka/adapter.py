"""adapter.py SERVERS: performs the requests of the log workload with librdkafka. A key is a topic of one partition."""
import json
import os
import sys
import time
from typing import Any

from confluent_kafka import (  # type: ignore[import-not-found]
    Consumer, KafkaError, KafkaException, Producer, TopicPartition)

COMMON = {"bootstrap.servers": sys.argv[1], "allow.auto.create.topics": True, "enable.metrics.push": False,
          "socket.timeout.ms": 1500, "socket.connection.setup.timeout.ms": 1000, "reconnect.backoff.max.ms": 500,
          "topic.metadata.refresh.interval.ms": 1000, "log_level": 0}
# Without idempotence, a retry could duplicate a record.
producer = Producer({**COMMON, "acks": os.environ["ACKS"], "retries": 0, "linger.ms": 0})
consumer = Consumer({**COMMON, "group.id": "unused", "enable.auto.commit": False, "enable.partition.eof": True,
                     "auto.offset.reset": "error", "fetch.wait.max.ms": 20})


def send(topic: str, value: int, wait: float) -> Any:
    reports = []
    producer.produce(topic, str(value), partition=0, on_delivery=lambda *report: reports.append(report))
    if producer.flush(wait):
        producer.purge(blocking=False)
        raise TimeoutError
    error, record = reports[0]
    if error:
        raise KafkaException(error)
    return record.offset()


def poll(topic: str, offset: int, wait: float) -> Any:
    records: list[list[int]] = []
    deadline = time.monotonic() + wait
    consumer.assign([TopicPartition(topic, 0, offset)])
    try:
        while True:
            record = consumer.poll(max(0, deadline - time.monotonic()))
            if record is None:
                raise TimeoutError
            if not record.error():
                records.append([record.offset(), int(record.value())])
            elif record.error().code() == KafkaError._PARTITION_EOF:
                return records
            else:
                raise KafkaException(record.error())
    finally:
        consumer.unassign()


def respond(f: str, key: str, value: int, timeout: float, **_: Any) -> dict[str, Any]:
    try:
        return {"type": "ok", "value": (send if f == "send" else poll)(key, value, timeout * 0.8)}
    except (KafkaException, TimeoutError) as error:
        return {"type": "info", "error": repr(error)}


print(json.dumps({"type": "ready", "routes": True}), flush=True)
for line in sys.stdin:
    print(json.dumps(respond(**json.loads(line))), flush=True)
