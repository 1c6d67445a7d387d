// name_search.hpp: finds algorithms by the names that the field has for them, such as "ABD" or "hinted handoff".
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "run/console/console.hpp"
#include "sim/process/algorithm_info.hpp"

namespace faultline::cli {

/// Are these the same name, apart from case, blanks and punctuation? So "two-phase commit" is "TwoPhaseCommit".
bool is_same_name(std::string_view a, std::string_view b);

/// The names in About::known_as.
std::vector<std::string> other_names_of(const Algorithm&);

/// The algorithms that have these words in their name, their title, their other names or their source. Those that are
/// called exactly so come first. Only whole words match, so "RGA" does not find "organ".
std::vector<const Algorithm*> algorithms_matching(std::string_view words);

/// A famous protocol or technique that Faultline does not have.
struct AbsentProtocol {
  std::string_view names;    ///< with commas between them
  std::string_view nearest;  ///< the algorithm that is most like it; may be empty
  std::string_view remark;   ///< a sentence that says how they differ
};
const std::vector<AbsentProtocol>& absent_protocols();
/// Says that Faultline lacks the protocol with this name, and what is most like it. Empty if the name is not famous.
std::string say_absent(std::string_view name);

/// Prints a row for each algorithm: its name, its title with its source, and its other names.
void print_matches(const std::vector<const Algorithm*>&, const Console&);

}  // namespace faultline::cli
