#include "cli/fuzz/fuzz_report.hpp"

#include <algorithm>
#include <filesystem>
#include <ostream>
#include <set>
#include <sstream>

#include "cli/command_line/snapshot_report.hpp"
#include "cli/fuzz/failure.hpp"
#include "cli/fuzz/open_runs.hpp"
#include "cli/fuzz/tried_calls_report.hpp"
#include "cli/fuzz/tried_report.hpp"
#include "cli/fuzz/tried_syscalls_report.hpp"
#include "explain/summary/json_document.hpp"
#include "explain/summary/report.hpp"
#include "explain/timeline/text.hpp"
#include "faults/summary/stalls.hpp"
#include "faults/target.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/text.hpp"
#include "sim/core/lack_of_memory.hpp"
#include "sim/core/words.hpp"
#include "sim/fault/kill.hpp"
#include "sim/scenario/machines/shell_variables.hpp"

namespace faultline::cli {

std::string rate_text(const FinishedCampaign& campaign, const FuzzReport& report, const std::string& noun) {
  const double rate = report.seconds > 0 ? static_cast<double>(report.runs) / report.seconds : 0;
  const bool is_slow = campaign.system().cost.takes_seconds;
  const auto runs = static_cast<std::uint64_t>(is_slow ? 60 * rate : rate);
  return (noun.empty() ? grouped(runs) : counted(runs, noun)) + (is_slow ? " per minute" : " per second");
}

static void print_indented_lines(const std::string& text, std::string_view hanging, const Console& console) {
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) {
    const std::vector<std::string> lines = wrapped(line, console.width - 2 - hanging.size());
    for (std::size_t i = 0; i < lines.size(); ++i) console.out << "  " << (i > 0 ? hanging : "") << lines[i] << '\n';
  }
}

/// A lost write states no cause, and violates a model in many ways. The faults that it needs tell more than its text.
static std::string cause_in_words(const KeptBug& kept, const FinishedCampaign& campaign) {
  const Failure& failure = kept.shrunk.failure;
  const bool states_cause = !failure.cause.empty() || !campaign.system().uses_host_processes;
  if (states_cause) return name_of(failure) + ": " + readable(failure.text);
  std::set<std::string> faults;
  for (const Fault& fault : kept.shrunk.scenario.faults) {
    const std::string syscall = failed_syscall_of(fault);
    if (!syscall.empty()) faults.insert("failed " + syscall);
    else faults.emplace(is_kill(fault) ? about_kill.name : about(fault).name);
  }
  if (has_stalls(kept.shrunk.scenario)) faults.emplace(name_of_stalls);
  if (faults.empty()) return name_of(failure) + " without faults";
  return name_of(failure) + " after " + enumerate(std::vector(faults.begin(), faults.end()));
}

/// The most frequent cause comes first.
static void print_groups_of_failures(const FinishedCampaign& campaign, const Console& console) {
  struct Group {
    std::string cause;
    std::uint64_t runs = 0;
    std::vector<std::string> files{};
  };
  std::vector<Group> groups;
  for (const KeptBug& kept : campaign.kept) {
    const std::string cause = cause_in_words(kept, campaign);
    auto group = std::ranges::find(groups, cause, &Group::cause);
    if (group == groups.end()) group = groups.insert(group, {cause});
    group->runs += kept.bug.times;
    if (!kept.file.empty()) group->files.push_back(printable(std::filesystem::path(kept.file).filename().string()));
  }
  std::ranges::stable_sort(groups, std::greater{}, &Group::runs);
  console.out << "failures by cause:\n";
  for (const Group& group : groups) {
    const std::string files = group.files.empty() ? "" : " (" + enumerate(group.files) + ")";
    print_indented_lines(counted(group.runs, "run") + ": " + group.cause + files, "  ", console);
  }
}

