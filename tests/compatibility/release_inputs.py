"""The files that keep_release.py gives to a release."""

# Together they use most keys of scenario files, and most kinds of fault.
SCENARIOS = """first small bad-clocks bad-hour bit-rot busy-uplink impostor key-value lossy majority-ring new-members
    one-stream one-way-cut remote-clients single-messages split-vote star two-faced-leader two-halves
    beyond/reliable-is-not-uniform outside/raft-forgets outside/raft-without-majority
    questions/leader-cut-off questions/retry-budget crash-at-a-send events/at-the-moment hybrid-clock tombstones
    outside/raft-disk-cache schedules/coin-adversary chord-churn early-timeout lamport-mutex
    outside/kafka-replication""".split()

# The programs in examples/ that the manual shows, with their scenarios.
EXAMPLES = """lock/CMakeLists.txt lock/lock.cpp lock/lock.json chain/CMakeLists.txt chain/chain.cpp chain/chain.json
    model/CMakeLists.txt model/spin_lock.cpp reference/register.cpp reference/hooks.cpp reference/traits.cpp
    reference/election_test.cpp reference/register.json reference/buggify.json c_library/sequencer.c
    c_library/store.json""".split()

# The project, a command, its exit code and a part of its output, as the manual states them.
PROGRAMS = [
    ("lock", "lock test", 0, "process 2 acquired the lock 1 times"),
    ("lock", "lock describe LeaseLock", 0, "A server lends the lock"),
    ("lock", "lock fuzz WatchedLock --runs 20 --jobs 1", 0, "no failure"),
    ("chain", "chain-mpi plan chain/chain.json", 0, " kill "),
    ("chain", "chain run chain/chain.json --quiet --set protocol.parameters.Chain.reads_locally=true", 1,
     "violated: LIN"),
    ("model", "spin_lock", 1, "states: 7, depth: 4, terminal states: 0"),
    ("reference", "reference_examples describe SignedBroadcast", 0, "BestEffortBroadcast"),
    ("reference", "reference_examples describe Succession", 0, "TERMS-GROW"),
    ("reference", "election_test", 0, "All tests passed"),
    ("new-protocol", "new-protocol fuzz new-protocol/new-protocol.json --runs 50 --jobs 1", 0, "no failure"),
]

# The same for stored files that name an algorithm of these projects.
PROTOCOL_SCENARIOS = [
    ("lock", "lock run lock/lock.json --quiet", 0, "ok: "),
    ("lock", "lock run lock/saved/lock-MUTEX.json --quiet", 0, "violated: MUTEX, as expected"),
    ("lock", "lock run lock/saved/lock-MUTEX.json --regression --quiet", 1, "not fixed: MUTEX is violated"),
    ("lock", "lock run lock/saved/lock-MUTEX.json --set protocol.invariants=true", 0,
     'always "clients work only under a lease" is false'),
    ("chain", "chain run chain/chain.json --quiet", 0, "ok: "),
    ("reference", "reference_examples run reference/register.json --quiet", 0, "ok: "),
    ("reference", "reference_examples run reference/buggify.json", 0, "branches taken: "),
    ("new-protocol", "new-protocol run new-protocol/new-protocol.json --quiet", 0, "ok: "),
]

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
    # On two ranks, these processes send messages both within a rank and between ranks.
    "scenarios/five.json": """{
  "name": "five",
  "processes": 5,
  "protocol": "EagerReliableBroadcast",
  "network": {"latency": ["1ms", "3ms"]},
  "workload": [{"request": "Broadcast", "by": 0, "at": "10ms", "text": "hello"}],
  "faults": [{"at": "200ms", "fault": "crash", "target": 3}],
  "until": "300ms"
}
""",
    "reference/CMakeLists.txt": """cmake_minimum_required(VERSION 4.4)
project(reference LANGUAGES CXX)
find_package(faultline REQUIRED)
faultline_program(reference_examples register.cpp hooks.cpp traits.cpp)

find_package(Catch2 2.13 REQUIRED)
add_executable(election_test election_test.cpp)
target_link_libraries(election_test PRIVATE faultline::faultline Catch2::Catch2WithMain)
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
    "syscall/ignored-error.json": """{
  "name": "ignored-error",
  "machines": {"db": {"command": "sh {here}/ignored-error.sh", "ready": "serves", "forbid": ["lost"]}},
  "until": "3s"
}
""",
    "syscall/ignored-error.sh": """echo serves
sleep 1
echo kept >state
[ -s state ] || echo "the state is lost"
exec sleep 99
""",
    "syscall/only.model": '{"restarts": true, "only": ["syscall"]}\n',
    "suite/compose.yaml": """services:
  api:
    image: example/api
    ports: ["8080:8080"]
    x-faultline:
      command: perl {here}/api.pl
""",
    "suite/api.pl": r"""# After a restart, this server finds its own stale lock, and responds with the wrong body.
use IO::Socket::INET;

my $body = -e 'lock' ? 'no' : 'ok';
open(my $lock, '>', 'lock') or die "lock: $!";
my $listener = IO::Socket::INET->new(LocalPort => 8080, Listen => 16, ReuseAddr => 1) or die "listen: $!";
while (my $client = $listener->accept) {
  sysread $client, my $request, 4096;
  syswrite $client, "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n$body";
  close $client;
}
""",
    "suite/test.pl": r"""use IO::Socket::INET;

my $server = IO::Socket::INET->new('127.0.0.1:8080') or exit 1;
syswrite $server, "GET /status HTTP/1.1\r\nHost: api\r\n\r\n";
sysread $server, my $response, 4096;
exit($response =~ /ok$/ ? 0 : 1);
""",
    "suite/kills.model": '{"restarts": true, "only": ["kill"]}\n',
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
