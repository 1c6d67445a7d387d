// concepts.hpp: the terms of the field that are not algorithms, each with a command that demonstrates it.
#pragma once
#include <string_view>
#include <vector>

namespace faultline::cli {

struct Concept {
  std::vector<std::string_view> names;  ///< the usual one first
  std::string_view text, command;
  std::string_view page;  ///< of the manual
};

const std::vector<Concept>& concepts();
/// Ignores case, spaces and punctuation. Returns null for an unknown name.
const Concept* find_concept(std::string_view name);

}  // namespace faultline::cli
