// The checker of all broadcasts. It judges NOCREATE, NODUP, VALALL, VALSELF, AGREE, UAGREE, FIFO, CAUSAL, TO and UTO,
// if the port promises them. Of view-synchronous broadcast, it also judges VS-INCL and the views (group_views.hpp).
//
// A process may broadcast equal messages. The k-th delivery of such a message at a process belongs to its k-th
// broadcast. The happens-before relation is made from broadcasts and deliveries. Memory: four bytes for each different
// message and process. CAUSAL also needs four bytes for each message and each process that has broadcast. TO and UTO
// need 24 bytes for each delivery (delivery_orders.hpp). A long run forgets each message that all processes have
// delivered (forgetful.hpp); with TO or UTO, only as long as they have delivered in the same order.
#include <algorithm>

#include "check/forgetful.hpp"
#include "check/goals.hpp"
#include "check/shared/broadcast_table.hpp"
#include "check/shared/delivery_orders.hpp"
#include "check/shared/group_views.hpp"
#include "protocols/broadcast/ports.hpp"
#include "protocols/byzantine/variant_ports.hpp"
#include "protocols/gossip/ports.hpp"
#include "protocols/ordering/ports.hpp"

namespace faultline {
namespace {

class Broadcasts {
 public:
  using Broadcast = BroadcastTable::Broadcast;

  Broadcasts(std::uint32_t processes, std::span<const Property> properties, Forgetting& forgetting)
      : forgetting_(forgetting),
        processes_(processes),
        all_(promises(properties, "VALALL")),
        self_(promises(properties, "VALSELF")),
        agree_(promises(properties, "AGREE")),
        uniform_(promises(properties, "UAGREE")),
        fifo_(promises(properties, "FIFO")),
        causal_(promises(properties, "CAUSAL")),
        total_(promises(properties, "TO")),
        uniform_total_(promises(properties, "UTO")),
        table_(processes),
        numbers_(processes, table_.none),
        seen_(fifo_ || causal_ ? processes : 0),
        orders_(has_order() ? processes : 0, uniform_total_) {}

  Broadcast& broadcast(const Observation& o, const Payload& message) {
    if (forgetting_.is_due(table_.all().size())) forget();
    Broadcast& u = table_.add({o.process, nobody, message});
    u.message = message;
    u.at = u.last = o.at;
    u.record = o.record;
    u.origin = o.process;
    u.number = ++broadcasters_[number_of(o.process)].broadcasts;
    if (causal_) note_past(u);
    return u;
  }

  /// Call this before deliver() if `from` lies. What a liar has broadcast shows only when others deliver it.
  void deliver_from_liar(const Observation& o, ProcessId from, const Payload& message) {
    const auto item = table_.find({from, nobody, message});
    if (item != table_.none && !table_.has_all(o.process, item)) return;
    Observation broadcast = o;
    broadcast.process = from;
    this->broadcast(broadcast, message);
  }

  /// Returns the broadcast that the delivery belongs to, or null if there is none.
  Broadcast* deliver(const Observation& o, ProcessId from, const Payload& message) {
    ++deliveries_;
    const auto item = table_.find({from, nobody, message});
    if (item == table_.none) {
      report_creation(o, from, message);
      return nullptr;
    }
    if (table_.has_all(o.process, item)) {
      report_duplicate(o, from, message, table_.times_broadcast(item));
      return nullptr;
    }
    Broadcast& u = table_.deliver(o.process, item);
    u.last = o.at;
    if (fifo_ && !tally_.is_broken("FIFO")) check_fifo(o, u);
    if (causal_ && !tally_.is_broken("CAUSAL")) check_causal(o, u);
    ++u.deliveries;
    if (has_order()) orders_.add(o, position_of(u));
    else if (u.deliveries == processes_) u.message = {};  // all processes have it, so no violation can show it
    return &u;
  }

  Tally finish(const RunFacts& run) {
    tally_.judged("NOCREATE", deliveries_);
    tally_.judged("NODUP", deliveries_);
    if (fifo_) tally_.judged("FIFO", deliveries_);
    if (causal_) tally_.judged("CAUSAL", deliveries_);
    for (std::uint32_t p = 0; p < run.processes; ++p)
      if (is_correct(run, ProcessId{p})) correct_.push_back(ProcessId{p});
    if (all_) judge_validity(run);
    if (self_) judge_own(run);
    if (agree_) judge_agreement(run, "AGREE");
    if (uniform_) judge_agreement(run, "UAGREE");
    if (total_) orders_.judge(tally_, "TO", correct_, table_);
    if (uniform_total_) orders_.judge(tally_, "UTO", all_processes(), table_);
    return std::move(tally_);
  }

