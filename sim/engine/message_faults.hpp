// message_faults.hpp: faults that hit single messages. They drop, hold or repeat them.
#pragma once
#include <deque>
#include <map>
#include <vector>

#include "sim/engine/links.hpp"
#include "sim/fault/fault.hpp"

namespace faultline {

/// A message that a fault keeps. It arrives later, or a second time.
struct KeptMessage {
  ProcessId from{}, to{};
  std::uint64_t record = 0;  ///< number of its Send among the records of `from`
  Time sent{};
  std::string bytes;
  bool is_lie = false;
};

/// The messages that a fault hits.
struct MessageFilter {
  std::vector<ProcessId> from, to;  ///< an empty list means all processes
  bool any_type = true;
  std::vector<std::uint32_t> types;
  MessageFilter(const Target& from, const Target& to, const std::string& type);
  bool includes(const Message&) const;
};

class MessageFaults {
 public:
  /// If the plan has replays, this keeps messages from the beginning of the run.
  explicit MessageFaults(const Scenario&);

  void begin(std::size_t line, const DropFault& f) { begin_rule(line, f, false); }
  void begin(std::size_t line, const HoldFault& f) { begin_rule(line, f, true); }
  /// Ends a fault. Returns the messages that it held, in the order in which they were sent.
  std::vector<KeptMessage> end(std::size_t line);
  /// The messages that a replay repeats, in the order in which they were sent.
  std::vector<KeptMessage> take_replayed(std::size_t line, const ReplayFault&);
  /// All messages that are held now.
  std::vector<KeptMessage> held() const;

  bool is_idle() const { return rules_.empty() && memories_.empty(); }
  /// Does a fault in force drop or hold all messages on this link, or all messages of one type?
  bool silences(ProcessId from, ProcessId to) const;
  bool may_silence() const;  ///< any link
  /// Call this for each message that is sent. Returns the fate of the message if a fault in force drops or holds it.
  std::optional<Fate> see(const Message&);

 private:
  using Pair = std::pair<ProcessId, ProcessId>;
  /// A fault in force that drops or holds messages.
  struct Rule {
    std::size_t line;  // of the plan
    bool holds;        // true: it holds messages; false: it drops them
    MessageFilter filter;
    std::uint64_t first, count;
    std::map<Pair, std::uint64_t> seen{};
    std::vector<KeptMessage> held{};
  };
  /// The last messages on each link, for a replay that has not begun yet.
  struct Memory {
    MessageFilter filter;
    std::uint64_t count;
    std::map<Pair, std::deque<KeptMessage>> last{};
  };
  void begin_rule(std::size_t line, const auto& f, bool holds) {
    rules_.push_back({line, holds, MessageFilter(f.from, f.to, f.type), f.first, f.count});
  }

  std::vector<Rule> rules_;
  std::map<std::size_t, Memory> memories_;  // by line of the plan
};

}  // namespace faultline
