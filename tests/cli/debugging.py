#!/usr/bin/env python3
"""debugging.py FAULTLINE [DEBUG_LOCK]: explains failures of actors, stops them, and searches on from a state.

With DEBUG_LOCK, which is examples/lock with debug information, it tests only --gdb.
"""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

FAULTLINE = os.path.abspath(sys.argv[1])
ROOT = pathlib.Path(__file__).resolve().parents[2]
VR = str(ROOT / "bench/protocols/scenarios/vr-state-transfer.json")
RAFT = {"processes": 3, "network": {"latency": ["1ms", "3ms"]}, "until": "3s",
        "protocol": {"algorithm": "LogStateMachine",
                     "uses": {"ReplicatedLog": "Raft", "StateMachine": "KeyValueStore"}},
        "workload": [{"request": "Execute", "start": "1s", "think": "200ms", "commands": ["Put", "Get"], "count": 3}]}


def faultline(*arguments, code=0):
    done = subprocess.run([FAULTLINE, *arguments], capture_output=True, text=True)
    assert done.returncode == code, done
    return done.stdout + done.stderr


def on_one_line(text):
    return " ".join(text.split())


def written(name, scenario):
    pathlib.Path(name).write_text(json.dumps(scenario))
    return name


def number_of_step(part):
    steps = re.split(r"^ *(\d+)\. ", faultline("explain", VR), flags=re.M)
    return next(number for number, text in zip(steps[1::2], steps[2::2]) if part in on_one_line(text))


def test_the_timeline_follows_the_lost_value_and_branches_find_where_it_is_beyond_repair():
    text = on_one_line(faultline("explain", VR, "--passing", "passing.json", "--markdown", "bug.md"))
    assert re.search(r"process 2 [^.]* log loses", text) and " 16. " not in text, text
    assert re.search(r"decisive: .* [0-2] of 8 (before|after) [^,]*, [6-8] of 8 after", text), text
    assert "instead, a passing run has" in text, text
    faultline("run", "passing.json")
    report = pathlib.Path("bug.md").read_text()
    assert "log loses" in report and "keeps_log = false" in report, report


def test_a_fault_after_the_violating_record_can_be_decisive():
    text = on_one_line(faultline("explain", str(ROOT / "scenarios/outside/quorum-store.json")))
    assert "decisive: a step at 701ms: processes 0 and 1 crash" in text, text  # which completes the wipe


def test_the_timeline_has_an_earlier_read_of_the_lost_value():
    text = faultline("explain", str(ROOT / "scenarios/outside/read-impose-write-majority-forgets.json"),
                     "--no-branching")
    assert "process 1 indicates ReadReturn{value:item 0.1}" in on_one_line(text), text


def test_an_acknowledgement_loses_no_value():
    text = faultline("explain", str(ROOT / "scenarios/outside/all-ack-uniform-reliable-broadcast.json"),
                     "--no-branching")
    assert "is violated" in text and "unacknowledged" not in text, text


def test_a_timeout_starts_an_election_although_the_handler_reads_the_clock():
    fault = {"at": "1ms", "fault": "timeout", "target": 2, "type": "ElectionTimeout"}
    file = written("raft.json", {**RAFT, "faults": [fault]})
    assert ["PreCandidate" in faultline("run", file, "--stop-at", at, code=3) for at in ("1ms", "2ms")] == [False, True]


def test_a_run_without_a_violation_has_no_explanation():
    assert "violates no property" in faultline("explain", written("raft.json", RAFT), code=3)


def test_a_stop_at_a_step_or_record_shows_the_states_before_it():
    before = faultline("run", VR, "--stop-at", "step:" + number_of_step("log loses"), code=3)
    record = int(re.search(r"before record (\d+)", before)[1])
    assert faultline("run", VR, "--stop-at", f"record:{record}", code=3) == before
    time = re.search(r"States at ([\d.]+)ms", before)[1]
    after = faultline("run", VR, "--stop-at", f"{float(time) + 0.1}ms", code=3)
    logs = [re.findall(r"^ *log: (.*)", states, re.M)[2] for states in (before, after)]
    assert "Put" in logs[0] and logs[1] == "[]", logs


