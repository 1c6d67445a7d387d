// steps.hpp: the part of a timeline that needs decodable messages, which actors and Maelstrom nodes have.
#pragma once
#include "explain/timeline/timeline.hpp"
#include "explain/violation/notes.hpp"

namespace faultline::explain {

/// Adds the requests, indications and lies before the focus, and the causal chain of messages and timers that ends
/// there. Needs a log with RunLog::Scope::Payloads.
void add_steps(const Run&, Timeline&);

/// The responses and losses that the trace ties to a violation. `format` writes the times in their sentences.
violation::Notes notes_on(const Finding&, const Loaded&, const RunResult&, const RunLog&, std::string (*format)(Time));

}  // namespace faultline::explain
