// disk.hpp: a disk is slow, full, fails, or loses what it held.
#pragma once
#include <algorithm>

#include "sim/fault/about.hpp"
#include "sim/fault/fault_site.hpp"
#include "sim/fault/field.hpp"
#include "sim/fault/link_model.hpp"
#include "sim/fault/sentence.hpp"
#include "sim/fault/target.hpp"

namespace faultline {

struct DiskFault {
  Target target;
  std::uint32_t slow = 1;  ///< times as long as usual
  bool full = false;       ///< every store fails
  Probability errors = 0;  ///< that a store fails
  std::uint32_t rot = 0;   ///< bits that are flipped in what is stored, once
  bool wiped = false;      ///< everything that was stored is gone
  Duration forgets{};      ///< a store is acknowledged so long before it is safe from a crash
  bool operator==(const DiskFault&) const = default;

  static constexpr FaultAbout about{
      .name = "disk",
      .summary = "The target's disk is slow or full, returns errors, or loses data.",
      .counts = "stores or bits hit",
      .lasts = true,
      .afterwards = "After this time the disk works normally again; flipped bits stay flipped."};

  static void fields(auto&& field) {
    field("target", &DiskFault::target,
          {.about = "The processes whose disks are changed. If several disk faults are active, the slowest applies.",
           .required = true});
    field("slow", &DiskFault::slow,
          {.about = "Writes take this many times as long. Default: 1.",
           .is_change = true,
           .least = 1,
           .most = 1'000'000});
    field("full", &DiskFault::full, {.about = "Every write fails. Default: false.", .is_change = true});
    field("errors", &DiskFault::errors, {.about = "Probability that a write fails. Default: 0.", .is_change = true});
    field("rot", &DiskFault::rot,
          {.about = "The number of stored bits that flip immediately. Default: 0.",
           .is_change = true,
           .most = 1'000'000});
    field("wiped", &DiskFault::wiped,
          {.about = "All stored data is erased immediately. Default: false.", .is_change = true});
    field("forgets", &DiskFault::forgets,
          {.about = "The disk acknowledges a write but keeps it in a cache for this time, and a crash loses the cache.",
           .is_change = true});
  }

  void begin(FaultSite& site) const {
    if (rot > 0) site.flip_disk_bits(rot);
    if (wiped) site.wipe_disk();
  }
  void change(ProcessCondition& condition, std::size_t line) const {
    if (slow > condition.disk_slow || full || errors > 0) condition.disk_changed_by = line;
    condition.disk_slow = std::max(condition.disk_slow, slow);
    condition.disk_full = condition.disk_full || full;
    condition.disk_errors = std::max(condition.disk_errors, errors);
    if (forgets > condition.disk_forgets) condition.disk_forgets_by = line;
    condition.disk_forgets = std::max(condition.disk_forgets, forgets);
  }

  std::string sentence() const {
    std::string deeds;
    const auto add = [&](const std::string& deed) { deeds += (deeds.empty() ? " " : " and ") + deed; };
    if (wiped) add("is wiped");
    if (rot > 0) add("flips " + std::to_string(rot) + (rot == 1 ? " bit" : " bits"));
    if (slow > 1) add("is " + std::to_string(slow) + " times as slow");
    if (full) add("is full");
    if (errors > 0) add("fails " + format_probability(errors) + " of its writes");
    if (forgets > Duration{}) add("loses the last " + duration_in_words(forgets) + " of writes in a crash");
    return "the disk of " + in_words(target) + deeds;
  }
};

}  // namespace faultline
