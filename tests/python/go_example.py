#!/usr/bin/env python3
"""go_example.py FAULTLINE: the Go test that docs/guide/ci.md prints fails with a bug, and passes after the fix."""
import os
import re
import subprocess
import sys
import unittest

sys.dont_write_bytecode = True
from project import BUGGY_SERVER, FIXED_SERVER, PROGRAM, ROOT, Project, skip_without  # noqa: E402

COMPOSE = """\
services:
  server:
    image: unused
    x-faultline:
      command: sh {here}/server.sh
x-faultline:
  until: 2s
  machines:
    user: {client: true, command: "true"}
"""


class GoTest(Project):
    def go_test(self):
        environment = {**os.environ, "PATH": f"{PROGRAM.parent}:{os.environ['PATH']}", "GOTOOLCHAIN": "local"}
        return subprocess.run([skip_without("go"), "test", "-count=1", "./..."], env=environment, capture_output=True,
                              text=True)

    def test_it_is_red_and_then_green(self):
        page = (ROOT / "docs/guide/ci.md").read_text()
        self.write("faults_test.go", re.search(r"(?s)```go\n(.*?)```", page)[1])
        self.write("go.mod", "module shop\n")
        self.write("compose.yaml", COMPOSE)
        self.write("server.sh", BUGGY_SERVER)
        red = self.go_test()
        self.assertRegex(red.stdout, "(?s)--- FAIL: TestFaults.*stale lock", red.stderr)
        self.write("server.sh", FIXED_SERVER)
        green = self.go_test()
        self.assertEqual(green.returncode, 0, green.stdout + green.stderr)


if __name__ == "__main__":
    skip_without("go")
    unittest.main()
