"""Compares the declarations in two installed `include` directories, with libclang."""
import collections
import functools
import os
import re

from clang.cindex import AccessSpecifier, Cursor, CursorKind as Kind, Diagnostic, Index, conf

SCOPES = {Kind.STRUCT_DECL, Kind.CLASS_DECL, Kind.CLASS_TEMPLATE, Kind.ENUM_DECL}
FUNCTIONS = {Kind.FUNCTION_DECL, Kind.CXX_METHOD, Kind.CONSTRUCTOR}
ORDERED = {Kind.FIELD_DECL, Kind.ENUM_CONSTANT_DECL}
OTHERS = {Kind.VAR_DECL, Kind.FUNCTION_TEMPLATE, Kind.TYPE_ALIAS_DECL, Kind.CONCEPT_DECL}
ONE_WORD = re.compile(r"[A-Z]?[a-z0-9]+|[A-Z][A-Z0-9]*")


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


def functions_named_by(using):
    overloads = using.referenced
    found = (Cursor.from_result(conf.lib.clang_getOverloadedDecl(overloads, index), using)
             for index in range(conf.lib.clang_getNumOverloadedDecls(overloads)))
    return [cursor for cursor in found if cursor.kind == Kind.FUNCTION_DECL]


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
            name = prefix + "constructor" if cursor.kind == Kind.CONSTRUCTOR else name  # its type may be renamed
            yield from ((call, cursor) for call in calls(cursor, name))
        elif cursor.kind == Kind.USING_DECLARATION:
            yield from ((call, function) for function in functions_named_by(cursor) for call in calls(function, name))
        elif cursor.kind in ORDERED:
            position += 1
            yield f"{spelling(cursor.type)} {name} at position {position}", cursor
        elif cursor.kind in OTHERS:
            yield name, cursor


def one_word_names(scope, prefix=""):
    """Yields the name and cursor of each one-word name that a using-directive can make ambiguous."""
    for cursor in scope.get_children():
        name = prefix + cursor.spelling
        if not name.startswith("faultline") or not cursor.kind.is_declaration():
            continue
        if cursor.kind == Kind.USING_DIRECTIVE or prefix and cursor.semantic_parent.kind in SCOPES - {Kind.ENUM_DECL}:
            continue  # declares no name, or defines a member outside its class
        if ONE_WORD.fullmatch(cursor.spelling):
            yield name, cursor
        if cursor.kind == Kind.NAMESPACE:
            yield from one_word_names(cursor, name + "::" if cursor.spelling else prefix)
        elif cursor.kind == Kind.ENUM_DECL and not cursor.is_scoped_enum():
            yield from one_word_names(cursor, prefix)


class Headers:
    """The headers below `include`/faultline that `selects` accepts, parsed together."""

    def __init__(self, include, flags, selects=lambda _: True):
        self.folder = include / "faultline"
        self.names = sorted(filter(selects, map(self.name_of, self.folder.rglob("*.hpp"))))
        source = "".join(f"#include <{header}>\n" for header in self.names)
        self.unit = Index.create().parse("all.cpp", [f"-I{include}", f"-I{self.folder}", *flags, "-w"],
                                         [("all.cpp", source)])
        self.errors = [str(found) for found in self.unit.diagnostics if found.severity >= Diagnostic.Error]
        self.declarations = collections.defaultdict(list)
        for description, cursor in declarations(self.unit.cursor):
            self.declarations[description].append(cursor)

    @functools.cache
    def name_of(self, file):
        return os.path.relpath(file, self.folder)

    def header_of(self, cursor):
        return self.name_of(cursor.location.file.name)

    @functools.cache
    def includes_of(self, header):
        file = self.folder / header
        return re.findall(r'(?m)^#include "(?:faultline/)?(.*)"', file.read_text()) if file.is_file() else []

    @functools.cache
    def reached_from(self, header):
        found, unread = set(), {header}
        while unread:
            found |= unread
            unread = {included for name in unread for included in self.includes_of(name)} - found
        return found


def needs_symbol(cursor):
    if cursor.spelling == "the_port_has_no_property_of_this_name":  # a compile error's text, never defined
        return False
    return cursor.kind in FUNCTIONS and cursor.mangled_name and not (
        cursor.get_definition() or cursor.is_pure_virtual_method() or cursor.is_default_method())


def renamed_types(release, today):
    """Returns today's name of each released type whose name is now an alias."""
    return {name: spelling(new.underlying_typedef_type) for name, (old, *_) in release.declarations.items()
            for new in today.declarations.get(name, []) if old.kind in SCOPES and new.kind == Kind.TYPE_ALIAS_DECL}


def in_todays_names(description, renamed):
    for old, new in renamed.items():
        description = re.sub(rf"\b{re.escape(old)}\b", new, description)
    return description


def lost_declarations(release, today, symbols):
    """A header offers its own declarations, and those of the headers that it includes."""
    renamed = renamed_types(release, today)
    places = collections.defaultdict(dict)  # for each released header, where its declarations are today
    for description, cursors in release.declarations.items():
        found = today.declarations.get(description if description in renamed else in_todays_names(description, renamed))
        header = release.header_of(cursors[0])
        if not found:
            yield f"{header} no longer declares {description}"
            continue
        if needs_symbol(found[0]) and found[0].mangled_name not in symbols:
            yield f"{header}: no library defines {description}"
        for old in cursors:
            places[release.header_of(old)].setdefault(frozenset(map(today.header_of, found)), description)
    for header in release.names:
        if header not in today.names:
            yield f"{header} is no longer installed"
            continue
        lost = {min(now): description for origin in sorted(release.reached_from(header))
                for now, description in places[origin].items() if not now & today.reached_from(header)}
        for needed, description in lost.items():
            yield f"{header} must include {needed}, because it offered {description}"


def new_pure_virtuals(release, today):
    renamed = renamed_types(release, today)
    offered = {in_todays_names(description, renamed) for description in release.declarations}
    for description, (new, *_) in today.declarations.items():
        is_required = new.kind == Kind.CXX_METHOD and new.is_pure_virtual_method()
        if is_required and description not in offered and new.semantic_parent.type.spelling in offered:
            yield f"a subclass written for the release does not override {description}"


def new_one_word_names(release, today):
    released = dict(one_word_names(release.unit.cursor))
    for name, cursor in dict(one_word_names(today.unit.cursor)).items():
        if name not in released:
            yield (f"{today.header_of(cursor)}:{cursor.location.line}: {name} is a new one-word name, which can "
                   "collide with a program's own; use two words, or a header that is not installed")


def find_breaks(release, today, symbols):
    """Returns a sentence for each reason why a program of the release may no longer compile or link."""
    if release.errors or today.errors:
        return release.errors + today.errors
    return [*lost_declarations(release, today, symbols), *new_pure_virtuals(release, today),
            *new_one_word_names(release, today)]
