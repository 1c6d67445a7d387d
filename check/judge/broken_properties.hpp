// broken_properties.hpp: which of the properties that our checkers judge are violated if an assumption is broken.
#pragma once
#include "sim/process/algorithm_info.hpp"

namespace faultline {

/// Why the property with this name, such as "LIN", is violated without the assumption. Empty if it usually holds. An
/// algorithm for which this is wrong says so in About::outside.
std::string_view why_property_breaks(Assumption without, std::string_view check);

}  // namespace faultline
