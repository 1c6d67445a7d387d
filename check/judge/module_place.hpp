// module_place.hpp: names the module of a finding without its instance.
#pragma once
#include <string>
#include <string_view>

namespace faultline {

/// "ConsensusTotalOrder.consensus[]" for "ConsensusTotalOrder.consensus[17]".
std::string place_without_keys(std::string_view module);

}  // namespace faultline
