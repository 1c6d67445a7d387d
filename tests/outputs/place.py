"""A folder with inputs whose names and texts are hard to show, and the calls of the program in it."""
import json
import os
import pathlib
import re
import resource
import shutil
import subprocess
from typing import NamedTuple

RELEASE = pathlib.Path(__file__).resolve().parent.parent / "compatibility" / "a9898f9"

# A formula, escape codes in both forms, a change of direction, markup, and a character that XML does not allow.
TEXT = '=cmd()\x1b[2J\x9b31m\r\u202e<b>&"]]>\uffff é'
# Python writes \udce9 as the byte E9, which is Latin-1 and no UTF-8.
NAME = "=\x1b[2J\x9b\u202e<&\udce9"
FORBIDDEN = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]")

GOOD, BAD, STORE, LARGE = (f"{kind}{NAME}.json" for kind in ("good", "bad", "store", "large"))
MACHINE, ARCHIVE = f"machine{NAME}.json", f"{NAME}.tar.gz"
HISTORY, TRACE = f"{NAME}.jsonl", f"{NAME}.trace"
SCENARIOS = {
    "base.json": {"name": TEXT, "about": TEXT, "processes": 2, "protocol": "EagerReliableBroadcast", "until": "100ms",
                  "workload": [{"request": "Broadcast", "by": 0, "at": "10ms", "text": TEXT}]},
    "middle.json": {"extends": "base.json"},
    GOOD: {"extends": "middle.json"},
    BAD: {"extends": "middle.json", "protocol": "DirectLink",
          "workload": [{"request": "Send", "by": 0, "to": 1, "at": "10ms", "text": TEXT}],
          "network": {"duplication": "100%"}},
    STORE: {"extends": "middle.json", "protocol": "LogStateMachine", "processes": 3, "until": "2s",
            "workload": [{"request": "Execute", "start": "1s", "every": "100ms", "count": 2}]},
    LARGE: {"extends": "middle.json", "processes": 5},
    MACHINE: {"name": TEXT, "until": "1s",
              "machines": {"db": {"command": ["sh", "-c", 'echo "$0"; echo 1 > state; exec sleep 9', TEXT]}}},
}


class Problem(Exception):
    pass


def expect(condition, sentence):
    if not condition:
        raise Problem(sentence)


def expect_text(data, what):
    """Returns the bytes as a text, which a terminal must be able to show."""
    try:
        text = data.decode()
    except UnicodeDecodeError as error:
        raise Problem(f"{what} is no UTF-8: {error}") from None
    expect(not FORBIDDEN.search(text), f"{what} has a control character: {text!a}")
    return text


class Ran(NamedTuple):
    code: int
    out: bytes
    err: str


class Place:
    """`start` is the beginning of each command line: the program, or mpirun with its arguments."""

    def __init__(self, folder, start):
        self.folder, self.start = pathlib.Path(folder), start
        for name, scenario in SCENARIOS.items():
            self.write(name, json.dumps(scenario))
        self.write(HISTORY, "".join(json.dumps(event) + "\n" for event in [
            {"process": 0, "type": "invoke", "f": "write", "value": TEXT},
            {"process": 0, "type": "ok", "f": "write", "value": TEXT},
            {"process": 1, "type": "invoke", "f": "read"},
            {"process": 1, "type": "ok", "f": "read", "value": "x" + "é" * 200 + TEXT}]))
        self.write("model.json", '{"crashes": 1}')
        (self / "program.wasm").write_bytes(b"\0asm\1\0\0\0")
        (self / "recorded").mkdir()
        for file in (RELEASE / "recording").iterdir():
            shutil.copyfile(file, self / "recorded" / file.name)
        shutil.copyfile(RELEASE / "written" / "small-NODUP.json", self / "failure.json")

    def __truediv__(self, name):
        return self.folder / name

    def write(self, name, text):
        (self / name).write_text(text, encoding="utf-8")

    def files(self):
        """The bytes of each file, also of hidden ones."""
        return {str(file.relative_to(self.folder)): file.read_bytes()
                for file in self.folder.rglob("*") if file.is_file() and not file.is_symlink()}

    def call(self, words, most_bytes=None, is_text=True):
        """With `most_bytes`, no file can become larger, as on a full disk."""
        def limit():
            if most_bytes is not None:
                resource.setrlimit(resource.RLIMIT_FSIZE, (most_bytes, most_bytes))
        done = subprocess.run([*self.start, *map(os.fsencode, words)], cwd=self.folder, capture_output=True,
                              stdin=subprocess.DEVNULL, preexec_fn=limit, timeout=120, check=False,
                              restore_signals=False)  # so that SIGXFSZ stays ignored
        if is_text:
            expect_text(done.stdout, f"the output of {words!a}")
        return Ran(done.returncode, done.stdout, expect_text(done.stderr, f"the error stream of {words!a}"))

    def works(self, words, is_text=True):
        ran = self.call(words, is_text=is_text)
        expect(ran.code in (0, 1, 3), f"{words!a} has the exit code {ran.code}: {ran.err}")
        return ran

    def fails(self, words, reason, most_bytes=None):
        """The command must end with exit code 2, give the reason, and change no file."""
        before = self.files()
        ran = self.call(words, most_bytes)
        after = self.files()
        changed = [name for name in before | after if before.get(name) != after.get(name)]
        expect(not changed, f"{words!a} has changed {changed!a}")
        expect(ran.code == 2 and re.search(reason, ran.err), f"{words!a} has the exit code {ran.code}: {ran.err}")
        return ran

    def refuses(self, words, reason):
        """The same, before any work."""
        expect(self.fails(words, reason).out == b"", f"{words!a} had begun its work")
