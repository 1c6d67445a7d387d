#!/usr/bin/env -S python3 -B
"""machines.py PROGRAM [TEST...]: what `run`, `report` and `export` show of machines."""
import base64
import gzip
import json
import os
import pathlib
import pty
import re
import shutil
import subprocess
import sys
import tempfile
import threading
import unittest
from typing import Any

PROGRAM = ""
SERVER = """
import socket
listener = socket.create_server(("", 80))
print("I lead", flush=True)
while True:
    peer = listener.accept()[0]
    peer.sendall(peer.recv(100).upper() + b"!")
    peer.recv(1)
    peer.close()
"""
CLIENT = """
import socket, time
with socket.create_connection(("web", 80)) as web:
    web.sendall(b"hello")
    print(web.recv(100).decode(), flush=True)
print("refused:", socket.socket().connect_ex(("web", 81)), flush=True)
idle = socket.create_connection(("web", 80))
time.sleep(1)
"""
TALK = {"web": {"command": [sys.executable, "-IS", "-c", SERVER], "leader": "I lead"},
        "user": {"command": [sys.executable, "-IS", "-c", CLIENT], "client": True, "start": "1s"}}


def shell(script: str, **more: Any) -> dict[str, Any]:
    return {"command": ["sh", "-c", script], **more}


