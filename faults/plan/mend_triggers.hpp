// mend_triggers.hpp: keeps a plan valid after a pattern or a shrink pass has edited it.
#pragma once
#include <vector>

#include "sim/fault/fault.hpp"

namespace faultline {

/// Makes the triggers fit a plan whose lines were removed or moved. It may remove more lines.
void mend_triggers(std::vector<Fault>& plan);

}  // namespace faultline
