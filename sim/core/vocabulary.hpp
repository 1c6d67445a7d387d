// vocabulary.hpp: the names that a system has for what our sentences call by number, such as "db2" for "process 2".
//
// The functions that word faults, violations and histories take no names. So the caller provides them in a scope
// (check/vocabulary_scope.hpp), and no finished sentence has to be rewritten.
#pragma once
#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/types.hpp"

namespace faultline {

struct Vocabulary {
  std::vector<std::string> processes{};
  std::map<std::string, std::string> message_types{};
  std::vector<std::string> history_clients{};
  std::function<std::string(std::size_t number)> history_line{};
  std::string before_unit{};  ///< separates the number of a duration from its unit

  /// That of the innermost scope, or an empty one.
  static const Vocabulary& current();
  /// Set before `main` by the layer that keeps the scopes. It returns null outside any.
  static inline const Vocabulary* (*find_current)() = nullptr;

  std::optional<std::string> name_of(ProcessId) const;
  std::string process(ProcessId) const;
  std::string message_type(const std::string& type) const;
  std::string client(std::size_t number) const;
  std::string line(std::size_t number) const;
};

}  // namespace faultline
