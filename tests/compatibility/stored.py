"""The second promise: what users stored with a release opens, whole. Each function tries one entry of release.json."""
import base64
import gzip
import json
import re
import shutil

from running import Problem, codes_in, require, require_all, require_equal, require_printed, verdicts_in

VERDICT_EXITS = (0, 1, 3)


def scenario(build, entry, *options):
    """The verdicts must be the same. The digest may differ, because a protocol may have been corrected."""
    if entry["file"].endswith(".yaml"):
        build = build.with_mock_docker()
    report = build.json("run", entry["file"], *options, exits=VERDICT_EXITS)
    require_equal("the verdict", report["verdict"], entry["verdict"])
    require_equal("the exit code", report["exit"], entry["exit"])
    for name, verdict in entry["properties"].items():
        require_equal(name, verdicts_in(report).get(name), verdict)
    for name, code in entry.get("codes", {}).items():
        require_equal(f"the code of {name}", codes_in(report).get(name), code)


def reseeded_scenario(build, entry):
    """A seed of e648f02 now draws other random numbers, so a scenario that depends on them needs another seed."""
    report = build.json("run", entry["file"], exits=VERDICT_EXITS)
    require_equal("the verdict with the stored seed", report["verdict"], entry["verdict_with_stored_seed"])
    scenario(build, entry, "--seed", entry["seed"])


def invalid_scenario(build, entry):
    """A file that the release rejected is not given a meaning."""
    report, = build.json("check", entry["file"], exits=(2,))
    require_equal("whether the file is valid", report["ok"], False)


def regression(build, entry):
    """A saved failure whose bug was never fixed still fails as a regression test."""
    require_printed(entry, build.faultline("run", entry["file"], "--regression", "--quiet", exits=(entry["exit"],)))


def history(build, entry):
    report, = build.json("history", "check", entry["file"], "--model", entry["model"], exits=VERDICT_EXITS)
    require_equal("the verdict", report["verdict"], entry["verdict"])


def names(build, entry):
    """Stored scenarios contain the names of algorithms, parameters, ports, properties, faults and values."""
    require_all("these names", entry["names"], build.completions("describe"))


def packed_failure(build, entry):
    """The archive is all that the run needs. Its digest may differ, because the host's kernel lays out the memory."""
    build.faultline("unpack", entry["file"], "--out", "unpacked")
    scenario(build, {**entry, "file": "unpacked/scenario.json"})


def compile_mpi_program(build, source):
    program = source.removesuffix(".c")
    build.call("mpicc", source, "-o", program)
    return program


def mpi_job(build, entry):
    """A failure that `fuzz --np` saved. Its program is compiled again, with the host's Open MPI."""
    if not shutil.which("mpicc"):
        return "mpicc is not installed"
    compile_mpi_program(build, entry["source"])
    return scenario(build, entry)


def model(build, entry):
    """The model must still allow the faults that break the algorithm."""
    campaign = ("fuzz", entry["algorithm"], "--runs", entry["runs"], "--jobs", 1, "--property", entry["violates"])
    report = build.json(*campaign, "--model", entry["file"], exits=(0, 1))
    require_equal("the list of failures", [failure["check"] for failure in report["failures"]], [entry["violates"]])


def is_part_of(old, new):
    """Does `new` have all that `old` has? It may have more keys."""
    if isinstance(old, dict) and isinstance(new, dict):
        return all(key in new and is_part_of(value, new[key]) for key, value in old.items())
    return old == new


def exported(build, file):
    """The head, the records and the tail of a trace, or of a folder of recordings."""
    head, *records, tail = map(json.loads, build.faultline("export", file, "--format", "jsonl").splitlines())
    require(tail["whole"], f"the export is not whole: {tail}")
    return head, records, tail


def require_old_export(build, file, records):
    old_records = (build.work / file).read_text().splitlines()[1:-1]
    require_equal("the number of records", len(records), len(old_records))
    for old, new in zip(map(json.loads, old_records), records):
        require(is_part_of(old, new), f"a record is {json.dumps(new)}, and was {json.dumps(old)}")


def run_on_page(build, file):
    """The data of the page that `report` writes. Its exit code is 1 or 3 if the page has no verdict."""
    page = build.work / "page.html"
    page.unlink(missing_ok=True)
    build.faultline("report", file, "--out", page.name, exits=(0, 1, 3) if (build.work / file).is_dir() else (0, 3))
    block = re.search(r'class="run">([^<]+)<', page.read_text() if page.exists() else "")
    require(block, "report writes no page of this run")
    return json.loads(gzip.decompress(base64.b64decode(block[1])))


def parsed(name, text):
    try:
        return json.loads(text)
    except ValueError as error:
        raise Problem(f"the export as {name} is no JSON: {error}") from error


def require_export(build, entry, name, records):
    """The export has the form of its format, and the events of the run."""
    text = build.faultline("export", entry["file"], "--format", name)
    if name == "shiviz":
        events = re.findall(r"^(\S+) (\{.*\})\n\S+ .+$", text, re.M)
        require_equal("the number of events for ShiViz", len(events), len(records))
        require(all(host in parsed(name, clock) for host, clock in events), "a vector clock lacks its own host")
    elif name == "perfetto":
        shown = {event.get("args", {}).get("record") for event in parsed(name, text)["traceEvents"]}
        require(all(r["record"] in shown for r in records if r["kind"] in ("Send", "Deliver")),
                "the export as perfetto lacks a message")
    elif name == "mermaid":
        arrows = re.findall(r"^ +p\d+-+[)x>]+p\d+: ", text, re.M)
        require(text.startswith("sequenceDiagram\n") and arrows, "the export as mermaid is no diagram of messages")
    else:
        require_equal("the name of the exported scenario", parsed(name, text).get("name"), entry["name"])
        (build.work / "exported.json").write_text(text)
        build.faultline("check", "exported.json")


