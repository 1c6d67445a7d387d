// lies.hpp: what processes that lie send in place of their messages.
//
// A liar runs its algorithm honestly. Its lies begin where a message leaves it, so they work for every protocol, and on
// the ranks of a real run too. All liars have one mind: with "other", each of them changes a value in the same way. A
// liar signs what it has changed, and other liars sign for it. It cannot sign for an honest process, so a changed value
// with the signature of such a process is refused. A liar may also change what it receives, and then acts on that.
#pragma once
#include <deque>
#include <map>
#include <set>

#include "sim/engine/message_faults.hpp"
#include "sim/engine/stale_values.hpp"
#include "sim/process/deployment.hpp"

namespace faultline {

/// What leaves a liar in place of a message.
struct Lie {
  std::vector<std::size_t> lines{};  ///< of the plan, that have had an effect
  bool is_silence = false;           ///< nothing leaves it
  std::string bytes{};               ///< of the changed message; empty: the message itself
  Duration late{};                   ///< it leaves so much later
};

class Lies {
 public:
  /// Both arguments must live longer than this.
  Lies(const Deployment& deployment, const SignatureScheme& signatures, std::uint32_t processes)
      : deployment_(deployment),
        signatures_(signatures),
        processes_(processes) {}

  /// Call this before the run. Liars that will use stale values remember them from the beginning.
  void prepare(const Scenario&);
  void begin(std::size_t line, const LieFault&);  ///< its targets must be resolved
  void end(std::size_t line);
  bool is_idle() const { return rules_.empty() && memory_.is_idle(); }

  /// Returns what leaves the process in place of the message. Nothing if the process tells the truth. All faults that
  /// are about the message change it in turn. `key` is that of the message.
  std::optional<Lie> tell(const Message&, Key key);
  /// Must hear() get the messages that the process receives?
  bool listens(ProcessId p) const { return !memory_.is_idle() && memory_.is_watched(p); }
  /// Returns what the liar hears in place of the message. Nothing if it hears the truth.
  std::optional<Lie> hear(ProcessId from, ProcessId liar, std::string_view bytes);
  /// Has the process heard something that nobody has sent? Then its algorithm is outside of its model.
  bool was_misled(ProcessId p) const { return misled_.contains(p); }
  /// Returns the bytes of a message after the lie Says::Other.
  std::string with_other_values(std::string_view bytes) const;

 private:
  using Pair = std::pair<ProcessId, ProcessId>;
  struct Rule {
    std::size_t line;  // of the plan
    LieFault fault;
    MessageFilter filter;
    std::map<Pair, std::uint64_t> seen{};  // by link: how many messages the fault was about
    std::map<std::pair<Pair, std::string>, std::deque<Payload>> earlier{};  // true messages, by link and module
    ValuesKnownToLiars known{};  // what its liars hear in place of newer values
  };
  std::string changed(Rule&, const Message&, bool is_hit, Draws&);
  void remember(ProcessId, std::string_view bytes);

  const Deployment& deployment_;
  const SignatureScheme& signatures_;
  const std::uint32_t processes_;
  std::vector<Rule> rules_;  // in force
  std::uint64_t seed_ = 0;
  LiarsMemory memory_;
  std::set<ProcessId> misled_;
};

}  // namespace faultline
