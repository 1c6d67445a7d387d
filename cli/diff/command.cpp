// faultline diff: finds the first event in which two traces differ.
#include "explain/export/diff.hpp"

#include "cli/command_line/command.hpp"
#include "run/console/problems.hpp"
#include "run/single/stored_run.hpp"
#include "run/trace/live_names.hpp"

namespace faultline::cli {
namespace {

/// Completes both runs or none, because a replay has events that recordings do not have.
void complete_both(StoredRun& a, StoredRun& b) {
  StoredRun whole_a = completed_by_replay(a), whole_b = completed_by_replay(b);
  const bool is_a_whole = !whole_a.trace.missing, is_b_whole = !whole_b.trace.missing;
  if (!is_a_whole || is_b_whole) a = std::move(whole_a);
  if (!is_b_whole || is_a_whole) b = std::move(whole_b);
}

class Diff final : public Command {
  CommandHelp help() const override {
    return {.name = "diff",
            .topic = Topic::Explain,
            .summary = "Finds the first event in which two traces differ",
            .details =
                "Traces can be compared even if their protocol has changed or is unknown. A directory of recordings is "
                "replayed to obtain all its events. If it cannot be replayed exactly, the command states why and "
                "compares only messages and faults.",
            .examples =
                "  faultline diff a.trace b.trace\n"
                "  faultline diff a.trace b.trace --context 20\n",
            .exit_codes =
                "  0  the traces contain the same events\n"
                "  1  the traces differ\n"
                "  2  a trace is corrupt or missing, or only one of the runs is complete\n"};
  }

  void declare(Options& options) override {
    options.argument(Argument::file("A"), a_, "A trace from `faultline run --trace`, or a directory of recordings");
    options.argument(Argument::file("B"), b_, "The trace or directory to compare with A");
    options.option("--context", Argument::number(0, 1000), context_,
                   "Number of events to show before the first difference. Default: 5");
    options.flag("--records-only", records_only_, "Do not replay recordings; compare only their messages and faults");
  }

  int run(Console& console) override {
    require(!b_.empty(), "diff needs two traces");
    StoredRun first = read_stored_run(a_), second = read_stored_run(b_);
    if (!records_only_) complete_both(first, second);
    for (const StoredRun* run : {&first, &second}) {
      if (run->trace.problem) complain(*run->trace.problem, console);
      if (run->trace.problem && run->trace.records.empty()) return bad_input;
      if (const auto note = note_on_missing_events(*run)) complain(*note, console);
    }
    const Trace &a = first.trace, &b = second.trace;
    if (a.missing.has_value() != b.missing.has_value()) {
      complain((a.missing ? b_ : a_) + " has all events of its run, and " + (a.missing ? a_ : b_) +
                   " has only messages and faults: compare two traces, or two directories of recordings",
               console);
      return bad_input;
    }
    const LiveNames live;
    const explain::TraceDiff difference = explain::compare(a, b, live);
    explain::print(difference, a, b, live, console.out, context_);
    if (!difference.whole) return bad_input;
    return difference.same_records() ? as_expected : not_expected;
  }

  std::string a_, b_;
  unsigned context_ = 5;
  bool records_only_ = false;
};

}  // namespace

std::unique_ptr<Command> diff_command() { return std::make_unique<Diff>(); }

}  // namespace faultline::cli
