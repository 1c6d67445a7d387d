// machine_group.hpp: the key "machines" of a scenario, whose processes run programs of Linux (docs/machines.md).
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "sim/core/types.hpp"

namespace faultline {

/// A program and its arguments, which may have placeholders such as "{name}".
using MachineCommand = std::vector<std::string>;

/// A file or a folder that a machine has at its first start.
struct MachineFile {
  std::string from{};  ///< the path of the original; empty: the file has `text`
  std::string text{};  ///< may have placeholders
  bool operator==(const MachineFile&) const = default;
};

/// Machines that run the same commands. Each is one process of the scenario. The groups take the ids in their order.
struct MachineGroup {
  enum class Restart : std::uint8_t { No, OnFailure, Always };
  std::string name{};
  std::uint32_t count = 1;
  bool is_numbered = false;                ///< the names of the machines end in 0, 1, 2, ...
  std::vector<MachineCommand> setup{};     ///< run one after the other before `commands`, until they have all succeeded
  std::vector<MachineCommand> commands{};  ///< run at the same time, after each start of the machine
  std::map<std::string, std::string> environment{};
  std::map<std::string, MachineFile> files{};  ///< by their path on the machine
  Duration start{};                            ///< the first start of the commands waits for so long
  Restart restart = Restart::No;               ///< of a command that has ended by itself
  std::string leader{}, follower{};            ///< a line of the log with this text begins, or ends, the leadership
  bool is_client = false;                      ///< random faults spare it
  std::uint32_t cpus = 2;                      ///< that programs see
  std::string here{};                          ///< the absolute path for "{here}" and for relative paths
  bool operator==(const MachineGroup&) const = default;
};

/// What a saved run of real programs depends on, beside its scenario.
struct HostFacts {
  std::string processor{};                         ///< its model
  std::vector<std::string> features{};             ///< of the processor, such as "avx2"
  std::map<std::string, std::string> files{};      ///< the hash of each file of the host that a program has read
  std::map<std::string, std::string> variables{};  ///< the hash of each variable of the shell that the scenario uses
  bool operator==(const HostFacts&) const = default;
};

}  // namespace faultline
