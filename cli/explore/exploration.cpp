#include "cli/explore/exploration.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <ostream>
#include <span>

#include "check/goals.hpp"
#include "explain/summary/json_document.hpp"
#include "explain/summary/report.hpp"
#include "explain/summary/step_words.hpp"
#include "explain/timeline/failure.hpp"
#include "run/trace/text.hpp"
#include "sim/core/words.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline::cli {
namespace {

using nlohmann::ordered_json;

constexpr std::size_t longest_label_in_way = 240;

std::string label(std::uint32_t type, std::string_view body) {
  return explain::payload_in_story(explain::without_envelopes({type, body}), longest_label_in_way);
}

/// A message is shown without the envelope of a link that adds nothing.
std::string message_text(const ExploredEvent& e) {
  const Type* const type = find_type(e.type);
  const bool is_wrapped = type && (type->name == "DirectLink::Data" || type->name == "NetworkLink::Data");
  const auto inner = is_wrapped ? codec::decode<Payload>(e.body) : std::nullopt;
  return inner ? label(inner->type(), inner->bytes()) : label(e.type, e.body);
}

/// "process 1 gets Vote{term:1} from process 0"
std::string sentence(const ExploredEvent& e) {
  const std::string who = name(e.process);
  switch (e.kind) {
    case ExploredEvent::Kind::Start:
      return who + " starts";
    case ExploredEvent::Kind::Request:
      return who + " invokes " + message_text(e);
    case ExploredEvent::Kind::Deliver:
      return who + " receives " + message_text(e) + " from " + name(e.from) + (e.is_ignored ? ", without effect" : "");
    case ExploredEvent::Kind::Lie:
      return name(e.from) + " sends a Byzantine message to " + who + ": " + message_text(e);
    case ExploredEvent::Kind::Timer:
      return who + " fires timer " + explain::timer_in_story({e.type, e.body}, longest_label_in_way);
    case ExploredEvent::Kind::Crash:
      return who + " crashes";
    case ExploredEvent::Kind::Restart:
      return who + " restarts";
    case ExploredEvent::Kind::Lose:
      if (e.is_of_liar) return name(e.from) + " does not send " + message_text(e) + " to " + who;
      return "the message " + message_text(e) + " from " + name(e.from) + " to " + who + " is lost";
    case ExploredEvent::Kind::Duplicate:
      return "the message " + message_text(e) + " from " + name(e.from) + " to " + who + " is duplicated";
  }
  return {};
}

/// Returns the effects of the event as lines of text.
std::vector<std::string> results(const ExploredEvent& e) {
  std::vector<std::string> lines;
  if (!e.draws.empty()) lines.push_back(fmt::format("its random numbers: {}", fmt::join(e.draws, ", ")));
  for (const Payload& indication : e.indications)
    lines.push_back("it indicates " + label(indication.type(), indication.bytes()));
  return lines;
}

/// Starts in which nothing is drawn are all alike, and so are heartbeats.
bool is_worth_telling(const ExploredEvent& e) {
  return !e.is_heartbeat && (e.kind != ExploredEvent::Kind::Start || !e.draws.empty());
}

/// "1. process 0 is asked for ...", one line for each event.
std::string numbered(const std::vector<ExploredEvent>& events) {
  std::string all;
  std::size_t number = 0;
  for (const ExploredEvent& event : events)
    if (is_worth_telling(event)) all += "\n" + std::to_string(++number) + ". " + sentence(event);
  return all;
}

void print_events(std::span<const ExploredEvent> events, std::size_t number, const Console& console) {
  ConsoleTable table;
  for (const ExploredEvent& event : events) {
    if (!is_worth_telling(event)) continue;
    table.row({{std::to_string(++number), Style::Dim, true}, {sentence(event)}});
    for (const std::string& line : results(event)) table.row({{""}, {line, Style::Dim}});
  }
  table.print(console);
}

/// How many of the first `end` events are told.
std::size_t count_told(const std::vector<ExploredEvent>& events, std::size_t end) {
  return static_cast<std::size_t>(
      std::count_if(events.begin(), events.begin() + static_cast<std::ptrdiff_t>(end), is_worth_telling));
}

void print_way(const Exploration& e, const Console& console) {
  const std::span all(e.events);
  if (!e.repeats_from) {
    console.heading(e.violation->kind == PropertyKind::Safety ? "Shortest counterexample" : "Counterexample");
    return print_events(all, 0, console);
  }
  console.heading("An infinite run");
  print_events(all.first(*e.repeats_from), 0, console);
  console.out << "  and then forever:\n";
  print_events(all.subspan(*e.repeats_from), count_told(e.events, *e.repeats_from), console);
}

std::string coverage(const Exploration& e) {
  switch (e.end) {
    case SearchEnd::Complete:
      return "all reachable states";
    case SearchEnd::Wrong:
      return e.violation ? "until the first violation" : "until the first possible violation";
    case SearchEnd::Depth:
      return "incomplete: some runs are longer than --depth";
    case SearchEnd::Memory:
      return "incomplete: the memory limit was reached. Raise --memory, use fewer processes, "
             "requests or crashes, or see --timers";
    default:
      return "incomplete: model checking was interrupted. An algorithm that retransmits on each timeout needs "
             "--timers";
  }
}

/// "1 crash, 2 time-outs"
std::string budget_text(const ExploreOptions& options) {
  std::vector<std::string> parts;
  const FaultBudget& f = options.faults;
  if (f.crashes) parts.push_back(std::to_string(f.crashes) + (f.crashes == 1 ? " crash" : " crashes"));
  else parts.push_back("no crash");
  if (f.restarts) parts.push_back(counted(f.restarts, "restart"));
  if (f.losses) parts.push_back(counted(f.losses, "lost message"));
  if (f.duplicates) parts.push_back(counted(f.duplicates, "duplicate"));
  if (f.lies == FaultBudget::most) parts.push_back("any number of Byzantine messages");
  else if (f.lies) parts.push_back(counted(f.lies, "Byzantine message"));
  if (options.most_timers) parts.push_back(counted(*options.most_timers, "timeout"));
  if (options.most_draws) parts.push_back(counted(*options.most_draws, "random draw"));
  return enumerate(parts);
}

/// Sentences about the runs that the search has left out.
std::vector<std::string> limits_of(const ExploreOptions& options, const Exploration& e) {
  std::vector<std::string> all;
  if (!e.why_anew.empty())
    all.push_back("Model checking started over, because " + e.why_anew + "." +
                  (options.trusts_file ? "" : " With --trust, it resumes from such a checkpoint."));
  if (!e.old_search.empty()) all.push_back("The old checkpoint is kept as " + e.old_search + ".");
  if (e.rests_on_trust)
    all.push_back("The result relies on a checkpoint that is not verified to be intact and from this build (--trust).");
  if (e.has_new_numbers)
    all.push_back("Random IDs were assumed to be unique, although two draws can collide with a tiny probability.");
  if (e.violation && e.has_read_clock && !e.is_found_by_run)
    all.push_back(
        "The algorithm reads its clock. In the timeline below, a process's clock advances only when one of its timers "
        "fires. The violation also occurs with the scenario's clocks.");
  if (e.violation) return all;
  if (e.has_tried_more)
    all.push_back(
        "A first pass found nothing. This second pass tried all values of random numbers with up to 1,000 values, and "
        "let time pass before each step that reads the clock.");
  if (e.requests > 0)
    all.push_back("The clients made " + counted(e.requests, "request") +
                  ". Values that the scenario does not specify came from its seed.");
  if (options.faults.lies > 0)
    all.push_back(
        "Byzantine nodes sent the correct message, nothing, or \"other\". No other Byzantine fault was tried, even if "
        "the scenario has one.");
  if (e.is_synchronous)
    all.push_back(
        "No timeout fired too early, because the algorithm relies on synchrony. So a partition or a slow network was "
        "not tried.");
  if (!options.has_luck) all.push_back("All random numbers were 0.");
  if (e.has_skipped_numbers)
    all.push_back("For random numbers with a large range, only the minimum and maximum were tried.");
  if (e.endless_runs == EndlessRuns::NeedTime)
    all.push_back("Infinite runs were not checked, because the algorithm assumes eventual synchrony. See --prevent.");
  if (e.endless_runs == EndlessRuns::NeedMemory && e.is_complete())
    all.push_back("Infinite runs were not checked, because that needs more memory. See --memory.");
  if (e.endless_runs == EndlessRuns::NeedBudget)
    all.push_back("Liveness was not checked in runs that exceed --timers or --draws.");
  for (const auto& [check, why] : e.excused)
    all.push_back(check + " does not hold in some runs in which it is not guaranteed: " + readable(why));
  for (const auto& [check, why] : e.undecided) all.push_back(check + " is undecided in some runs: " + readable(why));
  if (!options.file.empty() && std::filesystem::exists(options.file))
    all.push_back("The checkpoint is saved in " + options.file + ". The same command resumes from it.");
  return all;
}

/// What a verdict "ok" does not go beyond, besides the faults of the budget.
std::vector<std::string> conditions_of(const ExploreOptions& options, const Exploration& e) {
  std::vector<std::string> all;
  for (const ProcessId p : options.spared)
    all.push_back("runs in which process " + std::to_string(index(p)) + " does not crash");
  if (e.has_seeded_requests) all.push_back("the requests of this seed");
  if (e.has_reached_limit) all.push_back("the timeouts and draws within the budget");
  if (!options.has_luck) all.push_back("random numbers that are 0");
  if (e.has_random_time_outs) all.push_back("the shortest and the longest random timeouts");
  if (e.has_read_clock) all.push_back("the shortest and the longest waits before the clock is read");
  if (e.has_shifted_timers) all.push_back("timer orders that need no wait");
  return all;
}

std::string conclusion(const ExploreOptions& options, const Exploration& e, bool is_open) {
  if (!e.no_progress.empty()) return "no progress: " + readable(e.no_progress);
  if (!e.gaps.empty()) return "no violation was found, but the scenario allows behaviour that was not covered";
  if (!e.is_complete()) return "model checking did not finish, and found no violation";
  if (!is_ok(e) && !e.undecided.empty()) return "no violation was found, but a checker could not decide some runs";
  if (!is_ok(e)) return "no property could be checked in all of these schedules";
  const std::vector<std::string> conditions = conditions_of(options, e);
  return (is_open ? "no schedule violates safety; liveness is inconclusive"
                  : "no schedule violates a guaranteed property") +
         (conditions.empty() ? "" : "; only for " + enumerate(conditions));
}

constexpr const char* of_shorter_schedule = "The file stores a prefix of these events, then runs normally.";

void print_paragraph(const std::string& text, const Console& console) {
  for (const std::string& line : wrapped(text, console.width - 2)) console.out << "  " << line << '\n';
}

void print_violation(const Finding& violation, const Scenario& way, const std::string& file, const Console& console) {
  print_paragraph(violation.check + ": " + readable(violation.text), console);
  for (const std::string& note : explain::notes_of_schedule(way, violation)) print_paragraph(note, console);
  if (!file.empty()) console.out << "  " << console.paint(Style::Bold, console.command_for(file)) << '\n';
  console.out << '\n' << console.paint(Style::Bad, "violated") << ": " << violation.check << '\n';
}

}  // namespace

