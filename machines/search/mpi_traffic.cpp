// Samples the messages of an MPI job, at which later runs aim.
#include <set>

#include "machines/search/mpi_job.hpp"
#include "sim/process/type_names.hpp"

namespace faultline {
namespace {

/// At most `most` elements, evenly spaced, with the first and the last.
template <class T> std::vector<T> evenly_sampled(const std::vector<T>& all, std::size_t most) {
  if (all.size() <= most) return all;
  std::vector<T> some;
  some.reserve(most);
  for (std::size_t i = 0; i < most; ++i) some.push_back(all[i * (all.size() - 1) / (most - 1)]);
  return some;
}

class JobTrafficWatch final : public Sink {
 public:
  void add(const Record& r) override {
    if (r.kind == Kind::Note || r.kind == Kind::Send) end_ = r.at;
    if (r.kind != Kind::Send) return;
    const bool is_send = std::ranges::contains(point_to_point_, r.type);
    Link& link = links_[{r.process, r.peer}];
    if (is_send) senders_[r.peer].insert(r.process);
    ++link.messages;
    link.sends += is_send ? 1 : 0;
    link.by_type[r.type].push_back({r.process, r.peer, r.at, link.messages, is_send ? link.sends : 0});
  }

  /// Each link and type gets the same share, so that a busy one does not crowd out the others.
  MachineActivity sample() {
    constexpr std::size_t most_per_type = 12, most_in_recipe = 400;
    std::vector<RankMessage> messages;
    for (const auto& [_, link] : links_)
      for (const auto& [type, all] : link.by_type)
        for (RankMessage message : evenly_sampled(all, most_per_type)) {
          message.may_race = message.nth_send > 0 && senders_[message.to].size() > 1;
          messages.push_back(message);
        }
    return {.messages = evenly_sampled(messages, most_in_recipe), .job_end = end_};
  }

 private:
  struct Link {
    std::uint64_t messages = 0, sends = 0;
    std::map<std::uint32_t, std::vector<RankMessage>> by_type;
  };

  const std::vector<std::uint32_t> point_to_point_ = types_named("Mpi::Message");
  std::map<std::pair<ProcessId, ProcessId>, Link> links_;
  std::map<ProcessId, std::set<ProcessId>> senders_;  // by receiver
  Time end_{};
};

}  // namespace

ObservedRun observe_job_run(const FuzzTarget&, const PlannedRun& planned, const Scenario& scenario,
                            TrialOptions options) {
  JobTrafficWatch watch;
  if (!planned.recipe.activity) options.sink = &watch;
  Trial trial = try_scenario(scenario, options);
  trial.servers.were_hit = true;  // a job is meant to exit, so the campaign has nothing to warn about
  return {std::move(trial), {.activity = watch.sample()}};
}

}  // namespace faultline
