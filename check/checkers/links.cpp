// The checkers of all links and transports. They judge NOCREATE, NODUP, LINKVAL, LINKFIFO, STUBBORN and STREAMFIFO, if
// the port promises them.
//
// A process may send equal messages. The k-th delivery of such a message belongs to its k-th sending. Memory: one entry
// for each different message, and each message that was not delivered yet. A long run forgets old messages
// (forgetful.hpp), but not those of a stubborn link, because they come again without end.
//
// A stubborn broadcast counts as one sending to each process. A process that restarts has forgotten what it repeats. So
// STUBBORN is judged for the messages that a process has sent since its last crash.
//
// A transport may tell a sender that it has given up a connection. If an earlier message to that process never arrives,
// LINKVAL is inconclusive. If the sender was not told, it is violated.
#include "check/forgetful.hpp"
#include "check/goals.hpp"
#include "check/shared/key_index.hpp"
#include "check/shared/stream_order.hpp"
#include "protocols/broadcast/ports.hpp"
#include "protocols/byzantine/ports.hpp"
#include "protocols/links/ports.hpp"

namespace faultline {
namespace {

/// A stubborn link delivers each message without end. A run has an end, so the checker demands this number of
/// deliveries. Three are possible, because a delivery counts as missing only after three periods of the slowest timer.
/// If messages are lost until the end, only the first delivery is certain by then.
std::uint32_t stubborn_repetitions(const RunFacts& run) { return run.lossless_since_disturbance ? 3 : 1; }

class Links {
 public:
  Links(std::span<const Property> properties, Forgetting& forgetting)
      : forgetting_(forgetting),
        nodup_(promises(properties, "NODUP")),
        linkval_(promises(properties, "LINKVAL")),
        fifo_(promises(properties, "LINKFIFO")),
        stubborn_(promises(properties, "STUBBORN")) {}

  void send(const Observation& o, ProcessId to, const Payload& message) {
    if (forgetting_.is_due(entries_.size())) forget(o.at);
    auto number = messages_.insert({o.process, to, message});
    if (number == entries_.size()) entries_.emplace_back().pair = number_of_pair({o.process, to});
    Entry& e = entries_[number];
    ++e.sends;
    e.last_sent = o.at;
    if (!linkval_ && !fifo_ && !stubborn_) return;
    const auto slot = take_slot();
    Sent& s = sent_[slot];
    s.message = message;
    s.at = o.at;
    s.record = o.record;
    s.number = ++pair_states_[e.pair].sent;
    s.next = none;
    (e.first == none ? e.first : sent_[e.last].next) = slot;
    e.last = slot;
  }

  void deliver(const Observation& o, ProcessId from, const Payload& message) {
    ++deliveries_;
    const auto number = messages_.find({from, o.process, message});
    if (number == none) return report_creation(o, from, message);
    Entry& e = entries_[number];
    ++e.deliveries;
    if (nodup_ && e.deliveries > e.sends) return report_duplicate(o, from, message, e);
    if (!nodup_) longest_delay_ = std::max(longest_delay_, o.at - e.last_sent);
    if (stubborn_ || e.first == none) return;
    Pair& pair = pair_states_[e.pair];
    if (fifo_ && !tally_.is_broken("LINKFIFO")) check_order(o, pair, e, from, message);
    if (pair.delivered++ == 0) pair.first_delivered = sent_[e.first].at;
    release_slot(e);
  }

  void disconnect(const Observation& o, ProcessId to) {
    const auto pair = number_of_pair({o.process, to});
    disconnections_[pair].emplace(pair_states_[pair].sent, o.at);
  }
  void crash(ProcessId p, Time at) { crashed_[p] = at; }
  std::size_t different_messages() const { return entries_.size(); }  ///< without the forgotten ones

  Tally finish(const RunFacts& run) {
    tally_.judged("NOCREATE", deliveries_);
    if (nodup_) tally_.judged("NODUP", deliveries_);
    if (fifo_) tally_.judged("LINKFIFO", deliveries_);
    if (linkval_) judge_validity(run, "LINKVAL", 1);
    if (stubborn_) judge_validity(run, "STUBBORN", stubborn_repetitions(run));
    return std::move(tally_);
  }

