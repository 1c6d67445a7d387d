#include "tools/report/exploration.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ostream>
#include <span>

#include "check/goals.hpp"
#include "sim/core/words.hpp"
#include "tools/report/report.hpp"

namespace faultline::tools {
namespace {

using nlohmann::ordered_json;

std::string message_text(const ExploredEvent& e) { return show(Payload(e.type, e.body)); }

/// "process 1 gets {"Data":{...}} from process 0"
std::string sentence(const ExploredEvent& e) {
  const std::string who = name(e.process);
  switch (e.kind) {
    case ExploredEvent::Kind::Start:
      return who + " starts";
    case ExploredEvent::Kind::Request:
      return who + " is asked for " + message_text(e);
    case ExploredEvent::Kind::Deliver:
      return who + " gets " + message_text(e) + " from " + name(e.from);
    case ExploredEvent::Kind::Timer:
      return who + " has its time-out " + message_text(e);
    case ExploredEvent::Kind::Crash:
      return who + " crashes";
    case ExploredEvent::Kind::Restart:
      return who + " restarts";
    case ExploredEvent::Kind::Lose:
      return "the message " + message_text(e) + " from " + name(e.from) + " to " + who + " is lost";
    case ExploredEvent::Kind::Duplicate:
      return "the message " + message_text(e) + " from " + name(e.from) + " to " + who + " will come once more";
  }
  return {};
}

/// Returns the effects of the event as lines of text.
std::vector<std::string> results(const ExploredEvent& e) {
  std::vector<std::string> lines;
  if (!e.draws.empty()) {
    std::string numbers;
    for (std::uint64_t n : e.draws) numbers += (numbers.empty() ? "" : ", ") + std::to_string(n);
    lines.push_back("its random numbers: " + numbers);
  }
  for (const Payload& indication : e.indications) lines.push_back("it indicates " + show(indication));
  if (e.last_receivers) {
    std::vector<std::string> receivers;
    for (ProcessId p : *e.last_receivers) receivers.push_back(name(p));
    lines.push_back("it crashes in this step, and its last messages reach " +
                    (receivers.empty() ? "nobody" : "only " + enumerate(receivers)));
  }
  return lines;
}

/// Starts in which nothing is drawn are all alike.
bool is_worth_telling(const ExploredEvent& e) { return e.kind != ExploredEvent::Kind::Start || !e.draws.empty(); }

/// "1. process 0 is asked for ...", one line for each event.
std::string numbered(const std::vector<ExploredEvent>& events) {
  std::string all;
  std::size_t number = 0;
  for (const ExploredEvent& event : events)
    if (is_worth_telling(event)) all += "\n" + std::to_string(++number) + ". " + sentence(event);
  return all;
}

void print_events(std::span<const ExploredEvent> events, std::size_t number, const Console& console) {
  Table table;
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
    console.heading("The shortest way there");
    return print_events(all, 0, console);
  }
  console.heading("A run that never ends");
  print_events(all.first(*e.repeats_from), 0, console);
  console.out << "  and then for ever:\n";
  print_events(all.subspan(*e.repeats_from), count_told(e.events, *e.repeats_from), console);
}

std::string coverage(const Exploration& e) {
  switch (e.end) {
    case SearchEnd::Complete:
      return "all that can be reached";
    case SearchEnd::Wrong:
      return "until the first violation";
    case SearchEnd::Memory:
      return "not all that can be reached: the memory was full. Use fewer processes or requests, or see --timers and "
             "--memory";
    default:
      return "not all that can be reached: the search was interrupted";
  }
}

}  // namespace

