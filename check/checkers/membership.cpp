// The checkers of group membership (group_views.hpp) and of terminating reliable broadcast: TRB-VALID, CTERM, CINT and
// CUAGR.
#include "check/goals.hpp"
#include "check/shared/group_views.hpp"
#include "protocols/membership/ports.hpp"

namespace faultline {
namespace {

class GroupMembershipChecker final : public Checker {
 public:
  explicit GroupMembershipChecker(std::uint32_t processes) : views_(processes) {}
  void see(const Observation& o) override {
    if (auto* e = o.as<GroupMembership::View>()) views_.install(o, *e);
  }
  void crash(ProcessId p, Time at) override { views_.crash(p, at); }
  Tally finish(const RunFacts& run) override {
    Tally tally;
    views_.finish(tally, run);
    return tally;
  }

 private:
  GroupViews views_;
};

class TerminatingBroadcastChecker final : public Checker {
  using Port = TerminatingReliableBroadcast;
  struct Delivery {
    ProcessId process;
    Payload message;
    Time at;
    std::uint64_t record;
  };

 public:
  explicit TerminatingBroadcastChecker(std::uint32_t processes) : asked_(processes), has_delivered_(processes) {}

  void see(const Observation& o) override {
    if (auto* e = o.as<Port::Broadcast>()) broadcast(o, *e);
    else if (auto* e = o.as<Port::Deliver>()) deliver({o.process, e->message, o.at, o.record});
  }
  Tally finish(const RunFacts& run) override {
    for (const Delivery& d : deliveries_)
      if (d.message.empty() && sender_ && is_correct(run, *sender_))
        tally_.broken("TRB-VALID", d.record, [&] {
          return Violation{
              "given-up", "{} gave up the message of {} at {}, which never crashed", {d.process, *sender_, d.at}};
        });
    judge_termination(run);
    return std::move(tally_);
  }

 private:
  void broadcast(const Observation& o, const Port::Broadcast& e) {
    asked_[index(o.process)] = o.at;
    if (!sender_) sender_ = e.sender;
    if (o.process == e.sender) message_ = e.message;
  }
  void deliver(const Delivery& d) {
    for (std::string_view check : {"TRB-VALID", "CINT", "CUAGR"}) tally_.judged(check);
    if (!d.message.empty() && d.message != message_)
      tally_.broken("TRB-VALID", d.record, [&] {
        return Violation{"delivered-but-not-broadcast",
                         "{} delivered {} at {}, which the sender had not broadcast",
                         {d.process, show(d.message), d.at}};
      });
    if (has_delivered_[index(d.process)])
      tally_.broken("CINT", d.record, [&] {
        return Violation{
            "delivered-twice", "{} delivered {} at {} after another message", {d.process, show(d.message), d.at}};
      });
    has_delivered_[index(d.process)] = true;
    deliveries_.push_back(d);
    const Delivery& first = deliveries_.front();
    if (first.message != d.message)
      tally_.broken("CUAGR", d.record, [&] {
        return Violation{"different-deliveries",
                         "{} delivered {} at {}, but {} had delivered {} at {}",
                         {d.process, show(d.message), d.at, first.process, show(first.message), first.at}};
      });
  }
  /// All correct processes must deliver, if all of them take part.
  void judge_termination(const RunFacts& run) {
    Time since{};
    std::optional<ProcessId> idle;
    for (std::uint32_t p = 0; p < run.processes; ++p) {
      if (!is_correct(run, ProcessId{p})) continue;
      if (asked_[p]) since = std::max(since, *asked_[p]);
      else if (!idle) idle = ProcessId{p};
    }
    Goals goals(tally_, run, "CTERM");
    for (std::uint32_t p = 0; p < run.processes; ++p) {
      if (!is_correct(run, ProcessId{p})) continue;
      const auto missed = [&] { return Violation{"never-delivered", "{} delivered nothing", {ProcessId{p}}}; };
      if (has_delivered_[p] || !idle) goals.add(since, has_delivered_[p], {}, missed);
      else
        tally_.open("CTERM", sender_ ? Reason::Blocked : Reason::NotExercised,
                    [&] { return missed().sentence() + ", and " + name(*idle) + " did not take part"; });
    }
    goals.close("no process is correct");
  }

  std::vector<std::optional<Time>> asked_;  // by process: the time of its request
  std::vector<bool> has_delivered_;
  std::optional<ProcessId> sender_;
  Payload message_;  // of the sender
  std::vector<Delivery> deliveries_;
  Tally tally_;
};

}  // namespace

void membership_checkers() {
  know_checker<GroupMembership, GroupMembershipChecker>();
  know_checker<TerminatingReliableBroadcast, TerminatingBroadcastChecker>();
}

}  // namespace faultline
