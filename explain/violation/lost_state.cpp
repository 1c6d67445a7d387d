// Finds what processes had forgotten when they restarted before a violation.
#include <algorithm>
#include <map>

#include "explain/violation/inquiry.hpp"
#include "run/console/console.hpp"
#include "sim/fault/fault.hpp"

namespace faultline::explain::violation {
namespace {

/// Follows the disk of one process as the engine does. Only a restart makes a loss matter, because a process that is
/// up does not read its disk.
class FollowedDisk {
 public:
  FollowedDisk(const Inquiry& q, ProcessId process) : q_(q), process_(process) {}

  /// Returns the last loss before the restart, since the restart before it.
  std::optional<Note> follow_until(std::size_t restart) {
    for (; next_ < restart; ++next_) {
      const PastEvent& e = q_.at(next_);
      if (e.kind == Kind::Fault || e.kind == Kind::Heal) see_fault(e);
      if (e.process != process_) continue;
      if (e.kind == Kind::Store) writes_.push_back({e.at, e.at + longest_delay()});
      if (e.kind == Kind::Crash && !e.is_kill) lose_cache(e.at);
    }
    return std::exchange(loss_, {});
  }

 private:
  /// A write that the disk has acknowledged.
  struct Write {
    Time at, safe_at;
  };

  Duration longest_delay() const {
    Duration longest{};
    for (const auto& [line, delay] : delays_) longest = std::max(longest, delay);
    return longest;
  }

  void see_fault(const PastEvent& e) {
    const auto* disk = e.number < q_.run.plan.size() ? std::get_if<DiskFault>(&q_.run.plan[e.number].what) : nullptr;
    const auto* hit = disk != nullptr ? std::get_if<std::vector<ProcessId>>(&disk->target) : nullptr;
    if (hit == nullptr || (!hit->empty() && !std::ranges::contains(*hit, process_))) return;  // empty: all
    if (e.kind == Kind::Heal) delays_.erase(e.number);
    else if (disk->forgets > Duration{}) delays_[e.number] = disk->forgets;
    if (delays_.empty()) make_all_safe();
    if (e.kind == Kind::Fault && disk->wiped) lose(writes_.size(), "was wiped and lost");
  }

  void make_all_safe() {
    for (Write& write : writes_) write.safe_at = write.at;
  }

  void lose_cache(Time now) {
    const auto safe = std::find_if(writes_.rbegin(), writes_.rend(), [&](const Write& w) { return w.safe_at <= now; });
    lose(static_cast<std::size_t>(safe - writes_.rbegin()), "lost its cache in a crash, with");
    make_all_safe();
  }

  void lose(std::size_t count, const std::string& how) {
    if (count == 0) return;
    const std::string first = q_.run.time_text(writes_[writes_.size() - count].at);
    const std::string last = q_.run.time_text(writes_.back().at);
    const std::string when = first == last ? "at " + first : "from " + first + " to " + last;
    loss_ =
        Note{next_, "the disk of " + q_.name(process_) + " " + how + " " + counted(count, "write") + ", made " + when};
    writes_.resize(writes_.size() - count);
  }

  const Inquiry& q_;
  const ProcessId process_;
  std::size_t next_ = 0;
  std::map<std::uint64_t, Duration> delays_;  // DiskFault::forgets of the faults in force, by line of the plan
  std::vector<Write> writes_;
  std::optional<Note> loss_;
};

/// Did the process have inputs before that event, and store nothing?
bool has_only_volatile_state(const Inquiry& q, ProcessId p, std::size_t before) {
  bool had_input = false;
  for (std::size_t i = 0; i < before; ++i) {
    const PastEvent& e = q.at(i);
    if (e.process != p) continue;
    if (e.kind == Kind::Store) return false;
    had_input = had_input || e.kind == Kind::Deliver || e.kind == Kind::Request;
  }
  return had_input;
}

/// Is it the process of a witness, or the sender of the input of one?
bool has_acted_in_violation(const Inquiry& q, ProcessId p, std::size_t after) {
  return std::ranges::any_of(q.witnesses, [&](std::size_t witness) {
    const PastEvent& input = q.at(q.run.past.input_of(witness));
    const bool is_sender = input.kind == Kind::Deliver && input.peer == p && input.cause > after;
    return is_sender || (q.at(witness).process == p && witness >= after);
  });
}

}  // namespace

std::vector<Note> find_lost_state(const Inquiry& q) {
  constexpr std::size_t most_notes = 3;
  // What is missing at the end of a run has no event, so each restart may matter.
  const bool has_event = !q.is_about_end && q.at(q.end).process != nobody;
  const std::vector<bool> is_before = has_event ? q.run.past.happened_before(q.end) : std::vector(q.end + 1, true);
  std::map<ProcessId, FollowedDisk> disks;
  std::map<ProcessId, Note> last;
  for (std::size_t i = 0; i <= q.end; ++i) {
    const PastEvent& e = q.at(i);
    if (e.kind != Kind::Restart || !is_before[i]) continue;
    if (auto loss = disks.try_emplace(e.process, q, e.process).first->second.follow_until(i)) {
      loss->text += "; the process restarted at " + q.run.time_text(e.at);
      last[e.process] = std::move(*loss);
    } else if (has_acted_in_violation(q, e.process, i) && has_only_volatile_state(q, e.process, i)) {
      last[e.process] = {i, q.name(e.process) + " lost its state in a restart, because it had persisted nothing"};
    }
  }
  std::vector<Note> notes;
  for (auto& [process, note] : last)
    if (notes.size() < most_notes) notes.push_back(std::move(note));
  return notes;
}

}  // namespace faultline::explain::violation
