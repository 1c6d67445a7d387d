#!/usr/bin/env -S python3 -B
"""keep_release.py NAME SOURCE BUILD: records the files and programs of a new release, and their checksums.

NAME is the release's commit, SOURCE a checkout of it, and BUILD its build, with faultline-mpi and the libraries. The
programs of that build write all stored files and their expected results. The host needs Open MPI, pytest, Catch2 and
what tests/nodes/needs requires for C.

To record a release:
1. Add an input for each new format or kind of saved failure to release_inputs.py, and each new program of the manual.
2. Run this script.
3. From the previous release, delete the sections of release.json that `interface_sections` lists, and the programs
   that only they use. Remove those files from its .sha256, and update the line of release.json there. Keep every
   stored file. Its "protocol_scenarios" then run with the projects of the new release.
4. Set CURRENT_RELEASE in self_check.py, and update the table of formats in docs/reference/compatibility.md.
"""
import gzip
import json
import pathlib
import re
import shutil
import sys

import offered
from check import PARTS, checksums, releases_in
from release_inputs import EXAMPLES, INPUTS, PROGRAMS, PROTOCOL_SCENARIOS, SCENARIOS
from running import HERE, Build, codes_in, keys_in, options_in, require, verdicts_in
from stored import compile_mpi_program, regression, run_on_page

JSON_COMMANDS = [
    "run scenarios/key-value.json", "run scenarios/questions/leader-cut-off.json",
    "run scenarios/outside/raft-forgets.json", "run scenarios/outside/raft-without-majority.json",
    "run scenarios/tiny.json scenarios/small.json", "run scenarios/questions/leader-cut-off.json --seeds 1..2",
    "run scenarios/outside/raft-forgets.json --seeds 1..4", "replay recording",
    "check scenarios/tiny.json wrong.json", "list", "describe Raft", "describe Raft.election_low",
    "describe ReliableBroadcast", "describe AGREE", "describe partition", "describe first", "describe messages",
    "describe workload", "describe LogStateMachine", "explore scenarios/small.json",
    "explore scenarios/small.json --set protocol=DirectLink --set workload.0.request=Send --set workload.0.to=1 "
    "--duplicates 1 --out found",
    "fuzz FloodingConsensus --model outside --jobs 1 --out found",
    "history check histories/good.jsonl histories/stale.jsonl wrong.json --model register",
    "history check histories/aborted-read.edn --model list-append",
    "sweep scenarios/extends.json --vary network.loss=0,10% --seeds 1..2", "run scenarios/crash-at-a-send.json",
    "run written/FloodingConsensus-CAGR.json --regression",
]
MACHINE_JSON_COMMANDS = ["run machines/durable.json", "run machines/stale-lock.json",
                         "fuzz machines/stale-lock.json --runs 1 --jobs 1 --out found"]
MPI_PLAN = "plan scenarios/first.json"

TINY = {"name": "tiny", "formats": ["shiviz", "perfetto", "mermaid", "scenario"],
        "differs_from": "scenarios/small.json"}


def write_inputs(source, folder):
    files = {f"scenarios/{name}.json": (source / f"scenarios/{name}.json").read_text() for name in SCENARIOS}
    files |= {name: (source / "examples" / name).read_text() for name in EXAMPLES}
    for name, text in {**files, **INPUTS}.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def remove_repeated_scenarios(folder):
    """Removes the examples that an earlier release keeps byte for byte, unless a recorded command needs them."""
    needed = " ".join([*JSON_COMMANDS, MPI_PLAN]).split()
    for name in (f"scenarios/{name}.json" for name in SCENARIOS):
        earlier = [release / name for release in releases_in(HERE) if (release / name).exists()]
        if name not in needed and any(file.read_bytes() == (folder / name).read_bytes() for file in earlier):
            (folder / name).unlink()


def verdicts_of(build, file):
    report = build.json("run", file, exits=(0, 1, 3))
    return {"file": file, "verdict": report["verdict"], "exit": report["exit"], "properties": verdicts_in(report),
            "codes": codes_in(report)}


def verdicts_of_files(build, *folders):
    for folder in folders:
        for path in sorted((build.work / folder).rglob("*.json")):
            yield verdicts_of(build, str(path.relative_to(build.work)))


