#!/usr/bin/env -S python3 -B
"""self_check.py BUILD: shows that each check of check.py can fail.

Each case copies a release, and keeps one entry of its release.json. It then damages this entry or a file. The check
must fail with the right sentence.
"""
import contextlib
import io
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile
import zlib

from check import PARTS, changed_files, releases_in, try_part
from running import HERE

RELEASE = "a9898f9"
CURRENT_RELEASE = "0dcec1d5"
FIRST_RELEASE = "e648f02"
SOURCES = (RELEASE, CURRENT_RELEASE, FIRST_RELEASE)  # a case uses the first of these that has its section


def entry_with(**members):
    return lambda entry, _: {**entry, **members}


def file_with(name, old, new):
    """Replaces the first `old` in a file of the release."""
    def damage(entry, folder):
        before = (folder / name).read_bytes()
        if old not in before:
            raise ValueError(f"{name} does not have {old}")
        (folder / name).write_bytes(before.replace(old, new, 1))
        return entry
    return damage


def project_of(source):
    """Adds a project that compiles fast. Each source gets its own project, because a project is compiled only once."""
    def damage(_, folder):
        project = folder / f"project-{zlib.crc32(source.encode())}"
        project.mkdir()
        (project / "CMakeLists.txt").write_text("project(small CXX)\nadd_executable(small small.cpp)\n")
        (project / "small.cpp").write_text(source)
        return {"project": project.name, "command": "small", "exit": 0, "prints": "expected words"}
    return damage


def script_of(text):
    def damage(_, folder):
        (folder / "ci.sh").write_text(text)
        return {"file": "ci.sh", "reports": ["run.xml"]}
    return damage


# The section, a text in the entry, the damage, and a text in the problem.
CASES = [
    ("scenarios", "tiny.json", file_with("scenarios/tiny.json", b'"until"', b'"till"'), "ends with 2"),
    ("scenarios", "tiny.json", entry_with(verdict="violated"), 'the verdict is "ok", and was "violated"'),
    ("scenarios", "tiny.json", entry_with(exit=1), "the exit code is 0, and was 1"),
    ("scenarios", "tiny.json", entry_with(properties={"GONE": "ok"}), 'GONE is null, and was "ok"'),
    ("scenarios", "tiny.json", entry_with(codes={"NODUP": "gone"}), 'the code of NODUP is null, and was "gone"'),
    ("reseeded_scenarios", "", entry_with(seed=5), 'the verdict is "inconclusive", and was "violated"'),
    ("reseeded_scenarios", "", entry_with(verdict_with_stored_seed="ok"), "the verdict with the stored seed"),
    ("invalid_scenarios", "", entry_with(file="scenarios/tiny.json"), "ends with 0"),
    ("regressions", "", entry_with(file="scenarios/tiny.json"), "--regression --quiet` ends with 0"),
    ("histories", "stale", file_with("histories/stale.jsonl", b"null", b"1"), 'the verdict is "ok"'),
    ("rejected_replays", "", entry_with(exit=0), "the exit code is 2"),
    ("rejected_replays", "", entry_with(prints="other words"), 'does not print "other words"'),
    ("models", "", file_with("model.json", b'"late": true, "lost": true', b'"late": false'), "failures is []"),
    ("traces", "", file_with("tiny.trace", b"hello", b"HELLO"), "ends with 2"),
    ("traces", "", entry_with(records=1), "the number of records"),
    ("traces", "", entry_with(digest="0"), "the digest is"),
    ("traces", "", entry_with(name="other"), "the name of the scenario"),
    ("traces", "", entry_with(formats=["gone"]), "--format gone` ends with 2"),
    ("traces", "", entry_with(differs_from="scenarios/tiny.json"), "other.trace` ends with 0"),
    ("traces", "", file_with("tiny.jsonl", b'"kind":"Send"', b'"kind":"Sent"'), "a record is"),
    ("recordings", "", file_with("recording/rank-0.recording", b"FAULTREC", b"FAULTRED"), "is not a recording"),
    ("recordings", "", file_with("recording/rank-1.json", b'"received": ', b'"received": 1'), "messages to rank 1"),
    ("recordings", "", entry_with(processes=3), "processes that received a message is 2"),
    ("replays", "", entry_with(digest="0"), "the digest is"),
    ("replays", "", file_with("replayed.jsonl", b'"kind":"Send"', b'"kind":"Sent"'), "a record is"),
    ("searches", "", file_with("small.search", b"search 2", b"search 1"), "ends with 2"),
    ("searches", "", file_with("small.search", b"search 2", b"search 9"), "you need a later release"),
    ("searches", "", entry_with(file="absent.search"), "the search begins with"),
    ("searches", "", entry_with(result={"states": 1}), '"states" of the result'),
    ("ci_scripts", "", script_of("exit 1"), "ends with 1"),
    ("ci_scripts", "", script_of("exit 0"), "reports are missing: run.xml"),
    ("sweeps", "", file_with("scenarios/tiny.json", b"300ms", b"301ms"), "is from a different scenario"),
    ("sweeps", "", entry_with(missing_runs=6), "the number of new lines is 2"),
    ("commands", '"diff", "options"', entry_with(command="gone"), "there is no such command"),
    ("commands", '"diff", "options"', entry_with(options=["--gone"]), "options are missing: --gone"),
    ("commands", '"diff", "options"', entry_with(options=["--context"]), "options are missing: --context"),
    ("commands", '"export", "options"', entry_with(words={"--format": ["gone"]}), "are missing: gone"),
    ("names", "", entry_with(names=["Raft.gone"]), "names are missing: Raft.gone"),
    ("json_outputs", '"list"', entry_with(keys=[".gone list"]), "keys are missing: .gone"),
    ("json_outputs", '"list"', entry_with(keys=[".ports string"]), "keys are missing: .ports string"),
    ("json_outputs", '"list"', entry_with(version=0), "the version is 1"),
    ("mpi_commands", "--record", entry_with(options=["--gone"]), "options are missing: --gone"),
    ("mpi_commands", "prints", entry_with(prints=""), "the output is"),
    ("programs", "", project_of('#include "gone.hpp"'), "gone.hpp"),
    ("programs", "", project_of("int main() {}"), 'does not print "expected words"'),
    ("programs", "", entry_with(project="gone"), "0 projects are named gone"),
    ("c_programs", "", file_with("c_library/sequencer.c", b"#include", b'#include "gone.h"\n#include'), "gone.h"),
    ("python_programs", "use_api", file_with("python/use_api.py", b"run.digest", b"run.gone"), "no attribute 'gone'"),
    ("python_programs", "use_api", entry_with(prints="other words"), 'does not print "other words"'),
    ("packed_failures", "", file_with("packed/fail.tar.gz", b"\x1f\x8b", b"??"), "unpacked` ends with 2"),
    ("packed_failures", "", entry_with(verdict="ok"), 'the verdict is "violated", and was "ok"'),
    ("mpi_jobs", "", file_with("mpi-job/deadlock.c", b"0, 2, MPI", b"0, 1, MPI"), 'the verdict is "ok"'),
]


