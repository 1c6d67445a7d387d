#!/usr/bin/env python3
"""verdicts.py FAULTLINE [NAME...]: the verdicts on the MPI programs of bugs.c and on other batch jobs."""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.dont_write_bytecode = True
sys.path.insert(0, str(HERE.parent / "machines"))
from scripts import compiled, run_tests  # noqa: E402

FAULTLINE = os.path.abspath(sys.argv[1])
DIRECTORY = tempfile.TemporaryDirectory()
os.chdir(DIRECTORY.name)


def compile_mpi(source, program, *flags):
    subprocess.run(["mpicc", "-g", *flags, source, "-o", program], check=True)


compile_mpi(HERE / "bugs.c", "bugs")


def faultline(*arguments, code, stdin=None):
    done = subprocess.run([FAULTLINE, *arguments], capture_output=True, text=True, input=stdin)
    assert done.returncode == code, f"{arguments} exited with {done.returncode}\n{done.stdout}{done.stderr}"
    return done.stdout + done.stderr


def findings(output):
    """The verdict and text of each property that is not ok."""
    return {each["check"]: (each["verdict"], each["text"]) for each in json.loads(output)["properties"]
            if each["verdict"] != "ok"}


def run(case, *options, code):
    return findings(faultline("run", "--np", "3", "--json", *options, "--", "./bugs", case, code=code))


def fuzz(case, *options, code, runs=300, program="./bugs"):
    return json.loads(faultline("fuzz", "--np", "3", "--json", "--runs", str(runs), *options, "--", program, case,
                                code=code))


def violations(found):
    return {check: text for check, (verdict, text) in found.items() if verdict == "violated"}


def place(marker):
    lines = (HERE / "bugs.c").read_text().splitlines()
    return f"at bugs.c:{next(n for n, line in enumerate(lines, 1) if line.endswith('here: ' + marker))}"


def with_faults(*faults):
    return "--set", "faults=" + json.dumps(faults)


def model(**keys):
    pathlib.Path("model.json").write_text(json.dumps(keys))
    return "--model", "model.json"


def test_a_deadlock_names_each_call_peer_tag_and_line():
    text = violations(run("cycle", code=1))["FINISHES"]
    for rank in range(3):
        assert f"rank{rank} waits in MPI_Recv(source {(rank + 2) % 3}, tag 5) {place('cycle')}" in text, text
    assert "FINISHES" in violations(run("cycle", "--set", "machines.rank.must_finish=false", code=1))
    text = violations(run("wrong_tag", code=1))["FINISHES"]
    assert f"MPI_Wait for MPI_Irecv(source 1, tag 3) {place('wrong_tag')} [unreceived: tag 4 from rank 1]" in text, text


def test_a_deadlock_in_python_names_its_line_and_messages_show_their_objects():
    pathlib.Path("stuck.py").write_text(
        "from mpi4py import MPI\nworld = MPI.COMM_WORLD\n"
        "world.send({'term': 3, 'votes': [0, None], 'by': ('a', -1.5)}, 1 - world.rank)\nworld.recv(tag=9)\n")
    text = " ".join(faultline("run", "--np", "2", "--log", "debug", "/usr/bin/python3", "stuck.py", code=1).split())
    assert "rank1 waits in MPI_Mprobe(source any, tag 9) at stuck.py:4" in text, text
    assert "tag 0: {'term': 3, 'votes': [0, None], 'by': ('a', -1.5)}" in text, text


def test_only_sends_below_the_eager_limit_are_buffered():
    assert run("small_sends", code=0) == {}
    assert "MPI_Send(dest 1, tag 0)" in violations(run("large_sends", code=1))["FINISHES"]
    assert "FINISHES" in violations(run("sends_to_itself", code=1))
    assert "FINISHES" in violations(run("small_sends", "--set", 'machines.rank.mpi={"eager_limit": 0}', code=1))


