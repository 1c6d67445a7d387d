// buggify.hpp: a process takes a rare but legal branch of its own code, as with FoundationDB's BUGGIFY.
#pragma once
#include "sim/fault/about.hpp"
#include "sim/fault/fault_site.hpp"
#include "sim/fault/field.hpp"
#include "sim/fault/sentence.hpp"
#include "sim/fault/target.hpp"

namespace faultline {

struct BuggifyFault {
  Target target;
  std::string branch;
  bool operator==(const BuggifyFault&) const = default;

  static constexpr FaultAbout about{.name = "buggify",
                                    .summary = "At the target, ctx.buggify with the name \"branch\" returns true.",
                                    .counts = "branches taken",
                                    .lasts = true,
                                    .afterwards = "After this time it returns false again.",
                                    .needs_match = true};

  static void fields(auto&& field) {
    field("target", &BuggifyFault::target, {.about = "The processes that take the branch.", .required = true});
    field("branch", &BuggifyFault::branch, {.about = "The name in ctx.buggify<\"name\">().", .required = true});
  }

  void change(ProcessCondition& condition, std::size_t line) const { condition.buggified.emplace(branch, line); }

  std::string sentence() const { return does(target, "takes", "take") + " the buggify branch \"" + branch + '"'; }
};

}  // namespace faultline
