// unknown_property.hpp: the message for a checker that names a property which its port does not have.
#pragma once
#include <span>
#include <string>

#include <stdexcept>
#include "sim/process/algorithm_info.hpp"

namespace faultline {

struct UnknownProperty : std::invalid_argument {
  using std::invalid_argument::invalid_argument;
};

/// `owner` is the name of the port or of the algorithm that has these properties.
std::string unknown_property(std::string_view check, std::string_view owner, std::span<const Property>);

}  // namespace faultline
