"""Cases that need more than one row of the table. Each function gets a new Place."""
import json
import os
import pathlib
import pty
import shutil
import subprocess
import time
import xml.dom.minidom

from place import BAD, GOOD, HISTORY, LARGE, NAME, RELEASE, STORE, TEXT, TRACE, Place, expect, expect_text
from trials import LOST, expect_form


def a_forgotten_name_eats_no_input(place):
    for option in ("--junit", "--trace", "--series", "--operations", "--history"):
        place.refuses(["run", option, GOOD, STORE], LOST)
    place.write("unfinished.json", '{"processes": ')
    place.refuses(["run", "--junit", "unfinished.json", GOOD], LOST)
    shutil.copy(place / HISTORY, place / "first.jsonl")
    place.refuses(["history", "check", "--model", "register", "--svg", "first.jsonl", HISTORY], LOST)
    place.write("first.edn", "; a comment")
    place.refuses(["history", "check", "--model", "register", "--svg", "first.edn", HISTORY], LOST)
    place.write("unfinished.json", '// a comment\n{"processes": ')
    place.refuses(["run", "--trace", "unfinished.json", GOOD], LOST)
    shutil.copy(place / TRACE, place / "first.trace")
    for command in ("report", "export"):
        place.refuses([command, "--out", "first.trace", TRACE], LOST)


def results_and_scripts_are_not_replaced(place):
    place.works(["sweep", GOOD, "--seeds", "1..1", "--jobs", "1", "--out", "runs.csv"])
    place.works(["explore", LARGE, "--no-reductions", "--threads", "1", "--memory", "1", "--save", "search"])
    place.write("node.py", "print()")
    for name in ("runs.csv", "search", "node.py"):
        place.refuses(["run", GOOD, "--series", name], LOST)
        place.refuses(["export", TRACE, "--format", "scenario", "--out", name], LOST)


def an_edited_scenario_or_history_is_kept(place: Place) -> None:
    place.works(["export", TRACE, "--format", "scenario", "--out", "first.json"])
    place.works(["run", "first.json", "--trace", "again.trace"])
    export = ["export", "again.trace", "--format", "scenario", "--out", "again.json"]
    for line in (export, ["run", STORE, "--history", "clients.jsonl"], ["run", STORE, "--history", "clients.edn"]):
        place.works(line)
        place.works(line)
        file = place / line[-1]
        file.write_text(file.read_text().replace("1", "2", 1))
        place.refuses(line, LOST)
    place.refuses(["run", STORE, "--history", "first.json"], LOST)


def scripts_may_write_json_twice(place):
    for _ in range(2):
        place.works(["run", STORE, "--history", "clients.json", "--trace", "trace.json"])
        place.works(["export", "trace.json", "--format", "perfetto", "--out", "perfetto.json"])
    place.works(["run", GOOD, "--trace", "/dev/null", "--series", "/dev/null"])


def each_format_replaces_itself_and_no_other_kind(place: Place) -> None:
    place.write("register.json", json.dumps({"processes": 3, "protocol": "ReadImposeWriteMajority", "until": "1s",
                                             "workload": [{"request": "Write", "by": 0, "at": 0}]}))
    lines = [["run", "register.json", "--history", "history." + ending] for ending in ("edn", "jsonl", "log")]
    lines += [["export", TRACE, "--format", form, "--out", form] for form in ("events", "shiviz", "mermaid")]
    for line in lines + lines:
        place.works(line)
    shutil.copy(RELEASE / "tiny.trace", place / "old.trace")
    shutil.copy(RELEASE / "tiny.jsonl", place / "old.jsonl")
    place.works(["run", GOOD, "--trace", "old.trace", "--series", "series.csv"])
    place.works(["export", TRACE, "--out", "old.jsonl"])
    place.refuses(["run", STORE, "--operations", "series.csv"], LOST)
    place.refuses(["run", STORE, "--history", "old.jsonl"], LOST)
    place.refuses(["export", TRACE, "--out", "history.jsonl"], LOST)
    place.works(["shrink", BAD, "--out", "small.json"])
    place.refuses(["shrink", BAD, "--out", "small.json"], "is a saved failure")


