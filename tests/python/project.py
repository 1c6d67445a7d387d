"""A temporary project directory for each test. The first argument of a test script is the program faultline."""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree

ROOT = pathlib.Path(__file__).resolve().parents[2]
PROGRAM = pathlib.Path(sys.argv.pop(1)).resolve()
os.environ.update(FAULTLINE=str(PROGRAM), PYTHONPATH=str(ROOT / "python"), PYTHONDONTWRITEBYTECODE="1",
                  PYTEST_DISABLE_PLUGIN_AUTOLOAD="1")

# The server fails after every restart, because it leaves its lock file behind.
BUGGY_SERVER = "if [ -e lock ]; then echo stale lock; exit 1; fi; : >lock; sync; exec sleep 100\n"
FIXED_SERVER = "exec sleep 100\n"
SERVER = {"machines": {"server": {"command": "sh {here}/server.sh"}, "user": {"client": True, "command": "true"}},
          "until": "2s"}
RESTARTED = {**SERVER, "faults": [{"at": "1s", "fault": "kill", "target": "server", "for": "100ms"}]}
UNFINISHED = {"machines": {"server": {"command": "sleep 100"}, "user": {"client": True, "command": "sleep 100"}},
              "until": "1s"}


def skip_without(program):
    """Returns the path of a program. What tools/setup has installed comes first."""
    if path := shutil.which(program, path=ROOT / "build/python/bin") or shutil.which(program):
        return path
    print(f"skipped: {program} is not installed")
    sys.exit(77)


class Project(unittest.TestCase):
    def setUp(self):
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, content):
        file = pathlib.Path(name)
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(content if isinstance(content, str) else json.dumps(content))
        return file

    def pytest(self, *options):
        """Runs pytest, and maps each test to its failure message, or to None if it passed."""
        done = subprocess.run([skip_without("pytest"), "-p", "faultline.pytest_plugin", "--junitxml=r.xml",
                               "--faultline-jobs=1", *options], capture_output=True, text=True)
        self.assertIn(done.returncode, (0, 1), done.stdout + done.stderr)
        self.output = done.stdout
        messages = {}
        for case in xml.etree.ElementTree.parse("r.xml").iter("testcase"):
            self.assertIn([child.tag for child in case if child.tag != "properties"], ([], ["failure"]), done.stdout)
            messages[case.get("name")] = case.findtext("failure")
        self.assertEqual(done.returncode, any(messages.values()))
        return messages

    def new_app(self):
        subprocess.run([PROGRAM, "new", "app", "shop"], check=True, capture_output=True)
        os.chdir("shop")
