#!/usr/bin/env python3
"""app.py FAULTLINE [TEST...]: the project of `faultline new app` is red, and green after the fix in its comment."""
import pathlib
import re
import sys
import unittest

sys.dont_write_bytecode = True
from project import Project, skip_without  # noqa: E402


class Generated(Project):
    def test_it_passes_without_faults(self):
        self.new_app()
        self.assertEqual(self.pytest("-k", "without_faults"), {"test_without_faults": None})


class Bug(Project):
    def test_the_double_charge_is_found_and_fixed(self):
        self.new_app()
        messages = self.pytest("--faultline-runs=300", "-k", "once")
        self.assertRegex(messages["test_each_order_is_charged_once"], r"order \d+ was charged [2-9] times")
        self.assertEqual(len(list(pathlib.Path("regressions").rglob("*-CLIENTS.json"))), 1)

        worker = pathlib.Path("worker.py").read_text()
        fix = re.search(r"replace \{\} below with (.*)\.\n", worker)[1]
        self.write("worker.py", worker.replace("headers={}", f"headers={fix}"))
        self.assertEqual(self.pytest("--faultline-runs=3", "--faultline-nearby=1", "-k", "once"),
                         {"test_each_order_is_charged_once": None})


if __name__ == "__main__":
    skip_without("pytest")
    unittest.main()
