"""The files that keep_release.py gives to a release."""

# Together they use most keys of scenario files, and most kinds of fault.
SCENARIOS = """first small bad-clocks bad-hour bit-rot busy-uplink impostor key-value lossy majority-ring new-members
    one-stream one-way-cut remote-clients single-messages split-vote star two-faced-leader two-halves
    beyond/reliable-is-not-uniform outside/raft-forgets outside/raft-without-majority
    questions/leader-cut-off questions/retry-budget crash-at-a-send events/at-the-moment hybrid-clock tombstones
    outside/raft-disk-cache schedules/coin-adversary""".split()

INPUTS = {
    "scenarios/tiny.json": """{
  "name": "tiny",
  "processes": 2,
  "protocol": "EagerReliableBroadcast",
  "network": {"latency": ["1ms", "3ms"]},
  "workload": [{"request": "Broadcast", "by": 0, "at": "10ms", "text": "hello"}],
  "faults": [{"at": "200ms", "fault": "crash", "target": 1}],
  "until": "300ms"
}
""",
    "scenarios/extends.json": """// A file may have comments.
{"extends": "tiny.json", "name": "extends", "processes": 3, "faults": null, "expect": "ok"}
""",
    # The verdicts of these two hold on every schedule, because runs of real programs differ between hosts.
    "machines/durable.json": """{
  "name": "durable",
  "machines": {
    "db": {
      "count": 2, "cpus": 1, "restart": "on-failure", "environment": {"PEERS": "{each db: {address}}"},
      "files": {"serve.sh": {"text": "echo {name} serves $PEERS; exec sleep 99"}},
      "setup": [["sh", "-c", "echo kept >state"]], "command": "sh serve.sh",
      "ready": "serves", "leader": "db0 serves", "forbid": ["panic"], "tolerates": ["full"],
      "stalls": {"one_in": 100, "for": "1ms"}, "upgrade": {"at": "3s", "every": "500ms", "command": "sh serve.sh"},
      "finally": "grep -q kept state"
    },
    "user": {"command": ["bash", "-c", "echo hello >/dev/udp/db0/9"], "client": true, "after": "db"}
  },
  "faults": [{"at": "1s", "fault": "crash", "target": "leader", "for": "100ms"},
             {"at": "2s", "fault": "kill", "target": "db1", "for": "100ms"}],
  "until": "10s"
}
""",
    "machines/stale-lock.json": """{
  "name": "stale-lock",
  "machines": {"db": {"command": "sh {here}/stale-lock.sh"}},
  "faults": [{"at": "1s", "fault": "kill", "target": "db", "for": "100ms"}],
  "until": "2s"
}
""",
    "machines/stale-lock.sh": "[ -e lock ] && exit 1\n: >lock\nexec sleep 99\n",
    "compose/compose.yaml": """services:
  db:
    image: example/db
    environment: {LOCK: "${LOCK_FILE:-lock}"}
    x-faultline:
      command: [sh, -c, "[ -e $$LOCK ] && exit 1; : >$$LOCK; exec sleep 99"]
  metrics:
    image: example/metrics
    x-faultline: {ignore: true}
x-faultline:
  faults: [{at: 1s, fault: kill, target: db, for: 100ms}]
  until: 2s
""",
    # An archive contains every file that its run reads, so this program uses no library.
    "packed/fail.c": 'void _start(void) { __asm__ volatile("syscall" : : "a"(60), "D"(1)); /* exit(1) */ }\n',
    "packed/fail.json": '{"name": "fail", "machines": {"db": {"command": "{here}/fail"}}, "until": "1s"}\n',
    "mpi-job/deadlock.c": """// Rank 1 waits for a tag that rank 0 never sends.
#include <mpi.h>

int main(int argc, char** argv) {
  int rank = 0, value = 7;
  MPI_Init(&argc, &argv);
  MPI_Comm_rank(MPI_COMM_WORLD, &rank);
  if (rank == 0) MPI_Send(&value, 1, MPI_INT, 1, 1, MPI_COMM_WORLD);
  else MPI_Recv(&value, 1, MPI_INT, 0, 2, MPI_COMM_WORLD, MPI_STATUS_IGNORE);
  return MPI_Finalize();
}
""",
    "adapter/adapter.py": """\
# Keeps the registers itself, which is correct for one client. With "wrong", each read returns -1.
import json
import sys

registers = {}
print(json.dumps({"type": "ready"}), flush=True)
for request in map(json.loads, sys.stdin):
    assert (request["host"], request["port"]) == ("db", 7000) and request["timeout"] > 0
    key, value, response = request["key"], request["value"], {"type": "ok"}
    if request["f"] == "read":
        response["value"] = -1 if "wrong" in sys.argv else registers.get(key)
    elif request["f"] == "write":
        registers[key] = value
    else:
        assert request["f"] == "cas"
        response["value"] = registers.get(key) == value[0]
        if response["value"]:
            registers[key] = value[1]
    print(json.dumps(response), flush=True)
""",
    "adapter/correct.json": """{
  "name": "adapter",
  "machines": {
    "db": {"command": ["python3", "-c", "import socket, time; s = socket.create_server(('', 7000)); time.sleep(99)"]},
    "client": {"workload": "register", "mix": ["read", "write", "cas"], "to": "db:7000",
               "command": "python3 {here}/adapter.py"}
  },
  "until": "5s"
}
""",
    "adapter/wrong.json": """{
  "extends": "correct.json",
  "machines": {"client": {"command": "python3 {here}/adapter.py wrong"}}
}
""",
    "python/use_api.py": """import faultline

run = faultline.run("scenarios/tiny.json", seed=7, overrides={"until": "400ms"}, env={"UNUSED": "1"}, args=["--quiet"])
assert isinstance(run, faultline.Run) and run and run.passed and str(run) == run.verdict == "ok"
assert (run.exit_code, run.regression, run.timeline, run.json["digest"]) == (0, None, (), run.digest)
assert run.command.startswith("UNUSED=1 faultline run ") and faultline.find_program()
assert all(isinstance(p, faultline.Property) and isinstance(p.text, str) for p in run.properties)
assert ("NODUP", "ok") in [(p.name, p.verdict) for p in run.properties]

campaign = faultline.fuzz("FloodingConsensus", runs=2000, duration="10min", seed=1, jobs=1, model="model.json",
                          out="python/found", args=["--property", "CAGR"])
assert isinstance(campaign, faultline.Campaign) and not campaign and not campaign.passed
assert (campaign.verdict, campaign.exit_code) == ("violated", 1) and campaign.command and campaign.json
failure, = campaign.failures
assert isinstance(failure, faultline.Failure) and failure.name == "CAGR" and failure.first_run <= campaign.runs
assert failure.text and failure.timeline and failure.file.is_file() and "CAGR" in str(campaign)
assert faultline.run(failure.file, regression=True, nearby=1).exit_code == 1

try:
    faultline.run("wrong.json")
except faultline.Error:
    print("the API works")
""",
    "python/test_plugin.py": """def test_a_run_passes(faultline):
    assert faultline.run("../scenarios/tiny.json", seed=7).passed


def test_a_campaign_passes(faultline):
    assert faultline.fuzz("../scenarios/tiny.json", runs=1000).runs == 5


def test_a_violation_fails_the_test(faultline):
    faultline.run("../written/FloodingConsensus-CAGR.json")
""",
    "model.json": '{"crashes": 2, "restarts": false, "late": true, "lost": true}\n',
    "wrong.json": '{"processes": 0}\n',
    "histories/good.jsonl": """{"process": 0, "type": "invoke", "f": "write", "value": 1}
{"process": 0, "type": "ok", "f": "write", "value": 1}
{"process": 1, "type": "invoke", "f": "read"}
{"process": 1, "type": "ok", "f": "read", "value": 1}
""",
    "histories/stale.jsonl": """{"process": 0, "type": "invoke", "f": "write", "value": 1}
{"process": 0, "type": "ok", "f": "write", "value": 1}
{"process": 1, "type": "invoke", "f": "read"}
{"process": 1, "type": "ok", "f": "read", "value": null}
""",
    "histories/aborted-read.edn": """{:process 0 :type :invoke :f :txn :value [[:append 1 1]]}
{:process 0 :type :fail :f :txn :value [[:append 1 1]]}
{:process 1 :type :invoke :f :txn :value [[:r 1 nil]]}
{:process 1 :type :ok :f :txn :value [[:r 1 [1]]]}
""",
}