def test_waiting_and_polling_are_no_deadlock():
    assert run("sleeps", code=0) == {}
    assert run("polls_for_ten_seconds", "--agree", "waited", "--forbid", "waited 10.1", code=0) == {}
    assert run("polls_by_cpu_time", code=0) == {}
    assert run("polls_forever", code=3)["FINISHES"][0] == "inconclusive"
    assert run("polls_forever", "--set", "machines.rank.must_finish=false", "--set", "until=1s", code=0) == {}


def test_a_wrong_call_is_one_violation():
    for case, expected in [("truncates", "MPI_ERR_TRUNCATE (12 bytes arrived for a buffer of 8) " + place("truncates")),
                           ("two_roots", "MPI_Bcast(root 2) " + place("two_roots")),
                           ("only_root", "MPI_Bcast(root 0) " + place("only_root")),
                           ("short_broadcast", "4 bytes arrived instead of 8"),
                           ("same_buffers", "MPI_IN_PLACE"),
                           ("not_finalized", "without MPI_Finalize"),
                           ("aborts", "rank1 called MPI_Abort(7) " + place("aborts"))]:
        found = violations(run(case, code=1))
        assert list(found) == ["CALLS"] and expected in found["CALLS"], (case, found)
    assert list(violations(run("crashes", code=1))) == ["RUNS"]
    assert list(run("aborts_with_zero", code=3)) == ["FINISHES"]


def test_communication_must_be_complete_at_the_end():
    for case, expected in [("unreceived", "rank1 finalized without receiving 1 of the messages of rank0"),
                           ("left_receive", "rank2 finalized while a receive for tag 3 was pending")]:
        assert expected in violations(run(case, code=1))["CALLS"], case
        assert run(case, "--allow-unreceived", code=0) == {}


def test_ready_and_buffered_sends_keep_their_rules():
    assert "MPI_Rsend(tag 0) of rank 0" in violations(run("early_ready_send", code=1))["CALLS"]
    assert "MPI_ERR_BUFFER" in violations(run("overflows_buffer", code=1))["CALLS"]
    assert "rank0 waits in MPI_Buffer_detach" in violations(run("detaches_early", code=1))["FINISHES"]
    assert run("reuses_buffer", code=0) == {} and fuzz("reuses_buffer", code=0, runs=50)["runs"] == 50


def test_long_waits():
    assert run("watches_clock", code=0) == {}
    assert "tag 1999), among others" in violations(run("waits_for_many", code=1))["FINISHES"]


def test_what_is_unsupported_is_never_the_fault_of_the_program():
    found = run("opens_file", code=3)
    assert not violations(found) and f"MPI_File_open {place('opens_file')}" in found["CALLS"][1], found
    assert not fuzz("opens_file", code=3, runs=3)["failures"]
    assert "never called MPI_Init" in faultline("run", "--np", "2", "true", code=3)


def test_a_race_is_found_shrunk_shown_and_guarded():
    compile_mpi(HERE / "bugs.c", "racy")
    [failure] = fuzz("race", code=1, program="./racy")["failures"]
    assert failure["faults"] == 1, failure
    story = " ".join(faultline("run", failure["file"], "--verify", code=0).split())
    assert "a message from rank2 reaches rank0, tag 7: 42" in story and place("race") in story, story
    assert "rank1 sends the held message to rank0, tag 7: 41" in story or "held back" not in story, story
    faultline("shrink", failure["file"], "--out", "again.json", code=0)
    faultline("report", failure["file"], "--out", "race.html", code=0)
    faultline("run", failure["file"], "--regression", code=1)
    compile_mpi(HERE / "bugs.c", "racy", "-O1")
    faultline("run", failure["file"], "--regression", code=1)
    compile_mpi(HERE / "bugs.c", "racy", "-DFIXED")
    faultline("run", failure["file"], "--regression", "--nearby", "20", code=0)


def test_a_barrier_may_overtake_a_message_and_a_message_a_put():
    for case in ["across_barrier", "flushes_locally"]:
        assert run(case, code=0) == {}
        assert "RUNS" in json.dumps(fuzz(case, code=1, runs=1000)["failures"])