def require_verdict(build, entry, head, page):
    """The page is judged if this build still makes the stored run."""
    if "missing" in head:
        return
    if "digest" in entry:
        (build.work / "again.json").write_text(json.dumps(head["scenario"]))
        report = build.json("run", "again.json", "--seed", head["seed"], exits=VERDICT_EXITS)
        if report["digest"] != entry["digest"]:
            return
    else:
        report = build.json("replay", entry["file"], exits=VERDICT_EXITS)
    require_equal("the verdict on the page", page["verdict"], report["verdict"])


def require_other_commands(build, entry, head, records):
    """The run also opens in the other formats of export, in diff and in report."""
    file = entry["file"]
    for name in entry["formats"]:
        require_export(build, entry, name, records)

    build.faultline("diff", file, file)
    build.faultline("run", entry["differs_from"], "--quiet", "--trace", "other.trace")
    # diff refuses to compare a whole run with recordings that it cannot replay.
    build.faultline("diff", file, "other.trace", exits=(2,) if "missing" in head else (1,))

    run = run_on_page(build, file)
    require_equal("the name on the page", run["name"], entry["name"])
    require_verdict(build, entry, head, run)
    events = len(run["events"]["t"])  # more than the records, if a recording was executed again
    expected = entry.get("page_events", len(records))
    require(events >= expected, f"the page has {events} events, expected at least {expected}")


def trace(build, entry):
    head, records, tail = exported(build, entry["file"])
    require_equal("the name of the scenario", head["scenario"]["name"], entry["name"])
    require_equal("the digest", tail["digest"], entry["digest"])
    require_equal("the number of records", len(records), entry["records"])
    if "export" in entry:
        require_old_export(build, entry["export"], records)
    require_other_commands(build, entry, head, records)


def recording(build, entry):
    """The export has each message that a rank has received. The rank counted them itself, in rank-N.json."""
    head, records, _ = exported(build, entry["file"])
    require_equal("the name of the scenario", head["scenario"]["name"], entry["name"])
    arrived = [r for r in records if r["kind"] in ("Deliver", "Drop") and r["process"] != r["peer"]]
    require_equal("the number of processes that received a message", len({r["process"] for r in arrived}),
                  entry.get("processes", entry["ranks"]))
    for rank in range(entry["ranks"]):
        counters = json.loads((build.work / entry["file"] / f"rank-{rank}.json").read_text())
        received = [r for r in arrived if r["process"] % entry["ranks"] == rank]
        require_equal(f"the number of messages to rank {rank}", len(received), counters["received"])
    require_other_commands(build, entry, head, records)


def replay(build, entry):
    """The recorded run is executed again, and has the same events."""
    report = build.json("replay", entry["file"], "--trace", "replayed.trace", exits=VERDICT_EXITS)
    require_equal("the verdict", report["verdict"], entry["verdict"])
    if "export" in entry:
        require_equal("the digest", report["digest"], entry["digest"])
        require_old_export(build, entry["export"], exported(build, "replayed.trace")[1])


def rejected_replay(build, entry):
    """A replay needs the event order and random numbers of its engine. The recording still opens; see `recording`."""
    ran = build.run(build.folder / "faultline", "replay", entry["file"])
    require_equal("the exit code", ran.returncode, entry["exit"])
    require_printed(entry, ran.stdout + ran.stderr)


def with_and_without_trust(go_on):
    """Tries the same file twice. With --trust, this build must take the results that the file has."""
    def try_both(build, entry):
        file = build.work / entry["file"]
        before = file.read_bytes() if file.exists() else None
        go_on(build, entry, ["--trust"])
        if before is not None:
            file.write_bytes(before)
        go_on(build, entry, [])
    return try_both


def starts_over(entry, trust):
    """Another build resumes from a file that names its build only with --trust, as in the release itself."""
    return entry.get("names_its_build", False) and not trust


@with_and_without_trust
def search(build, entry, trust):
    """The search goes on from the file, and ends as a search that was never interrupted."""
    command = ("explore", entry["scenario"], *entry["options"], "--save", entry["file"], *trust)
    before = (build.work / entry["file"]).read_bytes() if starts_over(entry, trust) else None
    # A new search would have only a few states at this depth.
    at_once = build.json(*command, "--depth", 1, exits=(3,))
    if starts_over(entry, trust):
        backup = build.work / (entry["file"] + ".old")
        require(backup.exists() and backup.read_bytes() == before, "the search has not kept the file")
    else:
        require(at_once["states"] >= entry["saved_states"],
                f"the search begins with {at_once['states']} states, and the file has {entry['saved_states']}")
    result = build.json(*command, exits=VERDICT_EXITS)
    require_equal("whether the result rests on the file", result.get("rests_on_trust", False), bool(trust))
    for key, value in entry["result"].items():
        require_equal(f'"{key}" of the result', result[key], value)


@with_and_without_trust
def sweep(build, entry, trust):
    """The sweep keeps the lines of the file, and adds only the runs that are missing."""
    file = build.work / entry["file"]
    before = file.read_bytes()
    text = build.faultline("sweep", entry["scenario"], *entry["options"], "--jobs", 1, "--out", entry["file"], *trust)
    require_equal("whether the table rests on the file", "the table uses" in text, bool(trust))
    after = file.read_bytes()
    require(after.startswith(before), "the sweep has changed the lines of the file")
    repeated = len(before.splitlines()[1:]) if starts_over(entry, trust) else 0
    require_equal("the number of new lines", after[len(before):].count(b"\n"), entry["missing_runs"] + repeated)
