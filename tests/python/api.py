#!/usr/bin/env python3
"""api.py FAULTLINE [TEST...]: faultline.run() and faultline.fuzz()."""
import os
import subprocess
import sys
import unittest
import unittest.mock

sys.dont_write_bytecode = True
from project import BUGGY_SERVER, PROGRAM, RESTARTED, ROOT, SERVER, UNFINISHED, Project  # noqa: E402

sys.path.insert(0, str(ROOT / "python"))
import faultline  # noqa: E402


class Api(Project):
    def test_the_printed_command_reproduces_a_run_with_all_its_options(self):
        file = self.write("a b.json", {"machines": {"user": {"client": True, "command": "test {env WORD} = yes"}},
                                       "until": "1s"})
        run = faultline.run(file, seed=7, overrides={"until": "3s", "machines.user.count": 2}, env={"WORD": "yes"})
        self.assertTrue(run.passed and run)
        self.assertEqual((run.verdict, run.json["seed"], run.json["processes"]), ("ok", 7, 2))
        again = subprocess.run(["sh", "-c", f"PATH='{PROGRAM.parent}':$PATH; {run.command} --json"], text=True,
                               capture_output=True, check=True)
        self.assertIn('"seed": 7', again.stdout)
        self.assertEqual(faultline.run(file, env={"WORD": "no"}).verdict, "violated")

    def test_the_printed_command_refers_to_a_value_from_the_environment(self):
        file = self.write("s.json", {"machines": {"user": {"client": True, "command": "true"}}, "until": "1s"})
        with unittest.mock.patch.dict(os.environ, CI_SECRET="madeup-1"):
            run = faultline.run(file, env={"PASSWORD": os.environ["CI_SECRET"]})
        self.assertTrue(run.command.startswith('PASSWORD="$CI_SECRET" faultline run'), run.command)

    def test_an_override_that_looks_like_json_stays_a_string_where_one_is_needed(self):
        for text in '"q"', "null", "[x]", "[1]", "true":
            file = self.write("s.json", {"until": "1s", "machines": {"a": {
                "command": ["sh", "-c", 'test "$ONE" = "$OTHER"'], "environment": {"OTHER": text}}}})
            self.assertTrue(faultline.run(file, overrides={"machines.a.environment.ONE": text, "faults": "[]"}), text)

    def test_a_violated_run_has_its_property_and_timeline(self):
        self.write("server.sh", BUGGY_SERVER)
        run = faultline.run(self.write("s.json", RESTARTED))
        self.assertEqual((run.verdict, run.exit_code, run.passed, bool(run)), ("violated", 1, False, False))
        self.assertEqual([p.name for p in run.properties if p.verdict == "violated"], ["RUNS"])
        self.assertIn("stale lock", "".join(run.timeline))
        self.assertIn("\n".join(run.timeline), str(run))

    def test_only_an_ok_run_that_meets_its_expectation_passes(self):
        self.write("server.sh", BUGGY_SERVER)
        for scenario, expected, exit_code in [(RESTARTED, "violated", 0), (UNFINISHED, "inconclusive", 0),
                                              (UNFINISHED, "ok", 3), (SERVER, "violated", 1)]:
            expect = {"properties": {"RUNS": expected}, "verdict": expected} if expected == "violated" else expected
            run = faultline.run(self.write("s.json", {**scenario, "expect": expect}))
            self.assertEqual((run.exit_code, run.passed), (exit_code, False), run)

    def test_a_campaign_returns_a_saved_failure_that_reproduces(self):
        self.write("server.sh", BUGGY_SERVER)
        campaign = faultline.fuzz(self.write("s.json", SERVER), runs=500, jobs=1, out="found")
        self.assertEqual((campaign.verdict, campaign.passed), ("violated", False))
        failure, = campaign.failures
        self.assertEqual((failure.name, failure.file.parent.name), ("RUNS", "found"))
        self.assertIn("stale lock", "".join(failure.timeline))
        run = faultline.run(failure.file, regression=True)
        self.assertEqual((run.regression, run.passed), ("not-fixed", False))

        self.write("server.sh", "sleep 3; echo postponed; exit 1")
        run = faultline.run(failure.file, regression=True, nearby=1, args=["--jobs", "1"])
        self.assertEqual(run.regression, "not-fixed")
        self.assertGreater(run.json["regression"]["longer_runs"], 0)
        self.assertIn("postponed", "".join(run.timeline))

    def test_an_inconclusive_campaign_does_not_pass_and_says_why(self):
        campaign = faultline.fuzz(self.write("s.json", UNFINISHED), runs=2, jobs=1)
        self.assertEqual((campaign.verdict, campaign.passed, campaign.runs), ("inconclusive", False, 2))
        self.assertIn(campaign.json["inconclusive"][0]["text"], str(campaign))

    def test_bad_input_raises_an_error_with_its_place(self):
        for command in (faultline.run, faultline.fuzz):
            with self.assertRaisesRegex(faultline.Error, r"s\.json:1:\d+: .*untill"):
                command(self.write("s.json", {**SERVER, "untill": "1s"}))
            with self.assertRaisesRegex(faultline.Error, "missing.json"):
                command("missing.json")
        with self.assertRaisesRegex(faultline.Error, "is a directory"):
            faultline.run(".")
        with self.assertRaisesRegex(faultline.Error, "one seed"):
            faultline.run(self.write("s.json", UNFINISHED), args=["--seeds", "1..2"])

    def test_a_missing_program_raises_an_error(self):
        with unittest.mock.patch.dict(os.environ, FAULTLINE="/no/faultline"):
            with self.assertRaisesRegex(faultline.Error, "cannot start /no/faultline"):
                faultline.run("s.json")


if __name__ == "__main__":
    unittest.main()
