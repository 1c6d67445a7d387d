// machine_lines.hpp: replaced by tools/explain/.
#pragma once
#include "tools/page/page_story.hpp"

namespace faultline::tools {

/// Adds what disks have lost, upgrades, stalls and the operations that matter. The lines about faults and violations
/// must be there already. `end` is that of the run.
void add_lines_of_machines(const RunLog&, Time end, std::vector<StoryLine>&);

}  // namespace faultline::tools
