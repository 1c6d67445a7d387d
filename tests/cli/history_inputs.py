#!/usr/bin/env python3
"""history_inputs.py FAULTLINE: `history check` on absent objects, queues, logs, IDs, weak isolation and gzip."""
import gzip
import itertools
import json
import pathlib
import random
import subprocess
import sys
import tempfile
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


def call(process, f, asked="nil", told=None, outcome="ok", more=""):
    return "".join(f"{{:process {process}, :type :{kind}, :f :{f}, :value {value}{more}}}\n"
                   for kind, value in (("invoke", asked), (outcome, told or asked))).encode()


def send(offset, message, outcome="ok"):
    return call(0, "send", f"[[:send 7 {message}]]", f"[[:send 7 [{offset} {message}]]]", outcome)


def poll(records, process=1):
    return call(process, "poll", "[[:poll]]", f"[[:poll {{7 [{records}]}}]]")


class Kafka(unittest.TestCase):
    def test_verdicts(self):
        sent = send(0, ":a") + send(2, ":b") + send(5, ":c")
        first, rest, whole = poll("[0 :a]"), poll("[2 :b] [5 :c]"), poll("[0 :a] [2 :b] [5 :c]", 2)
        assign, seek = call(1, "assign", "[7]"), call(1, "assign", "[7]", more=", :seek-to-beginning? true")
        crash = call(1, "crash", outcome="info") + call(3, "debug-topic-partitions", "(7)", "{7 {:leader 1}}")
        for number, (history, expected) in enumerate((
                (sent + assign + first + poll("") + assign + rest, "ok"),
                (sent + assign + poll("[0 :a] [5 :c]"), "violated skipped"),
                (sent + whole + assign + first + assign + poll("[5 :c]"), "violated skipped"),
                (sent + whole + assign + first + call(1, "assign", "[8]") + assign + poll("[5 :c]"), "ok"),
                (sent + whole + call(1, "subscribe", "[7]") + first + poll("[5 :c]") + first, "ok"),
                (sent + assign + first + rest + first, "violated poll-went-back"),
                (sent + assign + first + rest + seek + first, "ok"),
                (sent + assign + first + rest + crash + first, "ok"),
                (sent + assign + rest, "violated lost"),
                (sent + assign + first + poll(""), "inconclusive"),
                (sent + seek + first + poll(""), "violated lost"),
                (sent + whole + poll("[0 :b]"), "violated two-messages two-offsets"),
                (send(3, 1) + send(2, 2) + poll("[2 2] [3 1]"), "violated send-went-back"),
                (send(0, 1, "fail") + poll("[0 1]"), "violated polled-but-not-sent"),
                (send(0, 1, "info") + poll("[0 1]"), "ok"),
                (send("nil", 1) + poll("[0 1]"), "ok"),
                (send(0, 1) + poll("[0 1] 3"), "violated malformed-record"),
                (poll("[0 1]") + send(0, 1), "violated G1c-realtime"),
                (call(0, "send", "[[:send 7 1]]", "nil") + poll("[0 1]"), "inconclusive"),
                (call(0, "txn", "[[:send 7 1] [:send 8 1]]", outcome="info") + poll("[0 1]"), "inconclusive"),
                (call(0, "txn", "[[:send 7 1] [:poll]]", "[[:send 7 [0 1]] [:poll {7 [[0 1]]}]]"),
                 "violated precommitted-read"))):
            self.assertEqual(verdict(history, "log"), expected, number)

    def test_transactions_that_poll_each_other(self):
        events = [call(p, "txn", f"[[:send {p} 1] [:poll]]", f"[[:send {p} [0 1]] [:poll {{{1 - p} [[0 1]]}}]]")
                  .splitlines(keepends=True) for p in (0, 1)]
        self.assertEqual(verdict(b"".join(itertools.chain(*zip(*events))), "log"), "violated G1c")

    def test_json_has_the_keys_of_a_poll_as_strings(self):
        events = (("invoke", ["send", 7, 1]), ("ok", ["send", 7, [0, 1]]),
                  ("invoke", ["poll"]), ("ok", ["poll", {7: [[0, 1]]}]))
        history = json.dumps([{"process": 0, "type": kind, "f": "txn", "value": [step]} for kind, step in events])
        self.assertEqual(verdict(history.encode(), "log"), "ok")

    def test_the_values_of_adapters_may_include_their_key(self):
        history = call(0, "send", "[:k 5]", "[:k 0]") + call(0, "poll", "[:k 0]", "[:k [[1 5]]]")
        self.assertIn("two-offsets", verdict(history, "log"))

    def test_an_unknown_step_is_rejected(self):
        self.assertEqual(check(call(0, "txn", "[[:append 7 1]]"), "log").returncode, 2)


class UniqueIds(unittest.TestCase):
    def test_verdicts(self):
        for history, expected in ((op("generate", 1) + op("generate", "1") + op("generate", 1, "info"), "ok"),
                                  (op("generate", ["n0", 1]) * 2, "violated same-id"),
                                  (op("generate", 1) + op("generate", 2, "fail"), "inconclusive")):
            self.assertEqual(verdict(history, "unique-ids"), expected)


def random_transactions(draw, has_lists):
    """Transaction t writes the value t. Each reads a key at most once, and only before it writes that key."""
    choices = list(itertools.product("rw", range(3)))
    steps = [draw.sample(choices, draw.randint(1, 3)) for _ in range(draw.randint(3, 5))]
    steps = [[(f, k) for i, (f, k) in enumerate(own) if f == "w" or ("w", k) not in own[:i]] for own in steps]
    commits = draw.sample(range(len(steps)), len(steps))

    def read(t, key):
        writers = [w for w in commits[:commits.index(t)] if ("w", key) in steps[w]]
        seen = writers[:draw.randint(0, len(writers) + 1)]
        return seen if has_lists else seen[-1:]
    return [[(f, k, read(t, k) if f == "r" else t) for f, k in own] for t, own in enumerate(steps)]