def scenarios(build):
    """Also lets the release write scenarios: a failure, a counterexample, a random one, and a recorded run."""
    build.faultline("fuzz", "FloodingConsensus", "--model", "outside", "--jobs", 1, "--out", "written", exits=(1,))
    build.faultline("explore", "scenarios/small.json", "--set", "protocol=DirectLink", "--set",
                    "workload.0.request=Send", "--set", "workload.0.to=1", "--duplicates", 1, "--out", "written",
                    exits=(1,))
    (build.work / "written/random.json").write_text(build.faultline("random", "Raft"))
    build.faultline("replay", "recording", "--to-scenario", "written/recorded.json")
    return verdicts_of_files(build, "scenarios", "written", "new-scenario")


def regression_of(build, file):
    return verified(regression, build, {"file": file, "exit": 1, "prints": "not fixed"})


def regressions(build):
    yield regression_of(build, "written/FloodingConsensus-CAGR.json")


def invalid_scenarios(build):
    build.faultline("check", "wrong.json", exits=(2,))
    yield {"file": "wrong.json"}


def histories(build):
    for name, model in (("good.jsonl", "register"), ("stale.jsonl", "register"), ("aborted-read.edn", "list-append")):
        file = f"histories/{name}"
        report, = build.json("history", "check", file, "--model", model, exits=(0, 1))
        yield {"file": file, "model": model, "verdict": report["verdict"]}


def only_file_in(build, folder):
    file, = (build.work / folder).glob("*.json")
    return str(file.relative_to(build.work))


def save_failure(build, folder, *target, runs=1):
    """Returns the file of the failure that a campaign finds."""
    build.faultline("fuzz", "--runs", runs, "--jobs", 1, "--out", folder, *target, exits=(1,))
    return only_file_in(build, folder)


def neutral(build):
    """A saved failure with machines stores PATH, HOME and its directory, so these are the same on every host."""
    return build.with_environment(PATH="/usr/bin:/bin", HOME=str(build.work.parent))


def machine_scenarios(build):
    mocked = build.with_mock_docker()
    save_failure(build, "machines/saved", "machines/stale-lock.json")
    save_failure(mocked, "compose/saved", "compose/compose.yaml")
    syscall = save_failure(build, "syscall/saved", "syscall/ignored-error.json", "--model", "syscall/only.model",
                           runs=50)
    require('"fault": "syscall"' in (build.work / syscall).read_text(), f"{syscall} has no syscall fault")
    suite = save_failure(mocked, "suite/saved", "suite/compose.yaml", "--test", "perl suite/test.pl", "--model",
                         "suite/kills.model", runs=50)
    require('"suite": true' in (build.work / suite).read_text(), f"{suite} has no suite")
    yield verdicts_of(mocked, "compose/compose.yaml")
    yield from verdicts_of_files(build, "machines", "new-server", "compose", "adapter", "syscall", "suite")


def machine_regressions(build):
    for folder in ("syscall/saved", "suite/saved"):
        yield regression_of(build, only_file_in(build, folder))


def packed_failures(build):
    """Only the archive keeps the program."""
    build.call("gcc", "-Os", "-s", "-static", "-nostdlib", "-fno-ident", "-fno-asynchronous-unwind-tables",
               "-Wl,--build-id=none,-n", "packed/fail.c", "-o", "packed/fail")
    archive = "packed/fail.tar.gz"
    packed = build.json("pack", save_failure(build, "packed/saved", "packed/fail.json"), "--out", archive)
    require(list(packed["files"]) == [str(build.work / "packed/fail")], "the archive has files that are not ours")
    (build.work / "packed/fail").unlink()
    build.faultline("unpack", archive, "--out", "unpacked")
    yield {**verdicts_of(build, "unpacked/scenario.json"), "file": archive}
    for folder in ("unpacked", "packed/saved"):
        shutil.rmtree(build.work / folder)


def mpi_jobs(build):
    source = "mpi-job/deadlock.c"
    program = compile_mpi_program(build, source)
    yield {**verdicts_of(build, save_failure(build, "mpi-job/saved", "--np", 2, program)), "source": source}
    (build.work / program).unlink()


def verified(check, build, entry):
    """Returns an entry whose expected result comes from the manual, once the release has produced that result."""
    why_not = check(build, entry)
    require(not why_not, why_not)
    return entry


