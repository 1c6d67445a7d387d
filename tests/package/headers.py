#!/usr/bin/env python3
"""headers.py BUILD: the installed headers are those that are released or documented, and those that these include."""
import json
import re
import sys
import unittest

sys.dont_write_bytecode = True
from user import BUILD, ROOT, User  # noqa: E402


class Headers(User):
    def test_the_list_contains_what_is_promised_and_nothing_else(self):
        self.type(f"cmake --install '{BUILD}' --component dev --prefix .")
        include = self.top / "include/faultline"
        installed = {str(file.relative_to(include)) for file in include.rglob("*") if file.is_file()}
        released = {header for manifest in ROOT.glob("tests/compatibility/*/release.json")
                    for header in json.loads(manifest.read_text())["headers"]}
        documented = set(re.findall(r"(?:faultline/)?([\w/]+\.hpp)", (ROOT / "docs/reference/api.md").read_text()))

        # The test compatibility_interface reports a released header that is missing.
        needed, unread = set(), (released | documented) & installed
        while unread:
            needed |= unread
            texts = "\n".join((include / header).read_text() for header in unread & installed)
            unread = set(re.findall(r'(?m)^#include "(?:faultline/)?(.*)"', texts)) - needed
        self.assertIn("sim/process/algorithm.hpp", needed)
        self.assertEqual(needed - installed, set(), "add these to cmake/installed_headers.txt")
        self.assertEqual(installed - needed, set(), "remove these from cmake/installed_headers.txt")

    def test_each_moved_header_forwards_to_installed_ones(self):
        self.type(f"cmake --install '{BUILD}' --component dev --prefix .")
        include = self.top / "include/faultline"
        moves = re.findall(r"(?m)^([^#\s]\S*) (.*)", (ROOT / "compat/moved_headers.txt").read_text())
        self.assertTrue(moves)
        for old, new in moves:
            with self.subTest(old):
                self.assertFalse((ROOT / old).exists(), "this file hides the forwarding header")
                self.assertEqual(re.findall(r'#include "(.*)"', (include / old).read_text()), new.split())
                self.assertEqual([path for path in new.split() if not (include / path).is_file()], [])


if __name__ == "__main__":
    unittest.main()
