// patterns.hpp: the patterns for stacks of modules, by file. faults/plan/plan.hpp explains the design.
#pragma once
#include "faults/plan/aimed_plan.hpp"
#include "faults/plan/swarm_plan.hpp"

namespace faultline::patterns {

// aftermath.cpp
void add_aftermath(AimedPlan&);
// buggify.cpp
void add_buggify(Plan&, Time from, Duration span);
// churn.cpp
void add_churn(Plan&, Time from, Duration span);
// corruptions.cpp
bool may_corrupt_state(const SwarmPlan&);
void add_corruptions(SwarmPlan&);
// crash_chain.cpp
void add_timed_crash_chain(SwarmPlan&, const Nodes& chain);
void add_crash_chain(AimedPlan&);
// crashes.cpp
void add_crashes(SwarmPlan&);
void add_later_crash(AimedPlan&);
void crash_at_step(AimedPlan&, std::optional<FaultTrigger>);
void crash_senders(AimedPlan&);
// episodes.cpp
void add_episodes(AimedPlan&);
// leader_faults.cpp
void attack_leaders(SwarmPlan&);
void add_leader_faults(AimedPlan&);
// replays.cpp
void add_at(AimedPlan&, Fault, Time, const std::optional<FaultTrigger>&);
void add_old_messages(AimedPlan&, Time);
// requests.cpp
void add_requests(AimedPlan&);
void add_probes(AimedPlan&);
void add_write_and_reads(AimedPlan&, ProcessId writer, Time, Duration apart);
// restarts.cpp
void add_timed_restarts(SwarmPlan&);
void add_restarts_between(AimedPlan&, Time from, Time to);
// single_faults.cpp
void add_step_faults(AimedPlan&);
void add_event_faults(AimedPlan&);
void add_recurring_fault(AimedPlan&);
void add_timed_faults(AimedPlan&);
void add_timed_fault(AimedPlan&, Time);
std::optional<Fault> draw_fault_at(AimedPlan&, const FaultTrigger&);
// storms.cpp
void add_storm(AimedPlan&);
bool has_own_requests(const AimedPlan&);  ///< whether storms replace the workload
// stragglers.cpp
void add_stragglers(AimedPlan&);

// ../generator_faults.cpp
void add_everything(SwarmPlan&);  ///< a network, a workload and faults
void add_random_faults(SwarmPlan&);
void mutate(SwarmPlan&, Key);
// ../generator_leaders.cpp
void request_leader_changes(SwarmPlan&);
void change_leaders(SwarmPlan&);
void request_log_commands(SwarmPlan&);
// ../generator_liars.cpp
void choose_liars(SwarmPlan&, std::uint32_t count);
void add_lies(SwarmPlan&);
// ../generator_setting.cpp
SwarmPlan plan_new_scenario(Scenario& empty, const Algorithm&, std::uint64_t seed, const GenerateOptions&);
SwarmPlan plan_given_scenario(Scenario&, std::uint64_t seed, const GenerateOptions&);
void choose_network(SwarmPlan&);
// ../generator_workload.cpp
void add_workload(SwarmPlan&);
/// Call it after the faults, which would otherwise aim at these requests.
void add_late_requests(SwarmPlan&);

}  // namespace faultline::patterns
