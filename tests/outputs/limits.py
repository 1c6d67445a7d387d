"""Commands that must end soon: because of --for, a lock, or a limit on work. Each function gets a new Place."""
import json
import os
import subprocess
import time

from place import GOOD, LARGE, MACHINE, STORE, Place, Ran, expect

# One run takes hours.
ENDLESS = {"processes": 5, "protocol": "LogStateMachine", "until": "1000h"}
# It violates NODUP at once, and then goes on for as long.
FAILING = {"processes": 2, "protocol": "DirectLink", "until": "1000h", "network": {"duplication": "100%"},
           "workload": [{"request": "Send", "by": 0, "to": 1, "every": "10ms"}]}


def call_for_a_moment(place: Place, *words: str) -> Ran:
    """The bound is generous, because an unoptimized build on a busy host is slow to check and free a run."""
    began = time.monotonic()
    ran = place.call([*words, "--for", "100ms"])
    expect(time.monotonic() - began < 15, f"{words!a} has ignored --for")
    return ran


def the_time_limit_cuts_a_run_short(place: Place) -> None:
    place.write("endless.json", json.dumps(ENDLESS))
    for words in (["run"], ["run", "--seeds", "1..2", "--jobs", "1"], ["sweep", "--jobs", "1"], ["fuzz", "--jobs", "1"],
                  ["shrink"], ["explain"], ["report"], ["explore", "--threads", "1"]):
        ran = call_for_a_moment(place, *words, "endless.json")
        expect(ran.code == 3, f"{words!a} has the exit code {ran.code}: {ran.err}")


def the_time_limit_cuts_a_run_of_programs_short(place: Place) -> None:
    place.write("endless.json", json.dumps({"until": "1000h", "machines": {
        "a": {"command": ["sh", "-c", "while sleep 0.01; do :; done"]}}}))
    ran = call_for_a_moment(place, "fuzz", "endless.json", "--jobs", "1")
    expect(ran.code == 3 and "run 1 took most of the time" in ran.err, f"exit code {ran.code}: {ran.err}")


def the_time_limit_bounds_every_other_command(place: Place) -> None:
    os.mkfifo(place / "silent")
    for words in ["check", "silent"], ["export", "silent"], ["diff", "silent", "silent"]:
        ran = call_for_a_moment(place, *words)
        expect(ran.code == 3 and "--for" in ran.err, f"{words!a} has the exit code {ran.code}: {ran.err}")
    expect(call_for_a_moment(place, "serve").code == 0, "serve has not stopped as it does at Ctrl-C")


def the_time_limit_keeps_what_was_found(place: Place) -> None:
    place.write("failing.json", json.dumps(FAILING))
    for command, code in (("run", 1), ("explain", 0)):
        ran = place.call([command, "failing.json", "--for", "1s"])
        expect(ran.code == code and b"NODUP" in ran.out, f"{command} has the exit code {ran.code}: {ran.err}")


def a_resumable_file_has_one_writer(place: Place) -> None:
    place.write("endless.json", json.dumps(ENDLESS))
    for first, second in ((["sweep", "endless.json", "--jobs", "1", "--out"], ["sweep", GOOD, "--jobs", "1", "--out"]),
                          (["explore", LARGE, "--no-reductions", "--threads", "1", "--save"],
                           ["explore", GOOD, "--threads", "1", "--save"])):
        file = place / first[0]
        file.touch()
        with subprocess.Popen([*place.start, *first, file.name], cwd=place.folder, stdout=subprocess.DEVNULL) as job:
            while job.poll() is None and file.stat().st_size == 0:
                time.sleep(0.01)
            ran = place.call([*second, f"recorded/../{file.name}"])
            job.kill()
        expect(ran.code == 2 and "is in use by another command" in ran.err, f"exit code {ran.code}: {ran.err}")
        file.unlink()
        place.works([*second, file.name])  # the lock has ended with its command


def tiny_periods_are_rejected(place: Place) -> None:
    def churn(times: object, **more: str) -> str:
        return "faults=" + json.dumps([{"at": 0, "fault": "churn", "target": "all", "uptime": times, "downtime": times,
                                        **more}])
    for times in (0, "1ns", "10us", [0, "5us"], {"exponential": "1us"}):
        place.fails(["run", GOOD, "--set", churn(times)], "/faults/0.* crashes in one second")
    place.works(["run", GOOD, "--set", churn("1us", **{"for": "100us"})])
    eager = 'workload=[{"request": "Execute", "think": "1ns"}]'
    place.fails(["run", STORE, "--set", "network.latency=0", "--set", eager], "/workload/0.* are due in one second")


def tiny_periods_of_machines_are_rejected(place: Place) -> None:
    health = 'machines.db.health={"command": "false", "every": "1us"}'
    place.fails(["run", MACHINE, "--set", health], "/machines/db/health.* health checks in one second")


SIMULATOR = [the_time_limit_cuts_a_run_short, the_time_limit_keeps_what_was_found, a_resumable_file_has_one_writer,
             the_time_limit_bounds_every_other_command, tiny_periods_are_rejected]
MACHINES = [the_time_limit_cuts_a_run_of_programs_short, tiny_periods_of_machines_are_rejected]