bool is_ok(const Exploration& e) { return e.is_ok(); }

void print_exploration(const Loaded& loaded, const ExploreOptions& options, const Exploration& e,
                       const std::string& file, const Console& console) {
  console.out << console.paint(Style::Bold, explain::title_text(loaded)) << ": "
              << explain::processes_text(loaded.scenario) << ", every schedule with " << budget_text(options) << '\n';
  console.heading("States");
  print_paragraph(grouped(e.states) + ", " + coverage(e), console);
  // The starts do not count, and the states behind --depth were not judged.
  const std::uint64_t uncounted = loaded.scenario.processes.count + (e.end == SearchEnd::Depth);
  console.out << "  " << grouped(e.transitions) << " events were tried, up to "
              << grouped(e.depth - std::min(e.depth, uncounted)) << " in a row\n";
  if (e.is_complete())
    console.out << "  The probability that two states had the same fingerprint is below 1e"
                << std::ceil(std::log10(e.chance_of_a_miss())) << ".\n";
  for (const std::string& sentence : limits_of(options, e)) print_paragraph(sentence, console);
  if (!e.gaps.empty()) console.heading("Not covered");
  for (const CoverageGap& gap : e.gaps) print_paragraph(gap.text, console);
  if (e.is_found_by_run) {
    console.heading("Scenario run with seed " + std::to_string(e.scenario->seed));
    print_paragraph("It has a violation that model checking did not find.", console);
    return print_violation(*e.violation, *e.scenario, file, console);
  }
  if (e.violation) {
    print_way(e, console);
    if (e.has_shorter_schedule) print_paragraph(of_shorter_schedule, console);
    if (!e.is_confirmed)
      print_paragraph("Running the file reproduces these events, but not this verdict. See docs/guide/exploring.md.",
                      console);
    return print_violation(*e.violation, *e.scenario, file, console);
  }
  console.heading("Properties");
  ConsoleTable table;
  bool is_open = false;
  for (const auto& [check, _] : e.judged) {
    const std::string verdict(e.verdict_on(check));
    is_open = is_open || verdict == "inconclusive";
    table.row({{verdict, verdict == "ok" ? Style::Good : Style::Doubt}, {check}});
  }
  table.print(console);
  console.out << '\n' << (is_ok(e) ? console.paint(Style::Good, "ok") : console.paint(Style::Doubt, "inconclusive"));
  console.out << ": " << conclusion(options, e, is_open) << '\n';
}