 private:
  struct Broadcaster {
    ProcessId process;
    std::uint32_t broadcasts = 0;
    ForgottenGoals forgotten{};  // by the time of the broadcast
  };

  bool has_order() const { return total_ || uniform_total_; }
  std::uint32_t position_of(const Broadcast& u) const { return static_cast<std::uint32_t>(&u - table_.all().data()); }
  /// Has every process delivered it, or crashed for good?
  bool is_settled(const Broadcast& u) const {
    for (std::uint32_t p = 0; p < processes_ && u.deliveries < processes_; ++p)
      if (!has(ProcessId{p}, u) && !forgetting_.is_gone(ProcessId{p})) return false;
    return true;
  }
  [[gnu::noinline]] void forget() {
    const std::size_t before = table_.all().size();
    const auto is_in_prefix = orders_.forget_common_prefix(before, forgetting_);
    table_.remove_if([&](const Broadcast& u) {
      if (has_order() ? !is_in_prefix[position_of(u)] : !is_settled(u)) return false;
      broadcasters_[number_of(u.origin)].forgotten.add(u.at);
      forgotten_deliveries_.add(u.last);
      return true;
    });
    forgetting_.note_kept(before, table_.all().size());
    const auto pasts = std::exchange(pasts_, {});
    for (Broadcast& u : table_.all()) {
      const auto past = std::span(pasts).subspan(u.past, u.past_size);
      u.past = pasts_.size();
      pasts_.insert(pasts_.end(), past.begin(), past.end());
    }
  }

  [[gnu::cold]] void report_creation(const Observation& o, ProcessId from, const Payload& message) {
    forgetting_.note_surprise();
    tally_.broken("NOCREATE", o.record, [&] {
      return Violation{"delivered-but-not-broadcast",
                       "{} delivered {} of {} at {}, which {} had not broadcast",
                       {o.process, show(message), from, o.at, from}};
    });
  }
  [[gnu::cold]] void report_duplicate(const Observation& o, ProcessId from, const Payload& message,
                                      std::uint32_t count) {
    forgetting_.note_surprise();
    tally_.broken("NODUP", o.record, [&] {
      return Violation{"delivered-too-often",
                       "{} delivered {} of {} at {} once more than it was broadcast ({})",
                       {o.process, show(message), from, o.at, count}};
    });
  }

  std::uint32_t number_of(ProcessId origin) {
    auto& number = numbers_[index(origin)];
    if (number == table_.none) {
      number = static_cast<std::uint32_t>(broadcasters_.size());
      broadcasters_.push_back({origin});
    }
    return number;
  }
  bool has(ProcessId q, const Broadcast& u) const { return table_.has(q, u); }
  /// The number of messages that `q` has delivered, for each broadcaster. They are the first messages of the
  /// broadcaster, as long as no order was violated.
  std::vector<std::uint32_t>& seen(ProcessId q) {
    auto& seen = seen_[index(q)];
    if (seen.size() < broadcasters_.size()) seen.resize(broadcasters_.size());
    return seen;
  }

  /// The values of a violation in which a process has delivered `u`, and only the first `seen` messages of
  /// `broadcaster`.
  std::vector<Detail> out_of_order(const Observation& o, const Broadcast& u, std::uint32_t broadcaster,
                                   std::uint32_t seen) const {
    const auto found = std::ranges::find_if(table_.all(), [&](const Broadcast& other) {
      return other.origin == broadcasters_[broadcaster].process && other.number == seen + 1;
    });
    const Broadcast& earlier = found == table_.all().end() ? u : *found;  // only if forgetting went too far
    return {o.process,      show(u.message), u.origin,  o.at, show(earlier.message),
            earlier.origin, earlier.origin,  earlier.at};
  }