def a_folder_and_a_default_name_are_guarded(place):
    (place / "all").mkdir()
    shutil.copy(place / "base.json", place / "all/a.json")
    place.write("all/b.json", "")
    place.refuses(["report", "all", "--out", "all/b.json"], "is an input, and " + LOST)
    place.refuses(["run", "all", "--junit", "all/b.json"], "is an input, and " + LOST)
    place.write("middle.html", "<h1>Mine</h1>")
    place.refuses(["report", "middle.json"], LOST)
    (place / "base.html").symlink_to("base.json")
    place.refuses(["report", "base.json"], LOST)


def a_script_is_an_input(place):
    place.write("node.py", "")  # so that only the scenario shows what it is
    place.write("script.json", '{"processes": 1, "protocol": {"maelstrom": "node.py", "workload": "echo"}}')
    place.refuses(["run", "base.json", "script.json", "--junit", "node.py"], "is an input, and " + LOST)


def a_refused_export_leaves_the_old_file(place):
    place.works(["export", TRACE, "--out", "old"])
    place.fails(["export", TRACE, "--format", "tla", "--out", "old"], "specification")
    (place / "cut").write_bytes((place / TRACE).read_bytes()[:-8])
    place.fails(["export", "cut", "--out", "old"], "is unchanged")
    expect(place.call(["export", "cut", "--out", "new.jsonl"]).code == 2, "the cut was not reported")
    expect(b'"Send"' in (place / "new.jsonl").read_bytes(), "the good part was not written")


def a_killed_run_leaves_its_trace_and_the_old_one(place):
    place.write("long.json", '{"processes": 5, "protocol": "LogStateMachine", "until": "3000s"}')

    def bytes_in_folder():
        return sum(file.stat().st_size for file in place.folder.iterdir())
    old = None
    for name in ("long.trace", "long.trace.partial"):
        file, before = place / name, bytes_in_folder()
        with subprocess.Popen([*place.start, "run", "long.json", "--trace", "long.trace", "--quiet"],
                              cwd=place.folder) as run:
            while run.poll() is None and bytes_in_folder() < before + 100_000:
                time.sleep(0.005)
            run.kill()
        ran = place.call(["export", name])
        expect(ran.code == 2 and b'"Send"' in ran.out, f"{name} is no cut trace: {ran.err}")
        old = old or file.read_bytes()
    expect((place / "long.trace").read_bytes() == old, "the earlier trace has changed")


def messages_show_text(place):
    place.write("key.json", json.dumps({"extends": "base.json", TEXT: 1}))
    place.write("type.jsonl", json.dumps({"process": 0, "type": TEXT, "f": TEXT}))
    for words in (["check", "key.json"], ["check", NAME], ["run", GOOD, "--set", NAME + "=1"], ["describe", NAME],
                  ["history", "check", "type.jsonl", "--model", "register"], ["fuzz", NAME]):
        for form in ([], ["--json"]):
            ran = place.call(words + form)
            expect(ran.code == 2, f"{words!a} has the exit code {ran.code}: {ran.err}")
    for form in ("jsonl", "shiviz", "perfetto", "mermaid", "scenario"):
        printed = place.works(["export", TRACE, "--format", form]).out
    expect(json.loads(printed)["name"] == TEXT, "JSON on the standard output has another meaning")


def a_terminal_gets_only_our_colours(place):
    place.write("green.json", json.dumps({"extends": "base.json", "\x1b[32mforged\r\x1b[Kforged": 1}))
    reader, terminal = pty.openpty()
    with subprocess.Popen([*place.start, "run", "green.json", "base.json", "--seeds", "1..2"], cwd=place.folder,
                          stdout=terminal, stderr=terminal, env={**os.environ, "TERM": "xterm", "NO_COLOR": ""}):
        os.close(terminal)
        shown = b""
        try:
            while piece := os.read(reader, 4096):
                shown += piece
        except OSError:  # the last writer has closed the terminal
            os.close(reader)
    expect(b"\x1b[32m2 ok" in shown and b"forged" in shown, f"the terminal shows {shown!a}")
    expect_text(shown.replace(b"\x1b[32m2 ok", b"").replace(b"\x1b[0m", b"").replace(b"\r\n", b"\n"), "the terminal")