void print_near_runs(const Loaded& loaded, std::uint32_t changes, const NearRuns& near, const std::string& file,
                     const Console& console) {
  console.out << console.paint(Style::Bold, explain::title_text(loaded)) << ": " << counted(near.runs, "run")
              << " with at most " << counted(changes, "change") << '\n';
  if (near.not_synchronous)
    console.out << "  not checked, because they were not synchronous: " << grouped(near.not_synchronous) << '\n';
  if (near.inconclusive) console.out << "  inconclusive: " << grouped(near.inconclusive) << '\n';
  if (near.violation || near.doubt) {
    console.heading(near.violation ? "Changes" : "The changes of an inconclusive run");
    const auto added = std::span(near.scenario.faults).subspan(loaded.scenario.faults.size());
    if (added.empty()) console.out << "  none: it is the run of the scenario itself\n";
    for (const Fault& change : added) console.out << "  " << faultline::to_json(change) << '\n';
    if (near.violation) return print_violation(*near.violation, near.scenario, file, console);
    print_paragraph(near.doubt->check + ": " + readable(near.doubt->text), console);
    console.out << '\n';
  }
  if (near.is_ok()) console.out << console.paint(Style::Good, "ok") << ": none of these runs violates a property\n";
  else
    console.out << console.paint(Style::Doubt, "inconclusive")
                << (near.is_interrupted ? ": model checking was interrupted\n" : ": no run has a verdict\n");
}