def python_programs(build):
    plugin = "-m pytest -p faultline.pytest_plugin -p no:cacheprovider --faultline-runs 5 --faultline-jobs 1"
    for entry in ({"command": "python/use_api.py", "exit": 0, "prints": "the API works"},
                  {"command": f"{plugin} python/test_plugin.py", "exit": 1, "prints": "1 failed, 2 passed"}):
        yield verified(offered.python_program, build, entry)
    shutil.rmtree(build.work / "python/found")


def models(build):
    build.faultline("fuzz", "FloodingConsensus", "--runs", 2000, "--property", "CAGR", "--model", "model.json",
                    "--out", build.work.parent / "unused", exits=(1,))
    yield {"file": "model.json", "algorithm": "FloodingConsensus", "runs": 2000, "violates": "CAGR"}


def trace_of(build, scenario):
    name = pathlib.Path(scenario).stem
    trace, export = f"{name}.trace", f"{name}.jsonl"
    build.faultline("run", scenario, "--trace", trace)
    build.faultline("export", trace, "--out", export)
    tail = json.loads((build.work / export).read_text().splitlines()[-1])
    return {"file": trace, "digest": tail["digest"], "records": tail["records"], "export": export, **TINY, "name": name}


def traces(build):
    yield trace_of(build, "scenarios/tiny.json")


def machine_traces(build):
    """The HTML report omits the internal timers of machines, so it has fewer events than the trace has records."""
    entry = trace_of(build, "machines/durable.json")
    events = len(run_on_page(build, entry["file"])["events"]["t"])
    (build.work / "page.html").unlink()
    yield {**entry, "page_events": events}


def record_on_two_ranks(build, scenario, folder):
    build.call("mpirun", "--oversubscribe", "--bind-to", "none", "-n", 2, build.folder / "faultline-mpi", "run",
               scenario, "--record", folder)
    for file in build.work.glob(f"{folder}/*.pid"):
        file.unlink()


def recordings(_):
    yield {"file": "recording", "ranks": 2, **TINY}
    yield {"file": "shared-ranks", "ranks": 2, "processes": 5, **TINY, "name": "five"}


def replays(build):
    trace = build.work.parent / "replayed.trace"
    for folder, export in (("recording", "replayed.jsonl"), ("shared-ranks", "shared-ranks.jsonl")):
        report = build.json("replay", folder, "--trace", trace)
        build.faultline("export", trace, "--out", export)
        yield {"file": folder, "verdict": report["verdict"], "digest": report["digest"], "export": export}


def searches(build):
    command = ("explore", "scenarios/small.json", "--crashes", "2", "--threads", "1")
    saved = build.json(*command, "--depth", 2, "--save", "small.search", exits=(3,))
    whole = build.json(*command)
    fresh = build.json(*command, "--depth", 1, exits=(3,))
    require(fresh["states"] < saved["states"] < whole["states"], "the search must be saved in its middle")
    yield {"file": "small.search", "scenario": command[1], "options": command[2:], "saved_states": saved["states"],
           "names_its_build": True,
           "result": {key: whole[key] for key in ("verdict", "complete", "states", "transitions", "properties")}}


def sweeps(build):
    vary = ["--vary", "network.loss=0,10%"]
    build.faultline("sweep", "scenarios/extends.json", *vary, "--seeds", "1..2", "--jobs", 1, "--out", "sweep.csv")
    yield {"file": "sweep.csv", "scenario": "scenarios/extends.json", "options": [*vary, "--seeds", "1..3"],
           "missing_runs": 2, "names_its_build": True}


def commands(build, command=""):
    """Keeps the words of an option only if they are few. The section "names" has the others."""
    options = options_in(build.help("faultline", command))
    before = ["", *(option[:-1] for option in options if option.startswith("--") and option.endswith("="))]
    words = {option: build.completions(*command.split(), *option.split()) for option in before}
    yield {"command": command, "options": options, "words": {o: w for o, w in words.items() if 0 < len(w) <= 24}}
    if "COMMAND [options]" in build.help("faultline", command):
        for word in words[""]:
            yield from commands(build, f"{command} {word}".strip())


def mpi_commands(build):
    for command in ("", "run", "fuzz", "sweep"):
        yield {"command": command, "options": options_in(build.help("faultline-mpi", command))}
    yield {"command": MPI_PLAN, "prints": build.call(build.folder / "faultline-mpi", *MPI_PLAN.split())}


