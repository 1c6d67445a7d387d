// A scenario for the tests of the reader and of the schema.
#pragma once

namespace faultline::testing {

inline constexpr const char* scenario_with_all_keys_of_machines = R"({
  "machines": {
    "db": {"count": 3, "command": "a", "ready": "{name} is up", "forbid": ["panic:", "corrupt"], "tolerates": "rot",
           "accept_unsupported": ["ioctl", "tee"], "preempt_at": ["a:0x401a2c", "b:0x10"],
           "trusted": true, "aliases": ["db.internal", "store"], "directory": "/app", "user": "999:50",
           "health": {"command": "probe {name}", "every": "1s", "timeout": "3s"},
           "finally": "audit all", "must_finish": true, "agree": ["decided", "sum"],
           "stalls": {"one_in": 500, "preempt": true, "steps": 900, "for": "100ms", "from": "2s", "to": "9s"},
           "upgrade": [{"at": "2s", "command": "b 1"}, {"at": "7s", "every": "1s", "commands": ["c", "d 2"]}]},
    "load": {"workload": "register", "to": ["db:1", "db0:2"], "after": ["db", "own"], "mix": {"read": 2, "write": 1},
             "http": {"read": {"get": "/{key}", "result": ""}, "write": {"put": "/{key}/{value}"}}, "keys": 5,
             "retries": 2,
             "think": "7ms", "timeout": "2s", "requests": 100, "history": {"initial": 0}, "recovers_within": "5s"},
    "own": {"command": "e", "history": {"model": "list-append", "level": "serializable"}},
    "few": {"count": 2, "workload": "key-value", "to": "db:1", "resp": true, "start": "1s", "active_keys": 2,
            "requests": [
            {"at": "1s", "client": 1, "f": "put", "key": "k0", "value": "x", "node": "db2"},
            {"at": 0, "f": "get", "key": "k1"}]}},
  "fast_from": "3s",
  "until": "20s"})";

}  // namespace faultline::testing
