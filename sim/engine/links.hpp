// links.hpp: the links of a network, with their latency, losses, duplicates, reordering, corruption, bandwidth and
// order.
#pragma once
#include <map>
#include <vector>

#include "sim/core/random.hpp"
#include "sim/engine/scheduler.hpp"
#include "sim/fault/fault_site.hpp"
#include "sim/scenario/link_rules.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/trace/record.hpp"

namespace faultline {

struct LinkFault;

/// The threshold of a probability for Draws::chance.
std::uint64_t threshold(Probability);

/// The behaviour of one link.
struct Link {
  Distribution latency{Constant{default_link_latency}, {}, {}};
  std::uint64_t loss = 0, duplication = 0, corruption = 0, reordering = 0;  ///< thresholds
  Distribution reordering_by;
  std::optional<Burst> burst;
  std::optional<Bandwidth> bandwidth;
  std::optional<Bandwidth> uplink;  ///< of the sender; all its links share the queue
  bool fifo = false;
  bool has_only_latency = true;
  FaultLine fault;  ///< the line of the plan that has changed it, if any

  /// Replaces the values that the model has.
  void apply(const LinkModel&);
  bool operator==(const Link&) const = default;
  bool loses_everything() const {
    return loss == Draws::always || (burst && burst->loss_good >= 1 && burst->loss_bad >= 1);
  }
};

/// A message when it leaves its process.
struct Message {
  ProcessId from{}, to{};
  std::string_view bytes;
  std::uint64_t record = 0;  ///< number of its Send among the records of `from`
  Time sent{};
  bool is_lie = false;  ///< `bytes` differ from what its Send says, because `from` lies
};

/// The decision of the network about one message.
struct Fate {
  struct Copy {
    Duration after{};  ///< until it arrives
    std::uint64_t order = 0;
    bool corrupted = false;
    std::uint64_t noise = 0;  ///< decides which bit is flipped, if it is corrupted
  };
  std::optional<DropReason> dropped;
  bool held = false;        ///< a fault keeps it until the fault ends
  std::uint8_t copies = 1;  ///< 2 if it is duplicated; has no meaning if it is dropped or held
  Copy copy[2];
  FaultLine fault;  ///< the line of the plan that has changed its fate, if any

  static Fate drop(DropReason reason, FaultLine fault) {
    Fate fate;
    fate.dropped = reason;
    fate.fault = fault;
    return fate;
  }
};

class Links {
 public:
  /// The scenario must live longer than this.
  explicit Links(const Scenario&);
  void reseed(std::uint64_t seed);

  /// The link between two processes, or of a process to itself.
  const Link& between(ProcessId from, ProcessId to) {
    if (from == to) return loopback_;
    return special_ ? special_link(from, to) : base_;
  }
  /// Sends a message over a link that has only a latency.
  static Fate::Copy delay(const Link& link, Key key) {
    Draws draws(key);
    return {.after = link.latency.sample(draws), .order = order::random(key.value)};
  }
  /// Sends a message over any link. Its fate may depend on the time and on other messages of the link.
  Fate carry(const Link&, Key, const Message&);

  void begin(std::size_t line, const LinkFault&);  ///< its targets must be resolved
  bool end(std::size_t line);                      ///< returns false if no such fault is in force

  /// Does a rule for some links, or for all of them, lose every message?
  bool may_lose_everything() const;

 private:
  /// A fault in force that changes links.
  struct Degraded {
    std::size_t line;  // of the plan
    std::vector<bool> from, to;
    LinkModel model;
    bool both;
  };
  /// The state of a link with limited bandwidth, FIFO order, or bursts of losses.
  struct Memory {
    Time free_at{};  ///< the time at which the queue is empty
    Time last_arrival{};
    Time burst_until{};        ///< end of the present good or bad span
    std::int64_t window = -1;  ///< the window of time that this span lies in
    std::uint64_t spans = 0;   ///< how many spans have begun in that window
    bool bad = false;
  };

  const Link& special_link(ProcessId from, ProcessId to);
  Link resolve(ProcessId from, ProcessId to) const;
  static std::uint64_t pair(ProcessId a, ProcessId b) { return std::uint64_t{index(a)} << 32 | index(b); }
  std::uint64_t loss_now(const Link&, const Message&);
  static std::optional<Duration> transmission_time(const Bandwidth&, Time& free_at, Time now, std::size_t bytes);
  std::optional<Duration> time_in_queues(const Link&, const Message&);

  const Network* model_;
  LinkRules rules_;
  std::uint32_t processes_;
  Key bursts_;
  Link base_, loopback_;
  bool special_ = false;  // does any link differ from base_?
  std::vector<Degraded> degraded_;
  std::map<std::uint64_t, Link> links_;  // the links that were used so far, by pair; only if special_
  std::map<std::uint64_t, Memory> memory_;
  std::map<ProcessId, Time> uplinks_;  // the time at which the queue of a sender is empty
};

}  // namespace faultline