def test_the_clocks_of_the_ranks_differ():
    assert run("seeded_by_clock", "--agree", "decided", code=0) == {}
    [failure] = fuzz("seeded_by_clock", "--agree", "decided", code=1)["failures"]
    assert "clock_skew" in json.loads(pathlib.Path(failure["file"]).read_text())["randomize"]
    assert run("small_sends", "--agree", "decided", code=3)["AGREES"][0] == "inconclusive"
    assert not fuzz("seeded_by_clock", "--agree", "Decided", code=3, runs=3)["failures"]
    assert run("in_order", "--agree", "got 19", code=3)["AGREES"][0] == "inconclusive"  # one rank prints it twice


def test_the_messages_of_a_sender_keep_their_order():
    fuzz("in_order", code=0, runs=30)
    chaos = 'network={"latency": ["1us", "5ms"], "duplication": "30%"}'
    faultline("run", "--np", "3", "--set", chaos, "--seeds", "1..5", "./bugs", "in_order", code=0)


def test_faults_lose_only_point_to_point_messages():
    lost = {"at": 0, "fault": "drop", "from": 1, "first": 3, "count": 2}
    assert run("in_order", *with_faults(lost), code=0) == {}
    log = faultline("run", "--np", "3", "--log", "info", *with_faults(lost), "./bugs", "in_order", code=0)
    assert re.findall(r"got (\d+)", log)[:4] == ["0", "1", "4", "5"], log
    partition = {"at": 0, "fault": "partition", "groups": [[0]], "for": "1s"}
    assert run("seeded_by_clock", *with_faults(partition), code=0) == {}
    assert "FINISHES" in violations(run("small_sends", *with_faults(partition), code=1))
    assert not violations(run("small_sends", *with_faults({"at": 0, "fault": "hold"}), code=3))


def test_crashes_loss_and_partitions_are_options():
    fuzz("small_sends", code=0, runs=20)
    for kind in ["crash", "drop", "partition"]:
        [failure] = fuzz("small_sends", *model(crashes=1, lost=True, only=[kind]), code=1)["failures"]
        assert [fault["fault"] for fault in json.loads(pathlib.Path(failure["file"]).read_text())["faults"]] == [kind]
    crash = {"at": "1s", "fault": "crash", "target": 1, "for": "1s"}
    assert run("polls_for_ten_seconds", *with_faults(crash), code=0) == {}


def test_any_batch_job_can_be_required_to_finish():
    def verdict(code, **group):
        scenario = json.dumps({"machines": {"job": group}, "until": "5s"})
        return findings(faultline("run", "-", "--json", code=code, stdin=scenario))

    stuck = ["sh", "-c", "mkfifo pipe; cat pipe"]
    assert verdict(0, command=stuck) == {}
    text = violations(verdict(1, command=stuck, must_finish=True))["FINISHES"]
    assert "job waits in the syscall openat of cat" in text, text
    assert "FINISHES" in violations(verdict(1, command=stuck, client=True))
    assert verdict(0, command="sleep 4", must_finish=True) == {}
    assert verdict(3, command="sleep 6", must_finish=True)["FINISHES"][0] == "inconclusive"


def test_the_example_fails_until_it_is_fixed():
    for flags, code in [([], 1), (["-DFIXED"], 0)]:
        compile_mpi(HERE / "../../examples/mpi/election.c", "election", *flags)
        fuzz("unused", "--agree", "leader is", code=code, runs=300 if code else 30, program="./election")


