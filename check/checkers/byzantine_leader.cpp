// The checker of Byzantine leader detectors. It judges BLD-SUCC, BLD-PUTSCH and BLD-AGR.
//
// A process may lead many times. So the checker counts rounds: the n-th Trust of each process begins its round n.
#include "check/goals.hpp"
#include "protocols/byzantine/consensus_ports.hpp"
#include "protocols/byzantine/quorum.hpp"

namespace faultline {
namespace {

class ByzantineLeaderChecker final : public Checker {
 public:
  explicit ByzantineLeaderChecker(std::uint32_t processes) : leaders_(processes) {}

  void see(const Observation& o) override {
    const auto& own = leaders_[index(o.process)];
    if (auto* e = o.as<ByzantineLeaderDetector::Trust>()) trust(o, e->leader);
    else if (auto* e = o.as<ByzantineLeaderDetector::Complain>(); e && !own.empty() && own.back() == e->leader)
      rounds_[own.size() - 1].complaints.try_emplace(o.process, o.at);
  }
  void restart(ProcessId p, Time) override { leaders_[index(p)].clear(); }

  Tally finish(const RunFacts& run) override {
    Goals succession(tally_, run, "BLD-SUCC"), agreement(tally_, run, "BLD-AGR");
    for (std::size_t r = 0; r < rounds_.size(); ++r) {
      const Round& round = rounds_[r];
      const auto deposed = time_of_enough_complaints(run, round);
      for (std::uint32_t p = 0; p < run.processes; ++p) {
        if (!is_correct(run, ProcessId{p})) continue;
        const auto& own = leaders_[p];
        const std::vector<Detail> values{ProcessId{p}, round.leader, r + 1};
        agreement.add(round.begun, own.size() > r && own[r] == round.leader, round.record,
                      [&] { return Violation{"other-leader", "{} never trusted {} in round {}", values}; });
        if (deposed)
          succession.add(*deposed, own.size() > r + 1, round.record, [&] {
            return Violation{"leader-kept", "{} never replaced {}, the leader of round {}", values};
          });
      }
    }
    succession.close("too few correct processes complained about a leader");
    agreement.close("no correct process trusted a leader");
    return std::move(tally_);
  }

 private:
  struct Round {
    ProcessId leader;
    Time begun;
    std::uint64_t record;
    std::map<ProcessId, Time> complaints{};
  };

  void trust(const Observation& o, ProcessId leader) {
    auto& own = leaders_[index(o.process)];
    if (!own.empty()) tally_.judged("BLD-PUTSCH");
    if (!own.empty() && rounds_[own.size() - 1].complaints.empty())
      tally_.broken("BLD-PUTSCH", o.record, [&] {
        return Violation{"replaced-without-complaint",
                         "{} replaced its leader, {}, at {}, although no honest process had complained",
                         {o.process, own.back(), o.at}};
      });
    own.push_back(leader);
    if (own.size() > rounds_.size()) rounds_.push_back({leader, o.at, o.record});
  }
  /// Returns the time at which more than f correct processes had complained, if there is one.
  static std::optional<Time> time_of_enough_complaints(const RunFacts& run, const Round& round) {
    std::vector<Time> times;
    for (const auto& [p, at] : round.complaints)
      if (is_correct(run, p)) times.push_back(at);
    std::ranges::sort(times);
    const std::size_t f = byzantine::liars(run.processes);
    return times.size() > f ? std::optional(times[f]) : std::nullopt;
  }

  std::vector<std::vector<ProcessId>> leaders_;  // by process: all leaders that it has trusted
  std::vector<Round> rounds_;
  Tally tally_;
};

}  // namespace

void byzantine_leader_checkers() { know_checker<ByzantineLeaderDetector, ByzantineLeaderChecker>(); }

}  // namespace faultline
