// The checker of broadcasts among processes that lie. It judges VALALL, ATMOST1, NOCREATE, CONSIST, and TOTAL if the
// port promises it.
//
// It sees only correct processes. What a liar has broadcast shows only in what they deliver. A message is known by its
// sender and its label. In ports without labels, each process broadcasts only one message.
//
// A long run forgets each message that all honest processes have delivered (forgetful.hpp).
#include "check/forgetful.hpp"
#include "protocols/byzantine/ports.hpp"

namespace faultline {
namespace {

template <class Port> class ByzantineBroadcastChecker final : public ForgetfulChecker {
 public:
  explicit ByzantineBroadcastChecker(std::uint32_t processes) : senders_(processes) {}

  void see(const Observation& o) override {
    if (auto* e = o.as<typename Port::Broadcast>()) {
      message_with({o.process, ++senders_[index(o.process)].sent}).broadcast =
          Event{o.process, e->message, o.at, o.record};
    } else if (auto* e = o.as<typename Port::Deliver>()) {
      if constexpr (requires { e->label; }) deliver(o, {e->from, e->label}, e->message);
      else deliver(o, {e->from, 1}, e->message);
    }
  }

  Tally finish(const RunFacts& run) override {
    for (const char* check : {"ATMOST1", "NOCREATE"}) tally_.judged(check, deliveries_);
    tally_.judged("CONSIST", compared_);
    Goals valid(tally_, run, "VALALL"), total(tally_, run, "TOTAL");
    std::uint64_t correct = 0;
    for (std::uint32_t p = 0; p < run.processes; ++p) correct += is_correct(run, ProcessId{p}) ? 1 : 0;
    for (std::uint32_t p = 0; p < senders_.size(); ++p)
      if (was_always_up(run, ProcessId{p})) senders_[p].forgotten.add_to(valid, correct);
    if (is_total) forgotten_deliveries_.add_to(total, correct);
    for (const auto& [id, m] : messages_) {
      for (std::uint32_t p = 0; p < run.processes; ++p) {
        const ProcessId q{p};
        if (!is_correct(run, q)) continue;
        const bool has = m.delivered.contains(q);
        if (m.broadcast && was_always_up(run, id.first))
          valid.add(m.broadcast->at, has, m.broadcast->record, [&] {
            return Violation{"never-delivered",
                             "{} never delivered {}, which {} broadcast at {}",
                             {q, show(m.broadcast->message), id.first, m.broadcast->at}};
          });
        if (!is_total || m.delivered.empty()) continue;
        const Event& other = find_correct(run, m);
        if (!is_correct(run, other.process)) continue;
        total.add(m.last, has, other.record, [&] {
          return Violation{"delivered-by-some",
                           "{} never delivered {} of {}, which {} delivered at {}",
                           {q, show(other.message), id.first, other.process, other.at}};
        });
      }
    }
    valid.close("no correct process broadcast anything");
    if (is_total) total.close("no correct process delivered anything");
    return std::move(tally_);
  }

 private:
  static constexpr bool is_total = promises(Port::properties, "TOTAL");
  using Id = std::pair<ProcessId, std::uint64_t>;  // sender and label
  struct Event {
    ProcessId process;
    Payload message;
    Time at;
    std::uint64_t record;
  };
  struct Message {
    std::optional<Event> broadcast;
    std::map<ProcessId, Event> delivered;  // by the process that has delivered it
    Time last{};                           // the time of the last delivery
  };
  struct Sender {
    std::uint64_t sent = 0;
    std::uint64_t known = 0;     // each label from 1 to this one has a message, which is kept or forgotten
    ForgottenGoals forgotten{};  // by the time of the broadcast
  };

  bool is_known(const Id& id) const {
    return index(id.first) < senders_.size() && id.second >= 1 && id.second <= senders_[index(id.first)].known;
  }
  Message& message_with(const Id& id) {
    if (forgetting.is_due(messages_.size())) forget();
    const auto [entry, is_new] = messages_.try_emplace(id);
    if (is_new && is_known(id)) forgetting.note_surprise();
    return entry->second;
  }
  bool is_settled(const Id& id, const Message& m) const {
    if (m.delivered.empty() || (!m.broadcast && !is_liar(id.first))) return false;
    for (std::uint32_t p = 0; p < senders_.size(); ++p)
      if (const ProcessId q{p}; !m.delivered.contains(q) && !is_liar(q) && !forgetting.is_gone(q)) return false;
    return true;
  }
  /// Keeps the messages after a label that a liar has left out, because that label may still come.
  void forget() {
    const std::size_t before = messages_.size();
    for (std::uint32_t p = 0; p < senders_.size(); ++p)
      while (messages_.contains({ProcessId{p}, senders_[p].known + 1})) ++senders_[p].known;
    std::erase_if(messages_, [&](const auto& entry) {
      const auto& [id, m] = entry;
      if (!is_known(id) || !is_settled(id, m)) return false;
      if (m.broadcast) senders_[index(id.first)].forgotten.add(m.broadcast->at);
      forgotten_deliveries_.add(m.last);
      return true;
    });
    forgetting.note_kept(before, messages_.size());
  }

  void deliver(const Observation& o, const Id& id, const Payload& message) {
    ++deliveries_;
    Message& m = message_with(id);
    const Event now{o.process, message, o.at, o.record};
    if (const auto before = m.delivered.find(o.process); before != m.delivered.end())
      return tally_.broken("ATMOST1", o.record, [&] {
        return Violation{
            "delivered-twice",
            "{} delivered {} of {} at {}, and had delivered {} at {}",
            {now.process, show(message), id.first, now.at, show(before->second.message), before->second.at}};
      });
    if (!is_liar(id.first) && (!m.broadcast || m.broadcast->message != message))
      tally_.broken("NOCREATE", o.record, [&] {
        return Violation{"delivered-but-not-broadcast",
                         "{} delivered {} of {} at {}, which {} had not broadcast",
                         {now.process, show(message), id.first, now.at, id.first}};
      });
    if (!m.delivered.empty()) compare(id.first, m.delivered.begin()->second, now);
    m.delivered.emplace(o.process, now);
    m.last = o.at;
  }
  void compare(ProcessId sender, const Event& first, const Event& now) {
    ++compared_;
    if (first.message == now.message) return;
    tally_.broken("CONSIST", now.record, [&] {
      return Violation{"different-messages",
                       "{} delivered {} of {} at {}, but {} had delivered {} at {}",
                       {now.process, show(now.message), sender, now.at, first.process, show(first.message), first.at}};
    });
  }
  /// A delivery by a correct process, or by any process if there is none.
  static const Event& find_correct(const RunFacts& run, const Message& m) {
    for (const auto& [p, event] : m.delivered)
      if (is_correct(run, p)) return event;
    return m.delivered.begin()->second;
  }

  std::vector<Sender> senders_;  // by process
  std::map<Id, Message> messages_;
  ForgottenGoals forgotten_deliveries_;  // by the time of the last delivery
  std::uint64_t deliveries_ = 0, compared_ = 0;
  Tally tally_;
};

}  // namespace

void byzantine_broadcast_checkers() {
  know_checkers_of<ByzantineBroadcastChecker, ByzantineConsistentBroadcast, ByzantineReliableBroadcast,
                   ByzantineConsistentChannel, ByzantineReliableChannel>();
}

}  // namespace faultline