LOADS = """
#include <dlfcn.h>
int main(int, char** names) {
  int (*init)(void*, void*) = dlsym(dlopen(names[1], RTLD_NOW), "MPI_Init");
  int (*finalize)(void) = dlsym(dlopen(names[2], RTLD_NOW), "MPI_Finalize");
  return init(0, 0) || finalize();
}"""
OTHER_MPI = """
#include <stdio.h>
int PMPI_Init(void) { return puts("alone"); }
int MPI_Init(void) { return PMPI_Init(); }"""
ASKS = """
#include <mpi.h>
#include <stdio.h>
#include <string.h>
int main(void) {
  int rank;
  char line[32] = "";
  MPI_Init(0, 0);
  MPI_Comm_rank(MPI_COMM_WORLD, &rank);
  if (fread(line, 1, sizeof line - 1, stdin) > 0 && rank > 0) return 1;
  if (strcmp(line, "wait {name}\\n") == 0) MPI_Recv(0, 0, MPI_INT, 1, 0, MPI_COMM_WORLD, MPI_STATUS_IGNORE);
  return MPI_Finalize();
}"""


def test_each_name_of_the_library_leads_to_ours():
    installed = subprocess.check_output(["mpicc", "-print-file-name=libmpi.so"], text=True).strip()
    loads = compiled(LOADS)
    versioned = os.path.realpath(installed)
    for names in [("libmpi.so", "libmpi.so.40"), ("libmpi.so.40", installed), (versioned, "libmpi.so")]:
        faultline("run", "--np", "2", loads, *names, code=0)
    compile_mpi(HERE / "bugs.c", "with_rpath", "-Wl,--disable-new-dtags,-rpath," + os.path.dirname(installed))
    faultline("run", "--np", "3", "./with_rpath", "small_sends", code=0)


def test_a_rank_with_another_library_violates_nothing():
    shutil.copy(compiled(OTHER_MPI, "-shared", "-fPIC"), "libmpich.so.12")
    fails = [compiled(LOADS), "./libmpich.so.12", "./libmpich.so.12"]
    output = faultline("run", "--np", "2", "--json", "--forbid", "alone", *fails, code=3)
    assert not violations(findings(output)) and "the MPI of libmpich.so.12" in output, output
    assert "RUNS" in violations(findings(faultline("run", "--np", "2", "--json", "false", code=1)))


def test_stdin_reaches_rank_0_and_is_saved():
    pathlib.Path("asks.c").write_text(ASKS)
    compile_mpi("asks.c", "asks")
    job = ["--np", "2", "./asks"]
    for harmless in ["", "go\n"]:
        faultline("run", *job, stdin=harmless, code=0)
    [failure] = json.loads(faultline("fuzz", "--json", "--runs", "1", *job, stdin="wait {name}\n", code=1))["failures"]
    assert "deadlock: rank0 waits in MPI_Recv" in faultline("run", failure["file"], stdin="", code=0)
    binary = subprocess.run([FAULTLINE, "run", *job], input=b"\xff", capture_output=True)
    assert binary.returncode == 2 and b"UTF-8" in binary.stderr, binary


def test_a_job_that_reads_no_stdin_does_not_wait_for_it():
    job = [FAULTLINE, "run", "--np", "3", "--json", "./bugs", "small_sends"]
    digest = json.loads(subprocess.check_output(job, stdin=subprocess.DEVNULL))["digest"]
    for ends in [os.pipe(), os.openpty()[::-1]]:
        os.write(ends[1], b"unread\n")
        assert json.loads(subprocess.check_output(job, stdin=ends[0], timeout=60))["digest"] == digest
        assert os.read(ends[0], 100) == b"unread\n"


def test_wrong_usage_says_what_to_do():
    for command in ["run", "fuzz", "report"]:
        assert "--np" in faultline(command, "./bugs", code=2)
        assert "absent" in faultline(command, "--np", "2", "./absent", code=2)
    assert "put --" in faultline("run", "--np", "2", "./bugs", "-x", code=2)
    assert "need --np" in faultline("fuzz", "Raft", "--forbid", "x", code=2)
    scenario = json.dumps({"machines": {"rank": {"mpi": True, "command": "./bugs", "restart": "always"}}})
    assert '"restart" beside "mpi"' in faultline("run", "-", code=2, stdin=scenario)


run_tests(globals())
