// machine_values.hpp: the value kinds of machine keys (keys.hpp). This header is not installed.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/file/machine_keys.hpp"
#include "sim/scenario/file/values.hpp"

namespace faultline::is {

using Texts = std::vector<std::string>;
using TextMap = std::map<std::string, std::string>;
using Commands = std::vector<MachineCommand>;
using Addresses = std::map<std::string, std::vector<std::uint64_t>>;
using Files = std::map<std::string, MachineFile>;
using Roles = std::map<std::string, MachineRole>;
using Actions = std::map<std::string, MachineAction>;
using Alternatives = std::map<std::string, MachineAlternative>;

// ---- machine_values.cpp: times and strings
extern const ValueOf<Duration> start_delay;  ///< ends before the run does
extern const ValueOf<Time> end_time;         ///< may be after the run
extern const ValueOf<std::string> text_with_placeholders, log_text, absolute_path;
extern const ValueOf<std::string> name;  ///< a later check looks it up
extern const ValueOf<std::string> term;  ///< not empty; uses `expected`
/// One string, or a list of distinct strings.
extern const ValueOf<Texts> log_texts, group_names, host_names, syscall_names, disk_faults, servers, absolute_paths;
extern const ValueOf<Texts> ports, test_names;
extern const ValueOf<MachineGroup::Restart> restart;
extern const ValueOf<MachineWorkload::Kind> workload;
extern const ValueOf<std::optional<MachineUser>> user;
extern const ValueOf<Addresses> code_addresses;

// ---- machine_object_values.cpp: commands and objects
extern const ValueOf<std::vector<MachineGroup>> machines;
extern const ValueOf<MachineCommand> program;  ///< with its arguments
extern const ValueOf<Commands> only_command, commands, command_sequence;
extern const ValueOf<TextMap> environment;
extern const ValueOf<Files> files;
extern const ValueOf<std::string> file_text, resp, http;
extern const ValueOf<Texts> arguments, alternative_names;
extern const ValueOf<Actions> actions;
extern const ValueOf<Alternatives> alternatives;
extern const ValueOf<MachineGroup> upgrades;  ///< their check needs the size of the group
extern const ValueOf<ThreadStalls> stalls;
extern const ValueOf<std::optional<MpiSettings>> mpi;
extern const ValueOf<std::optional<TestSuite>> suite;
extern const ValueOf<HistoryRules> history;
extern const ValueOf<Roles> roles;
extern const ValueOf<std::optional<MachineRole>> exclusive_role;
extern const ValueOf<Weights> mix;
extern const ValueOf<MachineWorkload> requests;  ///< a number up to `most`, or a list

}  // namespace faultline::is
