// stamped_events.hpp: the events to which a logical clock gave timestamps, and which of them happened before which. The
// checkers of all clocks use it.
//
// The happened-before relation is made from the requests and indications alone. Memory: one number for each event and
// process, and the timestamps. Of a forgotten event, 8 bytes remain if it is a sending, and else nothing.
#pragma once
#include <deque>

#include "check/forgetful.hpp"
#include "check/shared/key_index.hpp"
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

/// The events at all processes, and which of them happened before which. Events have the numbers 0, 1, 2, ...
class StampedEvents {
 public:
  explicit StampedEvents(std::uint32_t processes)
      : asked_(processes),
        of_(processes),
        ranks_(processes),
        places_(processes) {}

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
  /// The first event of `p` that `event` has not seen, or null if it has seen all. `event` must be the last one of its
  /// process, unless all events are kept.
  const StampedEvent* first_unseen(const StampedEvent& event, ProcessId p) const {
    const std::size_t first = first_from(ranks_[index(p)], event.seen[index(p)]);
    return first == of(p).size() ? nullptr : &events_[places_[index(p)][first]];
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
  bool has(std::size_t event) const { return std::ranges::binary_search(numbers_, event); }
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
  /// The position of the first of these ascending numbers that is at least `wanted`. The newest numbers have no gaps,
  /// so it usually needs no search.
  static std::size_t first_from(const std::vector<std::size_t>& numbers, std::size_t wanted) {
    if (numbers.empty() || numbers.back() < wanted) return numbers.size();
    const std::size_t earliest = numbers.size() - 1 - std::min(numbers.back() - wanted, numbers.size() - 1);
    if (numbers[earliest] >= wanted) return earliest;
    return std::lower_bound(numbers.begin() + earliest, numbers.end(), wanted) - numbers.begin();
  }
  std::size_t place_of(std::size_t event) const { return first_from(numbers_, event); }
  void keep(StampedEvent event) {
    const std::uint32_t p = index(event.process);
    of_[p].push_back(event.number);
    ranks_[p].push_back(event.seen[p] - 1);
    places_[p].push_back(events_.size());
    numbers_.push_back(event.number);
    events_.push_back(std::move(event));
  }

  /// The network may repeat a message, so it stays for some time after it has arrived. Before that, it counts as lost
  /// only if a message has arrived that was sent much later between the same processes.
  void forget_messages(const Forgetting& forgetting, Time now) {
    const Duration age = std::max<Duration>(std::chrono::seconds(1), 4 * longest_delay_);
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
      const std::size_t place = place_of(cause);
      is_needed[place] = true;
      const StampedEvent& event = events_[place];
      for (std::uint32_t p = 0; p < of_.size(); ++p)
        if (const auto* unseen = first_unseen(event, ProcessId{p})) is_needed[unseen - events_.data()] = true;
    };
    for (const Sending& sending : sendings_) keep_cause(sending.event);
    for (auto& own : of_)
      if (!own.empty()) keep_cause(own.back());
    of_ = ranks_ = places_ = std::vector<std::vector<std::size_t>>(of_.size());
    numbers_.clear();
    std::vector<StampedEvent> all = std::exchange(events_, {});
    for (std::size_t place = 0; place < all.size(); ++place)
      if (is_needed[place]) keep(std::move(all[place]));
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
    const auto& own = of_[index(o.process)];
    if (!own.empty()) {
      event.before = own.back();
      event.seen = (*this)[own.back()].seen;
    }
    if (sending) std::ranges::transform(event.seen, (*this)[*sending].seen, event.seen.begin(), std::ranges::max);
    ++event.seen[index(o.process)];
    keep(std::move(event));
    return size_++;
  }

  std::vector<std::vector<std::optional<MessageKey>>> asked_;  // by process: the requests without an answer
  KeyIndex<MessageKey> messages_;
  std::vector<Sending> sendings_;                 // by message
  std::deque<std::uint64_t> forgotten_messages_;  // their fingerprints
  Duration longest_delay_{};
  std::vector<StampedEvent> events_;  // in the order of their numbers
  std::vector<std::size_t> numbers_;  // of `events_`
  std::size_t size_ = 0;
  // By process, for each of its kept events: its number, how many events of the process came before it, and its
  // position in `events_`.
  std::vector<std::vector<std::size_t>> of_, ranks_, places_;
  bool has_unsent_message_ = false, has_equal_messages_ = false;
};

/// The base of the checkers of clocks. Derived classes give each observation to `events_`.
class StampedEventsChecker : public ForgetfulChecker {
 public:
  void crash(ProcessId p, Time at) final {
    ForgetfulChecker::crash(p, at);
    events_.crash(p);
  }
  Tally finish(const RunFacts&) final {
    if (events_.has_missed_message(forgetting)) note_forgotten_event(tally_, property_);
    judge_at_end();
    return std::move(tally_);
  }

 protected:
  /// `property` stays open if a forgotten message may have come again. It must be a literal, such as "CLOCK".
  StampedEventsChecker(std::uint32_t processes, std::string_view property) : events_(processes), property_(property) {}

  virtual void judge_at_end() {}

  StampedEvents events_;
  Tally tally_;

 private:
  std::string_view property_;
};

}  // namespace faultline
