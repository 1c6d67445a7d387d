// machine_text.hpp: the short forms that scenario files have for the commands and folders of machines.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/scenario/machine_group.hpp"

namespace faultline {

/// The key of a group that has only one command.
inline constexpr std::string_view key_of_program = "command";

/// The words for MachineGroup::Restart, in the order of its enumerators.
inline constexpr std::string_view words_of_restart[] = {"no", "on-failure", "always"};

/// The faults of disks that a group can tolerate.
inline constexpr std::string_view words_of_tolerated_faults[] = {"rot", "wiped", "errors", "full", "forgets"};

/// The words for MachineWorkload::Kind, in the order of its enumerators.
inline constexpr std::string_view words_of_machine_workloads[] = {
    "register", "key-value", "set", "counter", "queue", "list-append", "log", "bank", "lock"};

/// Whether each request has one key. Transactions and transfers name theirs in the value instead.
inline bool has_keyed_requests(MachineWorkload::Kind kind) {
  using Kind = MachineWorkload::Kind;
  return kind == Kind::Register || kind == Kind::KeyValue || kind == Kind::Log || kind == Kind::Lock;
}

/// The other workloads have one object.
inline bool uses_several_keys(MachineWorkload::Kind kind) {
  return has_keyed_requests(kind) || kind == MachineWorkload::Kind::ListAppend || kind == MachineWorkload::Kind::Bank;
}

/// One entry of MachineWorkload::to.
struct NameAndPort {
  std::string name;
  std::uint16_t port = 0;
};
/// Splits "db:6379". Nothing if the name is empty, or if the port is no number from 1 to 65535.
std::optional<NameAndPort> split_name_and_port(std::string_view text);
/// Splits "8080:80".
inline std::optional<std::pair<std::uint16_t, std::uint16_t>> split_ports(std::string_view text) {
  const auto second = split_name_and_port(text);
  const auto first = second ? split_name_and_port("localhost:" + second->name) : std::nullopt;
  return first && first->name == "localhost" ? std::optional(std::pair{first->port, second->port}) : std::nullopt;
}

/// The length of the placeholder that the text begins with, or 0. One without a closing brace has the whole text.
std::size_t length_of_placeholder(std::string_view text);

/// Splits a command at the spaces that are in no quotes, in no placeholder and behind no backslash. Returns the end of
/// a sentence if a quote is not closed, or if the command needs a shell.
std::variant<MachineCommand, std::string> split_command(std::string_view text);

/// The commands of "setup", "command", each upgrade and "finally", in this order.
std::vector<MachineCommand> all_commands_of(const MachineGroup&);

/// The absolute folder that `here` means in a scenario file. "." is the folder of the file.
std::string folder_named_in(const std::string& file, const std::string& here);

}  // namespace faultline
