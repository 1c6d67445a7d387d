#include "check/excuses.hpp"

#include <utility>

namespace faultline {
namespace {

thread_local std::optional<std::uint64_t> position_being_judged;

/// Null if the violation stands. A gap comes first, because a campaign must not end well after it.
const RunExcuse* excuse_for(const Finding& f, std::span<const RunExcuse> excuses) {
  for (const RunExcuse::Cause cause : {RunExcuse::Cause::Gap, RunExcuse::Cause::Disk})
    for (const RunExcuse& excuse : excuses)
      if (excuse.cause == cause && (!f.certain_at || excuse.record <= *f.certain_at)) return &excuse;
  return nullptr;
}

}  // namespace

JudgedPosition::JudgedPosition(std::optional<std::uint64_t> record)
    : outer_(std::exchange(position_being_judged, record)) {}

JudgedPosition::~JudgedPosition() { position_being_judged = outer_; }

std::optional<std::uint64_t> JudgedPosition::current() { return position_being_judged; }

void excuse_violations(std::vector<Finding>& findings, std::span<const RunExcuse> excuses) {
  for (Finding& f : findings) {
    const RunExcuse* const excuse = f.verdict == Verdict::Violated ? excuse_for(f, excuses) : nullptr;
    if (!excuse) continue;
    f.verdict = Verdict::Inconclusive;
    f.reason = excuse->cause == RunExcuse::Cause::Gap ? Reason::Gap : Reason::BrokenAssumption;
    f.is_excused = true;
    f.text += "; that proves nothing, because " + excuse->text;
  }
}

}  // namespace faultline