 private:
  static constexpr auto none = KeyIndex<MessageKey>::none;
  /// All equal messages from one process to another.
  struct Entry {
    std::uint32_t pair = 0;  // number of the two processes in pairs_
    std::uint32_t sends = 0, deliveries = 0;
    std::uint32_t first = none, last = none;  // a linked list in sent_ of those that were not delivered yet
    Time last_sent{};
  };
  /// One message that was not delivered yet.
  struct Sent {
    Payload message;
    Time at;
    std::uint64_t record;
    std::uint64_t number;  // among all messages between the two processes, from 1
    std::uint32_t next;
  };
  /// Two processes, a sender and a receiver.
  struct Pair {
    std::uint64_t sent = 0, delivered = 0;
    Time first_delivered{};  // the time at which the first delivered message was sent
  };

  std::uint32_t number_of_pair(const PairKey& pair) {
    const auto number = pairs_.insert(pair);
    if (number == pair_states_.size()) pair_states_.emplace_back();
    return number;
  }
  std::uint32_t take_slot() {
    if (free_ != none) return std::exchange(free_, sent_[free_].next);
    sent_.emplace_back();
    return static_cast<std::uint32_t>(sent_.size() - 1);
  }
  /// Removes the first message from the list of `e`.
  void release_slot(Entry& e) {
    const auto slot = e.first;
    e.first = sent_[slot].next;
    sent_[slot].message = {};
    sent_[slot].next = free_;
    free_ = slot;
  }

  /// Should these messages never be delivered again? If duplicates are allowed, only their age can tell.
  bool is_settled(const Entry& e, Time now) const {
    constexpr Duration least_age = std::chrono::seconds(10);
    if (stubborn_ || e.first != none) return false;
    return nodup_ ? e.deliveries == e.sends : now - e.last_sent > std::max(least_age, 4 * longest_delay_);
  }
  [[gnu::noinline]] void forget(Time now) {
    std::vector<std::pair<MessageKey, Entry>> kept;
    const std::size_t before = entries_.size();
    for (std::uint32_t i = 0; i < before; ++i) {
      Entry& e = entries_[i];
      if (is_settled(e, now)) continue;
      if (!forgetting_.is_gone(messages_.key(i).to)) kept.emplace_back(messages_.key(i), e);
      else
        while (e.first != none) release_slot(e);
    }
    messages_.clear();
    entries_.clear();
    for (const auto& [key, entry] : kept) {
      messages_.insert(key);
      entries_.push_back(entry);
    }
    forgetting_.note_kept(before, kept.size());
    if (kept.size() < before)
      std::erase_if(disconnections_, [&](const auto& ends) { return forgetting_.is_gone(pairs_.key(ends.first).to); });
  }

  [[gnu::cold]] void report_creation(const Observation& o, ProcessId from, const Payload& message) {
    if (forgetting_.note_surprise() && !nodup_)
      return tally_.open("NOCREATE", Reason::Undecided,
                         [] { return "a message arrived that may have been sent long ago"; });
    tally_.broken("NOCREATE", o.record, [&] {
      return Violation{"delivered-but-not-sent",
                       "{} delivered {} from {} at {}, which {} had not sent to it",
                       {o.process, show(message), from, o.at, from}};
    });
  }
  [[gnu::cold]] void report_duplicate(const Observation& o, ProcessId from, const Payload& message, const Entry& e) {
    forgetting_.note_surprise();
    tally_.broken("NODUP", o.record, [&] {
      return Violation{"delivered-too-often",
                       "{} delivered {} from {} at {} for the {} time; it was sent {}",
                       {o.process, show(message), from, o.at, ordinal(e.deliveries), times(e.sends)}};
    });
  }
  static std::string times(std::uint64_t n) { return n == 1 ? "once" : std::to_string(n) + " times"; }
  static std::string ordinal(std::uint64_t n) {
    const auto last = n % 100 >= 11 && n % 100 <= 13 ? 0 : n % 10;
    const char* ending = last == 1 ? "st" : last == 2 ? "nd" : last == 3 ? "rd" : "th";
    return std::to_string(n) + ending;
  }

