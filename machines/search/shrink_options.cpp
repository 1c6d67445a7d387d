#include "machines/search/shrink_options.hpp"

namespace faultline::shrinking {

void remove_boot_variations(ShrinkDriver& driver) {
  if (driver.attempt([](Scenario& s) { s.randomize.clear(); })) return;
  for (const BootVariation variation : all_boot_variations)
    driver.attempt([variation](Scenario& s) { s.randomize.erase(variation); });
}

void try_default_ext4(ShrinkDriver& driver) {
  if (driver.best_run().trial.is_beyond_ext4) driver.attempt([](Scenario& s) { s.disk_model = DiskModel::Ext4; });
}

}  // namespace faultline::shrinking
