// assumption_entries.hpp: timeline entries about the behaviour of Linux that a run of machines depends on.
#pragma once
#include "explain/timeline/timeline.hpp"

namespace faultline::explain {

/// Adds the values that the seed chose for the key "randomize".
void add_boot_variations(const Run&, Timeline&);

/// What disks lost before the violation, by the event of its note.
std::multimap<std::size_t, const DiskLoss*> losses_before(const Focus&, const Run&, const Timeline&);

/// If a disk lost something before a violation, states whether default ext4 allows that. The timeline must already
/// contain the client operations.
void add_ext4_comparison(const Run&, Timeline&);

}  // namespace faultline::explain
