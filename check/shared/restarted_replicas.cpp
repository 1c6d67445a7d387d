#include "check/shared/restarted_replicas.hpp"

#include <algorithm>

namespace faultline::crdt {
namespace {

/// The updates that the process indicates in the step of this request. Nothing if it does not answer at once.
std::optional<VersionVector> seen_after(const ConvergentObject::Update& update, ProcessId self, Process process,
                                        const RunFacts& run) {
  std::vector<ProcessId> all(run.processes);
  for (std::uint32_t p = 0; p < run.processes; ++p) all[p] = ProcessId{p};
  Step step;
  step.self = self;
  step.processes = all;
  step.now = run.end;
  try {
    process.request(step, update);
  } catch (const std::bad_alloc&) {
    throw;
  } catch (const std::exception&) {
    return std::nullopt;  // no client has made this request, so it is no failure of the run
  }
  std::optional<VersionVector> seen;
  for (const Effect& effect : step.effects)
    if (effect.kind == Effect::Kind::Indication && effect.type == &type_of<ConvergentObject::Changed>)
      seen = static_cast<const ConvergentObject::Changed*>(effect.value)->seen;
  return seen;
}

}  // namespace

void RestartedReplicas::request(const Observation& o, const ConvergentObject::Update& update) {
  if (!first_update_) first_update_ = update;
  Restarted& replica = replicas_[index(o.process)];
  if (replica.own) {
    ++replica.own->count;
    if (!replica.own->lacking_since) replica.own->lacking_since = o.at;
  }
  if (replica.kept != Kept::NotShown) return;
  replica.kept = Kept::Silent;
  replica.since = o.at;
}

void RestartedReplicas::crash(ProcessId p, Time at, std::uint64_t own) {
  Restarted& replica = replicas_[index(p)];
  if (replica.own && replica.own->seems_reused) replica.crashed_after_reuse = true;
  replica.own = OwnUpdates{own, own};
  if (replica.kept == Kept::Fewer) return;
  replica.kept = Kept::NotShown;
  replica.since = at;
}

void RestartedReplicas::show(Restarted& replica, bool has_all) {
  if (replica.kept != Kept::All) replica.kept = has_all ? Kept::All : Kept::Fewer;
}

void RestartedReplicas::changed(ProcessId p, const VersionVector& now, const VersionVector& before) {
  Restarted& replica = replicas_[index(p)];
  if (!replica.own) return;
  show(replica, includes(now, before));
  OwnUpdates& own = *replica.own;
  const std::uint64_t number = number_of(now, p);
  if (number >= own.count) own = {.old = 0, .count = own.count};
  const bool has_merged = !includes(before, now);  // a correct replica then shows all its old updates before a new one
  if (own.lacking_since && number > 0 && (number < own.old || (number == own.old && !has_merged)))
    own.seems_reused = true;
}

void RestartedReplicas::ask_copy(ProcessId p, const Process& process, const VersionVector& seen, const RunFacts& run) {
  if (replicas_[index(p)].kept != Kept::NotShown || !first_update_) return;
  const std::optional<VersionVector> now = seen_after(*first_update_, p, process, run);
  if (!now) return;
  const auto has = [&](const auto& updates) {  // the last update of `p` is the one that the copy has just got
    return number_of(*now, updates.first) >= updates.second + (updates.first == p ? 1 : 0);
  };
  show(replicas_[index(p)], std::ranges::all_of(seen, has));
}

/// A replica that has lost its own updates gives their numbers to new ones, and then seems to have all.
void RestartedReplicas::judge_own(const RunFacts& run, const std::vector<VersionVector>& seen, Goals& goals,
                                  Tally& tally) const {
  for (std::uint32_t number = 0; number < replicas_.size(); ++number) {
    const ProcessId p{number};
    const Restarted& replica = replicas_[number];
    const OwnUpdates own = replica.own.value_or(OwnUpdates{});
    const auto doubt = [&] { return name(p) + " seems to have reused the number of a lost update"; };
    if (replica.crashed_after_reuse)
      tally.open("SPREAD", run.disks_honest ? Reason::Undecided : Reason::BrokenAssumption, doubt);
    if (!is_correct(run, p) || !own.lacking_since) continue;
    if (own.seems_reused && !is_old(run, *own.lacking_since)) tally.ask_for_time("SPREAD", doubt);
    if (replica.kept != Kept::All) continue;  // judge() says what it lacks
    goals.add(*own.lacking_since, false, std::nullopt, [&] {
      return Violation{"own-never-seen",
                       "{} has made {} updates, but counts only {} since its restart",
                       {p, own.count, number_of(seen[number], p)}};
    });
  }
}

void RestartedReplicas::judge(const RunFacts& run, const std::vector<VersionVector>& seen, Goals& goals,
                              Tally& tally) const {
  judge_own(run, seen, goals, tally);
  // If all replicas may have lost their disks, the service has made no progress, which progress.hpp reports.
  if (!run.disks_honest && std::ranges::count(replicas_, Kept::NotShown, &Restarted::kept) == std::ssize(replicas_))
    return;
  for (std::uint32_t number = 0; number < replicas_.size(); ++number) {
    const ProcessId p{number};
    const Restarted& replica = replicas_[number];
    if (!is_correct(run, p) || replica.kept == Kept::All) continue;
    const auto open = [&](Reason reason, const std::string& why) { tally.open("SPREAD", reason, [&] { return why; }); };
    const std::string not_shown = name(p) + " has not shown since its restart which updates it has";
    if (replica.kept == Kept::Fewer && run.disks_honest)
      goals.add(replica.since, false, std::nullopt, [&] {
        return Violation{"lost-in-crash", "{} has lost updates in a crash, and never saw them again", {p}};
      });
    else if (replica.kept == Kept::Fewer)
      open(Reason::BrokenAssumption, name(p) + " has lost updates in a crash, and has not seen them again");
    else if (replica.kept == Kept::Silent)
      open(is_missing(run, replica.since) ? Reason::NoProgress : Reason::TooShort,
           not_shown + ", and does not respond to an update");
    else if (!run.disks_honest) open(Reason::BrokenAssumption, "a disk failed or was damaged, and " + not_shown);
    else open(Reason::Undecided, not_shown + "; let it indicate Changed in Recover");
  }
}

}  // namespace faultline::crdt
