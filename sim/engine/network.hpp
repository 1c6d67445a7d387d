// network.hpp: the simulated network, which decides when and whether a message arrives.
#pragma once
#include <map>
#include <tuple>

#include "sim/engine/links.hpp"
#include "sim/engine/message_faults.hpp"
#include "sim/fault/cut_links.hpp"

namespace faultline {

class Deployment;
struct RunFacts;

class SimulatedNetwork {
 public:
  /// The scenario must live longer than the network.
  explicit SimulatedNetwork(const Scenario& s) : processes_(s.processes.count), links_(s), message_faults_(s) {
    note_faults();
  }

  /// Decides the fate of a message. The fate depends on `key`, which the sender makes from the message. On a link with
  /// limited bandwidth, bursts of losses or FIFO order, it also depends on the time and on other messages.
  Fate send(const Message& m, Key key) {
    const Link& link = links_.between(m.from, m.to);
    if (has_faults_ || keeps_ties_in_order_ || !link.has_only_latency) return send_disturbed(link, m, key);
    Fate fate;
    fate.copy[0] = Links::delay(link, key);
    fate.fault = link.fault;
    return fate;
  }
  /// Returns the link if it does nothing but delay messages, so that Links::delay() can stand for send(). Else null.
  const Link* plain_link(ProcessId from, ProcessId to) {
    if (has_faults_ || keeps_ties_in_order_) return nullptr;
    const Link& link = links_.between(from, to);
    return link.has_only_latency ? &link : nullptr;
  }
  /// Returns the line of the plan that cuts the link, or none. A cut also drops messages that arrive while it is in
  /// force.
  FaultLine cut_between(ProcessId from, ProcessId to) const {
    if (cuts_.empty() || from == to) return {};
    for (const Cut& cut : cuts_)
      if (cut.links.separates(from, to) && !spares(cut, from, to)) return cut.line;
    return {};
  }

  /// This process runs the services of Maelstrom. As there, a partition is between nodes, and spares it.
  void set_services(ProcessId p) { services_ = p; }
  /// If an algorithm sends windows (About::sends_windows), the messages of a link that arrive at the same time keep the
  /// order of their sending.
  void adapt_to_transports(const Deployment&);
  void reseed(std::uint64_t seed) { links_.reseed(seed); }

  // ---- faults, with resolved targets
  void begin(std::size_t line, const auto& fault) {
    if constexpr (requires { fault.cut(processes_); }) cuts_.push_back({line, fault.cut(processes_)});
    else if constexpr (requires { fault.model; }) links_.begin(line, fault);
    else message_faults_.begin(line, fault);
    note_faults();
  }
  /// Ends a fault, if it is one of the network. Returns the messages that it held.
  std::vector<KeptMessage> end(std::size_t line);
  /// Ends all cuts. Returns their lines of the plan.
  std::vector<std::size_t> end_cuts();
  std::vector<KeptMessage> take_replayed(std::size_t line, const ReplayFault&);
  std::vector<KeptMessage> held() const { return message_faults_.held(); }

  // ---- facts, after the run
  /// Does a message between correct processes arrive if it is sent often enough?
  bool is_fair(const std::vector<bool>& correct);
  /// Raises `worst_loss` and `worst_burst` to those of the worst links between correct processes.
  void note_worst_links(RunFacts&);
  /// Fills in RunFacts::disconnected.
  void note_disconnected(RunFacts&);

 private:
  struct Cut {
    std::size_t line;  ///< of the plan
    CutLinks links;
  };
  Fate send_disturbed(const Link&, const Message&, Key);
  void order_after_ties(const Message&, Fate::Copy&);
  bool spares(const Cut& cut, ProcessId from, ProcessId to) const {
    const bool names_links = cut.links.kind == CutLinks::Kind::OneWay || cut.links.kind == CutLinks::Kind::BothWays;
    return !names_links && (from == services_ || to == services_);
  }
  void note_faults() { has_faults_ = !cuts_.empty() || !message_faults_.is_idle(); }

  std::uint32_t processes_;
  ProcessId services_ = nobody;
  bool has_faults_ = false;  // cuts, or faults of single messages
  bool keeps_ties_in_order_ = false;
  /// The order of the last message that arrives at that time, from that process, at that process.
  std::map<std::tuple<Time, ProcessId, ProcessId>, std::uint64_t> last_orders_;
  Links links_;
  std::vector<Cut> cuts_;  // in force
  MessageFaults message_faults_;
};

}  // namespace faultline
