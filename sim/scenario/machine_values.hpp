// machine_values.hpp: the value kinds of machine keys (machine_keys.hpp). This header is not installed.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/machine_keys.hpp"
#include "sim/scenario/reader.hpp"

namespace faultline {

/// Each kind has a schema, a reader and a writer. They are members of one struct, because it is a friend of the reader.
struct MachineValues {
  template <class T> using Kind = MachineValueOf<T>;
  using Texts = std::vector<std::string>;
  using TextMap = std::map<std::string, std::string>;
  using Commands = std::vector<MachineCommand>;
  using Addresses = std::map<std::string, std::vector<std::uint64_t>>;
  using Files = std::map<std::string, MachineFile>;
  using Roles = std::map<std::string, MachineRole>;
  using Weights = std::map<std::string, std::uint32_t>;
  using Actions = std::map<std::string, MachineAction>;
  using Alternatives = std::map<std::string, MachineAlternative>;

  // ---- machine_values.cpp: numbers, times and strings
  static const Kind<bool> flag;
  static const Kind<std::uint32_t> integer;  ///< from `least` to `most`
  static const Kind<Duration> duration;      ///< zero or more
  static const Kind<Duration> length;        ///< above zero
  static const Kind<std::optional<Duration>> optional_length;
  static const Kind<Duration> start_delay;  ///< ends before the run does
  static const Kind<Time> time_in_run;
  static const Kind<Time> end_time;  ///< may be after the run
  static const Kind<std::string> text, text_with_placeholders, log_text, absolute_path, any_json;
  static const Kind<std::string> name;  ///< a later check looks it up
  static const Kind<std::string> term;  ///< not empty; uses `expected`
  static const Kind<Texts> text_list;   ///< uses `expected` and `item`
  static const Kind<TextMap> text_map;  ///< uses `expected` and `item`
  /// One string, or a list of distinct strings.
  static const Kind<Texts> log_texts, group_names, host_names, syscall_names, disk_faults, servers, absolute_paths;
  static const Kind<Texts> ports, test_names;
  static const Kind<MachineGroup::Restart> restart;
  static const Kind<MachineWorkload::Kind> workload;
  static const Kind<std::optional<MachineUser>> user;
  static const Kind<Addresses> code_addresses;

  // ---- machine_object_values.cpp: commands and objects
  static const Kind<MachineCommand> program;  ///< with its arguments
  static const Kind<Commands> only_command, commands, command_sequence;
  static const Kind<TextMap> environment;
  static const Kind<Files> files;
  static const Kind<std::string> file_text, resp, http;
  static const Kind<std::optional<HealthCheck>> health;
  static const Kind<Texts> arguments, alternative_names;
  static const Kind<Actions> actions;
  static const Kind<Alternatives> alternatives;
  static const Kind<MachineGroup> upgrades;  ///< their check needs the size of the group
  static const Kind<ThreadStalls> stalls;
  static const Kind<std::optional<MpiSettings>> mpi;
  static const Kind<std::optional<TestSuite>> suite;
  static const Kind<HistoryRules> history;
  static const Kind<Roles> roles;
  static const Kind<std::optional<MachineRole>> exclusive_role;
  static const Kind<Weights> mix;
  static const Kind<MachineWorkload> requests;  ///< a number up to `most`, or a list

  /// The entries for ScenarioReader::object().
  static ScenarioReader::Member member(ScenarioReader&, const MachineKey&);
  static ScenarioReader::Members members(ScenarioReader&, const MachineKeys&);

 private:
  using Value = json_text::Value;
  using JsonType = json_text::JsonType;
  using Rule = const MachineKeyRule&;
};

}  // namespace faultline
