// history_report.hpp: what `history check` says about a history, for people and as JSON.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "check/history/isolation/transactions.hpp"
#include "check/history/linearizability/linearizable.hpp"
#include "check/history/read/read_history.hpp"
#include "check/history/workloads/workloads.hpp"

namespace faultline::cli {

// What follows the verdict: the rest of its line, and perhaps more lines.
std::string history_text(const history::History&, const history::Model&, const history::Linearizability&);
std::string history_text(const history::Isolated&, history::Isolation promised);
std::string history_text(const history::WorkloadVerdict&);
/// A line for each reason to skip, and for each note.
std::string history_text(const history::Remarks&);

nlohmann::ordered_json history_json(const std::string& file, const history::History&, const history::Linearizability&);
nlohmann::ordered_json history_json(const std::string& file, const history::Isolated&);
nlohmann::ordered_json history_json(const std::string& file, const history::History&, const history::WorkloadVerdict&);
/// The members that every verdict has beside its own.
nlohmann::ordered_json history_json(const history::Remarks&);

}  // namespace faultline::cli