void print_exploration(const Loaded& loaded, const Exploration& e, const std::string& file, const Console& console) {
  console.out << console.paint(Style::Bold, title_text(loaded)) << ": " << processes_text(loaded.scenario)
              << ", every schedule\n";
  console.heading("States");
  console.out << "  " << grouped(e.states) << ", " << coverage(e) << "\n  " << grouped(e.transitions)
              << " events were tried, up to " << grouped(e.depth) << " in a row\n";
  if (const std::size_t faults = loaded.scenario.faults.size())
    console.out << "  " << console.paint(Style::Doubt, "warning: ") << "the " << counted(faults, "fault")
                << " of the file " << (faults == 1 ? "was" : "were")
                << " not used. See --crashes, --restarts, --losses and --duplicates.\n";
  if (e.is_synchronous)
    console.out
        << "  No failure detector made a mistake, because the algorithm relies on synchrony. So a partition or a slow\n"
           "  network, which `faultline run` can simulate, was not tried.\n";
  if (e.endless_runs == EndlessRuns::NeedTime)
    console.out
        << "  Runs that never end were not judged, because the algorithm relies on a network that is fast in the end.\n"
           "  See --prevent.\n";
  if (e.endless_runs == EndlessRuns::NeedMemory)
    console.out << "  Runs that never end were not judged, because that needs more memory. See --memory.\n";
  console.heading("Properties");
  Table table;
  for (const auto& [check, judged] : e.judged) {
    const bool is_violated = e.violation && e.violation->check == check;
    table.row({{is_violated ? "violated"
                : judged    ? "ok"
                            : "not exercised",
                is_violated ? Style::Bad
                : judged    ? Style::Good
                            : Style::Doubt},
               {check}});
  }
  table.print(console);
  if (e.violation) {
    print_way(e, console);
    for (const std::string& line : wrapped(e.violation->check + ": " + e.violation->text, console.width - 2))
      console.out << "  " << line << '\n';
    if (!file.empty()) console.out << "  " << console.paint(Style::Bold, console.command_for(file)) << '\n';
  }
  console.out << '\n';
  if (e.violation) console.out << console.paint(Style::Bad, "violated") << ": " << e.violation->check << '\n';
  else if (e.is_complete()) console.out << console.paint(Style::Good, "ok") << ": no schedule violates a property\n";
  else
    console.out << console.paint(Style::Doubt, "inconclusive")
                << ": the search was not finished, and found no violation\n";
}

std::string exploration_json(const Exploration& e, const std::string& file) {
  ordered_json out = {{"verdict", e.violation       ? "violated"
                                  : e.is_complete() ? "ok"
                                                    : "inconclusive"},
                      {"states", e.states},
                      {"transitions", e.transitions},
                      {"depth", e.depth},
                      {"complete", e.is_complete()},
                      {"missed", e.chance_of_a_miss()},
                      {"judged", e.judged}};
  if (e.violation) {
    out["violated"] = e.violation->check;
    out["text"] = e.violation->text;
    out["file"] = file;
    if (e.repeats_from) out["repeats_from"] = count_told(e.events, *e.repeats_from);
    for (const ExploredEvent& event : e.events)
      if (is_worth_telling(event)) out["events"].push_back(sentence(event));
  }
  return out.dump(2);
}

void print_prevention(const Prevention& p, const std::string& property, const std::string& file,
                      const Console& console) {
  console.heading("A schedule that prevents " + property);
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
    text += ". So this can go on for ever. Every message arrives, and no process crashes.";
    for (const std::string& line : wrapped(text, console.width - 2)) console.out << "  " << line << '\n';
  }
  console.out << "  " << console.paint(Style::Bold, console.command_for(file)) << '\n';
}

Scenario with_way(const Exploration& e, const std::string& title) {
  Scenario s = *e.scenario;
  s.name = title + " violates " + e.violation->check;
  s.about = "`faultline explore` has found this run.";
  s.about += e.repeats_from ? " Its last events can repeat for ever." : " No shorter one leads to the violation.";
  s.about += numbered(e.events);
  if (e.repeats_from)
    s.about += "\nThe events from number " + std::to_string(count_told(e.events, *e.repeats_from) + 1) + " on repeat.";
  s.about += "\nSo " + e.violation->check + " is violated: " + e.violation->text;
  return s;
}

Scenario with_way(const Prevention& p, const std::string& title, const std::string& property) {
  Scenario s = p.scenario;
  s.name = title + " without " + property;
  s.about = "`faultline explore` has found this schedule. As long as it lasts, " + property +
            " is not fulfilled, although every message arrives and no process crashes. Then the run goes on as usual.";
  return s;
}

}  // namespace faultline::tools
