#!/usr/bin/python3 -B
"""header_breaks_test.py: shows on small headers what the test compatibility_declarations accepts and rejects."""
import pathlib
import sys
import tempfile
import unittest

try:
    from header_breaks import Headers, find_breaks
except ModuleNotFoundError:
    print("skipped: python3-clang-22 is not installed")
    sys.exit(77)

STALL = "struct Stall { Stall(int) {} int from; long until; }; inline void show(Stall) {}"
RENAMED = STALL.replace("Stall", "ClientStall") + " using Stall = ClientStall;"


def header(code="", includes=()):
    lines = "".join(f'#include "{name}.hpp"\n' for name in includes)
    return f"#pragma once\n{lines}namespace faultline {{ {code} }}\n"


class Breaks(unittest.TestCase):
    def parse(self, files):
        include = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (include / "faultline").mkdir()
        for name, text in (files if isinstance(files, dict) else {"a": header(files)}).items():
            (include / f"faultline/{name}.hpp").write_text(text)
        return Headers(include, ["-std=c++20"])

    def expect(self, release, today, *sentences):
        breaks = find_breaks(self.parse(release), self.parse(today), set())
        self.assertEqual(len(breaks), len(sentences), breaks)
        for sentence, found in zip(sentences, breaks):
            self.assertIn(sentence, found)

    def test_a_struct_may_become_an_alias(self):
        self.expect(STALL, RENAMED)

    def test_the_fields_behind_an_alias_are_checked(self):
        self.expect(STALL, RENAMED.replace("long", "int"), "no longer declares long faultline::Stall::until")
        self.expect(STALL, RENAMED.replace("int from; long until;", "long until; int from;"),
                    "Stall::from at position 1", "Stall::until at position 2")

    def test_a_renamed_struct_needs_its_alias(self):
        self.expect("struct Stall {};", "struct ClientStall {};", "a.hpp no longer declares faultline::Stall")

    def test_a_moved_header_must_forward(self):
        self.expect(STALL, {"a": header(includes="b"), "b": header(STALL)})
        self.expect(STALL, {"a": header(), "b": header(STALL)}, "a.hpp must include b.hpp")
        self.expect(STALL, {"b": header(STALL)}, "a.hpp is no longer installed")

    def test_a_header_keeps_what_it_included(self):
        self.expect({"a": header(includes="b"), "b": header(STALL)}, {"a": header(), "b": header(STALL)},
                    "a.hpp must include b.hpp, because it offered faultline::Stall")

    def test_a_using_declaration_keeps_a_function(self):
        release = "namespace old_place { inline void show_all(int) {} }"
        today = "inline void show_all(int) {} namespace old_place { using faultline::show_all; }"
        self.expect(release, today)
        self.expect(release, today.replace("(int)", "(char*)"), "no longer declares void faultline::old_place::")

    def test_a_function_needs_a_definition(self):
        self.expect("void show();", "void show();", "no library defines void faultline::show()")

    def test_a_base_class_gets_no_pure_virtual_function(self):
        self.expect("struct Base {};", "struct Base { virtual void run() = 0; };", "does not override")

    def test_new_one_word_names_are_rejected(self):
        for code, name in [("struct Lease {};", "Lease"), ("class Lease;", "Lease"), ("using Lease = int;", "Lease"),
                           ("template <class> using Lease = int;", "Lease"), ("void renew();", "renew"),
                           ("template <class> concept Leased = true;", "Leased"), ("namespace lease {}", "lease"),
                           ("constexpr int limit = 1;", "limit"), ("enum LeaseState { Held };", "Held"),
                           ("namespace lease_rules { struct TTL {}; }", "lease_rules::TTL")]:
            with self.subTest(code):
                self.expect(STALL, STALL + code, f"a.hpp:2: faultline::{name} is a new one-word name")

    def test_a_new_header_has_no_one_word_name(self):
        self.expect(STALL, {"a": header(STALL), "b": header("struct Lease {};")}, "b.hpp:2: faultline::Lease")

    def test_other_new_names_are_accepted(self):
        self.expect(STALL, STALL + """struct LeaseTerm { int length; void renew(); }; inline void LeaseTerm::renew() {}
                                      enum class LeaseState { Held }; void renew_lease(); void show(int);""")


if __name__ == "__main__":
    unittest.main()
