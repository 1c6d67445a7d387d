#!/usr/bin/env python3
"""history_inputs.py FAULTLINE: `history check` on absent objects, at-least-once queues and gzipped files."""
import gzip
import json
import random
import subprocess
import sys
import unittest
from collections import Counter
from typing import Any

FAULTLINE = sys.argv.pop(1)


def op(f: str, value: Any = None, outcome: str = "ok", **fields: Any) -> bytes:
    argument = value if f in ("add", "enqueue") else None
    return "".join(json.dumps({"process": 0, "type": kind, "f": f, "value": v, **fields}) + "\n"
                   for kind, v in (("invoke", argument), (outcome, value))).encode()


def check(history: bytes, model: str, *options: str) -> subprocess.CompletedProcess[bytes]:
    return subprocess.run([FAULTLINE, "history", "check", "-", "--model", model, *options], input=history,
                          capture_output=True)


def verdict(history: bytes, model: str = "total-queue", *options: str) -> str:
    """The verdict, followed by the code of each error."""
    report = json.loads(check(history, model, "--json", *options).stdout)[0]
    return " ".join([report["verdict"], *sorted(error["name"] for error in report.get("errors", []))])


class AbsentObject(unittest.TestCase):
    def test_nil_is_valid_before_the_first_add_but_not_after_it(self) -> None:
        for model, value in ("counter", 2), ("counter-bounds", 2), ("pn-counter", 2), ("set", [2]):
            for options in [()] if model == "set" else [(), ("--initial", "nil")]:
                for result, code in (value, 0), (None, 1):
                    history = op("read") + op("add", 2) + op("read", result, **{"final?": True})
                    self.assertEqual(check(history, model, *options).returncode, code, (model, options))

    def test_nil_is_not_another_initial_value(self) -> None:
        self.assertEqual(verdict(op("read") + op("add", 2), "counter", "--initial", "5"), "violated")


class TotalQueue(unittest.TestCase):
    def test_verdicts(self) -> None:
        one, unknown = op("enqueue", 1), op("dequeue", None, "info")
        two = one + op("enqueue", 2)
        for history, expected in (
                (two + op("dequeue", 2) + op("drain", [1, 2]), "ok"),
                (two + op("dequeue") + op("dequeue", 2) + op("dequeue", 1), "ok"),
                (two + op("dequeue", 2) + op("dequeue"), "violated lost"),
                (two + op("drain"), "violated lost"),
                (two + unknown + op("drain", []), "violated lost"),
                (op("dequeue", 1) + one, "violated invented"),
                (op("enqueue", 1, "fail") + op("drain", [1]), "violated invented"),
                (op("enqueue", 1, key="a") + op("drain", [1], key="b"), "violated invented"),
                (two + unknown + op("drain", [1]), "inconclusive"),
                (two + op("drain", None, "info") + op("drain", []), "inconclusive"),
                (two + op("drain", None, "fail"), "inconclusive"),
                (two + op("drain", "exhausted"), "inconclusive"),
                (two + op("dequeue") + op("dequeue", 2), "inconclusive"),
                (op("drain", []) + one, "inconclusive"),
                (op("drain", []), "inconclusive")):
            self.assertEqual(verdict(history), expected, history)

    def test_initial_elements_must_be_delivered(self) -> None:
        for drained, expected in ([7], "ok"), ([], "violated lost"):
            self.assertEqual(verdict(op("drain", drained), "total-queue", "--initial", "[7]"), expected)

    def test_a_drained_queue_follows_jepsens_multiset_definition(self) -> None:
        rng = random.Random(1)
        for _ in range(40):
            acknowledged, unknown, delivered = (rng.choices(range(3), k=k) for k in (2, 1, 4))
            history = [op("enqueue", v) for v in acknowledged] + [op("enqueue", v, "info") for v in unknown]
            history += [op("dequeue", delivered[0]), op("drain", delivered[1:])]
            errors = " invented" if set(delivered) - set(acknowledged + unknown) else ""
            errors += " lost" if Counter(acknowledged) - Counter(delivered) else ""
            self.assertEqual(verdict(b"".join(history)), "violated" + errors if errors else "ok", history)

    def test_the_fifo_model_rejects_drain_and_names_the_alternative(self) -> None:
        done = check(op("drain", []), "queue")
        self.assertEqual(done.returncode, 2)
        self.assertIn(b"total-queue", done.stderr)


class Gzip(unittest.TestCase):
    # Random padding makes the compressed file span several buffers.
    valid = op("add", 1, padding=random.Random(1).randbytes(60000).hex()) + op("read", 1)

    def test_compression_does_not_change_the_report(self) -> None:
        for last, code in (op("read", 1), 0), (op("read", 0), 1), (op("reed"), 2):
            plain = check(self.valid + last, "counter")
            for packed in (gzip.compress(self.valid + last), gzip.compress(self.valid + last) + bytes(512),
                           gzip.compress(self.valid) + gzip.compress(b"") + gzip.compress(last),
                           gzip.compress((self.valid + last).decode().encode("utf-16"))):
                done = check(packed, "counter")
                self.assertEqual((done.returncode, done.stdout, done.stderr), (code, plain.stdout, plain.stderr))

    def test_a_damaged_file_gets_no_verdict(self) -> None:
        packed = gzip.compress(self.valid)
        for damaged in (packed[:1], packed[:999], packed[:-8], packed[:-1], packed + op("read", 0),
                        packed[:-8] + bytes(4) + packed[-4:], packed[:40] + bytes(9) + packed[49:]):
            done = check(damaged, "counter")
            self.assertEqual(done.returncode, 2)
            self.assertRegex(done.stderr, rb"gzip.* byte \d+")


unittest.main()
