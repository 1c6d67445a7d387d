// Pairs the requests and responses that a RunLog observes.
#include "explain/timeline/outline_limits.hpp"
#include "explain/timeline/run_log.hpp"

namespace faultline::explain {

void RunLog::observe_call(const CallEvent& call) {
  const std::size_t event = events.empty() ? 0 : event_of(call.record);
  if (!call.is_response) {
    if (scope == Scope::Outline && calls.size() == most_texts_in_outline) return;
    open_calls_[{call.caller, call.id}] = calls.size();
    calls.push_back({call.caller, call.callee, std::string(call.request), std::string(call.pattern), call.at, event});
  } else if (const auto open = open_calls_.extract({call.caller, call.id})) {
    Call& completed = calls[open.mapped()];
    completed.returned = call.at;
    completed.event_of_response = event;
    completed.response = call.response;
    completed.is_error = call.is_error;
  }
}

void RunLog::observe_stack(const StackEvent& stack) {
  constexpr std::size_t most_stalls = 2'000;  // each takes about a millisecond
  if (stack.signal == 0 && stacks.size() >= most_stalls) return;
  stacks.push_back({events.size(), stack.at, stack.process, stack.program, stack.signal, stack.unwind()});
}

}  // namespace faultline::explain
