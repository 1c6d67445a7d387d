// The checker of logical clocks. It judges CLOCK, NOCREATE and, if the port promises it, CONCURRENT.
//
// CLOCK compares each event only with the event before it at its process, and a delivery also with the sending. All
// other pairs follow from these, because "earlier" is transitive. For the same reason, CONCURRENT compares each event
// only with the first event of each other process that it has not seen.
//
// These pairs are counted during the run, so that old events can be forgotten. If one of them may be wrong, all pairs
// are compared at the end, which needs all events.
#include "check/goals.hpp"
#include "check/shared/stamped_events.hpp"

namespace faultline {
namespace {

template <class Port> class ClockChecker final : public StampedEventsChecker {
 public:
  explicit ClockChecker(std::uint32_t processes)
      : StampedEventsChecker(processes, "CLOCK"),
        processes_(processes),
        unchanged_after_(processes) {}

  void see(const Observation& o) override {
    if (events_.has_unsent_message()) return;
    if (!is_suspect_) events_.forget(forgetting, o.at);
    const auto event = events_.see<Port>(o);
    if (auto* e = o.as<typename Port::Deliver>()) {
      tally_.judged("NOCREATE");
      if (!event)
        return tally_.broken("NOCREATE", o.record, [&] {
          return Violation{"delivered-but-not-sent",
                           "{} delivered {} of {} at {}, which {} had not sent to it",
                           {o.process, show(e->message), e->from, o.at, e->from}};
        });
    }
    if (!event) return;
    if (const auto before = events_[*event].before) check_order(events_[*before], events_[*event]);
    if (const auto sending = events_[*event].sending) check_order(events_[*sending], events_[*event]);
    if (is_causal && !is_suspect_) count_concurrent(events_[*event]);
  }

 private:
  static constexpr bool is_causal = promises(Port::properties, "CONCURRENT");

  void judge_at_end() override {
    if (is_causal) judge_concurrent();
  }
  void check_order(const StampedEvent& cause, const StampedEvent& effect) {
    tally_.judged("CLOCK");
    if (is_earlier(cause.time, effect.time)) return;
    is_suspect_ = is_causal;
    tally_.broken("CLOCK", effect.record, [&] {
      return Violation{
          "cause-not-earlier",
          "{} had an event at {} with timestamp {}, and causally before it {} had one at {} with timestamp {}",
          {effect.process, effect.at, json::encode(effect.time), cause.process, cause.at, json::encode(cause.time)}};
    });
  }
  /// Counts the pairs of check_concurrent() in which the newest event is one of the two.
  void count_concurrent(const StampedEvent& event) {
    const std::uint32_t self = index(event.process);
    const std::uint64_t earlier = event.seen[self] - 1;  // events of its process
    unchanged_after_[self].resize(processes_);
    const StampedEvent* before = event.before ? &events_[*event.before] : nullptr;
    for (std::uint32_t p = 0; p < processes_; ++p) {
      if (before && before->seen[p] != event.seen[p]) unchanged_after_[self][p] = earlier;
      const StampedEvent* unseen = events_.first_unseen(event, ProcessId{p});
      if (!unseen) continue;
      ++concurrent_;
      is_suspect_ = is_suspect_ || is_earlier(unseen->time, event.time);
      // The newest event may itself be the first unseen one for the last events of p. While CLOCK holds, it is earlier
      // than one of them only if it is earlier than the last one.
      const StampedEvent& last = events_[events_.of(ProcessId{p}).back()];
      if (last.seen[self] != earlier) continue;
      concurrent_ += last.seen[p] - std::max(event.seen[p], unchanged_after_[p][self]);
      is_suspect_ = is_suspect_ || is_earlier(event.time, last.time);
    }
  }
  void judge_concurrent() {
    if (events_.has_equal_messages())
      return tally_.open("CONCURRENT", Reason::Undecided, [] {
        return "a process sent two equal messages, so it is not known which of them was delivered";
      });
    if (!is_suspect_) return tally_.judged("CONCURRENT", concurrent_);
    if (forgetting.note_surprise()) return note_forgotten_event(tally_, "CONCURRENT");
    for (std::size_t event = 0; event < events_.size(); ++event) check_concurrent(events_[event]);
  }
  /// Compares the event with the first event of each other process that it has not seen.
  void check_concurrent(const StampedEvent& event) {
    const auto has_seen = [](const StampedEvent& one, const StampedEvent& other) {
      return one.seen[index(other.process)] >= other.seen[index(other.process)];
    };
    for (std::uint32_t p = 0; p < processes_; ++p) {
      const auto& others = events_.of(ProcessId{p});
      if (event.seen[p] == others.size()) continue;
      const StampedEvent& other = events_[others[event.seen[p]]];
      if (has_seen(other, event)) continue;
      tally_.judged("CONCURRENT");
      if (!is_earlier(other.time, event.time)) continue;
      tally_.broken("CONCURRENT", std::max(event.record, other.record), [&] {
        return Violation{
            "concurrent-but-earlier",
            "{} had an event at {} with timestamp {}, which is earlier than {} of an event of {} at {}, and "
            "neither happened before the other one",
            {other.process, other.at, json::encode(other.time), json::encode(event.time), event.process, event.at}};
      });
    }
  }

  const std::uint32_t processes_;
  /// [p][q]: all but so many events of p have seen as much of q as the last event of p.
  std::vector<std::vector<std::uint64_t>> unchanged_after_;
  std::uint64_t concurrent_ = 0;  // pairs
  bool is_suspect_ = false;       // CONCURRENT may be violated
};

}  // namespace

void clocks_checkers() { know_checkers_of<ClockChecker, LogicalClock, CausalClock>(); }

}  // namespace faultline