class Machines(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(tempfile.mkdtemp()).resolve()
        self.addCleanup(shutil.rmtree, self.folder)

    def scenario(self, machines: dict[str, Any], **more: Any) -> None:
        (self.folder / "s.json").write_text(json.dumps({"name": "s", "machines": machines, "until": "3s", **more}))

    def call(self, line: str, code: int = 0) -> "subprocess.CompletedProcess[str]":
        ran = subprocess.run([PROGRAM, *line.split()], cwd=self.folder, capture_output=True, text=True, timeout=120,
                             stdin=subprocess.DEVNULL, check=False)
        self.assertEqual(ran.returncode, code, ran.stdout + ran.stderr)
        return ran

    def test_the_report_speaks_of_machines_by_name(self) -> None:
        self.scenario({"db": shell("echo I am {name}; sleep 9", count=3, leader="I am db1"),
                       "user": shell("sleep 1", client=True)},
                      faults=[{"at": "2s", "fault": "crash", "target": "db2"},
                              {"at": "2s", "fault": "kill", "target": "db0"}])
        out = self.call("run s.json").stdout
        seed = 1 + int(os.environ.get("SEED_SHIFT", "0"))  # tests/machines/shifted
        self.assertIn(f"s: 4 machines (db0 to db2, user), seed {seed}\n", out)
        self.assertRegex(out, r"db0 +10\.0\.0\.1 +sh +was killed at 2\.00 s")
        self.assertRegex(out, r"db1 +10\.0\.0\.2 +sh +running\n")
        self.assertRegex(out, r"db2 +10\.0\.0\.3 +sh +went down with its machine at 2\.00 s")
        self.assertRegex(out, r"user +10\.0\.0\.4 +sh +ended with exit code 0 at 1\.\d\d s")
        self.assertRegex(out, r"Leaders\n +db1 +from")
        self.assertRegex(out, r"crash +target \[?db2")
        self.assertNotRegex(out, r"process \d|Linux|request|indication")
        report = json.loads(self.call("run s.json --json").stdout)
        self.assertEqual([(m["name"], m["down"], m["commands"][0]["state"]) for m in report["machines"]],
                         [("db0", True, "killed"), ("db1", False, "runs"), ("db2", True, "crashed"),
                          ("user", False, "ended")])
        self.assertEqual([leader["machine"] for leader in report["leaders"]], ["db1"])
        self.assertEqual(report["gaps"], [])

    def test_a_failed_command_shows_the_last_lines_of_its_log(self) -> None:
        self.scenario({"db": shell("i=0; while [ $i -lt 30 ]; do i=$((i+1)); echo line $i; done; exit 7")})
        out = self.call("run s.json", 1).stdout
        self.assertEqual(re.findall(r"s  line (\d+)\n", out), [str(i) for i in range(21, 31)])
        failure = json.loads(self.call("run s.json --json", 1).stdout)["machines"][0]["commands"][0]["failure"]
        self.assertEqual((failure["exit_code"], failure["last_lines"][-2]["text"]), (7, "line 30"))

    def test_a_command_that_cannot_start_is_bad_input(self) -> None:
        self.scenario({"db": {"command": ["no-such-program"], "start": "1s"}})
        for line in ("run s.json", "run s.json --verify", "run s.json --seeds 1..2", "report s.json"):
            ran = self.call(line, 2)
            self.assertRegex(ran.stderr, "db.*no-such-program")
            self.assertNotIn("violated", ran.stdout)

    def test_gaps_are_named_also_if_the_verdict_is_ok(self) -> None:
        program = "import ctypes; ctypes.CDLL(None).syscall(999)"
        self.scenario({"db": {"command": [sys.executable, "-IS", "-c", program], "count": 2}})
        self.assertRegex(self.call("run s.json --brief").stdout, r"Unsupported features.*\n +on db0 and db1, .*999")
        self.assertRegex(self.call("run s.json --quiet").stderr, "warning: .*on db0 and db1, .*999")
        self.assertRegex(self.call("run s.json --seeds 1..1").stdout,
                         r"Unsupported features.*\n +on db0 and db1, .*999")
        self.assertRegex(json.loads(self.call("run s.json --json").stdout)["gaps"][0], "on db0, .*999")

    def test_a_saved_run_says_what_has_changed(self) -> None:
        script = self.folder / "script"
        script.write_text("new")
        self.scenario({"db": shell("sleep 9")},
                      host={"features": ["avx9000"], "files": {str(script): "0" * 16, "/no/such/file": "0" * 16}})
        ran = self.call("run s.json --json")
        self.assertIn(f"changed: {script}\n  missing: /no/such/file", ran.stderr)
        changes = json.loads(ran.stdout)["host_changes"]
        self.assertEqual((changes["lost_features"], changes["changed_files"], changes["missing_files"]),
                         (["avx9000"], [str(script)], ["/no/such/file"]))

    def test_logs_files_and_calls_change_nothing_in_the_run(self) -> None:
        self.scenario({"db": shell("sleep 1; echo {name} > state; echo written; sleep 9", count=2)})
        ran = self.call("run s.json --json --logs logs --files files --log info --calls db1")
        self.assertEqual(json.loads(ran.stdout)["digest"], json.loads(self.call("run s.json --json").stdout)["digest"])
        for name in ("db0", "db1"):
            self.assertRegex((self.folder / f"logs/{name}.log").read_text(), r"^\[    1\.\d{6}s\] written\n$")
            self.assertEqual((self.folder / f"files/{name}/data/state").read_text(), name + "\n")
            self.assertRegex(ran.stderr, rf"ms\] #\d+ {name}: written\n")
        self.assertRegex(ran.stderr, r"s\] db1: \w+, thread \d+: write\(1, \"written")
        self.assertNotRegex(ran.stderr, r"s\] db0: ")
        self.assertIn('did you mean "db1"', self.call("run s.json --calls dbb1", 2).stderr)
        self.assertIn("is for one run", self.call("run s.json --logs logs --seeds 1..2", 2).stderr)

    def test_verify_names_the_first_call_that_differs(self) -> None:
        self.scenario({"db": shell("echo $$; sleep 9")})
        self.assertIn("two runs were identical", self.call("run s.json --verify").stdout)
        counter = self.folder / "counter"
        counter.write_text("first\n")
        is_over = threading.Event()

        def count() -> None:
            with counter.open("r+b", buffering=0) as file:
                while not is_over.wait(0.0001):
                    os.pwrite(file.fileno(), os.urandom(2).hex().encode(), 0)
        writer = threading.Thread(target=count)
        writer.start()
        self.addCleanup(writer.join)
        self.addCleanup(is_over.set)
        self.scenario({"db": shell("while :; do read x < {here}/counter; echo $x; done")})
        out = self.call("run s.json --verify", 1).stdout
        self.assertRegex(out, r"diverge at call [\d,]+ of db, at .*: the data differ\n")
        self.assertRegex(out, r"one:   \w+, thread \d+: (read|write)\(")
        self.assertIn(str(counter), out)

    def test_a_run_stops_for_core_files(self) -> None:
        self.scenario({"db": shell("sleep 1; echo early; sleep 1; echo late")})
        ran = self.call("run s.json --stop-at 1500ms --core cores --logs logs --json", 3)
        self.assertEqual(json.loads(ran.stdout)["virtual_ns"], 1_500_000_000)
        self.assertRegex((self.folder / "logs/db.log").read_text(), r"early\n$")
        commands = re.findall(r"gdb (\S+) (\S+)\n", ran.stderr)
        self.assertEqual(len(commands), 2)
        for program, core in commands:
            self.assertTrue(os.path.isfile(program))
            with (self.folder / core).open("rb") as file:
                self.assertEqual(file.read(4), b"\x7fELF")
        self.assertIn("after the end", self.call("run s.json --stop-at 4s", 2).stderr)

    def test_processes_wait_for_a_debugger_until_enter(self) -> None:
        self.scenario({"db": {"command": ["sleep", "9"]}})
        with subprocess.Popen([PROGRAM, "run", "s.json", "--stop-at", "1s", "--attach"], cwd=self.folder, text=True,
                              stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as run:
            assert run.stdin and run.stderr
            try:
                self.assertIn("stopped at 1s", run.stderr.readline())
                status = pathlib.Path("/proc", run.stderr.readline().split()[2], "status")
                self.assertIn("TracerPid:\t0\n", status.read_text())
                self.assertIsNone(run.poll())
            finally:
                run.stdin.write("\n")
                run.stdin.flush()
            self.assertEqual(run.wait(60), 3)
        self.assertFalse(status.exists())

    def test_a_terminal_shows_the_progress_of_a_long_run(self) -> None:
        self.scenario({"db": shell("while :; do sleep 0.1; echo; done")}, until="100h")
        ours, theirs = pty.openpty()
        self.addCleanup(os.close, ours)
        with subprocess.Popen([PROGRAM, "run", "s.json"], cwd=self.folder, stdout=subprocess.DEVNULL, stderr=theirs,
                              env={**os.environ, "TERM": "xterm"}) as run:
            os.close(theirs)
            shown = b""
            try:
                while b"simulated" not in shown:
                    shown += os.read(ours, 1000)
            finally:
                run.terminate()
        self.assertRegex(shown, rb"\r\[ +\] .* of .* simulated")

    def test_the_page_and_the_exports_have_names_logs_and_connections(self) -> None:
        self.scenario(TALK, faults=[{"at": "1500ms", "fault": "crash", "target": "web"}])
        self.call("run s.json --trace s.trace")
        for line, code in (("report s.json", 0), ("report s.trace --records-only", 3)):
            self.call(line, code)
            packed = re.findall(r'class="run">([^<]*)', (self.folder / "s.html").read_text())[0]
            page = json.loads(gzip.decompress(base64.b64decode(packed)))
            self.assertEqual(page["machines"], ["web", "user"])
            self.assertEqual([(c["client"], c["ports"][1], c["state"], c["bytes"]) for c in page["connections"][:2]],
                             [(1, 80, "closed", [5, 6]), (1, 81, "refused", [0, 0])])
            self.assertEqual(len(page["connections"]), 3)
            events = page["events"]
            self.assertIn('"HELLO!"', [page["bodies"][body] for body in events["body"]])
            self.assertFalse({"IpPacket::Ack", "MachineWake"} & {page["types"][kind] for kind in events["type"]})
            (band,) = page["bands"]
            self.assertEqual((band["label"], page["kinds"][events["kind"][band["record"]]]), ("crash web", "Fault"))
            self.assertEqual(sum(events["t"][:band["record"] + 1]), 1_500_000_000)
            self.assertNotRegex(json.dumps(page["story"]), r"rocess \d")
        for form, text in (("jsonl", '"machine":"web"'), ("shiviz", '\nuser {"user":1}'), ("perfetto", '"name":"web"'),
                           ("mermaid", "participant p0 as web"), ("scenario", '"machines"')):
            self.assertIn(text, self.call(f"export s.trace --format {form}").stdout)
        self.call("export s.trace --format tla", 2)


def why_impossible() -> str:
    """What the program says if this computer cannot run machines, or else ""."""
    ran = subprocess.run([PROGRAM, "run", "-"], input='{"machines": {"a": {"command": ["true"]}}, "until": "1s"}',
                         capture_output=True, text=True, timeout=120, check=False)
    return ran.stderr if ran.returncode == 2 and "machines cannot run" in ran.stderr else ""


if __name__ == "__main__":
    PROGRAM = os.path.abspath(sys.argv.pop(1))
    if why := why_impossible():
        print("skipped:", why)
        sys.exit(77)
    unittest.main()
