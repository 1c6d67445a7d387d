"""What must hold for each output. Each function gets a new Place."""
import csv
import gzip
import io
import json
import os
import pathlib
import re
import stat
import xml.dom.minidom

from foreign import FOREIGN
from place import Place, expect, expect_text
from table import Output

LOST = "would be lost"
OLD = b"an earlier result\n"


def expect_form(data, name):
    if name.startswith("files/"):  # they have no form, because they are the machine's own
        expect(not name.endswith("/state") or data == b"1\n", f"{name} is not what the machine wrote")
    elif name.endswith((".trace", ".search")):
        expect(b"faultlin" in data[:32].lower(), f"{name} does not begin as its format does")
    elif name.endswith((".xml", ".svg")):
        expect_text(data, name)
        expect(not xml.dom.minidom.parseString(data).getElementsByTagName("b"), f"a text became an element of {name}")
    elif name.endswith(".csv"):
        rows = list(csv.reader(io.StringIO(expect_text(data, name))))
        expect(len(rows) > 1 and len(set(map(len, rows))) == 1, f"the rows of {name} differ in length")
        formulas = [cell for row in rows for cell in row if re.match(r"\s*([=@]|[-+](?![\d.]*$))", cell)]
        expect(not formulas, f"{name} has the formulas {formulas!a}")
    elif name.endswith(".log"):
        expect(expect_text(data, name).endswith("\n"), f"{name} is not whole")
    elif name.startswith("cores/"):
        expect(data.startswith(b"\x7fELF"), f"{name} is no core file")
    elif name.endswith(".tar.gz"):
        expect(b"scenario.json" in gzip.decompress(data), f"{name} contains no scenario")
    elif name.endswith(".txt"):
        expect(expect_text(data, name).startswith("Functions that no run entered\n"), f"{name} is no list")
    elif name.endswith(".md"):
        expect(expect_text(data, name).startswith("# ") and data.endswith(b"```\n"), f"{name} is not whole")
    elif name.endswith(".html"):
        expect(expect_text(data, name).rstrip().endswith("</html>"), f"{name} is not whole")
    else:
        for document in data.splitlines() if name.endswith(".jsonl") else [data]:
            json.loads(document.decode())


def is_written_as_text(place, output):
    before = place.files()
    place.works(output.line())
    for name, data in place.files().items():
        if name in before or name.startswith(("failures/", "ranks/")):
            continue
        expect(name.split("/")[0] == output.target, f"{name!a} was left")
        expect_form(data, name)
    expect((place / output.target).exists(), "nothing was written")
    if output.has_json:
        json.loads(place.works([*output.line(), "--json"]).out)


def replaces_the_file_behind_a_link(place, output):
    """A reader that has the old file open, as the hard link has, sees nothing of the new one."""
    (place / "real").touch()
    (place / "real").chmod(0o640)
    os.link(place / "real", place / "old")
    (place / output.target).symlink_to("real")
    for _ in ["over an empty file"] + ["over its own"] * (output.kind != "failure"):
        place.works(output.line())
        expect_form((place / "real").read_bytes(), output.target)
    expect((place / output.target).is_symlink(), "the link was replaced")
    expect(stat.S_IMODE((place / "real").stat().st_mode) == 0o640, "the mode has changed")
    expect((place / "old").read_bytes() == b"", "the old file was written in place")


def reason_to_keep(output: Output) -> str:
    return "cannot be resumed|is not a checkpoint|" + LOST if output.kind == "resumed" else LOST


def keeps_the_files_of_others(place: Place, output: Output) -> None:
    for data in (OLD, *FOREIGN.get(pathlib.Path(output.target).suffix, [])):
        (place / output.target).write_bytes(data)
        place.refuses(output.line(), reason_to_keep(output))


def writes_to_devices(place, output):
    (place / ("null" + output.target)).symlink_to("/dev/null")
    (place / ("pipe" + output.target)).symlink_to("/dev/stdout")
    printed = place.works(output.line("null" + output.target)).out
    piped = place.works(output.line("pipe" + output.target), is_text=False).out
    place.works(output.line())
    beginning = (place / output.target).read_bytes()[:30]
    expect(beginning in piped and beginning not in printed, "the output did not go to the pipe")


