// maintainer_report.hpp: a failure as Markdown, for a reader who does not have Faultline.
#pragma once
#include "explain/timeline/decisive_step.hpp"

namespace faultline::explain {

/// The run must have a focus.
std::string maintainer_report(const Run&, const std::vector<std::string>& notes, const std::optional<DecisiveStep>&);

/// The section on the algorithm and its parameters.
std::string describe_protocol(const Scenario&);

/// The lines as a fenced block, each with this indentation.
std::string code_block(const std::vector<std::string>& lines, const std::string& indent = "");

}  // namespace faultline::explain