void print_campaign(const FinishedCampaign& campaign, const Console& console) {
  const FuzzReport& report = campaign.report;
  for (const KeptBug& k : campaign.kept) {
    console.out << '\n'
                << console.paint(Style::Bad, name_of(k.bug.failure)) << " in " << counted(k.bug.times, "run")
                << ", first in run " << grouped(k.bug.first) << '\n';
    explain::print_steps(k.story.empty() ? readable(k.shrunk.failure.text) : k.story, console);
    explain::print_steps(k.notes, console);
    console.out << "  "
                << (campaign.only_searches ? "not shrunk; pass the file to `faultline shrink`" : size_text(k.shrunk))
                << '\n';
    if (const std::string warning = warning_of_second_run(k.shrunk); !warning.empty())
      console.out << "  " << console.paint(Style::Doubt, "warning: ") << warning << '\n';
    if (k.file.empty()) continue;
    console.out << "  " << console.paint(Style::Bold, console.command_for(k.file)) << '\n';
    if (campaign.system().cost.takes_seconds && !campaign.only_searches)
      console.out << "  to find its decisive step: " << console.program << " explain " << quoted(k.file) << '\n';
    const SystemUnderTest& system = system_of(k.shrunk.scenario);
    std::vector<std::string> names = system.shell_variables(k.shrunk.scenario);
    const auto values = variables_of_machines(k.shrunk.scenario);
    std::erase_if(names, [&](const std::string& name) { return !values.at(name); });
    if (!names.empty()) console.out << "  this needs the same values of " << enumerate(names) << '\n';
    if (const auto note = system.portability_note(); note && !k.shrunk.host_files.empty())
      console.out << "  " << *note << '\n';
  }
  console.out << '\n'
              << counted(report.runs, "run")
              << (report.storms > 0 ? " including " + counted(report.storms, "storm") : "") << ", "
              << grouped(report.messages) << " messages, " << grouped(report.events) << " events"
              << (report.interrupted ? ", then interrupted" : "") << '\n';
  console.out << "took " << approximate(report.seconds) << ", " << rate_text(campaign, report, "run");
  if (!campaign.kept.empty() && !campaign.only_searches)
    console.out << "; shrinking took " << approximate(campaign.shrinking_seconds - campaign.baseline_seconds);
  if (campaign.baseline_seconds > 0)
    console.out << ", and the baseline for --regression " << approximate(campaign.baseline_seconds);
  console.out << '\n';
  const bool has_searched_on = campaign.kept.empty() || campaign.keeps_going;
  if (has_searched_on && report.tried.runs > 0) print_tried(campaign.tried, console);
  print_tried_calls(campaign.tried.calls, console);
  if (has_searched_on) print_tried_syscalls(campaign.tried.calls, console);
  if (report.idle > 0)
    console.out << console.paint(Style::Doubt, "warning: ") << "in " << counted(report.idle, "run")
                << " no property could have been violated, or the service made no progress\n";
  if (!report.unchecked.empty() && report.open.empty())
    console.out << console.paint(Style::Doubt, "warning: ") << "no run can decide " << printable(report.unchecked)
                << '\n';
  if (report.cut > 0)
    console.out << console.paint(Style::Doubt, "warning: ") << "in " << counted(report.cut, "run")
                << " liveness was not checked, because there were too many events; shorten \"until\"\n";
  for (const std::string& notice : snapshot_notices(report.snapshots)) console.out << notice << '\n';
  print_open_runs(campaign, console);
  for (const auto& [file, runs] : report.known)
    console.out << "known failure in " << counted(runs, "run") << ": " << printable(file) << '\n';
  if (report.only_known > 0 && report.only_known == report.runs)
    console.out << console.paint(Style::Doubt, "warning: ") << "every run had a known failure, which may mask others\n";
  else if (report.only_known > 0)
    console.out << grouped(report.only_known) << " of " << counted(report.runs, "run")
                << " had only a known failure, which may mask others in them\n";
  const std::string no_failure = report.known.empty() ? "no failure" : "no new failure";
  if (report.interrupted && report.runs > 0)
    console.out << "the same command with --seeds-from " << seed_of_run(campaign.seeds, report.runs)
                << " continues with new runs\n";
  if (campaign.system().uses_host_processes) console.out << verdicts_of_runs(report) << '\n';
  const std::uint64_t without_verdict = report.without_memory + count_runs_without_verdict(report);
  if (without_verdict > 0)
    console.out << console.paint(Style::Doubt, "no verdict") << " for " << counted(without_verdict, "run") << '\n';
  const std::string left = text_of_pairs_left(campaign.tried.calls, report.seconds);
  if (campaign.kept.size() > 1) print_groups_of_failures(campaign, console);
  if (!campaign.kept.empty())
    console.out << console.paint(Style::Bad, counted(campaign.kept.size(), "failure")) << '\n';
  else if (report.runs == 0 || campaign.has_error) console.out << console.paint(Style::Doubt, "no verdict") << '\n';
  else if (without_verdict == 0 && (!report.open.empty() || !report.gaps.empty()))
    console.out << console.paint(Style::Doubt, no_failure + ", but see the warnings") << left << '\n';
  else if (without_verdict == 0) console.out << console.paint(Style::Good, no_failure) << left << '\n';
}

