"""Runs scenarios whose machines have scripts of the shell. The first argument of the test is the program faultline."""
import atexit
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time
import traceback
from collections.abc import Callable
from typing import Any

Json = dict[str, Any]
# An outcome that one schedule in ten shows is missed by all of these with a probability below one in a billion.
MOST_SEEDS = 200


def seeds() -> range:
    """The seeds to write into a scenario in search of an outcome. tests/machines/shifted leaves those unchanged."""
    first = 1 + int(os.environ.get("SEED_SHIFT", "0"))
    return range(first, first + MOST_SEEDS)


def outcomes_of(run: Callable[[int], Any], wanted: set[Any], at_least: int) -> set[Any]:
    """Collects run(seed) for `at_least` seeds, and for more until each wanted outcome has occurred."""
    found = set()
    for count, seed in enumerate(seeds(), 1):
        found.add(run(seed))
        if count >= at_least and wanted <= found:
            break
    return found


def sh(script: str) -> list[str]:
    return ["sh", "-c", script]


def group(script: str, **keys: Any) -> Json:
    return {"command": sh(script), **keys}


def compiled(source: str, *options: str) -> str:
    """Builds a C program named "app" in a directory that lasts until the test ends, and returns its path."""
    directory = tempfile.mkdtemp()
    atexit.register(shutil.rmtree, directory)
    program = os.path.join(directory, "app")
    subprocess.run(["gcc", "-xc", "-", "-pthread", "-o", program, *options], input=source, text=True, check=True)
    return program


class Run:
    """It lasts 10 s, so the final commands start at 8 s."""

    def __init__(self, faults: list[Json] | None = None, until: str = "10s", options: tuple[str, ...] = (),
                 **machines: Json) -> None:
        with tempfile.TemporaryDirectory() as folder:
            file, logs = pathlib.Path(folder) / "s.json", pathlib.Path(folder) / "logs"
            file.write_text(json.dumps({"machines": machines, "faults": faults or [], "until": until}))
            done = subprocess.run([sys.argv[1], "run", file, "--json", "--logs", logs, *options],
                                  capture_output=True, text=True)
            assert done.returncode in (0, 1, 3), done.stdout + done.stderr
            self.logs = {log.stem: log.read_text() for log in logs.iterdir()}
        self.report: Json = json.loads(done.stdout)
        self.verdict: str = self.report["verdict"]

    def __repr__(self) -> str:
        return f"{self.verdict}: {self.report['properties']}\n{self.logs}"

    def findings(self, check: str, verdict: str) -> str:
        """The findings with this verdict as one text, which is empty if there are none."""
        return "".join(repr(p) for p in self.report["properties"] if (p["check"], p["verdict"]) == (check, verdict))

    def times(self, machine: str, text: str) -> list[float]:
        """When the machine logged the text, in seconds that are rounded to tenths."""
        lines = [line for line in self.logs[machine].splitlines() if text in line]
        return [round(float(line[1:line.index("s]")]), 1) for line in lines]


def campaign(scenario: Json, *options: str) -> Json:
    """The JSON report of `faultline fuzz` with one worker. Its saved failures are discarded."""
    with tempfile.TemporaryDirectory() as directory:
        file = pathlib.Path(directory) / "s.json"
        file.write_text(json.dumps(scenario))
        done = subprocess.run([sys.argv[1], "fuzz", file, "--json", "--jobs", "1", "--out", file.with_name("failures"),
                               *options], capture_output=True, text=True)
    assert done.returncode in (0, 1, 3), done.stdout + done.stderr
    return dict(json.loads(done.stdout))


def first_run_with(condition: Callable[[Run], bool], faults: list[Json], **machines: Json) -> Run:
    """Searches the seeds for a run in which a random event has happened, such as the loss of unsynced data."""
    return next(filter(condition, (Run(faults, options=("--seed", str(seed)), **machines) for seed in seeds())))


def run_tests(names: Json) -> None:
    """Runs those whose names have all words of the other arguments, also after one has failed."""
    selected = [name for name in names if name.startswith("test_") and all(word in name for word in sys.argv[2:])]
    if not selected:
        sys.exit("no test has all of these words in its name: " + " ".join(sys.argv[2:]))
    failed = []
    for name in selected:
        print(name, flush=True)
        began = time.monotonic()
        try:
            names[name]()
        except Exception:
            traceback.print_exc()
            failed.append(name)
        print(f"  {time.monotonic() - began:.1f} s")
    if failed:
        sys.exit("failed: " + ", ".join(failed))
