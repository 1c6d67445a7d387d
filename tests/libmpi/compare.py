#!/usr/bin/env python3
"""compare.py FAULTLINE RUNS: each program of cases/ prints the same with our libmpi as under Open MPI's mpirun.

It must also print the same in RUNS runs of a campaign, and the cases together must call every function of the library.
"""
import difflib
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
FAULTLINE, RUNS = sys.argv[1:]
MPIRUN = ["mpirun", "--oversubscribe", "-n", "4", "--mca", "btl", "self,vader", "--mca", "oob_tcp_if_include", "lo",
          "--mca", "osc", "sm,pt2pt", "--mca", "mpi_yield_when_idle", "1"]
AS_ROOT = {"OMPI_ALLOW_RUN_AS_ROOT": "1", "OMPI_ALLOW_RUN_AS_ROOT_CONFIRM": "1"}


def run(*command):
    done = subprocess.run(command, capture_output=True, text=True, env=os.environ | AS_ROOT, timeout=600)
    assert done.returncode == 0, f"{command} exited with {done.returncode}\n{done.stdout[-3000:]}{done.stderr[-3000:]}"
    return done.stdout


def build(case):
    if case.suffix == ".py":
        return ["/usr/bin/python3", str(case)]
    run("mpicc" if case.suffix == ".c" else "mpicxx", "-g", str(case), "-o", case.stem, "-lm")
    return ["./" + case.stem]


def real_output(name, command):
    # The component pt2pt, which has the kinds of window that sm lacks, refuses MPI_THREAD_MULTIPLE.
    options = [word.replace("sm,pt2pt", "sm,rdma") for word in MPIRUN] if name == "environment" else MPIRUN
    run(*options, "--output-filename", f"real-{name}", *command)
    files = sorted(Path(f"real-{name}").glob("*/rank.*/stdout"))
    return [line for file in files for line in file.read_text().splitlines()]


def simulated_output(name, command):
    run(FAULTLINE, "run", "--np", "4", "--logs", f"logs-{name}", "--", *command)
    logs = "".join(file.read_text() for file in sorted(Path(f"logs-{name}").glob("*.log")))
    return re.findall(r"^\[.*?\] (\d: .*)$", logs, re.MULTILINE)


def compare(case):
    command = build(case)
    real, simulated = real_output(case.stem, command), simulated_output(case.stem, command)
    assert real == simulated, "\n".join(difflib.unified_diff(real, simulated, "Open MPI", "Faultline", lineterm=""))
    hashes = [line.split()[-1] for line in real if ": hash " in line]
    assert len(hashes) == 4, real
    runs = RUNS if case.suffix != ".py" else str(1 + int(RUNS) // 10)
    run(FAULTLINE, "fuzz", "--np", "4", "--runs", runs, "--jobs", "1", "--", *command, *hashes)
    unbuffered = 'machines.rank.mpi={"eager_limit": 0}'
    run(FAULTLINE, "run", "--np", "4", "--set", unbuffered, "--verify", "--", *command, *hashes)
    print(f"{case.name}: {len(real)} equal lines")


def symbols(*arguments):
    return {line.split()[-1]: line.split()[-2] for line in run("nm", "-D", *arguments).splitlines()}


def check_symbols(programs):
    library = str(Path(FAULTLINE).parent / "generated/machines/mpi/libmpi.so.40")
    own = symbols("--defined-only", library)
    supported = {name for name, kind in own.items() if name.startswith("MPI_") and kind == "T"}
    called = {name.removeprefix("P") for program in programs for name in symbols("--undefined-only", program)}
    assert len(supported) > 200 and supported <= called, f"no case calls {sorted(supported - called)}"
    real = symbols("--defined-only", run("mpicc", "-print-file-name=libmpi.so.40").strip())
    missing = {name for name in real if re.match(r"P?MPI_[A-Z][a-z]", name)} - own.keys()
    assert not missing, f"a program that imports these would not load: {sorted(missing)}"
    print(f"{len(supported)} functions are supported, and all were called")


with tempfile.TemporaryDirectory() as directory:
    os.chdir(directory)
    cases = [case for case in sorted((HERE / "cases").iterdir()) if case.suffix in (".c", ".cpp", ".py")]
    for case in cases:
        compare(case)
    check_symbols([case.stem for case in cases if case.suffix != ".py"])
