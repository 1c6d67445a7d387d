#!/usr/bin/env python3
"""plugin.py FAULTLINE [TEST...]: the pytest fixture `faultline`."""
import json
import os
import pathlib
import sys
import unittest
import unittest.mock

sys.dont_write_bytecode = True
from project import BUGGY_SERVER, FIXED_SERVER, RESTARTED, ROOT, SERVER, UNFINISHED, Project, skip_without  # noqa: E402

sys.path.append(str(ROOT / "tests/machines"))
from test_images import Image, file, programs, write_docker_save  # noqa: E402


class Plugin(Project):
    def test_a_failure_is_saved_then_replayed_first_and_passes_after_the_fix(self):
        self.write("tests/server.sh", BUGGY_SERVER)
        self.write("tests/s.json", SERVER)
        self.write("tests/test_a.py", "def test_it(faultline): faultline.fuzz('s.json', runs=500)")
        message = self.pytest()["test_it"]
        saved, = pathlib.Path("tests/regressions/test_a/test_it").iterdir()
        self.assertIn("\n".join(json.loads(saved.read_text())["about"]), message)

        # The first run of a campaign has no faults, so only the saved failure can fail this test.
        options = ("--faultline-runs=1", "--faultline-nearby=2")
        message = self.pytest(*options)["test_it"]
        self.assertRegex(message, r"(?s)^not fixed: RUNS.*\n *1\. .*stale lock")
        self.assertIn(str(saved), message)
        self.assertEqual(list(saved.parent.iterdir()), [saved])

        self.write("tests/server.sh", FIXED_SERVER)
        self.assertEqual(self.pytest("--faultline-runs=5", "--faultline-nearby=2"), {"test_it": None})
        self.assertTrue(saved.exists())
        self.assertIn("test_it: ok: no failure in 5 runs", self.output)
        self.assertIn("2 nearby runs can miss the bug", self.output)

        # Without its faults the file proves nothing, because no input has changed.
        self.write("tests/server.sh", BUGGY_SERVER)
        self.write(saved, {**json.loads(saved.read_text()), "faults": []})
        self.assertRegex(self.pytest(*options)["test_it"], "^inconclusive: ")

    def test_a_saved_failure_is_replayed_in_the_current_image(self):
        def build(script, cache):
            image = Image([programs("sh", "sleep", "sync"), [file("s.sh", script)]], {"Cmd": ["sh", "/s.sh"]})
            write_docker_save(pathlib.Path("app.tar"), {"app:latest": image})
            self.enterContext(unittest.mock.patch.dict(os.environ, XDG_CACHE_HOME=os.path.abspath(cache)))

        self.write("compose.yaml", {"services": {"server": {"x-faultline": {"image": "./app.tar"}}}, "x-faultline": {
            "until": "2s", "machines": {"user": SERVER["machines"]["user"]}}})
        self.write("test_a.py", "def test_it(faultline): faultline.fuzz('compose.yaml', runs=500)")
        build(BUGGY_SERVER, "cache")
        self.assertIn("stale lock", self.pytest()["test_it"])
        build(FIXED_SERVER, "other-cache")
        self.assertEqual(self.pytest("--faultline-runs=5", "--faultline-nearby=2"), {"test_it": None})

    def test_the_summary_of_a_campaign_comes_back_from_a_worker_of_xdist(self):
        self.write("server.sh", FIXED_SERVER)
        self.write("s.json", SERVER)
        self.write("test_a.py", "def test_it(faultline): faultline.fuzz('s.json', runs=2)")
        self.assertEqual(self.pytest("-p", "xdist.plugin", "-n", "2"), {"test_it": None})
        self.assertIn("test_it: ok: no failure in 2 runs", self.output)

    def test_a_note_about_the_compose_file_is_a_warning(self):
        service = {"mem_limit": "1g", "x-faultline": {"command": "true"}}
        self.write("compose.yaml", {"services": {"a": service}, "x-faultline": {"until": "1s"}})
        self.write("test_a.py", """
import pytest
def test_it(faultline):
    with pytest.warns(UserWarning, match="mem_limit"):
        faultline.run("compose.yaml")
""")
        self.assertEqual(self.pytest(), {"test_it": None})

    def test_nothing_but_ok_is_green(self):
        self.write("server.sh", BUGGY_SERVER)
        for name, scenario in [("ok", SERVER), ("violated", RESTARTED), ("open", UNFINISHED), ("bad", {"x": 1})]:
            self.write(f"{name}.json", scenario)
        self.write("regressions/test_a/test_damaged/saved.json", "{")
        self.write("test_a.py", """
def test_ok(faultline): assert faultline.run("ok.json", seed=3).json["seed"] == 3
def test_violated(faultline): faultline.run("violated.json")
def test_open_run(faultline): faultline.run("open.json")
def test_open_campaign(faultline): faultline.fuzz("open.json", runs=2)
def test_bad_run(faultline): faultline.run("bad.json")
def test_bad_campaign(faultline): faultline.fuzz("bad.json")
def test_damaged(faultline): faultline.fuzz("open.json", runs=2)
""")
        messages = self.pytest()
        self.assertIsNone(messages.pop("test_ok"))
        expected = {"test_violated": r"(?s)^violated: RUNS.*\n *1\. ", "test_open_run": "^inconclusive: CLIENTS",
                    "test_open_campaign": "(?s)^inconclusive: .*CLIENTS", "test_bad_run": "^bad.json:1:",
                    "test_bad_campaign": "^bad.json:1:", "test_damaged": "saved.json:1:"}
        self.assertEqual(messages.keys(), expected.keys())
        for test, pattern in expected.items():
            self.assertRegex(messages[test], pattern)

    def test_options_override_the_test_and_each_campaign_has_its_own_directory(self):
        self.write("server.sh", FIXED_SERVER)
        self.write("s.json", SERVER)
        self.write("test_a.py", """
import pytest
directories = set()
@pytest.mark.parametrize("name", ["a/b", "a b"])
def test_it(faultline, name):
    for _ in range(2):
        campaign = faultline.fuzz("s.json", duration="1h", seed=1)
        assert (campaign.runs, campaign.json["seed"]) == (3, 9)
        directories.add(campaign.command.partition("--out kept/")[2])
def test_all(): assert len(directories) == 4
""")
        messages = self.pytest("--faultline-runs=3", "--faultline-seed=9", "-o", "faultline_failures=kept")
        self.assertEqual(list(messages.values()), [None] * 3)


if __name__ == "__main__":
    skip_without("pytest")
    unittest.main()
