// page_cause.hpp: adds the evidence and the decisive step of a failure to its HTML report.
#pragma once
#include "tools/explain/decisive_step.hpp"
#include "tools/page/page.hpp"
#include "tools/page/page_story.hpp"

namespace faultline::tools {

/// The report then opens at the decisive step, or else where it did before.
void add_cause(const explain::Run&, const explain::DecisiveStep*, Story&);

}  // namespace faultline::tools
