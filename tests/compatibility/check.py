#!/usr/bin/env -S python3 -B
"""check.py PART [BUILD]: tries the files and programs of each release with a build (docs/reference/compatibility.md).

Each directory that is named after a commit is a release. Its release.json lists what to try, and what the release
did. Every release keeps its stored files; only the current one also keeps its commands and programs. If a check
fails, fix the code, never the files of a release.

PART is unchanged, stored, interface, machines, mpi, programs or c.
"""
import hashlib
import json
import pathlib
import re
import shutil
import sys
import tempfile

import offered
import stored
from running import HERE, Build, Problem

# The sections of release.json in each part, with the function that tries one entry.
PARTS = {
    "stored": {"scenarios": stored.scenario, "reseeded_scenarios": stored.reseeded_scenario,
               "invalid_scenarios": stored.invalid_scenario, "regressions": stored.regression, "models": stored.model,
               "traces": stored.trace, "recordings": stored.recording, "replays": stored.replay,
               "rejected_replays": stored.rejected_replay, "searches": stored.search, "sweeps": stored.sweep,
               "histories": stored.history, "names": stored.names},
    "interface": {"commands": offered.command, "json_outputs": offered.json_output, "ci_scripts": offered.ci_script,
                  "python_programs": offered.python_program},
    "machines": {"machine_scenarios": stored.scenario, "machine_regressions": stored.regression,
                 "machine_traces": stored.trace, "machine_json_outputs": offered.json_output,
                 "packed_failures": stored.packed_failure, "mpi_jobs": stored.mpi_job},
    "mpi": {"mpi_commands": offered.mpi_command},
    # A protocol scenario is a stored file that names a user's algorithm, so it needs a compiled program too.
    "programs": {"programs": offered.program, "protocol_scenarios": offered.program},
    "c": {"c_programs": offered.c_program},
}

# These runs have a violation that their file does not name, which earlier releases accepted. They now exit with 1.
UNNAMED_VIOLATIONS = {
    ("scenarios", "written/FloodingConsensus-CAGR.json"),  # FD-ACC
    ("protocol_scenarios", "lock run lock/saved/lock-MUTEX.json --set protocol.invariants=true"),  # ALWAYS
}


def releases_in(root):
    return sorted(path for path in root.iterdir() if re.fullmatch(r"[0-9a-f]{7,}", path.name))


def checksums(release):
    """The lines that `sha256sum` prints for all files of the release."""
    files = sorted(path for path in release.rglob("*") if path.is_file())
    return [f"{hashlib.sha256(file.read_bytes()).hexdigest()}  {file.relative_to(release.parent)}" for file in files]


def changed_files(root):
    """Returns a sentence for each file of a release that was changed, removed or added."""
    kept = {line for file in root.glob("*.sha256") for line in file.read_text().splitlines()}
    found = {line for release in releases_in(root) for line in checksums(release)}
    names = sorted({line.split("  ", 1)[1] for line in kept ^ found})
    return [f"{name}: the files of a release never change, but this one was changed, removed or added"
            for name in names]


def name_of(entry):
    return entry.get("file", entry.get("command", entry.get("name")))


def try_release(release, build, sections):
    """Returns the problems, and how many entries were tried."""
    manifest = json.loads((release / "release.json").read_text())
    problems = [f"{release.name}: no test reads the section {section}" for section in manifest
                if section != "about" and not any(section in known for known in PARTS.values())]
    count = 0
    for section, try_entry in sections.items():
        for entry in manifest.get(section, []):
            place = f"{release.name}: {section}: {name_of(entry)}"
            if (section, name_of(entry)) in UNNAMED_VIOLATIONS:
                entry = {**entry, "exit": 1}
            try:
                why_not = try_entry(build, entry)
                if why_not:
                    print(f"not tried: {place}: {why_not}")
                    continue
            except Problem as problem:
                problems.append(f"{place}: {problem}")
            except (KeyError, ValueError) as error:
                problems.append(f"{place}: the output has another form: {error!r}")
            count += 1
    return problems, count


def try_part(root, part, build_folder, work):
    """Tries one part of all releases in `root`. Returns the problems."""
    problems, total = [], 0
    for release in releases_in(root):
        build = Build(build_folder, shutil.copytree(release, work / release.name), projects=root)
        found, count = try_release(release, build, PARTS[part])
        shutil.rmtree(build.work)
        print(f"{release.name}: {count} tried, {len(found)} failed")
        problems += found
        total += count
    return problems if total > 0 else [*problems, f"no release has anything for the part {part}"]


def main(arguments):
    if arguments == ["unchanged"]:
        problems = changed_files(HERE)
    elif len(arguments) == 2 and arguments[0] in PARTS:
        part, build_folder = arguments
        if part == "mpi" and not pathlib.Path(build_folder, "faultline-mpi").exists():
            print("skipped: this build has no faultline-mpi, because Open MPI is missing")
            return 77
        with tempfile.TemporaryDirectory() as work:
            problems = try_part(HERE, part, build_folder, pathlib.Path(work))
    else:
        sys.exit(__doc__)
    for problem in problems:
        print(problem)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
