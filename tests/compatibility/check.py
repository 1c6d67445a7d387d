#!/usr/bin/env -S python3 -B
"""check.py PART [BUILD]: tries the files and programs of each release with a build (docs/reference/compatibility.md).

Each folder beside this file is a release. Its release.json says what to try, and what the release did.
PART is unchanged, stored, interface, machines, mpi or programs.
"""
import hashlib
import json
import pathlib
import shutil
import sys
import tempfile

import offered
import stored
from running import Build, Problem

HERE = pathlib.Path(__file__).resolve().parent

# The sections of release.json in each part, with the function that tries one entry.
PARTS = {
    "stored": {"scenarios": stored.scenario, "models": stored.model, "traces": stored.trace,
               "recordings": stored.recording, "replays": stored.replay, "searches": stored.search,
               "sweeps": stored.sweep},
    "interface": {"commands": offered.command, "names": offered.names, "json_outputs": offered.json_output,
                  "routes": offered.routes, "headers": offered.header, "ci_scripts": offered.ci_script,
                  "python_programs": offered.python_program},
    "machines": {"machine_scenarios": stored.scenario, "machine_traces": stored.trace,
                 "machine_json_outputs": offered.json_output, "packed_failures": stored.packed_failure,
                 "mpi_jobs": stored.mpi_job},
    "mpi": {"mpi_commands": offered.mpi_command},
    "programs": {"programs": offered.program},
}


def releases_in(root):
    return sorted(path for path in root.iterdir() if path.is_dir() and path.name != "__pycache__")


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
    if isinstance(entry, str):
        return entry
    return entry.get("file", entry.get("command", entry.get("name")))


def read_known_breaks(root):
    """Returns a part of the problem that each place is known to have."""
    return {f"{known['release']}: {known['section']}: {name}": known["problem"]
            for known in json.loads((root / "known_breaks.json").read_text()) for name in known["names"]}


def try_release(release, build, sections, known_breaks):
    """Returns the problems, and how many entries were tried. A known break must fail, and in the known way."""
    manifest = json.loads((release / "release.json").read_text())
    problems = [f"{release.name}: no test reads the section {section}" for section in manifest
                if section != "about" and not any(section in known for known in PARTS.values())]
    count = 0
    for section, try_entry in sections.items():
        for entry in manifest.get(section, []):
            place = f"{release.name}: {section}: {name_of(entry)}"
            try:
                why_not = try_entry(build, entry)
                if why_not:
                    print(f"not tried: {place}: {why_not}")
                    continue
                if place in known_breaks:
                    problems.append(f"{place}: it works; remove it from known_breaks.json")
            except Problem as problem:
                if place in known_breaks and known_breaks[place] in str(problem):
                    print(f"known break: {place}: {problem}")
                else:
                    problems.append(f"{place}: {problem}")
            except (KeyError, ValueError) as error:
                problems.append(f"{place}: the output has another form: {error!r}")
            count += 1
    return problems, count


def try_part(root, part, build_folder, work):
    """Tries one part of all releases in `root`. Returns the problems."""
    known_breaks = read_known_breaks(root)
    problems, total = [], 0
    for release in releases_in(root):
        build = Build(build_folder, shutil.copytree(release, work / release.name))
        found, count = try_release(release, build, PARTS[part], known_breaks)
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
