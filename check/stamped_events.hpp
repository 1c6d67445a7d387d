// stamped_events.hpp: the events to which a logical clock gave timestamps, and which of them happened before which. The
// checkers of all clocks use it.
//
// The happened-before relation is made from the requests and indications alone. Memory: one number for each event and
// process, and the timestamps. Of a forgotten event, 8 bytes remain if it is a sending, and else nothing.
#pragma once
#include <deque>

#include "check/forgetful.hpp"
#include "check/key_index.hpp"
#include "protocols/clocks/ports.hpp"

namespace faultline {

struct StampedEvent {
  ProcessId process;
  Time at;
  std::uint64_t record;
  Timestamp time{};
  std::optional<std::size_t> before{};   // the event before it at its process
  std::optional<std::size_t> sending{};  // of the message, if the event is a delivery
  std::vector<std::uint64_t> seen{};     // by process: so many of its events happened before this one, or are this one
  std::size_t number = 0;
};

/// The checker has forgotten an event that it needs to judge `check`. So the property is not ok unless the run is
/// repeated.
inline void note_forgotten_event(Tally& tally, std::string_view check) {
  tally.open(check, Reason::Undecided, [] { return "the checker has forgotten an event that it needs"; });
}

/// The events at all processes, and which of them happened before which. Events have the numbers 0, 1, 2, ...
class StampedEvents {
 public:
  explicit StampedEvents(std::uint32_t processes) : asked_(processes), of_(processes) {}

  /// Returns the number of the event, if the observation is the timestamp of one.
  template <class Port> std::optional<std::size_t> see(const Observation& o) {
    auto& asked = asked_[index(o.process)];
    if (has_unsent_message_) return {};
    if (o.as<typename Port::Stamp>()) asked.emplace_back();
    else if (auto* e = o.as<typename Port::Send>()) asked.emplace_back(MessageKey(o.process, e->to, e->message));
    else if (auto* e = o.as<typename Port::Stamped>()) return stamped(o, e->time);
    else if (auto* e = o.as<typename Port::Deliver>()) {
      const auto message = messages_.find({e->from, o.process, e->message});
      if (message != messages_.none) return delivered(o, e->time, sendings_[message]);
      has_unsent_message_ = true;
    }
    return {};
  }
  /// The requests that wait for an answer get none.
  void crash(ProcessId p) { asked_[index(p)].clear(); }

  /// The event must not be forgotten.
  const StampedEvent& operator[](std::size_t event) const { return events_[place_of(event)]; }
  /// Forgotten events count too.
  std::size_t size() const { return size_; }
  /// The events of a process that are not forgotten. Its last event is always among them.
  const std::vector<std::size_t>& of(ProcessId p) const { return of_[index(p)]; }
  /// The number of events of a process. Forgotten events count too.
  std::uint64_t count_of(ProcessId p) const { return of(p).empty() ? 0 : (*this)[of(p).back()].seen[index(p)]; }
  /// The first event of `p` that `event` has not seen, or null if it has seen all. `event` must be the last one of its
  /// process, unless all events are kept.
  const StampedEvent* first_unseen(const StampedEvent& event, ProcessId p) const {
    const std::uint64_t seen = event.seen[index(p)];
    if (has_all()) return seen < of(p).size() ? &events_[of(p)[seen]] : nullptr;
    const auto first = std::ranges::upper_bound(of(p), seen, {}, [&](auto e) { return (*this)[e].seen[index(p)]; });
    return first == of(p).end() ? nullptr : &(*this)[*first];
  }
  /// Was a message delivered that no process had sent? The causes of all later events are unknown, so see() no longer
  /// returns any.
  bool has_unsent_message() const { return has_unsent_message_; }
  /// Did a process send the same message to the same process twice? Then a delivery belongs to one of several events,
  /// and counts for the first of them.
  bool has_equal_messages() const { return has_equal_messages_; }

  /// Forgets old events if that is due, and returns whether it was. It keeps the last event of each process, the
  /// sendings of messages that may still arrive, and first_unseen() of all these.
  bool forget(Forgetting& forgetting, Time now) {
    if (!forgetting.is_due(events_.size() + messages_.size())) return false;
    const std::size_t before = events_.size() + messages_.size();
    forget_messages(forgetting, now);
    forget_events();
    forgetting.note_kept(before, events_.size() + messages_.size());
    return true;
  }
  bool has_all() const { return events_.size() == size_; }
  bool has(std::size_t event) const { return std::ranges::binary_search(events_, event, {}, &StampedEvent::number); }
  /// Must be called at the end of a run. Notes a surprise, and returns true, if a forgotten message may have been
  /// delivered or sent again.
  bool has_missed_message(Forgetting& forgetting) {
    if (forgotten_messages_.empty()) return false;
    std::ranges::sort(forgotten_messages_);
    bool has_missed =
        has_unsent_message_ || std::ranges::adjacent_find(forgotten_messages_) != forgotten_messages_.end();
    for (std::uint32_t m = 0; m < messages_.size(); ++m)
      has_missed = has_missed || std::ranges::binary_search(forgotten_messages_, fingerprint(messages_.key(m)));
    return has_missed && forgetting.note_surprise();
  }

