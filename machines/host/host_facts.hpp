// host_facts.hpp: the processor and the files on which a run of real programs depends, and how they have changed.
#pragma once
#include <string>
#include <vector>

#include "sim/engine/facts.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// The processor of this computer, and a hash of each of RunFacts::host_files. Empty if the run has read no such file.
HostFacts host_facts_of(const RunFacts&);
/// What users must know about a saved failure unless Machine::has_fixed_cpu().
inline constexpr std::string_view note_about_host_cpu =
    "this host cannot trap cpuid or lacks AVX2, so the run may need the same CPU model";

/// The sources of the machines' variables (shell_variables.hpp), except those that a packed failure contains. Sorted.
std::vector<std::string> variables_of_shell_in(const Scenario&);
/// Adds each of them to HostFacts::variables, with a hash, "unset" or `withheld_variable`, and never with its value.
void add_variables_of_shell(Scenario&);
/// Masks what a failure of an earlier release quotes from its logs, so that its triggers match the masked lines.
void mask_quoted_secrets(Scenario&);
/// Replaces the hash of a credential, which would confirm a guess, and all hashes in a pack. It matches any value.
inline constexpr std::string_view withheld_variable = "set";

/// How this computer differs today from the one on which a run was saved.
struct HostChanges {
  std::string processor{};  ///< the model of today, if it is another one
  std::vector<std::string> lost_features{}, new_features{};
  std::vector<std::string> changed_files{}, missing_files{};
  std::vector<std::string> changed_variables{};
  bool operator==(const HostChanges&) const = default;
};
HostChanges changes_since(const HostFacts& saved);

/// A sentence for each kind of change, such as "changed: /usr/bin/etcd". Long lists are cut.
std::vector<std::string> sentences_of(const HostChanges&);

}  // namespace faultline