  /// As long as the order was kept, the delivered messages of a pair are those that were sent first.
  void check_order(const Observation& o, const Pair& pair, const Entry& e, ProcessId from, const Payload& message) {
    if (sent_[e.first].number == pair.delivered + 1) return;
    tally_.broken("LINKFIFO", o.record, [&] {
      const Sent& earlier = oldest_undelivered(from, o.process, pair);
      return Violation{"delivered-out-of-order",
                       "{} delivered {} from {} at {} before {}, which was sent to it earlier, at {}",
                       {o.process, show(message), from, o.at, show(earlier.message), earlier.at}};
    });
  }

  /// Returns the first message of the pair that was not delivered. There must be one.
  const Sent& oldest_undelivered(ProcessId from, ProcessId to, const Pair& pair) const {
    for (std::uint32_t i = 0; i < entries_.size(); ++i) {
      if (messages_.key(i).from != from || messages_.key(i).to != to || entries_[i].first == none) continue;
      const Sent& sent = sent_[entries_[i].first];
      if (sent.number == pair.delivered + 1) return sent;
    }
    throw std::logic_error("every message of this link was delivered");
  }

  /// Makes `check` inconclusive if the sender was told that this message may be lost. Returns whether it was told.
  bool excuse_if_given_up(const RunFacts& run, std::string_view check, std::uint32_t pair, const Sent& s) {
    if (!disconnections_.contains(pair)) return false;
    const std::map<std::uint64_t, Time>& ends = disconnections_.at(pair);
    const auto end = ends.lower_bound(s.number);
    if (end == ends.end()) return false;
    const bool has_cause = !run.all_arrived || run.last_disturbance > Time{};
    tally_.open(check, has_cause ? Reason::BrokenAssumption : Reason::NoProgress, [&] {
      const PairKey& key = pairs_.key(pair);
      return Violation{"given-up",
                       "{} never delivered {}, which {} had sent to it at {}; the transport aborted the connection at "
                       "{}, and notified the sender",
                       {key.to, show(s.message), key.from, s.at, end->second}}
          .sentence();
    });
    return true;
  }

  /// Every message between correct processes must be delivered `repetitions` times.
  void judge_validity(const RunFacts& run, std::string_view check, std::uint32_t repetitions) {
    Goals goals(tally_, run, check);
    std::vector<bool> counts;  // by number of the pair
    for (std::uint32_t i = 0; i < pair_states_.size(); ++i) {
      const Pair& pair = pair_states_[i];
      const ProcessId from = pairs_.key(i).from;
      const bool repeats = stubborn_ ? is_correct(run, from) : was_always_up(run, from);
      counts.push_back(repeats && is_correct(run, pairs_.key(i).to));
      if (counts[i] && pair.delivered) goals.reached(pair.first_delivered, pair.delivered);
    }
    for (std::uint32_t i = 0; i < entries_.size(); ++i) {
      if (!counts[entries_[i].pair]) continue;
      const auto& key = messages_.key(i);
      std::uint64_t wanted = stubborn_ ? 0 : entries_[i].deliveries;
      for (auto slot = entries_[i].first; slot != none; slot = sent_[slot].next) {
        const Sent& s = sent_[slot];
        const auto crash = crashed_.find(key.from);
        if (crash != crashed_.end() && s.at <= crash->second) continue;
        if (excuse_if_given_up(run, check, entries_[i].pair, s)) continue;
        wanted += repetitions;
        goals.add(s.at, entries_[i].deliveries >= wanted, s.record, [&] {
          const std::string message = show(s.message);
          if (repetitions == 1)
            return Violation{"never-delivered",
                             "{} never delivered {}, which {} had sent to it at {}",
                             {key.to, message, key.from, s.at}};
          return Violation{"delivered-too-seldom",
                           "{} delivered {} only {}, which {} had sent to it at {}; expected {}",
                           {key.to, message, times(entries_[i].deliveries), key.from, s.at, times(wanted)}};
        });
      }
    }
    goals.close("no correct process sent anything to a correct one");
  }

