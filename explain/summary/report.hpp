// report.hpp: a run as a person wants to read it, and as a program does.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include "run/console/console.hpp"
#include "run/console/measured_text.hpp"
#include "run/single/run_scenario.hpp"
#include "run/single/verify.hpp"

namespace faultline::explain {

/// What a scenario is called: its name, or else its file.
std::string title_text(const Loaded&);
/// "5 processes of LogStateMachine, 20 clients"
std::string processes_text(const Scenario&);
/// The same for a scenario that names an algorithm.
std::string protocol_summary(const Scenario&);
/// "25 processes" or "3 machines"; for a program for Maelstrom "3 nodes, 6 clients".
std::string count_of_processes_text(const Scenario&);
/// What is about to be run, in a line.
void print_header(const Loaded&, std::uint64_t seed, const Console&);
/// How clients were answered, who led when, and the limits of the scenario.
void print_summary(const RunResult&, const Console&);
/// The summary, properties, faults, messages, time and digest.
void print_details(const Loaded&, const RunResult&, const Console&);
/// The verdict in a line, and what was expected instead.
void print_verdict(const Loaded&, const RunResult&, const Console&);
/// Prints what each fault did, with a warning if it did nothing.
void print_faults(const RunResult&, const Console&);

/// All of that as one JSON object.
nlohmann::ordered_json report_json(const Loaded&, const RunResult&);

std::string divergence_json(const Loaded&, std::uint64_t seed, const Divergence&);

Style style_of(Verdict);
}  // namespace faultline::explain
