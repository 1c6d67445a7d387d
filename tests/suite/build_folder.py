"""What the checks of this folder know about a build, and about the files that have changed."""
import concurrent.futures
import json
import os
import pathlib
import shlex
import subprocess

ROOT = pathlib.Path(__file__).resolve().parents[2]
LIBRARIES = ["sim", "protocols", "check", "nodes", "kernel", "machines", "explore", "faults",
             "mpi_backend", "run", "explain", "cli", "include"]


def compile_commands(build):
    """Returns the arguments that compile each source file, by the path of this file."""
    entries = json.loads((build / "compile_commands.json").read_text())
    return {pathlib.Path(entry["file"]): shlex.split(entry["command"]) for entry in entries}


def common_flags(build):
    """Returns flags with which every file of the project compiles, without a precompiled header."""
    flags = {}
    for command in compile_commands(build).values():
        for before, flag in zip(command, command[1:]):
            if flag.startswith(("-I", "-D", "--gcc-install-dir")):
                flags.setdefault(flag.split("=")[0], flag)
            elif before == "-isystem":
                flags[flag] = "-isystem" + flag
    return ["-std=c++23", *flags.values()]


def clang_flags(build):
    """Returns common_flags() for a tool of clang, which must use the standard library of g++."""
    libgcc = pathlib.Path(run(["g++", "-print-libgcc-file-name"]).stdout.strip())
    return [*common_flags(build), f"--gcc-install-dir={libgcc.parent}"]


def changed_files():
    return {ROOT / path for path in os.environ.get("FAULTLINE_CHANGED", "").split()}


def run(command, folder=ROOT):
    """Returns the result of a command, with both of its outputs in `stdout`."""
    return subprocess.run(command, cwd=folder, text=True, errors="replace", stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


def in_parallel(function, items):
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        return list(pool.map(function, items))