def json_outputs(build, json_commands=JSON_COMMANDS):
    for command in json_commands:
        ran = build.run(build.folder / "faultline", *command.split(), "--json")
        document = json.loads(ran.stdout)
        first = document[0] if isinstance(document, list) else document
        yield {"command": command, "exit": ran.returncode, "version": first.get("version", 1),
               "keys": sorted(keys_in(document))}
    shutil.rmtree(build.work / "found")


def machine_json_outputs(build):
    return json_outputs(build, MACHINE_JSON_COMMANDS)


def program_entries(build, rows):
    for project, command, code, prints in rows:
        yield verified(offered.program, build, {"project": project, "command": command, "exit": code, "prints": prints})


def programs(build):
    return program_entries(build, PROGRAMS)


def protocol_scenarios(build):
    """Also lets the tutorial's program save the failure that the tutorial shows."""
    build.call(build.compiled("lock", "lock"), "fuzz", "lock/lock.json", "--property", "MUTEX", "--jobs", 1, "--out",
               "lock/saved", exits=(1,))
    return program_entries(build, PROTOCOL_SCENARIOS)


def c_programs(build):
    entry = {"file": "c_library/sequencer.c", "module": "c_library/log.wasm", "scenario": "c_library/store.json",
             "prints": "ok: "}
    yield verified(offered.c_program, build, entry)
    (build.work / entry["module"]).unlink()


def ci_scripts(_):
    yield {"file": "new-scenario/ci.sh", "reports": ["run.xml", "fuzz.xml"]}


def names(build):
    yield {"name": "describe", "names": sorted(set(build.completions("describe")))}


def text_of(manifest):
    """JSON with one entry in each line."""
    sections = []
    for name, value in manifest.items():
        lines = ",\n".join("    " + json.dumps(entry) for entry in value)
        sections.append(f'  "{name}": [\n{lines}\n  ]')
    return "{\n" + ",\n".join(sections) + "\n}\n"


def keep(folder, manifest):
    (folder / "release.json").write_text(text_of(manifest))
    (folder.parent / f"{folder.name}.sha256").write_text("".join(line + "\n" for line in checksums(folder)))


def require_no_paths(folder, paths):
    for file in filter(pathlib.Path.is_file, folder.rglob("*")):
        content = gzip.decompress(file.read_bytes()) if file.suffix == ".gz" else file.read_bytes()
        for path in paths:
            require(not re.search(re.escape(bytes(path)) + rb"\b", content), f"{file} contains the path {path}")


def stored_sections():
    return (scenarios, invalid_scenarios, regressions, models, traces, recordings, replays, searches, sweeps, histories,
            names, protocol_scenarios, machine_scenarios, machine_regressions, machine_traces, packed_failures,
            mpi_jobs)


def interface_sections():
    return (commands, mpi_commands, json_outputs, machine_json_outputs, programs, c_programs, ci_scripts,
            python_programs)


def record(name, source, build, private_paths):
    write_inputs(source, build.work)
    remove_repeated_scenarios(build.work)
    for kind in ("scenario", "protocol", "server"):
        build.faultline("new", kind, f"new-{kind}")
    record_on_two_ranks(build, "scenarios/tiny.json", "recording")
    record_on_two_ranks(build, "scenarios/five.json", "shared-ranks")
    manifest = {"about": [f"keep_release.py made these files and results with the programs of release {name}."]}
    for section in (*stored_sections(), *interface_sections()):
        has_machines = section.__name__ in PARTS["machines"]
        manifest[section.__name__] = list(section(neutral(build) if has_machines else build))
    require_no_paths(build.work, private_paths)
    keep(shutil.copytree(build.work, HERE / name), manifest)


def main(name, source, build_folder):
    if (HERE / name).exists():
        sys.exit(f"{name} exists already")
    work = pathlib.Path("/tmp/faultline-release")
    work.mkdir(mode=0o700)
    source = pathlib.Path(source).resolve()
    build = Build(build_folder, work / name, source, projects=work / name)
    try:
        record(name, source, build, [source, build.folder, HERE, pathlib.Path.home()])
    finally:
        shutil.rmtree(work)


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
