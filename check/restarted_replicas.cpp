#include "check/restarted_replicas.hpp"

#include <algorithm>

#include "check/assumptions.hpp"
#include "check/goals.hpp"

namespace faultline::crdt {
namespace {

bool has_stable_fields(const Layer& layer) {
  return layer.algorithm->has_stable ||
         std::ranges::any_of(layer.parts, [](const Layer* part) { return part && has_stable_fields(*part); });
}

}  // namespace

void RestartedReplicas::request(const Observation& o) {
  if (o.module) has_storage_ = has_stable_fields(o.module->layer());
  if (Kept& kept = kept_[index(o.process)]; kept == Kept::NotShown) kept = Kept::Silent;
}

void RestartedReplicas::crash(ProcessId p) {
  if (Kept& kept = kept_[index(p)]; kept != Kept::Fewer) kept = Kept::NotShown;
}

void RestartedReplicas::changed(ProcessId p, bool has_all) {
  if (Kept& kept = kept_[index(p)]; kept != Kept::All) kept = has_all ? Kept::All : Kept::Fewer;
}

void RestartedReplicas::see_disk(ProcessId p, const Process& process) {
  if (kept_[index(p)] != Kept::NotShown) return;
  Process wiped = process;
  wiped.restart({});
  if (wiped.disk_snapshot() == process.disk_snapshot()) kept_[index(p)] = Kept::Fewer;
}

void RestartedReplicas::judge(const RunFacts& run, Tally& tally) const {
  // If all replicas may have lost their disks, the service has made no progress, which progress.hpp reports.
  if (!run.disks_honest && std::ranges::count(kept_, Kept::NotShown) == std::ssize(kept_)) return;
  for (std::uint32_t number = 0; number < kept_.size(); ++number) {
    const ProcessId p{number};
    if (!is_correct(run, p) || kept_[number] == Kept::All) continue;
    const auto open = [&](Reason reason, const std::string& why) { tally.open("SPREAD", reason, [&] { return why; }); };
    const std::string not_shown = name(p) + " has not shown since its restart which updates it has";
    if (kept_[number] == Kept::Fewer)
      open(Reason::BrokenAssumption, name(p) + " has lost updates in a crash, and has not seen them again");
    else if (kept_[number] == Kept::Silent) open(Reason::NoProgress, not_shown + ", and does not answer an update");
    else if (!run.disks_honest) open(Reason::BrokenAssumption, "a disk failed or was damaged, and " + not_shown);
    else if (!has_storage_) open(Reason::BrokenAssumption, "the object has no Stable field, and " + not_shown);
  }
}

}  // namespace faultline::crdt
