"""adapter.py [HOST]: performs the register workload with Cassandra's driver. With HOST, it only creates the table."""
import json
import os
import sys
import time
from typing import Any

from cassandra import ConsistencyLevel, cluster, policies, query  # type: ignore[import-not-found]

sessions: dict[str, Any] = {}


def execute(host: str, text: str, level: str, *values: Any, timeout: float = 10) -> Any:
    """The host coordinates the request, and takes the timestamp of a write from its own clock."""
    if host not in sessions:
        only_host = policies.WhiteListRoundRobinPolicy([host])
        profile = cluster.ExecutionProfile(only_host, policies.FallthroughRetryPolicy())
        sessions[host] = cluster.Cluster(
            [host], protocol_version=4, execution_profiles={cluster.EXEC_PROFILE_DEFAULT: profile},
            reconnection_policy=policies.ConstantReconnectionPolicy(0.5, None), connect_timeout=0.5,
            control_connection_timeout=0.5, schema_metadata_enabled=False, token_metadata_enabled=False).connect()
        sessions[host].use_client_timestamp = False
    statement = query.SimpleStatement(text, consistency_level=ConsistencyLevel.name_to_value[level])
    return sessions[host].execute(statement, values, timeout=timeout).one()


def perform(f: str, key: str, value: Any, host: str, timeout: float, **_: Any) -> Any:
    level = os.environ["CONSISTENCY"]
    if f == "read":
        row = execute(host, "SELECT value FROM test.registers WHERE key = %s", level, key, timeout=timeout / 2)
        return row and row.value
    # Any condition makes the write a lightweight transaction, and this one always holds.
    condition = "IF value != -1" if level == "SERIAL" else ""
    execute(host, f"UPDATE test.registers SET value = %s WHERE key = %s {condition}", "QUORUM", value, key,
            timeout=timeout / 2)
    return None


if len(sys.argv) > 1:
    time.sleep(3)  # until gossip has shown each node to the others
    execute(sys.argv[1], "CREATE KEYSPACE IF NOT EXISTS test"
            " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}", "ALL")
    execute(sys.argv[1], "CREATE TABLE IF NOT EXISTS test.registers (key text PRIMARY KEY, value bigint)", "ALL")
    sys.exit()
print(json.dumps({"type": "ready"}), flush=True)
for line in sys.stdin:
    try:
        response = {"type": "ok", "value": perform(**json.loads(line))}
    except Exception as error:  # the driver's errors have no common base class
        response = {"type": "info", "error": repr(error)[:200]}
    print(json.dumps(response), flush=True)
