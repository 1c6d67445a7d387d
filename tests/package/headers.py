#!/usr/bin/env python3
"""headers.py BUILD: an installation has the public headers and what they include, and these stay light."""
import pathlib
import sys
import unittest

sys.dont_write_bytecode = True
from user import BUILD, ROOT, User  # noqa: E402

PUBLIC = sorted(str(file.relative_to(ROOT / "include/faultline")) for file in (ROOT / "include").rglob("*.hpp"))


class Headers(User):
    def setUp(self):
        super().setUp()
        self.type(f"cmake --install '{BUILD}' --component dev --prefix .")
        self.folder /= "include/faultline"

    def read_by(self, *headers):
        """Returns the files that the compiler reads for these installed headers. Ours have relative paths."""
        rules = self.type("g++ -std=c++23 -M -I . -I .. " + " ".join(headers)).split()
        return {path.removeprefix("../faultline/") for path in rules if path != "\\" and not path.endswith(":")}

    def test_exactly_what_the_public_headers_include_is_installed(self):
        installed = {str(file.relative_to(self.folder)) for file in self.folder.rglob("*") if file.is_file()}
        needed = {path for path in self.read_by(*PUBLIC) if not path.startswith("/")}
        self.assertEqual(installed, needed | {"faultline.h"})
        self.assertLessEqual(len(installed), 160)
        self.assertEqual([path for path in installed if path.startswith("sim/fault/")], ["sim/fault/link_model.hpp"])

    def test_the_author_of_a_protocol_parses_no_scenario(self):
        read = self.read_by("protocol.hpp", "checker.hpp", "main.hpp", "testing.hpp")
        self.assertEqual({path for path in read if path.startswith("sim/scenario/")}, {"sim/scenario/verdict.hpp"})

    def test_no_header_brings_the_heaviest_standard_headers(self):
        names = {pathlib.Path(path).name for path in self.read_by(*PUBLIC)}
        self.assertIn("vector", names)
        self.assertEqual(names & {"format", "ranges"}, set())

    def test_a_family_of_ports_brings_no_other(self):
        read = self.read_by("ports/replication.hpp", "checker.hpp", "main.hpp")
        self.assertEqual({path.split("/")[1] for path in read if path.startswith("protocols/")}, {"replication"})


if __name__ == "__main__":
    unittest.main()