std::string campaign_json(const FinishedCampaign& campaign) {
  using nlohmann::ordered_json;
  const FuzzReport& report = campaign.report;
  ordered_json all;
  all["version"] = explain::json_output_version;
  all["target"] = campaign.target, all["model"] = campaign.model, all["strategy"] = campaign.strategy;
  all["seed"] = campaign.seeds.seed, all["runs"] = report.runs, all["interrupted"] = report.interrupted;
  all["events"] = report.events, all["messages"] = report.messages;
  all["judged"] = report.judged, all["idle"] = report.idle;
  if (report.cut > 0) all["cut"] = report.cut;
  if (report.without_memory > 0) all["without_memory"] = report.without_memory;
  if (report.repeated_in_full > 0) all["repeated_in_full"] = report.repeated_in_full;
  if (!report.known.empty()) all["known"] = report.known;
  if (!report.known.empty()) all["only_known"] = report.only_known;
  all["digest"] = digest_text(report.digest);
  all["failures"] = ordered_json::array();
  for (const KeptBug& k : campaign.kept)
    all["failures"].push_back({{"module", k.bug.failure.module},
                               {"check", k.bug.failure.check},
                               {"code", k.bug.failure.code},
                               {"shape", k.bug.failure.code},  // the older name of "code"
                               {"text", k.shrunk.failure.text},
                               {"first_run", k.bug.first},
                               {"runs", k.bug.times},
                               {"seconds", k.bug.seconds},
                               {"processes", k.shrunk.scenario.processes.count},
                               {"faults", k.shrunk.scenario.faults.size()},
                               {"requests", k.shrunk.scenario.workload.size()},
                               {"events", {k.shrunk.events_before, k.shrunk.events_after}},
                               {"trials", k.shrunk.trials},
                               {"file", k.file}});
  for (std::size_t i = 0; i < campaign.kept.size(); ++i)
    if (const std::string& cause = campaign.kept[i].bug.failure.cause; !cause.empty())
      all["failures"][i]["cause"] = cause;
  for (std::size_t i = 0; i < campaign.kept.size(); ++i)
    if (const SecondRun second = campaign.kept[i].shrunk.second_run; second != SecondRun::NotTried)
      all["failures"][i]["repeats"] = second == SecondRun::Exactly;
  for (std::size_t i = 0; i < campaign.kept.size(); ++i) {
    const Scenario& saved = campaign.kept[i].shrunk.scenario;
    const auto names = system_of(saved).shell_variables(saved);
    if (!names.empty()) all["failures"][i]["variables"] = names;
  }
  add_open_runs(campaign, all);
  all["tried"] = tried_json(campaign.tried);
  if (const SnapshotUsage& usage = report.snapshots; campaign.system().can_branch)
    all["snapshots"] = {{"resumed_runs", usage.resumed_runs},
                        {"peak_bytes", usage.peak_bytes},
                        {"fallback", usage.fallback.empty() ? ordered_json() : ordered_json(usage.fallback)},
                        {"mismatches", usage.mismatches}};
  if (campaign.baseline_seconds > 0) all["baseline_seconds"] = campaign.baseline_seconds;
  all["real_seconds"] = report.seconds;
  return explain::json_document(all);
}

std::vector<TestCase> campaign_tests(const FinishedCampaign& campaign, ExitCode code, const Console& console) {
  const FuzzReport& report = campaign.report;
  std::vector<TestCase> tests;
  tests.reserve(campaign.kept.size());
  for (const KeptBug& k : campaign.kept) {
    tests.push_back({name_of(k.bug.failure), code, k.bug.seconds, readable(k.shrunk.failure.text),
                     k.file.empty() ? "" : console.command_for(k.file)});
    tests.back().timeline = k.notes.empty() ? k.story : k.story + '\n' + k.notes;
  }
  if (report.without_memory > 0)
    tests.push_back({"memory", open_question, 0, no_verdict_for_memory(report.lack_of_memory), "", true});
  for (std::size_t i = 0; code == open_question && i < report.open.size(); ++i) {
    const OpenResult& open = report.open[i].result;
    const std::string& file = campaign.files_of_open_runs.at(i);
    tests.push_back({word_for_open_runs(open.why), code, 0, open.text, file.empty() ? "" : console.command_for(file)});
  }
  if (!report.missed_servers.empty()) tests.push_back({"coverage", code, 0, report.missed_servers});
  if (tests.empty())
    tests.push_back(
        {counted(report.runs, "run"), code, report.seconds,
         report.interrupted ? "interrupted" : "no property could have been violated, or there was no progress"});
  return tests;
}

}  // namespace faultline::cli
