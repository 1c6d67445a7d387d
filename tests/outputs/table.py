"""How to make each command write each of its outputs."""
import re
from typing import NamedTuple

from place import ARCHIVE, BAD, GOOD, HISTORY, LARGE, MACHINE, STORE, TEXT, TRACE


class Output(NamedTuple):
    command: str
    option: str
    target: str  # its ending says what it must be
    words: list  # the arguments; the first one is an input
    more_inputs: tuple = ("base.json",)
    kind: str = "file"  # or failure, resumed, failures, recordings, logs, folder
    further: tuple = ()  # makes a resumed file grow
    has_json: bool = False
    is_alone: bool = False  # the command has no other output with these arguments

    def line(self, target=None):
        return [*self.command.split(), *self.words, self.option, target or self.target]


RECORDED = ("recorded/rank-0.recording", "recorded/rank-1.json")
REPLAY = 'faults=[{"at": "50ms", "fault": "replay"}]'  # a branch without it passes
FUZZ = [BAD, "--runs", "2", "--jobs", "1", "--model", "model.json"]
SWEEP = [GOOD, "--jobs", "1", "--vary", "name=" + re.sub('["\\]\r]', "", TEXT) + ",@sum,-x"]
FUZZ_OUTPUTS = [
    Output("fuzz", "--junit", "out.xml", FUZZ, ("base.json", "model.json"), has_json=True),
    Output("fuzz", "--out", "found", FUZZ, kind="failures"),
]
SWEEP_OUTPUTS = [
    Output("sweep", "--plot", "out.svg", [*SWEEP, "--seeds", "1..2", "--show", "messages"]),
    Output("sweep", "--out", "out.csv", SWEEP, kind="resumed", further=("--seeds", "1..21")),
]

SIMULATOR = FUZZ_OUTPUTS + SWEEP_OUTPUTS + [
    Output("run", "--trace", "out.trace", [BAD, "--log", "trace"], has_json=True),
    Output("run", "--series", "out.csv", [GOOD]),
    Output("run", "--operations", "out.csv", [STORE]),
    Output("run", "--history", "out.svg", [STORE]),
    Output("run", "--junit", "out.xml", [BAD, GOOD], (GOOD, "base.json"), has_json=True),
    Output("replay", "--trace", "out.trace", ["recorded"], RECORDED, has_json=True),
    Output("replay", "--to-scenario", "out.json", ["recorded"], RECORDED),
    Output("report", "--out", "out.html", [BAD, TRACE, "recorded"], (TRACE, "base.json", *RECORDED)),
    Output("export", "--out", "out.jsonl", [TRACE], ()),
    Output("export", "--out", "out.json", [TRACE, "--format", "scenario"], ()),
    Output("history check", "--svg", "out.svg", [HISTORY, "--model", "register"], (), has_json=True),
    Output("shrink", "--out", "out.json", [BAD], kind="failure"),
    Output("explain", "--markdown", "out.md", [BAD]),
    Output("explain", "--passing", "out.json", [BAD, "--set", "network={}", "--set", REPLAY]),
    Output("explore", "--save", "out.search", [LARGE, "--no-reductions", "--threads", "1", "--memory", "1"],
           kind="resumed"),
    Output("explore", "--out", "found", [BAD, "--threads", "1"], kind="failures", has_json=True),
]

MACHINES = [
    Output("fuzz", "--coverage", "missed.txt", [MACHINE, "--runs", "2", "--jobs", "1"], has_json=True),
    Output("run", "--logs", "logs", [MACHINE], kind="logs", has_json=True),
    Output("run", "--files", "files", [MACHINE], kind="folder"),
    Output("run", "--core", "cores", [MACHINE], kind="folder"),
    Output("pack", "--out", "out.tar.gz", [MACHINE], (), has_json=True),
    Output("unpack", "--out", "files", [ARCHIVE], (), kind="folder"),
]

RANKS = FUZZ_OUTPUTS + SWEEP_OUTPUTS + [
    Output("run", "--junit", "out.xml", [GOOD, "--seeds", "1..2"], is_alone=True),
    Output("run", "--trace", "out.trace", [GOOD]),
    Output("run", "--record", "ranks", [GOOD], kind="recordings"),
]

# Options that name a file which is only read.
INPUTS = {("fuzz", "--model"), ("fuzz", "--known"), ("fuzz", "--openapi")}