  void check_fifo(const Observation& o, const Broadcast& u) {
    const auto origin = number_of(u.origin);
    auto& next = seen(o.process)[origin];
    if (u.number == next + 1) return void(++next);
    tally_.broken("FIFO", o.record, [&] {
      return Violation{"delivered-out-of-order",
                       "{} delivered {} of {} at {} before {} of {}, which {} had broadcast at {}",
                       out_of_order(o, u, origin, next)};
    });
  }

  /// Remembers the past of a new broadcast: everything that its process has delivered and broadcast so far.
  void note_past(Broadcast& u) {
    const auto& seen = this->seen(u.origin);
    u.past = pasts_.size();
    u.past_size = static_cast<std::uint32_t>(seen.size());
    pasts_.insert(pasts_.end(), seen.begin(), seen.end());
    pasts_[u.past + number_of(u.origin)] = u.number - 1;
  }
  void check_causal(const Observation& o, const Broadcast& u) {
    auto& seen = this->seen(o.process);
    for (std::uint32_t b = 0; b < u.past_size; ++b) {
      if (seen[b] >= pasts_[u.past + b]) continue;
      return tally_.broken("CAUSAL", o.record, [&] {
        return Violation{
            "delivered-before-its-past",
            "{} delivered {} of {} at {} before {} of {}, which {} had broadcast at {} and which causally precedes it",
            out_of_order(o, u, b, seen[b])};
      });
    }
    ++seen[number_of(u.origin)];
  }

  static Violation missed(ProcessId q, const Broadcast& u) {
    return {"never-delivered", "{} never delivered {}, which {} broadcast at {}", {q, show(u.message), u.origin, u.at}};
  }
  void judge_validity(const RunFacts& run) {
    Goals goals(tally_, run, "VALALL");
    for (const Broadcaster& b : broadcasters_)
      if (was_always_up(run, b.process)) b.forgotten.add_to(goals, correct_.size());
    for (const Broadcast& u : table_.all()) {
      if (!was_always_up(run, u.origin)) continue;
      if (u.deliveries == processes_ && !correct_.empty()) goals.reached(u.at, correct_.size());
      else
        for (ProcessId q : correct_) goals.add(u.at, has(q, u), u.record, [&] { return missed(q, u); });
    }
    goals.close("no correct process broadcast anything");
  }
  void judge_own(const RunFacts& run) {
    Goals goals(tally_, run, "VALSELF");
    for (const Broadcaster& b : broadcasters_)
      if (was_always_up(run, b.process)) b.forgotten.add_to(goals, 1);
    for (const Broadcast& u : table_.all())
      if (was_always_up(run, u.origin))
        goals.add(u.at, has(u.origin, u), u.record, [&] {
          return Violation{"own-never-delivered",
                           "{} never delivered its own {}, broadcast at {}",
                           {u.origin, show(u.message), u.at}};
        });
    goals.close("no correct process broadcast anything");
  }
  /// A delivery is expected after the last delivery at another process, because that process may have passed the
  /// message on.
  void judge_agreement(const RunFacts& run, std::string_view check) {
    Goals goals(tally_, run, check);
    forgotten_deliveries_.add_to(goals, correct_.size());
    for (const Broadcast& u : table_.all()) {
      auto who = u.deliveries > 0 ? find_deliverer(run, u) : std::nullopt;
      if (!who || (check == "AGREE" && !is_correct(run, *who))) continue;
      for (ProcessId q : correct_)
        goals.add(u.last, has(q, u), u.record, [&] {
          return Violation{"delivered-by-some",
                           "{} never delivered {}, which {} broadcast at {} and {} delivered",
                           {q, show(u.message), u.origin, u.at, *who}};
        });
    }
    goals.close(check == "AGREE" ? "no correct process delivered anything" : "nobody delivered anything");
  }
  /// Returns a process that delivered `u`, and a correct one if possible.
  std::optional<ProcessId> find_deliverer(const RunFacts& run, const Broadcast& u) const {
    std::optional<ProcessId> found;
    for (std::uint32_t p = 0; p < processes_; ++p) {
      if (!has(ProcessId{p}, u)) continue;
      if (is_correct(run, ProcessId{p})) return ProcessId{p};
      if (!found) found = ProcessId{p};
    }
    return found;
  }

  std::vector<ProcessId> all_processes() const {
    std::vector<ProcessId> all;
    for (std::uint32_t p = 0; p < processes_; ++p) all.push_back(ProcessId{p});
    return all;
  }

