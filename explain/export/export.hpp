// export.hpp: writes a trace in the formats of other programs.
#pragma once
#include <iosfwd>

#include "sim/trace/trace_file.hpp"

namespace faultline::explain {

// Each function also accepts a damaged trace, and writes the part before the damage. The caller checks `out` for
// errors. `live` has the protocols of this build, which are needed to decode messages.

/// A JSON object on each line: first the run ({"format":...}), then each record, and at last the end
/// ({"digest":...}). Times are whole nanoseconds in "at" and readable in "time".
void export_jsonl(const Trace& trace, const Names& live, std::ostream& out);

/// The records of export_jsonl() alone, as a table: each has "process", "peer" and "cause", with -1 for none. A record
/// about a message or a timer has the "type" and the "module" of its Send or SetTimer.
void export_events(const Trace& trace, const Names& live, std::ostream& out);

/// For ShiViz (bestchai.bitbucket.io/shiviz): the parser's regular expression on the first line, an empty
/// second line, then host, vector clock and event of each record. Clocks follow from the causes. What
/// happens in no process has hosts of its own: "network" for lost and duplicated messages, "plan" for
/// faults, "run" for the end. Time and memory grow with records times processes: for small runs.
void export_shiviz(const Trace& trace, const Names& live, std::ostream& out);

/// For ui.perfetto.dev and chrome://tracing, in their JSON: a track for each process, an arrow for each
/// message that arrived, a bar while a process is down or paused or a fault lasts.
void export_perfetto(const Trace& trace, const Names& live, std::ostream& out);

/// A sequence diagram for mermaid, which draws in the order of arrival. At most `most` arrows and notes,
/// because a larger diagram is not readable; a note at the end counts what was left out.
void export_mermaid(const Trace& trace, const Names& live, std::ostream& out, std::size_t most = 200);

/// A module in TLA+ that says what happened in the run, for the specification of the algorithm in specs/. Returns a
/// sentence and writes nothing if there is none, or if the run uses something that it does not model.
std::optional<std::string> export_tla(const Trace& trace, const Names& live, std::ostream& out);

/// A JSON array of the faults, with the processes that each one affected. If the trace is cut short, it has those until
/// then.
std::string resolved_plan(const Trace& trace);

/// The scenario that repeats this run: its text with the seed that was used, and with processes instead of targets
/// such as `leader`. Returns a sentence if the trace has no scenario.
std::optional<std::string> export_scenario(const Trace& trace, std::ostream& out);

}  // namespace faultline::explain