def problems_of(root, build, section, entry):
    (releases_in(root)[0] / "release.json").write_text(json.dumps({section: [entry]}))
    part = next((part for part, sections in PARTS.items() if section in sections), "stored")
    with contextlib.redirect_stdout(io.StringIO()):
        return try_part(root, part, build, root.parent)


def fresh_copy(root, release=RELEASE):
    shutil.rmtree(root, ignore_errors=True)
    shutil.copytree(HERE / release, root / release)
    shutil.copy(HERE / f"{release}.sha256", root)
    return root / release


def why_not_tried(section, build):
    if section in ("mpi_commands", "mpi_jobs") and not pathlib.Path(build, "faultline-mpi").exists():
        return "this build has no Open MPI"
    if section == "c_programs" and not shutil.which("clang-22"):
        return "clang-22 is not installed"
    needs = [HERE.parent / "machines/needs", pathlib.Path(build, "faultline"), "true"]
    if section in PARTS["machines"] and subprocess.run(needs).returncode == 77:
        return "machines cannot run here"
    return None


def damaged_entries(root, build):
    """Yields the problems of each case, and the text that they must have."""
    manifests = {name: json.loads((HERE / name / "release.json").read_text()) for name in SOURCES}
    for section, mark, damage, sentence in CASES:
        why_not = why_not_tried(section, build)
        if why_not:
            print(f"not tried: {section}: {why_not}")
            continue
        release = next(name for name in SOURCES if section in manifests[name])
        entry = next(entry for entry in manifests[release][section] if mark in json.dumps(entry))
        yield problems_of(root, build, section, damage(entry, fresh_copy(root, release))), sentence


def wrong_programs(root, build):
    """Each program is the right one, except for one line of shell."""
    entry = json.loads((fresh_copy(root) / "release.json").read_text())["traces"][0]
    junk = '[ "$4" = {} ] && echo junk && exit'
    program = root.parent / "wrong/faultline"
    program.parent.mkdir()
    for line, sentence in [(junk.format("shiviz"), "events for ShiViz"),
                           (junk.format("perfetto"), "perfetto is no JSON"),
                           (junk.format("mermaid"), "no diagram"),
                           (junk.format("scenario"), "scenario is no JSON"),
                           ('[ "$1" = report ] && set -- "$@" --records-only', "the verdict on the page")]:
        program.write_text(f'#!/bin/sh\n{line}\nexec "{pathlib.Path(build, "faultline").resolve()}" "$@"\n')
        program.chmod(0o755)
        yield problems_of(root, program.parent, "traces", entry), sentence
    entry = {**json.loads((fresh_copy(root) / "release.json").read_text())["searches"][0], "names_its_build": True}
    program.write_text(f'#!/bin/sh\ntrap "rm -f *.old" EXIT\n"{pathlib.Path(build, "faultline").resolve()}" "$@"\n')
    yield problems_of(root, program.parent, "searches", entry), "has not kept the file"


def unknown_section(root, build):
    fresh_copy(root)
    yield problems_of(root, build, "misspelt", {}), "no test reads the section misspelt"


def changed_releases(root):
    (fresh_copy(root) / "model.json").write_text("{}")
    yield changed_files(root), f"{RELEASE}/model.json: the files of a release never change"
    (fresh_copy(root) / "tiny.trace").unlink()
    yield changed_files(root), f"{RELEASE}/tiny.trace: "
    (fresh_copy(root) / "new.json").touch()
    yield changed_files(root), f"{RELEASE}/new.json: "
    shutil.rmtree(fresh_copy(root))
    yield changed_files(root), f"{RELEASE}/release.json: "


def main(build):
    with tempfile.TemporaryDirectory() as work:
        root = pathlib.Path(work, "releases")
        results = [*damaged_entries(root, build), *wrong_programs(root, build), *unknown_section(root, build),
                   *changed_releases(root)]
    wrong = [f"expected a problem with: {sentence}\nfound: {problems}" for problems, sentence in results
             if not any(sentence in problem for problem in problems)]
    checks = {name: check for part in PARTS.values() for name, check in part.items()}
    covered = {checks[case[0]] for case in CASES}
    wrong += [f"no case damages the section {name}" for name, check in checks.items() if check not in covered]
    print("\n".join(wrong) or f"each of {len(results)} damages was noticed")
    return 1 if wrong else 0


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    sys.exit(main(sys.argv[1]))
