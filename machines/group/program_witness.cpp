#include "machines/group/program_witness.hpp"

#include <algorithm>
#include <utility>

#include "check/history/run_rules.hpp"
#include "check/history/workloads/workloads.hpp"
#include "machines/group/recovery_log.hpp"

namespace faultline {
namespace {

bool have_all_streams_succeeded(const HistoryOfRun& all, const history::Model& model, Time since) {
  const RecoveryLog clients(all, model, {.calm = since, .end = Time::max()});
  std::map<StreamId, bool> is_served{{whole_service, false}};
  std::set<StreamId> used_keys;
  for (const ClientAttempt& attempt : clients.log.operations()) {
    if (all.command_ends[clients.origins[attempt.number]] < Time::max()) continue;
    const bool is_recent = attempt.invoked >= since;
    const bool is_in_flight = is_recent && attempt.outcome == ClientAttempt::Outcome::Pending;
    attempt.each_stream([&](StreamId stream) {
      const bool is_new_key = std::ranges::contains(attempt.more_parts, stream) && used_keys.insert(stream).second;
      if (is_new_key) return;  // the program may never return to it
      if (is_in_flight) is_served.try_emplace(stream, false);
      else is_served[stream] = is_recent && attempt.has_succeeded();
    });
  }
  return std::ranges::all_of(is_served, [](const auto& stream) { return stream.second; });
}

}  // namespace

void ProgramWitness::add(const HistoryReport::Line& line, Time at) { events_.add(machine, line, at, lines_++); }

bool ProgramWitness::was_served(const Scenario& scenario, Time since) {
  constexpr std::uint64_t growth_divisor = 4;  // each evaluation reads the whole history, so they become rarer
  if (std::exchange(since_, since) != since) first_lines_ = lines_;
  else if (lines_ < next_lines_) return was_served_;
  next_lines_ = lines_ + 1 + (lines_ - first_lines_) / growth_divisor;
  const HistoryRules rules = history::rules_of_run(scenario);
  const auto model = history::file_model(rules.model);
  if (!model) return false;
  const auto read = events_.read(*model, rules.initial);
  const auto* all = std::get_if<HistoryOfRun>(&read);
  was_served_ = all != nullptr && have_all_streams_succeeded(*all, *model, since);
  return was_served_;
}

}  // namespace faultline
