// shrink_options.hpp: shrink passes for the keys that apply to all machines. Their candidates differ from the best run
// from the boot on, so each costs a whole run.
#pragma once
#include "faults/shrinking/driver.hpp"

namespace faultline::shrinking {

/// Removes all values of "randomize" at once, or else one by one.
void remove_boot_variations(ShrinkDriver&);

/// If a disk loss is impossible on ext4, tries that disk model, because the failure may not depend on the loss.
void try_default_ext4(ShrinkDriver&);

}  // namespace faultline::shrinking
