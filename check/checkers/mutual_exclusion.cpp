// The checker of MutualExclusion: ME-EXCL and ME-NOSTARVE. An entry exercises ME-EXCL only if another process has made
// a request before it.
#include "check/shared/client_requests.hpp"
#include "protocols/coordination/ports.hpp"

namespace faultline {
namespace {

class MutualExclusionChecker final : public ForgetfulChecker {
 public:
  explicit MutualExclusionChecker(std::uint32_t processes) : requests_(processes) {}

  void see(const Observation& o) override {
    if (o.as<MutualExclusion::Enter>()) {
      requests_.ask(o, {}, forgetting);
      requesters_.insert(o.process);
    } else if (o.as<MutualExclusion::Entered>()) {
      see_entry(o);
    } else if (o.as<MutualExclusion::Left>() && inside_.erase(o.process) > 0) {
      requests_.answer(o.process);
    }
  }
  void crash(ProcessId p, Time at) override {
    ForgetfulChecker::crash(p, at);
    requests_.crash(p);
    inside_.erase(p);
  }
  Tally finish(const RunFacts& run) override {
    Goals goals(tally_, run, "ME-NOSTARVE");
    requests_.add_to(goals, run, [&](const auto& request) {
      const std::vector<Detail> values{request.process, request.at};
      if (inside_.contains(request.process)) return Violation{"never-left", "{} asked at {}, and never left", values};
      return Violation{"starved", "{} asked at {}, and never entered", values};
    });
    goals.close("no correct process asked to enter");
    return std::move(tally_);
  }

 private:
  void see_entry(const Observation& o) {
    if (requesters_.size() > 1) tally_.judged("ME-EXCL");
    for (const auto& other : inside_)
      if (other.first != o.process)
        tally_.broken("ME-EXCL", o.record, [&] {
          return Violation{"two-inside",
                           "{} entered at {}, but {} had been inside since {}",
                           {o.process, o.at, other.first, other.second}};
        });
    inside_.emplace(o.process, o.at);
  }

  ClientRequests<std::monostate> requests_;
  std::set<ProcessId> requesters_;
  std::map<ProcessId, Time> inside_;
  Tally tally_;
};

}  // namespace

void mutual_exclusion_checkers() { know_checker<MutualExclusion, MutualExclusionChecker>(); }

}  // namespace faultline
