#include "check/judge/memberships.hpp"

#include <algorithm>

#include "protocols/replication/members.hpp"
#include "protocols/replication/ports.hpp"
#include "sim/process/declared.hpp"

namespace faultline {

void Memberships::see(const Observation& o) {
  auto& waiting = asked_[index(o.process)];
  if (auto* e = o.as<ReplicatedStateMachine::Execute>()) {
    waiting.reset();
    const bool is_change =
        e->command.is<ChangeMembers>() || catalog().meaning_of(e->command.type()) == EventMeaning::ChangesMembers;
    if (!is_change) return;
    auto members = first_field_of<std::vector<ProcessId>>(e->command.bytes());
    std::ranges::sort(members);
    members.erase(std::ranges::unique(members).begin(), members.end());
    waiting = changes_.size();
    changes_.push_back({std::move(members), o.at});
  } else if (waiting && o.as<ReplicatedStateMachine::Output>()) {
    changes_[*waiting].answered = o.at;
    waiting.reset();
  } else if (waiting && o.as<ReplicatedStateMachine::Unknown>()) waiting.reset();
}

/// Is there a later change that was answered too? It is later if a client asked for it after the answer to this one.
bool Memberships::is_superseded(const Change& change) const {
  return change.answered && std::ranges::any_of(changes_, [&](const Change& later) {
           return later.answered && later.asked >= *change.answered;
         });
}

std::vector<std::vector<ProcessId>> Memberships::explained(std::vector<std::vector<ProcessId>> groups) const {
  const Change* last = nullptr;  // the change that was answered last
  for (const Change& c : changes_)
    if (c.answered && (!last || *c.answered > *last->answered)) last = &c;
  if (!last) return groups;  // the first members may be in force
  for (auto& group : groups) {
    std::ranges::sort(group);
    const bool is_possible =
        std::ranges::any_of(changes_, [&](const Change& c) { return c.members == group && !is_superseded(c); });
    if (!is_possible) group = last->members;
  }
  return groups;
}

}  // namespace faultline
