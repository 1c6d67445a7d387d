// crash_guard.hpp: lets a command report a handler that crashes, as it reports one that throws.
//
// The work first runs as usual, with a Standby. After a crash the copy does the work again, and from then on it
// rehearses each run (faults/workers/rehearsal.hpp). So only a program that crashes pays for rehearsals.
#pragma once
#include <functional>

#include "run/console/console.hpp"
#include "run/single/run_scenario.hpp"

namespace faultline {

/// Does the work, and returns its ExitCode. After a crash it does the work again, with `is_again` set. The work makes
/// its runs with run_guarded() or rehearsed(), in one thread if is_rehearsing(). `at_once` rehearses from the
/// beginning, which also finds a handler that does not end. A crash that no run shows, or a CheckerError, is printed
/// and put in `trouble`.
int guarded(const Console&, bool at_once, const std::function<int(bool is_again)>& work, std::string& trouble);
/// The same for work that reports its results itself. Prints nothing, and returns the trouble if there was some.
std::optional<std::string> guarded(const std::function<void()>& work);
bool is_rehearsing();

/// Does the work. If is_rehearsing(), a fork does it first, and a handler that crashes there throws here. Returns the
/// process and the handler then. If the work writes files, the fork needs `silent_work` that calls the same handlers.
std::optional<std::string> rehearsed(const std::function<void()>& work, const std::function<void()>& silent_work = {});
/// run_scenario(), in which a handler that crashes violates FAILURE.
RunResult run_guarded(const Loaded&, const ScenarioRunOptions&);

/// Does the work. If a handler crashes, names it and returns open_question. It is for work that cannot go on then.
/// The work must use one thread if is_rehearsing().
int name_crash(Console&, const std::function<int(Console&)>& work);

/// May it be a saved CRASH, HANG or MEMORY? Such a file expects a violation, but names no property.
bool may_be_saved_crash(const Scenario&);
/// What went wrong in a handler, such as "process 0 at 5ms: ...". Returns "" if all handlers did their work.
std::string handler_failure(const RunResult&);

}  // namespace faultline
