#!/usr/bin/env -S python3 -B
"""check.py PART PROGRAM: tries what docs/reference/outputs.md promises on every output of every command.

PART is simulator, programs or machines, with `faultline`, or ranks, with `faultline-mpi`. The list of outputs comes
from what the commands declare. So a new output fails this test until it has a row in table.py.
"""
import itertools
import os
import re
import subprocess
import sys
import tempfile
import xml.parsers.expat

import limits
import stories
import table
import trials
from place import ARCHIVE, BAD, MACHINE, TRACE, Place, Problem


def printed(*words):
    return subprocess.run(words, capture_output=True, text=True, check=True, timeout=120).stdout


def paths_of_simulator(program, command=()):
    """Each option for which shells complete a path."""
    def offered(*words):
        return [line.split("\t")[0] for line in printed(program, "--complete", *command, *words).splitlines()]
    help_text = printed(program, *command, "--help")
    if not command or "\nCommands" in help_text:
        return {path for word in offered("") for path in paths_of_simulator(program, (*command, word))}
    return {(" ".join(command), option) for option in offered("--")
            if re.search(option + " [A-Z]", help_text) and {":file", ":folder"} & set(offered(option, ""))}


def paths_of_ranks(start):
    """Each option whose help names a path. A value that is not known here counts as a path."""
    no_paths = {"N", "TIME", "NAME", "TEXT", "FACTOR", "PATH=VALUE", "PATH=VALUE,...", "A..B", "COMMAND", "URL"}
    commands = re.findall(r"^  (\w+)  ", printed(*start, "--help").split("Subcommands:")[1], re.M)
    options = {command: printed(*start, command, "--help").split("Options:")[1].split("\n\n")[0]
               for command in commands}
    return {(command, option) for command, text in options.items()
            for option, value in re.findall(r"^  (?:-\w,)?(--[\w-]+) (\S+)", text, re.M) if value not in no_paths}


def cases_of(outputs, is_on_ranks):
    for output in outputs:
        for trial in trials.trials_of(output, is_on_ranks):
            yield f"{output.command} {output.option} {output.target}", trial, (output,)
    for one, other in itertools.combinations(outputs, 2):
        if one.command == other.command and one.option != other.option and not (one.is_alone or other.is_alone):
            yield f"{one.command} {one.option} {other.option}", trials.is_no_other_output, (one, other)


def problem_of(case, start, inputs):
    name, trial, arguments = case
    with tempfile.TemporaryDirectory() as folder:
        place = Place(folder, start)
        for file, data in inputs.items():
            (place / file).write_bytes(data)
        try:
            trial(place, *arguments)
        except (Problem, ValueError, OSError, xml.parsers.expat.ExpatError) as problem:
            return f"{name}: {trial.__name__}: {problem}"
    return None


def make_input(start, words):
    with tempfile.TemporaryDirectory() as folder:
        place = Place(folder, start)
        place.works(words)
        return {words[-1]: (place / words[-1]).read_bytes()}


def main(part, program):
    start = [os.path.abspath(program)]
    outputs, declared, whole_stories = [], set(), stories.PROGRAMS
    if part == "simulator":
        outputs, declared = table.SIMULATOR, paths_of_simulator(start[0])
        whole_stories = stories.SIMULATOR + limits.SIMULATOR
        declared -= {(output.command, output.option) for output in table.MACHINES}
    elif part == "machines":
        with tempfile.TemporaryDirectory() as folder:
            ran = Place(folder, start).call(["run", MACHINE])
        if ran.code == 2 and "machines cannot run" in ran.err:
            print("skipped:", ran.err)
            return 77
        outputs, whole_stories = table.MACHINES, limits.MACHINES
        declared = paths_of_simulator(start[0]) & {(output.command, output.option) for output in outputs}
    elif part == "ranks":
        os.environ.update(OMPI_ALLOW_RUN_AS_ROOT="1", OMPI_ALLOW_RUN_AS_ROOT_CONFIRM="1")
        start = ["mpirun", "--oversubscribe", "--bind-to", "none", "-n", "2", *start]
        outputs, declared, whole_stories = table.RANKS, paths_of_ranks(start), []
    tried = {(output.command, output.option) for output in outputs}
    problems = [f"{' '.join(path)} has no row in table.py" for path in sorted(declared - tried - table.INPUTS)]
    problems += [f"{' '.join(path)} is not declared as a path" for path in sorted(tried - declared)]
    cases = [*cases_of(outputs, part == "ranks"), *((part, story, ()) for story in whole_stories)]
    inputs = make_input(start, ["run", BAD, "--trace", TRACE])
    if part == "machines":
        inputs |= make_input(start, ["pack", MACHINE, "--out", ARCHIVE])
    problems += filter(None, (problem_of(case, start, inputs) for case in cases))
    for problem in problems:
        print(problem.encode(errors="backslashreplace").decode())
    print(f"{len(outputs)} outputs, {len(cases)} cases, {len(problems)} problems")
    return 1 if problems else 0


if __name__ == "__main__":
    if len(sys.argv) != 3 or sys.argv[1] not in ("simulator", "ranks", "programs", "machines"):
        sys.exit(__doc__)
    sys.exit(main(*sys.argv[1:]))
