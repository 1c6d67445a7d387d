// shell_variables.hpp: the values that a scenario takes from outside, and stores only as references.
//
// The *source* of a value is what follows "env" in its placeholder. "NAME" is a variable of the shell, or else of the
// file .env in {here}. "NAME from FILES" is a variable of these env files, or else the same as "NAME".
#pragma once
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/machine_group.hpp"

namespace faultline {

struct Scenario;

inline constexpr std::string_view env_files_keyword = " from ", env_word_keyword = " word ";

/// Looks a variable up in env files, or in .env if `files` is empty. The module that reads Compose files sets this.
inline std::optional<std::string> (*find_in_env_files)(const std::string& name, std::string_view files,
                                                       const std::string& here) = nullptr;

std::string name_of_variable(std::string_view source);
/// Returns the value, or nothing if it is not set. A value in a packed failure overrides all others.
std::optional<std::string> find_variable(const std::string& source, const std::string& here, const HostFacts*);

/// The parts of a value that remain together when a command is split. "{env NAME word 2}" is the second one.
std::vector<std::string_view> words_of_value(std::string_view value);

/// The strings of a group that may contain placeholders. Of request templates, these are only the references.
std::vector<std::string> texts_with_placeholders(const MachineGroup&);
/// The value of each source that the machines use.
std::map<std::string, std::optional<std::string>> variables_of_machines(const Scenario&);

/// The first "{env ...}" in a request template, or an empty view.
std::string_view first_reference_in(std::string_view json);

}  // namespace faultline
