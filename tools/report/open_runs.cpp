#include "tools/report/open_runs.hpp"

#include <ostream>
#include <stdexcept>

#include "tools/trace/text.hpp"

namespace faultline::tools {
namespace {

struct WordsForOpenRuns {
  const char *name, *sentence;
  bool may_hide_failure;
};

WordsForOpenRuns words_for(OpenResult::Why why) {
  switch (why) {
    case OpenResult::Why::Gap:
      return {"gap", "a property did not hold, but a gap of the simulation may be the cause", true};
    case OpenResult::Why::NoProgress:
      return {"no-progress", "a command had not succeeded by the end", true};
    case OpenResult::Why::BrokenAssumption:
      return {"broken-assumption", "a property did not hold after a fault of a disk", false};
    case OpenResult::Why::CannotStart:
      return {"cannot-start", "a command could not start", true};
    case OpenResult::Why::NotJudged:
      return {"not-judged", "the run did not come to its end", true};
  }
  throw std::logic_error("no such reason");
}

void print_below_warning(const std::string& text, const Console& console) {
  for (const std::string& line : wrapped(printable(text), console.width - 2)) console.out << "  " << line << '\n';
}

}  // namespace

std::string word_for_open_runs(OpenResult::Why why) { return words_for(why).name; }

std::uint64_t count_runs_without_verdict(const FuzzReport& report) {
  if (!report.missed_servers.empty()) return report.runs - report.without_memory;
  std::uint64_t count = 0;
  for (const OpenRuns& open : report.open) count += words_for(open.result.why).may_hide_failure ? open.times : 0;
  return count;
}

void print_open_runs(const FinishedCampaign& campaign, const Console& console) {
  constexpr std::size_t most_gaps = 8;
  const FuzzReport& report = campaign.report;
  const std::string warning = console.paint(Style::Doubt, "warning: ");
  for (std::size_t i = 0; i < report.open.size(); ++i) {
    const OpenRuns& open = report.open[i];
    console.out << warning << "in " << counted(open.times, "run") << ' ' << words_for(open.result.why).sentence << '\n';
    print_below_warning("run " + grouped(open.first) + ": " + open.result.text, console);
    if (open.result.why == OpenResult::Why::NoProgress)
      print_below_warning("the system may never recover; in case it is only slow, try a later \"until\"", console);
    const std::string& file = campaign.files_of_open_runs.at(i);
    if (!file.empty()) console.out << "  " << console.command_for(file) << '\n';
  }
  if (!report.missed_servers.empty()) {
    console.out << warning << "this campaign says nothing about faults\n";
    print_below_warning(report.missed_servers, console);
  }
  if (!report.gaps.empty())
    console.out << warning << "the simulation has gaps, so programs may act otherwise on Linux\n";
  std::size_t printed = 0;
  for (const auto& [gap, runs] : report.gaps)
    if (printed++ < most_gaps) print_below_warning(gap + " (" + counted(runs, "run") + ")", console);
  if (printed > most_gaps) print_below_warning(grouped(printed - most_gaps) + " more (--json names all)", console);
}

void add_open_runs(const FinishedCampaign& campaign, nlohmann::ordered_json& all) {
  if (!campaign.report.missed_servers.empty()) all["missed_servers"] = campaign.report.missed_servers;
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

}  // namespace faultline::tools