def program_that_logs(line):
    """WebAssembly that writes the line to its error stream, and exits with 1."""
    def sized(data):
        return bytes([len(data) & 127 | 128, len(data) >> 7]) + data
    wasi = sized(b"wasi_snapshot_preview1")
    memory = (16).to_bytes(4, "little") + len(line).to_bytes(12, "little") + line
    sections = {
        1: bytes.fromhex("03 60047f7f7f7f017f 60017f00 600000"),
        2: b"\2" + wasi + sized(b"fd_write") + b"\0\0" + wasi + sized(b"proc_exit") + b"\0\1",
        3: b"\1\2",
        5: b"\1\0\1",
        7: b"\2" + sized(b"memory") + b"\2\0" + sized(b"_start") + b"\0\2",
        10: b"\1" + sized(bytes.fromhex("00 4102 4100 4101 4108 1000 1a 4101 1001 0b")),
        11: b"\1\0\x41\0\x0b" + sized(memory),
    }
    return b"\0asm\1\0\0\0" + b"".join(bytes([number]) + sized(data) for number, data in sections.items())


def the_log_of_a_program_stays_text(place):
    for line, shown in ((b"x" * 199 + "é and more".encode(), "x" * 199 + "..."), (b"caf\xe9", "caf\ufffd"),
                        (TEXT.encode(), "<b>&")):
        (place / "node.wasm").write_bytes(program_that_logs(line + b"\n"))
        fuzz = ["fuzz", "node.wasm", "--workload", "echo", "--runs", "1", "--jobs", "1"]
        place.works([*fuzz, "--junit", "out.xml"])
        expect_form((place / "out.xml").read_bytes(), "out.xml")
        failure = xml.dom.minidom.parse(str(place / "out.xml")).getElementsByTagName("failure")[0]
        expect(shown in failure.getAttribute("message"), f"the report has {failure.getAttribute('message')!a}")
        file = json.loads(place.works([*fuzz, "--json"]).out)["failures"][0]["file"]
        json.loads(place.works(["run", file, "--json", "--log", "trace"]).out)
        place.works(["report", file, "--out", "out.html"])
    place.refuses([*fuzz, "--junit", "node.wasm"], LOST)


def a_terminal_is_told_of_compiling(place: Place) -> None:
    (place / "node.wasm").write_bytes(program_that_logs(b"a line\n"))
    place.write("node.json", '{"processes": 1, "protocol": {"maelstrom": "node.wasm", "workload": "echo"}}')
    usual_cache = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache")

    def is_told(cache: str, *options: str, term: str = "xterm") -> bool:
        folder = place / cache / "faultline"
        if not folder.exists():
            folder.mkdir(parents=True)
            for engine in usual_cache.glob("faultline/libwasmtime-*.so"):
                (folder / engine.name).symlink_to(engine)
        reader, terminal = pty.openpty()
        subprocess.run([*place.start, "run", "node.json", *options], cwd=place.folder, stdout=subprocess.DEVNULL,
                       stderr=terminal, env={**os.environ, "TERM": term, "XDG_CACHE_HOME": str(folder.parent)},
                       timeout=120, check=False)
        os.write(terminal, b"end\n")
        shown = b""
        while not shown.endswith(b"end\r\n"):
            shown += os.read(reader, 4096)
        os.close(terminal)
        os.close(reader)
        expect(list(folder.glob("*.code")), f"the program was not compiled: {shown!a}")
        return b"compiling node.wasm once" in shown
    expect(is_told("first"), "the first run does not say that it compiles")
    expect(not is_told("first"), "the second run says that it compiles")
    for option in ("--json", "--quiet"):
        expect(not is_told(option, option), f"{option} shows progress")
    expect(not is_told("dumb", term="dumb"), "a terminal that cannot remove a line shows progress")


SIMULATOR = [a_forgotten_name_eats_no_input, scripts_may_write_json_twice, a_folder_and_a_default_name_are_guarded,
             results_and_scripts_are_not_replaced, each_format_replaces_itself_and_no_other_kind,
             an_edited_scenario_or_history_is_kept, a_script_is_an_input, a_refused_export_leaves_the_old_file,
             a_killed_run_leaves_its_trace_and_the_old_one, messages_show_text, a_terminal_gets_only_our_colours]
PROGRAMS = [the_log_of_a_program_stays_text, a_terminal_is_told_of_compiling]