 private:
  struct Sending {
    std::size_t event;
    Time sent, last_used;  // it is used if it is sent or delivered
    bool has_arrived = false;
  };

  static std::uint64_t fingerprint(const MessageKey& key) {
    static_assert(std::has_unique_object_representations_v<MessageKey>);
    return XXH3_64bits(&key, sizeof key);
  }
  std::size_t place_of(std::size_t event) const {
    if (has_all()) return event;
    const auto found = std::ranges::lower_bound(events_, event, {}, &StampedEvent::number);
    return static_cast<std::size_t>(found - events_.begin());
  }

  /// The network may repeat a message, so it stays for some time after it has arrived. Before that, it counts as lost
  /// only if a message has arrived that was sent much later between the same processes.
  void forget_messages(const Forgetting& forgetting, Time now) {
    const Duration age = std::max<Duration>(std::chrono::seconds(10), 2 * longest_delay_);
    std::map<std::pair<ProcessId, ProcessId>, Time> newest;  // when the newest message that has arrived was sent
    for (std::uint32_t m = 0; m < messages_.size(); ++m)
      if (sendings_[m].has_arrived) newest[{messages_.key(m).from, messages_.key(m).to}] = sendings_[m].sent;
    const KeyIndex<MessageKey> messages = std::exchange(messages_, {});
    const std::vector<Sending> sendings = std::exchange(sendings_, {});
    for (std::uint32_t m = 0; m < messages.size(); ++m) {
      const MessageKey& key = messages.key(m);
      const bool is_done = sendings[m].has_arrived || forgetting.is_gone(key.to);
      if ((is_done ? now : newest[{key.from, key.to}]) - sendings[m].last_used > age) {
        forgotten_messages_.push_back(fingerprint(key));
        continue;
      }
      messages_.insert(key);
      sendings_.push_back(sendings[m]);
    }
  }
  void forget_events() {
    std::vector<bool> is_needed(events_.size());
    // Each number in `seen` of a later event comes from one of these events, or counts a later event.
    const auto keep_cause = [&](std::size_t cause) {
      is_needed[place_of(cause)] = true;
      const StampedEvent& event = (*this)[cause];
      for (std::uint32_t p = 0; p < of_.size(); ++p)
        if (const auto* unseen = first_unseen(event, ProcessId{p})) is_needed[place_of(unseen->number)] = true;
    };
    for (const Sending& sending : sendings_) keep_cause(sending.event);
    for (auto& own : of_)
      if (!own.empty()) keep_cause(own.back());
    for (auto& own : of_) own.clear();
    std::vector<StampedEvent> kept;
    for (std::size_t place = 0; place < events_.size(); ++place) {
      if (!is_needed[place]) continue;
      of_[index(events_[place].process)].push_back(events_[place].number);
      kept.push_back(std::move(events_[place]));
    }
    events_ = std::move(kept);
  }

  std::size_t delivered(const Observation& o, const Timestamp& time, Sending& sending) {
    if (!sending.has_arrived) longest_delay_ = std::max(longest_delay_, o.at - sending.sent);
    sending.has_arrived = true;
    sending.last_used = o.at;
    return add(o, time, sending.event);
  }
  std::optional<std::size_t> stamped(const Observation& o, const Timestamp& time) {
    auto& asked = asked_[index(o.process)];
    const std::size_t event = add(o, time, {});
    if (asked.empty()) return event;
    const std::optional<MessageKey> key = asked.front();
    asked.erase(asked.begin());
    if (!key) return event;
    const std::uint32_t message = messages_.insert(*key);
    if (message == sendings_.size()) sendings_.push_back({event, o.at, o.at});
    else has_equal_messages_ = true;
    sendings_[message].last_used = o.at;
    return event;
  }
  std::size_t add(const Observation& o, const Timestamp& time, std::optional<std::size_t> sending) {
    StampedEvent event{o.process, o.at, o.record, time, {}, sending, std::vector<std::uint64_t>(of_.size()), size_};
    auto& own = of_[index(o.process)];
    if (!own.empty()) {
      event.before = own.back();
      event.seen = (*this)[own.back()].seen;
    }
    if (sending) std::ranges::transform(event.seen, (*this)[*sending].seen, event.seen.begin(), std::ranges::max);
    ++event.seen[index(o.process)];
    own.push_back(size_++);
    events_.push_back(std::move(event));
    return own.back();
  }

  std::vector<std::vector<std::optional<MessageKey>>> asked_;  // by process: the requests without an answer
  KeyIndex<MessageKey> messages_;
  std::vector<Sending> sendings_;                 // by message
  std::deque<std::uint64_t> forgotten_messages_;  // their fingerprints
  Duration longest_delay_{};
  std::vector<StampedEvent> events_;  // in the order of their numbers
  std::size_t size_ = 0;
  std::vector<std::vector<std::size_t>> of_;  // by process
  bool has_unsent_message_ = false, has_equal_messages_ = false;
};

}  // namespace faultline