def closure(edges):
    for middle in range(5):
        edges = edges | {(a, c) for a, b in edges if b == middle for d, c in edges if d == middle}
    return edges


def is_acyclic(edges):
    return all(a != b for a, b in closure(edges))


def levels_of_order(txns, order, has_lists):
    """The levels whose dependency cycles (Adya 1999; Cerone, Gotsman and Yang 2017) this commit order avoids."""
    versions = {k: [t for t in order if ("w", k, t) in txns[t]] for k in range(3)}
    reads = [(t, i, k, v) for t, own in enumerate(txns) for i, (f, k, v) in enumerate(own) if f == "r"]
    if any(order.index(w) > order.index(t) for t, _, _, v in reads for w in v):
        return set()
    if has_lists and any(versions[k][:len(v)] != v for _, _, k, v in reads):
        return set()

    def sources(t, kinds, before=3):
        return {w for f, k, v in txns[t][:before] if f in kinds
                for w in (v if f == "r" else versions[k][:versions[k].index(t)])}
    wr, ww = ({(w, t) for t in order for w in sources(t, kind)} for kind in "rw")
    missed = [(t, i, k, w) for t, i, k, v in reads for w in versions[k][versions[k].index(v[-1]) + 1 if v else 0:]
              if w != t]
    rw, flow = {(t, w) for t, _, _, w in missed}, closure(wr | ww)
    updaters = {t for writers in versions.values() for t in writers}
    holds = {level: not any((w, t) in visible for t, w in rw) for level, visible in (
        ("read-atomic", wr), ("update-atomic", wr | ww), ("causal-cerone", closure(wr)),
        ("parallel-snapshot-isolation", flow), ("consistent-view", flow))}
    holds["cursor-stability"] = not any(t in versions[k][versions[k].index(w):] for t, _, k, w in missed)
    holds["monotonic-atomic-view"] = not any(w in sources(t, "r", i) for t, i, _, w in missed)
    holds["monotonic-view"] = not any(w == s or (w, s) in flow for t, i, _, w in missed for s in sources(t, "rw", i))
    holds["prefix"] = is_acyclic(wr | ww | {(a, c) for a, b in wr for d, c in rw if b == d})
    holds["update-serializable"] = all(is_acyclic({e for e in wr | ww | rw if set(e) <= updaters | {t}}) for t in order)
    return {level for level, kept in holds.items() if kept}


def history_of(txns, has_lists):
    def step(f, key, value):
        if f == "w":
            return ["append" if has_lists else "w", key, value]
        return ["r", key, value if has_lists else (value or [None])[0]]
    return "".join(json.dumps({"process": t, "type": kind, "f": "txn", "value": [step(*s) for s in own]}) + "\n"
                   for kind in ("invoke", "ok") for t, own in enumerate(txns))


class WeakIsolation(unittest.TestCase):
    def test_each_level_holds_if_and_only_if_some_commit_order_has_no_forbidden_cycle(self):
        for has_lists, model in (True, "list-append"), (False, "rw-register"):
            draw = random.Random(model)
            cases = [txns for txns in (random_transactions(draw, has_lists) for _ in range(250))
                     if any(f == "r" for own in txns for f, _, _ in own)]
            kept = [set().union(*(levels_of_order(txns, order, has_lists)
                                  for order in itertools.permutations(range(len(txns))))) for txns in cases]
            with tempfile.TemporaryDirectory() as directory:
                files = [pathlib.Path(directory, f"{i}.json") for i in range(len(cases))]
                for file, txns in zip(files, cases):
                    file.write_text(history_of(txns, has_lists))
                for level in set().union(*kept):
                    done = subprocess.run([FAULTLINE, "history", "check", *files, "--model", model, "--level", level,
                                           "--json"], capture_output=True)
                    self.assertEqual(done.returncode, 1, level)
                    for report, txns, levels in zip(json.loads(done.stdout), cases, kept, strict=True):
                        self.assertEqual(report["verdict"], "ok" if level in levels else "violated", (level, txns))

    def test_each_anomaly_separates_two_levels(self):
        def read(key, *values):
            return "r", key, list(values)
        x, y = ("w", 0, 0), ("w", 1, 1)
        for name, allowing, forbidding, txns in (
                ("fractured-read", "monotonic-atomic-view", "read-atomic", [[x, ("w", 1, 0)], [read(0), read(1, 0)]]),
                ("fractured-read", "cursor-stability", "PL-MSR", [[x, ("w", 1, 0)], [read(1, 0), read(0)]]),
                ("internal", "monotonic-view", "read-atomic", [[x], [read(0), read(0, 0)]]),
                ("lost-update", "prefix", "cursor-stability", [[read(0), x], [read(0), ("w", 0, 1)]]),
                ("causality-violation", "update-atomic", "causal-cerone",
                 [[x], [read(0, 0), y], [read(1, 1), read(0)]]),
                ("long-fork", "update-serializable", "prefix",
                 [[x], [y], [read(0, 0), read(1)], [read(1, 1), read(0)]]),
                ("G-update", "forward-consistent-view", "update-serializable", [[read(1), x], [read(0), y]])):
            for has_lists, model in (True, "list-append"), (False, "rw-register"):
                history = history_of(txns, has_lists).encode()
                self.assertEqual(verdict(history, model, "--level", allowing), "ok", name)
                report = json.loads(check(history, model, "--level", forbidding, "--json").stdout)[0]
                self.assertEqual([anomaly["name"] for anomaly in report["anomalies"]], [name])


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
