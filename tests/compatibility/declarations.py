#!/usr/bin/python3
"""declarations.py BUILD: each public declaration of the last release still compiles from its header, and links.

libclang parses the installed headers of the release, which come from git, and those of today.
"""
import collections
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "suite"))
from build_folder import ROOT, common_flags, run  # noqa: E402

RELEASE = "60d002a3"
SKIPPED = 77
try:
    from clang.cindex import AccessSpecifier, CursorKind as Kind, Diagnostic, Index
except ImportError:
    print("skipped: python3-clang-19 is not installed")
    sys.exit(SKIPPED)

SCOPES = {Kind.STRUCT_DECL, Kind.CLASS_DECL, Kind.CLASS_TEMPLATE, Kind.ENUM_DECL}
FUNCTIONS = {Kind.FUNCTION_DECL, Kind.CXX_METHOD, Kind.CONSTRUCTOR}
ORDERED = {Kind.FIELD_DECL, Kind.ENUM_CONSTANT_DECL}
OTHERS = {Kind.VAR_DECL, Kind.FUNCTION_TEMPLATE, Kind.TYPE_ALIAS_DECL, Kind.CONCEPT_DECL}


def spelling(cpp_type):
    """AnyFault keeps its name, because it grows. tests/scenario/released_faults_test.cpp checks its alternatives."""
    text = re.sub(r"std::variant<faultline::AwayFault, [^>]*>", "AnyFault", cpp_type.get_canonical().spelling)
    return re.sub(r"\((lambda|unnamed)[^)]*\)", "", text)


def calls(function, name):
    """Yields a signature for each number of arguments that the function accepts."""
    parameters = list(function.get_arguments())
    required = sum(all(token.spelling != "=" for token in parameter.get_tokens()) for parameter in parameters)
    for count in range(required, len(parameters) + 1):
        types = ", ".join(spelling(parameter.type) for parameter in parameters[:count])
        yield f"{spelling(function.result_type)} {name}({types})"
        if function.is_const_method() or function.is_static_method():
            yield f"{name}({types}) const"


def declarations(scope, prefix=""):
    """Yields the description and cursor of each declaration that a program can use."""
    position = 0
    for cursor in scope.get_children():
        name = prefix + cursor.spelling
        if not name.startswith("faultline") or cursor.access_specifier == AccessSpecifier.PRIVATE:
            continue
        if cursor.kind == Kind.NAMESPACE:
            yield from declarations(cursor, name + "::")
        elif cursor.kind in SCOPES and cursor.is_definition() and not cursor.is_anonymous():
            yield name, cursor
            yield from declarations(cursor, name + "::")
        elif cursor.kind in FUNCTIONS and not cursor.is_deleted_method():
            yield from ((call, cursor) for call in calls(cursor, name))
        elif cursor.kind in ORDERED:
            position += 1
            yield f"{spelling(cursor.type)} {name} at position {position}", cursor
        elif cursor.kind in OTHERS:
            yield name, cursor


def parse(headers, flags):
    source = "".join(f"#include <{header}>\n" for header in headers)
    unit = Index.create().parse("all.cpp", [*flags, "-w"], [("all.cpp", source)])
    errors = [str(found) for found in unit.diagnostics if found.severity >= Diagnostic.Error]
    if errors:
        sys.exit("\n".join(errors))
    return list(declarations(unit.cursor))


def files_included_by(header, directories):
    found, unread = set(), [header]
    while unread:
        name = unread.pop()
        file = next((directory / name for directory in directories if (directory / name).is_file()), None)
        if file and str(file) not in found:
            found.add(str(file))
            unread += re.findall(r'(?m)^#include "(.*)"', file.read_text())
    return found


def needs_symbol(cursor):
    if cursor.spelling == "the_port_has_no_property_of_this_name":  # a compile error's text, never defined
        return False
    return cursor.kind in FUNCTIONS and cursor.mangled_name and not (
        cursor.get_definition() or cursor.is_pure_virtual_method() or cursor.is_default_method())


def find_breaks(headers, release, build, symbols):
    flags = common_flags(build)
    current = collections.defaultdict(list)
    for description, cursor in parse(headers, flags):
        current[description].append(cursor)
    visible = {header: files_included_by(header, [ROOT, build / "generated"]) for header in headers}
    released = parse(headers, [f"-I{release}", *flags])
    print(f"{len(headers)} headers have {len(released)} declarations")
    assert released
    offered = {description for description, _ in released}
    for description, (new, *_) in current.items():
        is_required = new.kind == Kind.CXX_METHOD and new.is_pure_virtual_method()
        if is_required and description not in offered and new.semantic_parent.type.spelling in offered:
            yield f"a subclass written for the release does not override {description}"
    for description, old in released:
        header = os.path.relpath(old.location.file.name, release)
        if header not in visible:
            continue
        new = next((cursor for cursor in current[description] if cursor.location.file.name in visible[header]), None)
        if new is None:
            yield f"{header} no longer declares {description}"
        elif needs_symbol(new) and new.mangled_name not in symbols:
            yield f"{header}: no library defines {description}"


def generate_fault_kinds(release):
    """Writes the header that cmake/fault_kinds.cmake generated for the release. Today's includes newer fault types."""
    names = sorted(file.stem for file in (release / "sim/fault/kinds").glob("*.hpp"))
    includes = "".join(f'#include "sim/fault/kinds/{name}.hpp"\n' for name in names)
    types = ", ".join(name.title().replace("_", "") + "Fault" for name in names)
    (release / "sim/fault/kinds.hpp").write_text(
        f"#pragma once\n#include <variant>\n{includes}"
        f"namespace faultline {{ using AnyFault = std::variant<{types}>; }}\n")


def main(build):
    archive = subprocess.run(["git", "archive", RELEASE, "*.hpp"], cwd=ROOT, capture_output=True)
    if archive.returncode != 0:
        print(f"skipped: the git history does not contain {RELEASE}")
        return SKIPPED
    manifest = json.loads((ROOT / "tests/compatibility" / RELEASE / "release.json").read_text())
    symbols = set(run(["nm", "--defined-only", "--just-symbols", *build.glob("libfaultline_*.a")]).stdout.split())
    with tempfile.TemporaryDirectory() as release:
        subprocess.run(["tar", "-xC", release], input=archive.stdout, check=True)
        headers = [header for header in manifest["headers"] if pathlib.Path(release, header).is_file()]
        generate_fault_kinds(pathlib.Path(release))
        # The two programs define some of the same names.
        of_ranks = [header for header in headers if header.startswith(("tools/mpi/", "mpi_backend/"))]
        groups = [of_ranks, [header for header in headers if header not in of_ranks]]
        breaks = [text for group in groups for text in find_breaks(group, release, build, symbols)]
    print(*breaks, f"{len(breaks)} breaks", sep="\n")
    return 1 if breaks else 0


if __name__ == "__main__":
    sys.exit(main(pathlib.Path(sys.argv[1]).resolve()))
