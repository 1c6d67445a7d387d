#include "check/judge/state_watcher.hpp"

#include "check/judge/mark_findings.hpp"
#include "sim/process/fault_bound.hpp"

namespace faultline {

std::shared_ptr<StateWatcher> StateWatcher::make(const Deployment& deployment, std::uint32_t processes) {
  if (!fault_bound_of(*deployment.main(), processes) && !has_invariants_to_check(deployment)) return nullptr;
  return std::make_shared<StateWatcher>(deployment, processes);
}

StateWatcher::StateWatcher(Deployment deployment, std::uint32_t processes)
    : deployment_(std::move(deployment)),
      invariants_(deployment_.checks_invariants),
      processes_(processes),
      members_(deployment_.members(processes)),
      bound_(fault_bound_of(*deployment_.main(), members_)) {
  for (std::uint32_t p = 0; p < processes; ++p) unstarted_ += deployment_.is_twin(ProcessId{p}) ? 0 : 1;
}

void StateWatcher::see(const StateObservation& o, MarkCounts& marks) {
  if (deployment_.is_twin(o.process)) return;
  InvariantChecker::Member& member = processes_[index(o.process)];
  if (member.process == nullptr) --unstarted_;
  member = {o.state, o.is_up, deployment_.is_liar(o.process)};
  if (!o.is_up && bound_) {
    const auto is_down = [](const auto& p) { return p.process != nullptr && p.is_down_or_recovering(); };
    const auto down = std::ranges::count_if(std::span(processes_).first(members_), is_down);
    most_down_ = std::max(most_down_, static_cast<std::uint32_t>(down));
    if (most_down_ > *bound_ && !too_many_down_from_) too_many_down_from_ = o.record;
  }
  if (unstarted_ == 0) invariants_.check(processes_, {o.at, o.record, o.process}, marks, o.retired);
}

void StateWatcher::add_facts(RunFacts& run) const {
  run.most_down = most_down_;
  run.tolerated_down = bound_.value_or(0);
  run.too_many_down_from = too_many_down_from_;
}

void StateWatcher::add_gap(std::vector<Finding>& findings) const {
  const std::string always(check_of(MarkKind::Always));
  if (!has_invariants_to_check(deployment_) || std::ranges::contains(findings, always, &Finding::check)) return;
  findings.push_back({.check = always,
                      .kind = PropertyKind::Safety,
                      .verdict = Verdict::Inconclusive,
                      .reason = Reason::NotExercised,
                      .text = "the invariants reached no condition"});
}

}  // namespace faultline
