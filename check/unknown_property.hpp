// unknown_property.hpp: the message for a checker that names a property which its port does not have.
#pragma once
#include <span>
#include <string>

#include "sim/process/algorithm_info.hpp"

namespace faultline {

/// `owner` is the name of the port or of the algorithm that has these properties.
std::string unknown_property(std::string_view check, std::string_view owner, std::span<const Property>);
/// Does the message of an exception tell of this mistake? Only the message of an exception leaves a worker process, so
/// its type cannot tell.
bool tells_of_unknown_property(std::string_view message);

}  // namespace faultline