def test_a_stop_that_does_not_exist_is_a_usage_error():
    for stop, message in (("step:99", "the timeline has the steps 1 to"), ("record:99999", "the last record is"),
                          ("step:x", "takes an integer"), ("soon", "takes a time"), ("1h", "after the end")):
        assert message in faultline("run", VR, "--stop-at", stop, code=2), stop
    assert "only to Linux binaries" in faultline("run", VR, "--stop-at", "1s", "--shell", "0", code=2)


def test_two_timeouts_at_one_instant_fire_two_timers():
    def count_fired(timeouts):
        scenario = {"processes": 3, "protocol": "BullyElection", "until": "6ms",
                    "faults": timeouts * [{"at": "5ms", "fault": "timeout", "target": 1}]}
        report = subprocess.run([FAULTLINE, "run", written("twice.json", scenario), "--trace", "t.trace"],
                                capture_output=True, text=True)
        assert report.returncode in (0, 3), report
        return faultline("export", "t.trace", "--format", "jsonl").count('"Fire"')

    assert [count_fired(1), count_fired(2)] == [1, 2]


def test_a_timeout_fires_a_timer_early():
    scenario = {"processes": 3, "protocol": "ViewstampedReplication", "until": "10ms"}
    fired = []
    for timer in "Tick", "ViewstampedReplication::Tick":
        fault = {"at": "5ms", "fault": "timeout", "target": 1, "type": timer}
        subprocess.run([FAULTLINE, "run", written("early.json", {**scenario, "faults": [fault]}), "--trace", "t.trace"],
                       capture_output=True)
        records = faultline("export", "t.trace", "--format", "jsonl").splitlines()
        fired.append([record for record in records if '"Fire"' in record])
    assert len(fired[0]) == 1 and fired[0] == fired[1] and "5000000" in fired[0][0], fired


def test_a_campaign_from_a_time_changes_nothing_before_it():
    scenario = json.loads(pathlib.Path(VR).read_text())
    scenario["faults"].pop()  # the new leader's log then replaces the truncated one
    faultline("run", written("almost.json", scenario))
    faultline("fuzz", "almost.json", "--from", "251ms", "--runs", "3000", "--no-shrink", "--out", "found", code=1)
    for failure in pathlib.Path("found").glob("*.json"):
        states = [faultline("run", file, "--stop-at", "250ms", code=3).split("States at")[1]
                  for file in (str(failure), "almost.json")]
        assert states[0] == states[1], states
    assert "must be before" in faultline("fuzz", "almost.json", "--from", "1h", code=2)

    search = ("explore", "almost.json", "--crashes", "1", "--from")
    faultline(*search, "250ms", "--out", "near", code=1)  # the leader crashes after it has sent its Commit
    faultline(*search, "251ms", code=0)


def gdb_stops_in_the_handler_and_prints_our_types(lock):
    if not shutil.which("gdb"):
        print("skipped: there is no gdb here")
        sys.exit(77)
    commands = "print p\nprint e\nprint *this\nkill\nquit\n"
    done = subprocess.run([lock, "run", ROOT / "examples/lock/lock.json", "--stop-at", "13ms", "--gdb"],
                          input=commands, capture_output=True, text=True)
    text = on_one_line(done.stdout)
    time = re.search(r"States at ([\d.]+ms)", text)[1]
    for part in "LeaseLock::on", f"$1 = process 0 at {time}", 'message = {"Ask":{}}', "lease = 100ms":
        assert part in text, (part, done)


with tempfile.TemporaryDirectory() as directory:
    programs = [os.path.abspath(program) for program in sys.argv[2:]]
    os.chdir(directory)
    if programs:
        gdb_stops_in_the_handler_and_prints_our_types(programs[0])
    for name, test in list(globals().items()):
        if name.startswith("test_") and not programs:
            print(name, flush=True)
            test()