std::string exploration_json(const ExploreOptions& options, const Exploration& e, const std::string& file) {
  ordered_json out = {{"version", explain::json_output_version},
                      {"verdict", e.violation ? "violated"
                                  : is_ok(e)  ? "ok"
                                              : "inconclusive"},
                      {"budget", budget_text(options)},
                      {"states", e.states},
                      {"transitions", e.transitions},
                      {"depth", e.depth},
                      {"memory", e.memory},
                      {"complete", e.is_complete()},
                      {"missed", e.chance_of_a_miss()},
                      {"judged", e.judged}};
  for (const auto& [check, _] : e.judged) out["properties"][check] = e.verdict_on(check);
  out["only_for"] = conditions_of(options, e);
  out["not_covered"] = ordered_json::array();
  for (const CoverageGap& gap : e.gaps) out["not_covered"].push_back(gap.text);
  if (!e.no_progress.empty()) out["no_progress"] = e.no_progress;
  if (e.is_found_by_run) out["seed"] = e.scenario->seed;
  if (e.violation) {
    out["violated"] = e.violation->check;
    out["kind"] = e.violation->kind == PropertyKind::Safety ? "safety" : "liveness";
    out["text"] = e.violation->text;
    out["file"] = file;
    out["confirmed"] = e.is_confirmed;
    if (e.repeats_from) out["repeats_from"] = count_told(e.events, *e.repeats_from);
    out["events"] = ordered_json::array();
    for (const ExploredEvent& event : e.events)
      if (is_worth_telling(event)) out["events"].push_back(sentence(event));
  }
  if (!e.old_search.empty()) out["old_search"] = e.old_search;
  if (e.rests_on_trust) out["rests_on_trust"] = true;
  return explain::json_document(out);
}

