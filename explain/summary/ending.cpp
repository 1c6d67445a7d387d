#include "explain/summary/ending.hpp"

#include "run/trace/text.hpp"

namespace faultline::explain {
namespace {

std::string_view ending(EndReason reason) {
  switch (reason) {
    case EndReason::Until:
      return "at its time limit";
    case EndReason::Quiescent:
      return "when no events were left";
    case EndReason::Failed:
      return "because a handler failed";
    case EndReason::Interrupted:
      return "because it was interrupted";
    case EndReason::Limit:
      return "at its event limit";
  }
  return "";
}

}  // namespace

std::string how_run_ended(const RunResult& result) {
  const auto& early = result.facts.early_finish;
  if (!early) return std::string(ending(result.ended));
  return std::string(early->is_complete ? "after recovery and the final reads" : ending(result.ended)) +
         "; the final-read phase began at " + time_text(early->at);
}

}  // namespace faultline::explain
