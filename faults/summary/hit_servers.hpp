// hit_servers.hpp: did the random faults of a campaign with machines meet servers that ran? If not, it proves nothing.
#pragma once
#include "check/judge/judged_run.hpp"

namespace faultline {

struct ServersInRun {
  bool were_hit = false;                ///< a random fault began while a server ran
  bool end_at_once = false;             ///< each server ended by itself within a tenth of "until" after it had started
  std::map<std::string, bool> roles{};  ///< whether a machine took the role
};

/// The first `own_faults` lines of the plan are not random. The run needs JudgedRunOptions::plan.
ServersInRun servers_in_run(const JudgedRun&, const Scenario&, std::size_t own_faults);

/// Why a campaign without a failure has no verdict, or "". Faults aim at the times at which servers work, so they also
/// hit one that only prints its usage. That is why the first run, which has no random faults, counts too.
std::string why_servers_were_missed(const ServersInRun& first, bool was_any_hit);

}  // namespace faultline