  Forgetting& forgetting_;
  const bool nodup_, linkval_, fifo_, stubborn_;
  KeyIndex<MessageKey> messages_;
  KeyIndex<PairKey> pairs_;
  std::vector<Entry> entries_;     // by number in messages_
  std::vector<Pair> pair_states_;  // by number in pairs_
  std::vector<Sent> sent_;
  std::uint32_t free_ = none;  // a linked list of the free elements of sent_
  std::uint64_t deliveries_ = 0;
  Duration longest_delay_{};  // from the last sending of a message to a delivery; only if duplicates are allowed
  std::map<ProcessId, Time> crashed_;  // the last crash of each process
  /// By number in pairs_: when the sender was told of the end of a connection, by the number of its last message.
  std::map<std::uint32_t, std::map<std::uint64_t, Time>> disconnections_;
  Tally tally_;
};

template <class Port> class LinkChecker final : public ForgetfulChecker {
 public:
  explicit LinkChecker(std::uint32_t) : links_(Port::properties, forgetting) {}
  /// A liar may send anything, so no link promises anything about its messages.
  void see(const Observation& o) override {
    if (auto* e = o.as<typename Port::Send>()) links_.send(o, e->to, e->message);
    else if (auto* e = o.as<typename Port::Deliver>(); e && !is_liar(e->from)) links_.deliver(o, e->from, e->message);
  }
  void crash(ProcessId p, Time at) override {
    ForgetfulChecker::crash(p, at);
    links_.crash(p, at);
  }
  Tally finish(const RunFacts& run) override { return links_.finish(run); }

 private:
  Links links_;
};

class StubbornBroadcastChecker final : public ForgetfulChecker {
 public:
  explicit StubbornBroadcastChecker(std::uint32_t processes)
      : processes_(processes),
        links_(StubbornBroadcast::properties, forgetting) {}
  void see(const Observation& o) override {
    if (auto* e = o.as<StubbornBroadcast::Broadcast>())
      for (std::uint32_t q = 0; q < processes_; ++q) links_.send(o, ProcessId{q}, e->message);
    else if (auto* e = o.as<StubbornBroadcast::Deliver>()) links_.deliver(o, e->from, e->message);
  }
  void crash(ProcessId p, Time at) override {
    ForgetfulChecker::crash(p, at);
    links_.crash(p, at);
  }
  Tally finish(const RunFacts& run) override { return links_.finish(run); }

 private:
  const std::uint32_t processes_;
  Links links_;
};

class TransportChecker final : public ForgetfulChecker {
 public:
  explicit TransportChecker(std::uint32_t) : links_(Transport::properties, forgetting) {}
  void see(const Observation& o) override {
    if (auto* e = o.as<Transport::Send>()) {
      const std::size_t before = links_.different_messages();
      links_.send(o, e->to, e->message);
      if (links_.different_messages() < before) order_.forget(forgetting);
      order_.send(o, *e);
    } else if (auto* e = o.as<Transport::Deliver>(); e && !is_liar(e->from)) {
      links_.deliver(o, e->from, e->message);
      order_.deliver(o, *e);
    } else if (auto* e = o.as<Transport::Disconnected>()) {
      links_.disconnect(o, e->peer);
    }
  }
  Tally finish(const RunFacts& run) override {
    Tally tally = links_.finish(run);
    order_.finish(tally);
    return tally;
  }

 private:
  Links links_;
  OrderInStreams order_;
};

}  // namespace

void links_checkers() {
  know_checkers_of<LinkChecker, FairLossLink, StubbornLink, PerfectLink, LoggedPerfectLink, FifoLink,
                   AuthenticatedLink>();
  know_checker<StubbornBroadcast, StubbornBroadcastChecker>();
  know_checker<Transport, TransportChecker>();
}

}  // namespace faultline