void print_prevention(const Prevention& p, const std::string& property, const std::string& file,
                      const Console& console) {
  console.heading((p.returned ? "A schedule that prevents " : "A schedule that delays ") + property);
  std::size_t begin = 0, number = 0;
  for (std::size_t stage = 0; stage < p.stages.size(); ++stage) {
    const std::size_t end = p.stages[stage];
    if (p.returned && stage > p.returned->again) break;
    console.out << (stage == 0 ? "  the clients make their requests:\n" : "  stage " + std::to_string(stage) + ":\n");
    print_events(std::span(p.events).subspan(begin, end - begin), number, console);
    number = count_told(p.events, end);
    begin = end;
  }
  console.out << '\n';
  if (p.returned) {
    const auto& [before, again, growth] = *p.returned;
    std::string text =
        "Stage " + std::to_string(again) + " ends in the same situation as stage " + std::to_string(before);
    if (growth > 0) text += ", except that some numbers have grown by " + std::to_string(growth);
    text += ". So this can repeat forever. Every message arrives, and no process crashes.";
    if (std::ranges::any_of(p.events, [](const ExploredEvent& e) { return !e.draws.empty(); }))
      text += " The schedule also fixes the random numbers. With real coins, its probability goes to 0.";
    print_paragraph(text, console);
  } else {
    print_paragraph("inconclusive: no situation recurred, so this may not repeat forever.", console);
  }
  console.out << "  " << console.paint(Style::Bold, console.command_for(file)) << '\n';
}

Scenario with_way(const Exploration& e, const std::string& title) {
  Scenario s = *e.scenario;
  s.name = title + " violates " + e.violation->check;
  s.unconfirmed = s.expect.verdict != Verdict::Violated;
  s.about = "`faultline explore` has found this run.";
  if (e.repeats_from) s.about += " Its last events can repeat forever.";
  if (e.violation->kind == PropertyKind::Safety && !e.is_found_by_run)
    s.about += " No shorter run leads to the violation.";
  s.about += numbered(e.events);
  if (e.repeats_from)
    s.about += "\nThe events from number " + std::to_string(count_told(e.events, *e.repeats_from) + 1) + " on repeat.";
  if (e.has_shorter_schedule) s.about += std::string("\n") + of_shorter_schedule;
  s.about += "\nSo " + e.violation->check + " is violated: " + readable(e.violation->text);
  for (const std::string& note : explain::notes_of_schedule(*e.scenario, *e.violation)) s.about += "\n" + note;
  return s;
}

Scenario with_way(const Prevention& p, const std::string& title, const std::string& property) {
  Scenario s = p.scenario;
  s.name = title + " without " + property;
  s.unconfirmed = s.expect.verdict != Verdict::Violated;
  s.about =
      "`faultline explore` has found this schedule. As long as it lasts, " + property +
      " is not satisfied, although every message arrives and no process crashes. Then the run continues as usual.";
  return s;
}

}  // namespace faultline::cli
