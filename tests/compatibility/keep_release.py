#!/usr/bin/env -S python3 -B
"""keep_release.py NAME SOURCE BUILD: makes the folder of a new release, and its checksums.

SOURCE is a checkout of the release, and BUILD is its build, with faultline-mpi. The programs of that build write all
files and all expected results.
"""
import gzip
import json
import os
import pathlib
import shutil
import sys

from check import HERE, checksums
from offered import python_program
from release_inputs import INPUTS, SCENARIOS
from running import Build, keys_in, options_in, require, verdicts_in
from stored import compile_mpi_program, run_on_page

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

TINY = {"name": "tiny", "formats": ["shiviz", "perfetto", "mermaid", "scenario"],
        "differs_from": "scenarios/small.json"}

REQUESTS = [
    ("GET", "/", None), ("POST", "/run", {"file": "tiny.json"}),
    ("POST", "/run", {"file": "tiny.json", "seed": "7", "text": INPUTS["scenarios/tiny.json"]}),
    ("GET", "/run/1", None), ("GET", "/runs/1,2", None), ("POST", "/run", {"file": "tiny.json", "text": "{}"}),
    ("POST", "/run", {"file": "absent.json"}), ("GET", "/run/99", None),
]


def write_inputs(source, folder):
    files = {f"scenarios/{name}.json": (source / f"scenarios/{name}.json").read_text() for name in SCENARIOS}
    for name in ("CMakeLists.txt", "lock.cpp", "lock.json"):
        files[f"lock/{name}"] = (source / "examples/lock" / name).read_text()
    for name, text in {**files, **INPUTS}.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def verdicts_of(build, file):
    report = build.json("run", file, exits=(0, 1, 3))
    return {"file": file, "verdict": report["verdict"], "exit": report["exit"], "properties": verdicts_in(report)}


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


def save_failure(build, folder, *target):
    """Returns the file of the failure that the first run of a campaign finds."""
    build.faultline("fuzz", "--runs", 1, "--jobs", 1, "--out", folder, *target, exits=(1,))
    file, = (build.work / folder).glob("*.json")
    return str(file.relative_to(build.work))


def machine_scenarios(build):
    save_failure(build, "machines/saved", "machines/stale-lock.json")
    save_failure(build, "compose/saved", "compose/compose.yaml")
    yield verdicts_of(build, "compose/compose.yaml")
    yield from verdicts_of_files(build, "machines", "new-server", "compose", "adapter")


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


def python_programs(build):
    plugin = "-m pytest -p faultline.pytest_plugin -p no:cacheprovider --faultline-runs 5 --faultline-jobs 1"
    for entry in ({"command": "python/use_api.py", "exit": 0, "prints": "the API works"},
                  {"command": f"{plugin} python/test_plugin.py", "exit": 1, "prints": "1 failed, 2 passed"}):
        why_not = python_program(build, entry)
        require(not why_not, why_not)
        yield entry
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


def recordings(_):
    yield {"file": "recording", "ranks": 2, **TINY}


def replays(build):
    trace = build.work.parent / "replayed.trace"
    report = build.json("replay", "recording", "--trace", trace)
    build.faultline("export", trace, "--out", "replayed.jsonl")
    yield {"file": "recording", "verdict": report["verdict"], "digest": report["digest"], "export": "replayed.jsonl"}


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
    plan = "plan scenarios/first.json"
    yield {"command": plan, "prints": build.call(build.folder / "faultline-mpi", *plan.split())}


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


def routes(build):
    requests = []
    with build.server("scenarios") as request:
        for method, path, body in REQUESTS:
            status, content_type, answer = request(method, path, body)
            requests.append({"method": method, "path": path, "body": body, "status": status, "type": content_type})
            if content_type == "application/json":
                requests[-1]["keys"] = sorted(keys_in(json.loads(answer)))
    yield {"file": "scenarios", "requests": requests}


def headers(build):
    prefix = build.work.parent / "prefix"
    build.call("cmake", "--install", build.folder, "--prefix", prefix)
    include = prefix / "include/faultline"
    return sorted(str(path.relative_to(include)) for path in include.rglob("*") if path.is_file())


def programs(_):
    yield {"file": "lock", "runs": [
        {"command": "lock test", "exit": 0, "prints": "process 2 acquired the lock 1 times"},
        {"command": "lock run lock/lock.json", "exit": 0, "prints": "ok: "},
        {"command": "lock describe LeaseLock", "exit": 0, "prints": "A server lends the lock"}]}
    yield {"file": "new-protocol", "runs": [
        {"command": "new-protocol run new-protocol/new-protocol.json", "exit": 0, "prints": "ok: "},
        {"command": "new-protocol fuzz new-protocol/new-protocol.json --runs 50", "exit": 0, "prints": "no failure"}]}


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
            require(bytes(path) + b"/" not in content, f"{file} contains the path {path}")


def record(name, source, build):
    write_inputs(source, build.work)
    for kind in ("scenario", "protocol", "server"):
        build.faultline("new", kind, f"new-{kind}")
    build.call("mpirun", "--oversubscribe", "--bind-to", "none", "-n", 2, build.folder / "faultline-mpi", "run",
               "scenarios/tiny.json", "--record", "recording")
    for file in build.work.glob("recording/*.pid"):
        file.unlink()
    manifest = {"about": [f"keep_release.py made these files and results with the programs of release {name}."]}
    for section in (scenarios, models, traces, recordings, replays, searches, sweeps, commands, mpi_commands, names,
                    json_outputs, routes, headers, programs, ci_scripts, python_programs, machine_scenarios,
                    machine_traces, machine_json_outputs, packed_failures, mpi_jobs):
        manifest[section.__name__] = list(section(build))
    require_no_paths(build.work, [source, build.folder, HERE, pathlib.Path.home()])
    keep(shutil.copytree(build.work, HERE / name), manifest)


def main(name, source, build_folder):
    if (HERE / name).exists():
        sys.exit(f"{name} exists already")
    # A saved failure with machines stores PATH and its own directory, so both are the same on every host.
    os.environ["PATH"] = "/usr/bin:/bin"
    work = pathlib.Path("/tmp/faultline-release")
    work.mkdir(mode=0o700)
    source = pathlib.Path(source).resolve()
    try:
        record(name, source, Build(build_folder, work / name, source))
    finally:
        shutil.rmtree(work)


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