def stays_on_a_full_disk(place, output):
    full = "File too large|cannot be written"
    if output.kind != "resumed":
        place.fails(output.line(), full, most_bytes=16)
    if output.kind in ("file", "resumed"):
        place.works(output.line())
        place.fails([*output.line(), *output.further], full, most_bytes=16)


def stays_if_an_input_is_missing(place, output):
    place.works(output.line())
    (place / output.words[0]).rename(place / "elsewhere")
    place.fails(output.line(), ".")


def inputs_of(place, output):
    return [name for name in (output.words[0], *output.more_inputs) if (place / name).is_file()]


def is_no_input(place, output):
    for name in inputs_of(place, output):
        place.refuses(output.line(name), LOST)


def is_no_input_by_another_name(place, output):
    for name in inputs_of(place, output):
        place.refuses(output.line(f"{place.folder}/recorded/../{name}"), LOST)
        for link in (os.symlink, os.link):
            if link is os.link and name.endswith("rank-1.json"):
                continue  # no command reads it, and the rename would not touch it
            link(place / name, place / output.target)
            place.refuses(output.line(), LOST)
            (place / output.target).unlink()


def keeps_recordings_and_failures(place, output):
    place.refuses(output.line("recorded/rank-1.recording"), LOST)
    place.refuses(output.line("failure.json"), reason_to_keep(output))


def keeps_programs_and_disks(place, output):
    for name in ("program.wasm", "recorded/rank-0.disk"):
        place.refuses(output.line(name), reason_to_keep(output))


def keeps_earlier_failures(place, output):
    folder = place / output.target
    place.works(output.line())
    first = sorted(folder.iterdir())
    place.works(output.line())
    expect(first and sorted(folder.iterdir()) == first, "the same failures were not found in their files")
    for file in first:
        file.write_bytes(OLD)
    place.works(output.line())
    expect(all(file.read_bytes() == OLD for file in first), "a saved failure was replaced")
    expect(len(list(folder.iterdir())) == 2 * len(first), "the new failures were not saved")


def keeps_earlier_recordings(place, output):
    place.refuses(output.line("recorded"), LOST)
    place.refuses([*output.line("recorded"), "--unrecorded"], LOST)
    place.refuses([*output.line(), "--trace", output.target + "/rank-0.recording"], LOST)
    (place / "mine").mkdir()
    (place / "mine/rank-0.json").write_bytes(OLD)
    place.refuses(output.line("mine"), LOST)
    place.works([*output.line(), "--trace", output.target + "/run.trace"])
    place.refuses(output.line(), LOST)


def replaces_only_logs(place: Place, output: Output) -> None:
    log = place / output.target / "db.log"
    log.parent.mkdir()
    log.write_bytes(OLD)
    place.refuses(output.line(), LOST)
    earlier = b"[    0.500000s] a line of an earlier run\n"
    log.write_bytes(earlier)
    place.works(output.line())
    expect(log.read_bytes() != earlier, "the earlier log was not replaced")
    log.unlink()
    log.symlink_to(place / output.words[0])
    place.refuses(output.line(), LOST)


def needs_an_empty_folder(place: Place, output: Output) -> None:
    (place / output.target).mkdir()
    place.works(output.line())
    place.refuses(output.line(), LOST)
    place.refuses(output.line("."), LOST)


def is_no_other_output(place, output, other):
    place.refuses([*output.line(), other.option, "./" + output.target], "are the same file")


def trials_of(output, is_on_ranks):
    """Ranks take long to start, cannot start without room on the disk, and have no standard output of their own."""
    everywhere, alone = [is_written_as_text], []
    if output.kind == "recordings":
        return everywhere + [keeps_earlier_recordings]
    if output.kind in ("logs", "folder"):  # no machine starts if no file can grow
        return everywhere + [replaces_only_logs if output.kind == "logs" else needs_an_empty_folder]
    alone += [stays_on_a_full_disk]
    if output.kind == "failures":
        everywhere += [keeps_earlier_failures]
    else:
        everywhere += [is_no_input, keeps_recordings_and_failures]
        alone += [is_no_input_by_another_name, keeps_programs_and_disks, keeps_the_files_of_others]
    if output.kind in ("file", "failure"):
        everywhere += [replaces_the_file_behind_a_link]
        alone += [writes_to_devices]
        if output.command not in ("report", "run") or output.option not in ("--out", "--junit"):
            everywhere += [stays_if_an_input_is_missing]  # these two report on their other inputs
    return everywhere if is_on_ranks else everywhere + alone
