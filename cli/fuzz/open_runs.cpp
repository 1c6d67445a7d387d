#include "cli/fuzz/open_runs.hpp"

#include <ostream>
#include <stdexcept>

#include "run/trace/text.hpp"

namespace faultline::cli {
namespace {

struct WordsForOpenRuns {
  const char *name, *sentence;
  bool may_hide_failure;
};

WordsForOpenRuns words_for(OpenResult::Why why) {
  switch (why) {
    case OpenResult::Why::Gap:
      return {"gap", "a property did not hold, but an unsupported feature may be the cause", true};
    case OpenResult::Why::NoProgress:
      return {"no-progress", "a machine or the service made no progress", true};
    case OpenResult::Why::BrokenAssumption:
      return {"broken-assumption", "a property did not hold after a disk fault", false};
    case OpenResult::Why::CannotStart:
      return {"cannot-start", "a command could not start, or a client adapter failed", true};
    case OpenResult::Why::NotJudged:
      return {"not-judged", "the run did not finish", true};
    case OpenResult::Why::Undecided:
      return {"undecided", "a property could not be decided", true};
    case OpenResult::Why::Idle:
      return {"idle", "no property could have been violated, or the service made no progress", false};
  }
  throw std::logic_error("no such reason");
}

void print_below_warning(const std::string& text, const Console& console) {
  for (const std::string& line : wrapped(printable(text), console.width - 2)) console.out << "  " << line << '\n';
}

/// The first run of a campaign has no random faults.
std::string advice_for_no_progress(const OpenRuns& open) {
  if (open.first > 1) return R"(the system may never recover; in case it is only slow, try a later "until")";
  return "this run has no random faults, so check the scenario with this command";
}

std::uint64_t count_failed_runs(const FuzzReport& report) {
  std::uint64_t count = report.only_known;
  for (const Bug& bug : report.bugs) count += bug.times;
  return count;
}

std::uint64_t count_ok_runs(const FuzzReport& report) {
  if (!report.missed_servers.empty()) return 0;
  std::uint64_t others = count_failed_runs(report) + report.without_memory + report.idle + report.cut;
  for (const OpenRuns& open : report.open) others += open.times;
  return report.runs - others;
}

}  // namespace

std::string word_for_open_runs(OpenResult::Why why) { return words_for(why).name; }

std::uint64_t count_runs_without_verdict(const FuzzReport& report) {
  if (!report.missed_servers.empty()) return report.runs - report.without_memory;
  std::uint64_t count = 0;
  for (const OpenRuns& open : report.open) count += words_for(open.result.why).may_hide_failure ? open.times : 0;
  return count;
}

std::string verdicts_of_runs(const FuzzReport& report) {
  const std::uint64_t ok = count_ok_runs(report);
  const std::uint64_t failed = count_failed_runs(report);
  const std::uint64_t open = report.without_memory + count_runs_without_verdict(report);
  const std::uint64_t rest = report.runs - ok - failed - open;
  return counted(ok, "run") + " ok, " + grouped(failed) + " failed, " + grouped(open) + " without a verdict" +
         (rest > 0 ? ", " + grouped(rest) + " with an untolerated disk fault or nothing to check" : "");
}

void warn_of_open_first_run(const FuzzReport& report, const Console& console) {
  for (const OpenRuns& open : report.open) {
    if (open.first != 1 || !words_for(open.result.why).may_hide_failure) continue;
    console.out << console.paint(Style::Doubt, "warning: ")
                << "even the first run, without random faults, is inconclusive; Ctrl-C ends the campaign\n";
    print_below_warning(open.result.text, console);
  }
}

void print_open_runs(const FinishedCampaign& campaign, const Console& console) {
  constexpr std::size_t most_gaps = 8;
  const FuzzReport& report = campaign.report;
  const std::string warning = console.paint(Style::Doubt, "warning: ");
  for (std::size_t i = 0; i < report.open.size(); ++i) {
    const OpenRuns& open = report.open[i];
    console.out << warning << "in " << counted(open.times, "run") << ' ' << words_for(open.result.why).sentence << '\n';
    print_below_warning("run " + grouped(open.first) + ": " + open.result.text, console);
    if (open.result.why == OpenResult::Why::NoProgress) print_below_warning(advice_for_no_progress(open), console);
    const std::string& file = campaign.files_of_open_runs.at(i);
    if (!file.empty()) console.out << "  " << console.command_for(file) << '\n';
  }
  if (!report.missed_servers.empty()) {
    console.out << console.paint(Style::Doubt, "inconclusive: ") << "this campaign has not tested what it should\n";
    print_below_warning(report.missed_servers, console);
  }
  if (!report.gaps.empty())
    console.out << warning << "programs used unsupported features, so they may behave differently on Linux\n";
  std::size_t printed = 0;
  for (const auto& [gap, runs] : report.gaps)
    if (printed++ < most_gaps) print_below_warning(gap + " (" + counted(runs, "run") + ")", console);
  if (printed > most_gaps) print_below_warning(grouped(printed - most_gaps) + " more (--json lists all)", console);
}

void add_open_runs(const FinishedCampaign& campaign, nlohmann::ordered_json& all) {
  if (campaign.system().uses_host_processes) all["ok"] = count_ok_runs(campaign.report);
  if (!campaign.report.missed_servers.empty()) all["missed_servers"] = campaign.report.missed_servers;
  for (const auto& [role, runs] : campaign.report.roles) all["roles"][role]["runs"] = runs;
  for (const auto& [gap, runs] : campaign.report.gaps) all["gaps"].push_back({{"text", gap}, {"runs", runs}});
  for (std::size_t i = 0; i < campaign.report.open.size(); ++i) {
    const OpenRuns& open = campaign.report.open[i];
    all["inconclusive"].push_back({{"reason", word_for_open_runs(open.result.why)},
                                   {"text", open.result.text},
                                   {"first_run", open.first},
                                   {"runs", open.times},
                                   {"file", campaign.files_of_open_runs.at(i)}});
  }
}

}  // namespace faultline::cli
