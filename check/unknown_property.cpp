#include "check/unknown_property.hpp"

#include "sim/core/words.hpp"

namespace faultline {

std::string unknown_property(std::string_view check, std::string_view owner, std::span<const Property> properties) {
  std::vector<std::string> known;
  for (const Property& property : properties) known.emplace_back(property.check);
  const std::string name(owner);
  return "the checker of " + name + " checks the unknown property \"" + std::string(check) + '"' +
         did_you_mean(check, known) + " (" + name + " has " + (known.empty() ? "none" : enumerate(known)) +
         "). With TallyOf<" + name + "> of check/tally_of.hpp, the compiler finds such a name.";
}

}  // namespace faultline
