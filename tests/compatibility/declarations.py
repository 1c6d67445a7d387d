#!/usr/bin/python3
"""declarations.py BUILD: each public declaration of the last release still compiles from its headers, and links.

No installed header has a new one-word name either. The headers of the release come from git. They have the
declarations of all earlier releases, because that release passed this test.
"""
import json
import pathlib
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "suite"))
from build_folder import ROOT, clang_flags, run  # noqa: E402

RELEASE = "957f9f2f"
SKIPPED = 77
try:
    from header_breaks import Headers, find_breaks
except ModuleNotFoundError:
    print("skipped: python3-clang-22 is not installed")
    sys.exit(SKIPPED)


def generated_headers(source):
    """Returns the headers that cmake/fault_kinds.cmake and cmake/compat.cmake generated for the release."""
    def includes(paths):
        return "#pragma once\n" + "".join(f'#include "{path}"\n' for path in paths)

    moves = [line.split() for line in (source / "compat/moved_headers.txt").read_text().splitlines()]
    texts = {old: includes(new) for old, *new in filter(None, moves) if not old.startswith("#")}
    kinds = sorted(file.relative_to(source) for file in (source / "sim/fault/kinds").glob("*.hpp"))
    types = ", ".join(kind.stem.title().replace("_", "") + "Fault" for kind in kinds)
    texts["sim/fault/kinds.hpp"] = (
        f"{includes(kinds)}#include <variant>\nnamespace faultline {{ using AnyFault = std::variant<{types}>; }}\n")
    return texts


def install_release(source, include):
    generated = generated_headers(source)
    for header in json.loads((ROOT / "tests/compatibility" / RELEASE / "release.json").read_text())["headers"]:
        files = (source / folder / header for folder in (".", "compat", "include/faultline", "nodes"))
        file = include / "faultline" / header
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(generated.get(header) or next(filter(pathlib.Path.is_file, files)).read_text())


def is_of_ranks(header):
    return header.startswith(("tools/mpi/", "mpi_backend/"))


def compare(released, installed, flags, symbols):
    breaks = []
    for selects in (is_of_ranks, lambda header: not is_of_ranks(header)):  # the programs define some of the same names
        release = Headers(released, flags, selects)
        print(f"{len(release.names)} headers have {len(release.declarations)} declarations")
        assert release.declarations
        breaks += find_breaks(release, Headers(installed, flags, selects), symbols)
    return list(dict.fromkeys(breaks))


def main(build):
    archive = subprocess.run(["git", "archive", RELEASE, "*.hpp", "*.h", "compat"], cwd=ROOT, capture_output=True)
    if archive.returncode != 0:
        print(f"skipped: the git history does not contain {RELEASE}")
        return SKIPPED
    with tempfile.TemporaryDirectory() as name:
        work = pathlib.Path(name)
        subprocess.run(["tar", "-xC", work], input=archive.stdout, check=True)
        install_release(work, work / "released")
        subprocess.run(["cmake", "--install", build, "--component", "dev", "--prefix", work / "today"], check=True,
                       stdout=subprocess.DEVNULL)
        symbols = set(run(["nm", "--defined-only", "--just-symbols", *work.glob("today/**/*.a")]).stdout.split())
        flags = [flag for flag in clang_flags(build) if not flag.startswith(("-I", "-std"))]
        flags.append("-std=c++20")  # that of the release, and of the programs written against it
        breaks = compare(work / "released", work / "today/include", flags, symbols)
    print(*breaks, f"{len(breaks)} breaks", sep="\n")
    return 1 if breaks else 0


if __name__ == "__main__":
    sys.exit(main(pathlib.Path(sys.argv[1]).resolve()))