  Forgetting& forgetting_;
  const std::uint32_t processes_;
  const bool all_, self_, agree_, uniform_, fifo_, causal_, total_, uniform_total_;
  BroadcastTable table_;
  std::vector<std::uint32_t> numbers_;            // by process: its number as a broadcaster
  std::vector<Broadcaster> broadcasters_;         // by number
  std::vector<std::vector<std::uint32_t>> seen_;  // [process][broadcaster]
  std::vector<std::uint32_t> pasts_;  // [broadcast][broadcaster]: how many of its broadcasts are in the past
  DeliveryOrders orders_;
  ForgottenGoals forgotten_deliveries_;  // by the time of the last delivery
  std::vector<ProcessId> correct_;
  std::uint64_t deliveries_ = 0;
  Tally tally_;
};

template <class Port> class BroadcastChecker final : public ForgetfulChecker {
 public:
  explicit BroadcastChecker(std::uint32_t processes) : broadcasts_(processes, Port::properties, forgetting) {}
  void see(const Observation& o) override {
    if (auto* e = o.as<typename Port::Broadcast>()) broadcasts_.broadcast(o, e->message);
    else if (auto* e = o.as<typename Port::Deliver>()) {
      if (is_liar(e->from)) broadcasts_.deliver_from_liar(o, e->from, e->message);
      broadcasts_.deliver(o, e->from, e->message);
    }
  }
  Tally finish(const RunFacts& run) override { return broadcasts_.finish(run); }

 private:
  Broadcasts broadcasts_;
};

/// Also judges VS-INCL. The k-th delivery of a message at a process belongs to its k-th broadcast.
template <class Port> class ViewSynchronyChecker final : public ForgetfulChecker {
 public:
  explicit ViewSynchronyChecker(std::uint32_t processes)
      : broadcasts_(processes, Port::properties, forgetting),
        views_(processes) {}
  void see(const Observation& o) override {
    if (auto* e = o.as<typename Port::Broadcast>()) {
      broadcasts_.broadcast(o, e->message).view = views_.number(o.process);
    } else if (auto* e = o.as<typename Port::Deliver>()) {
      deliver(o, e->from, e->message);
    } else if (auto* e = o.as<GroupMembership::View>()) views_.install(o, *e);
  }
  void crash(ProcessId p, Time at) override {
    ForgetfulChecker::crash(p, at);
    views_.crash(p, at);
  }
  Tally finish(const RunFacts& run) override {
    Tally tally = broadcasts_.finish(run);
    views_.finish(tally, run);
    tally.judged("VS-INCL", deliveries_);
    if (violation_) tally.broken("VS-INCL", record_, [&] { return *violation_; });
    return tally;
  }

 private:
  void deliver(const Observation& o, ProcessId from, const Payload& message) {
    ++deliveries_;
    auto* const u = broadcasts_.deliver(o, from, message);
    if (!u || violation_) return;
    const auto view = views_.number(o.process);
    if (u->deliveries == 1) u->view = std::max(u->view, view);
    if (view == u->view) return;
    record_ = o.record;
    violation_ = Violation{"delivered-in-another-view",
                           "{} delivered {} of {} at {} in view {}, expected view {}",
                           {o.process, show(message), from, o.at, view, u->view}};
  }

  Broadcasts broadcasts_;
  GroupViews views_;
  std::uint64_t deliveries_ = 0;
  std::optional<std::uint64_t> record_;
  std::optional<Violation> violation_;  // the first one
};

}  // namespace

void broadcast_checkers() {
  know_checkers_of<ViewSynchronyChecker, ViewSynchronousBroadcast, UniformViewSynchronousBroadcast>();
  know_checkers_of<BroadcastChecker, BestEffortBroadcast, ReliableBroadcast, UniformReliableBroadcast,
                   FifoReliableBroadcast, FifoUniformReliableBroadcast, CausalReliableBroadcast,
                   CausalUniformReliableBroadcast, TotalOrderBroadcast, UniformTotalOrderBroadcast,
                   LoggedBestEffortBroadcast, LoggedUniformReliableBroadcast, LoggedUniformTotalOrderBroadcast,
                   ProbabilisticBroadcast, ByzantineTotalOrderBroadcast>();
}

}  // namespace faultline
