// ext4.hpp: the guarantees that ext4 adds with its default mount options.
//
// The sources are the kernel's Documentation/admin-guide/ext4.rst (data=ordered, commit, auto_da_alloc), and section
// 2.2 of Pillai et al., "All File Systems Are Not Created Equal" (OSDI 2014).
//
// 1. One journal orders all directory changes and truncations. It is committed by a sync of changed metadata, and after
//    5 s. Appends enter it only when they are written back (delayed allocation), and overwrites never.
// 2. A file that replaces another, by a rename or by truncation and close, is written back before the next commit.
// 3. A file gets a new block only after its data is written, so appends survive as a prefix that ends with a write or a
//    block. The rest of the previous last block may be zeros, because ext4_da_write_end() journals that size at once.
//
// Every power loss first draws an outcome without these rules, and then computes a nearby one that obeys them. The ext4
// model uses the second outcome. Other models only note whether the two differ, so a single run shows whether its
// failure is possible on ext4.
#pragma once
#include "kernel/files/survivors.hpp"

namespace faultline::kernel {

inline constexpr Duration ext4_commit_interval = 5s;
inline constexpr std::string_view ext4_journal_rule =
    "commits directory changes and truncations in order, at a sync or within 5s";

/// Changes the outcome until it obeys the rules, given that the journal contains change number `committed` and lacks
/// `first_lost`. Returns a rule that was broken, as for Machine::ext4_objection(), or "" if nothing has changed.
std::string enforce_ext4_rules(std::vector<SurvivingFile>&, std::uint64_t committed, std::uint64_t first_lost);

}  // namespace faultline::kernel
