// Implements `faultline run` once its options are parsed: loads each scenario, runs it and prints the result.
#include "cli/run/command.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <ostream>
#include <thread>

#include "check/judge/excuses.hpp"
#include "check/judge/expected.hpp"
#include "check/judge/mark_findings.hpp"
#include "cli/command_line/command.hpp"
#include "cli/command_line/junit.hpp"
#include "cli/command_line/no_verdict.hpp"
#include "cli/run/divergence_report.hpp"
#include "cli/run/machine_options.hpp"
#include "cli/run/run_progress.hpp"
#include "cli/run/run_tables.hpp"
#include "cli/run/seed_runs_report.hpp"
#include "explain/summary/gaps.hpp"
#include "explain/summary/json_document.hpp"
#include "explain/summary/report.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/printed.hpp"
#include "run/console/problems.hpp"
#include "run/console/standby.hpp"
#include "run/files/output_guard.hpp"
#include "run/files/write_or_complain.hpp"
#include "run/load/checker_guard.hpp"
#include "run/load/scenario_warnings.hpp"
#include "run/seeds/seed_runs.hpp"
#include "run/single/crash_guard.hpp"
#include "run/single/extension_results.hpp"
#include "run/single/log.hpp"
#include "run/single/trace_output.hpp"
#include "run/single/verify.hpp"
#include "run/system/modules.hpp"
#include "run/system/needed_settings.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/live_names.hpp"
#include "run/trace/text.hpp"
#include "sim/core/lack_of_memory.hpp"
#include "sim/engine/machine_cannot_start.hpp"

namespace faultline::cli {
namespace {

std::string command_with_seed(const RunArguments& arguments, std::uint64_t seed, const Console& console) {
  std::string text = " --seed " + std::to_string(seed);
  for (const std::string& set : arguments.sets) text += " --set " + quoted(set);
  if (arguments.mpi.ranks) return console.program + " run " + arguments.mpi.command_line(text);
  text.insert(0, console.command_for(arguments.file));
  if (arguments.nearby) text += " --nearby " + std::to_string(*arguments.nearby);
  return arguments.regression ? text + " --regression" : text;
}

// Each function that runs something fills in its test for --junit, apart from the exit code, which it returns. With
// `is_again`, a first try has printed the header and the log, and has crashed.

int run_once(const RunArguments& arguments, const Loaded& loaded, std::uint64_t seed, bool is_again, TraceOutput& trace,
             Console& console, TestCase& test) {
  LiveNames names;
  ScenarioRunOptions options;
  options.seed = seed;
  options.measure = !arguments.quiet || !arguments.series.empty() || !arguments.operations.empty();
  options.explain = !arguments.quiet;
  options.stop = &Interrupt::asked();
  options.before = [&](const Simulator& run) { names.watch(&run); };

  std::optional<std::string> no_history;
  const SystemUnderTest& system = system_of(loaded.scenario);
  std::shared_ptr<RunTimeline> recorded = system.make_timeline(loaded.scenario);
  const bool text = !arguments.json && !arguments.quiet;
  const bool needs_timeline = recorded != nullptr;
  const bool prints_timeline = text && !arguments.brief && needs_timeline;
  if (!prints_timeline && !arguments.json && arguments.junit.empty()) recorded.reset();
  if (!recorded && !arguments.junit.empty()) recorded = run_extensions().make_timeline(loaded.scenario);
  options.after = [&](const Judge& judge) {
    if (!arguments.history.empty()) no_history = run_extensions().write_history(judge, arguments.history);
    if (recorded) recorded->see(judge);
  };
  if (!trace.begin({loaded.text, seed, version()}, names, options)) return bad_input;
  std::optional<Log> log;
  if (arguments.log != "off" && !is_again)
    options.sinks.push_back(&log.emplace(arguments.log, names, MachineNames(loaded.scenario)));
  RunProgress progress(loaded.scenario.until, console);
  if (shows_progress(arguments, loaded, console)) options.sinks.push_back(&progress);
  const auto outputs = system.attach_outputs(arguments.machines, loaded.scenario, console, options);
  const bool stops_actors = arguments.machines.stop_at && names_of_computers(loaded.scenario).empty();
  const auto stop = stops_actors ? run_extensions().stop_actors(arguments, loaded, console, options) : nullptr;
  if (recorded) options.sinks.push_back(&recorded->sink());
  if (text && !is_again) explain::print_header(loaded, seed, console), console.out.flush();

  RunResult result = run_guarded(loaded, options);
  if (!result.facts.killed_loops.empty() && result.ended != EndReason::Interrupted) {
    Scenario seeded = loaded.scenario;
    seeded.seed = seed;
    NeededSettings needed{system.settings_for_loops(seeded, result.facts.killed_loops)};
    if (!needed.values.empty() && trace.finish(result)) throw needed;
  }
  const bool is_regression = arguments.regression && is_saved_failure(loaded.scenario);
  const auto regression =
      is_regression ? run_extensions().check_regression(arguments, loaded, result, console) : RegressionReport{};
  const bool was_stopped = arguments.machines.stop_at && result.ended == EndReason::Interrupted;
  if (was_stopped && !arguments.json) result.surprises.clear();  // "expect" is about a whole run
  const auto print_last_line = [&](const Console& to) {
    if (is_regression) to.out << to.paint(result.expected ? Style::Good : Style::Bad, regression.text) << '\n';
    else explain::print_verdict(loaded, result, to);
  };
  const std::string failure = handler_failure(result);
  test.seconds = result.real_seconds;
  test.message = printed(print_last_line) + (failure.empty() ? "" : "\n" + failure);
  std::string unavailable;
  for (const Finding& f : result.findings) {
    if (!f.mark.empty() || (needs_timeline && f.verdict == Verdict::Violated)) test.message += "\n" + f.text;
    if (!f.preceded_by.empty()) unavailable = "note: " + note_on_missing_features(f);
  }
  if (!unavailable.empty()) test.message += "\n" + unavailable;
  test.command = command_with_seed(arguments, seed, console);
  if (!trace.finish(result)) return bad_input;
  const std::optional<std::string> no_table = write_run_tables(arguments, result, console);

  if (text && !arguments.brief) explain::print_details(loaded, result, console);
  std::vector<std::string> timeline;
  if (recorded) timeline = recorded->explain(result, prints_timeline ? &console : nullptr);
  for (const std::string& line : timeline) test.timeline += line + '\n';
  if (arguments.json) {
    nlohmann::ordered_json report = explain::report_json(loaded, result);
    if (!regression.json.empty()) report["regression"] = nlohmann::ordered_json::parse(regression.json);
    if (needs_timeline && !timeline.empty()) report["timeline"] = timeline;
    console.out << explain::json_document(report) << '\n';
  }
  if (text && arguments.brief) {
    explain::print_summary(result, console);
    if (std::ranges::contains(result.faults, 0u, &FaultReport::effects)) explain::print_faults(result, console);
    console.out << '\n';
  }
  if (text && arguments.verify) console.out << "deterministic: two runs were identical, event by event\n";
  if (!arguments.json) print_last_line(console);
  if (!arguments.json && (arguments.quiet || arguments.brief)) {
    console.out.flush();
    if (!failure.empty()) complain(failure, console);
    if (!unavailable.empty()) complain(unavailable, console);
  }
  if (arguments.quiet && !arguments.json) explain::warn_of_gaps(result.facts.gaps, console);
  if (!was_stopped) system.warn_after_run(loaded.scenario, result, console);
  for (const std::string& problem : outputs->problems()) complain(problem, console);
  for (const auto& problem : {no_history, no_table})
    if (problem) {
      complain(*problem, console);
      return bad_input;
    }
  return outputs->problems().empty() ? exit_code(result) : bad_input;
}

int run_twice(const RunArguments& arguments, const Loaded& loaded, std::uint64_t seed, Console& console,
              TestCase& test) {
  std::optional<Divergence> found;
  rehearsed([&] {
    RunProgress bar(loaded.scenario.until, console);
    found =
        find_divergence(loaded, seed, Interrupt::asked(), shows_progress(arguments, loaded, console) ? &bar : nullptr);
  });
  if (!found) return as_expected;
  test.message = "not deterministic: two runs with seed " + std::to_string(seed) + " differ";
  test.command = command_with_seed(arguments, seed, console) + " --verify";
  if (arguments.json) console.out << explain::divergence_json(loaded, seed, *found);
  else print_two_runs(*found, seed, console);
  return not_expected;
}

int report_seed_runs(const RunArguments& arguments, const Loaded& loaded, const SeedRuns& all, Console& console,
                     TestCase& test) {
  const auto command = [&](std::uint64_t seed) { return command_with_seed(arguments, seed, console); };
  test.seconds = all.real_seconds;
  test.message = printed([&](const Console& text_only) { print_seed_runs(loaded, all, command, true, text_only); });
  for (const PropertyRow& row : all.properties)
    if (const std::string& text = row.text[static_cast<std::size_t>(Verdict::Violated)];
        !text.empty() && (row.like.check == "FAILURE" || is_check_of_marks(row.like.check)))
      test.message += "\n" + readable(text);
  if (all.unexpected > 0) test.command = command(all.first_unexpected);
  if (arguments.json) console.out << seed_runs_json(loaded, all, command);
  else print_seed_runs(loaded, all, command, arguments.quiet, console);
  return exit_code(all);
}

int run_many(const RunArguments& arguments, const Loaded& loaded, bool is_again, Console& console, TestCase& test) {
  const auto [first, last] = *arguments.seeds;
  const unsigned cores = std::max(1u, std::thread::hardware_concurrency());
  const auto jobs =
      static_cast<unsigned>(std::min<std::uint64_t>(arguments.jobs ? arguments.jobs : cores, last - first + 1));
  if (!arguments.json && !arguments.quiet && !is_again)
    console.out << console.paint(Style::Bold, explain::title_text(loaded)) << ": "
                << explain::processes_text(loaded.scenario) << ", seeds " << first << " to " << last << '\n'
                << std::flush;
  std::function<void(const SeedRuns&)> progress;
  if (!arguments.quiet) progress = [&](const SeedRuns& all) { draw_progress(all, console); };
  const bool measure = arguments.json || !arguments.quiet;
  const auto all = arguments.ranks
                       ? run_extensions().run_seeds_on_ranks(*arguments.ranks, loaded, first, last, progress, measure)
                       : GuardedSeedRuns{run_seeds(loaded, first, last, jobs, Interrupt::asked(), progress, measure)};
  if (progress) console.show_progress("");
  if (!all.runs.killed_loops.empty() && !all.runs.interrupted) {
    Scenario seeded = loaded.scenario;
    seeded.seed = all.runs.seed_of_killed_loops;
    NeededSettings needed{system_of(seeded).settings_for_loops(seeded, all.runs.killed_loops)};
    if (!needed.values.empty()) throw needed;
  }
  const bool has_no_runs = all.code == own_failure || all.code == bad_input;
  const int code = has_no_runs ? all.code : report_seed_runs(arguments, loaded, all.runs, console, test);
  if (all.trouble.empty()) return code;
  test.message = all.trouble;
  complain(all.trouble, console);
  return all.code;
}

int run_as_asked(const RunArguments& arguments, const Loaded& loaded, Console& console, TestCase& test) {
  Interrupt interrupt;
  const auto many = [&](bool is_again) { return run_many(arguments, loaded, is_again, console, test); };
  if (arguments.seeds && arguments.ranks) return many(false);  // each worker has its own guard
  if (arguments.seeds) return guarded(console, false, many, test.message);
  const std::uint64_t seed = arguments.seed.value_or(loaded.scenario.seed);
  const bool at_once = may_be_saved_crash(loaded.scenario);
  const auto twice = [&](bool) { return run_twice(arguments, loaded, seed, console, test); };
  if (arguments.verify)
    if (const int code = guarded(console, at_once, twice, test.message)) return code;
  if (Interrupt::asked()) {
    test.message = "interrupted; until then, two runs were identical";
    complain(test.message, console);
    return open_question;
  }
  TraceOutput trace(arguments.trace, console);
  const auto once = [&](bool is_again) { return run_once(arguments, loaded, seed, is_again, trace, console, test); };
  return guarded(console, at_once, once, test.message);
}

int run_loaded(RunArguments arguments, const Loaded& loaded, Console& console, TestCase& test) {
  arguments.machines.check(loaded);
  if (arguments.machines.stop && !arguments.json &&
      (names_of_computers(loaded.scenario).empty() || arguments.machines.stop->has_shell()))
    arguments.quiet = true;  // the states or the shell's output are the result
  warn_of_scenario(loaded, console);
  system_of(loaded.scenario).warn_before_run(loaded.scenario, console);
  try {
    if (arguments.machines.stop)
      run_extensions().locate_stop(arguments.machines, loaded, arguments.seed.value_or(loaded.scenario.seed));
    return run_as_asked(arguments, loaded, console, test);
  } catch (const MachineCannotStart& error) {
    test.message = error.what();
    console.out << (arguments.json ? no_verdict_json(loaded, test.message) : "no verdict\n") << std::flush;
    complain(test.message, console);
    return bad_input;
  } catch (const std::exception& error) {
    const auto lack = lack_of_memory_in(error);
    if (!lack) throw;
    test = {.name = test.name, .message = *lack, .lacks_memory = true};
    console.out << (arguments.json ? no_verdict_json(loaded, *lack) : "no verdict\n") << std::flush;
    complain(loaded.file + ": " + *lack, console);
    return open_question;
  }
}

/// Prints what is wrong with a file. Returns the exit code.
int refuse(const NotLoaded& why, Console& console, TestCase& test) {
  print_problems(why.problems, console);
  test.message = printed([&](const Console& text_only) { print_problems(why.problems, text_only); });
  test.lacks_memory = why.code == open_question;
  return why.code;
}

int run_with_settings(RunArguments arguments, const Loaded& loaded, const std::vector<std::string>& sets,
                      Console& console, TestCase& test) {
  auto read =
      sets.empty() ? loaded : try_to_load(arguments.file, [&] { return load_text(loaded.text, loaded.file, sets); });
  if (const auto* why = std::get_if<NotLoaded>(&read)) return refuse(*why, console, test);
  arguments.sets.insert(arguments.sets.end(), sets.begin(), sets.end());
  std::get<Loaded>(read).notes = loaded.notes;
  try {
    return run_loaded(arguments, std::get<Loaded>(read), console, test);
  } catch (const NeededSettings& needed) {
    complain(needed.note(), console);
    return run_with_settings(arguments, std::get<Loaded>(read), needed.values, console, test);
  }
}

/// A regression test checks the programs that the shell would run, whereas a replay uses the saved ones.
int run_with_chosen_path(const RunArguments& arguments, const Loaded& loaded, Console& console, TestCase& test) {
  const std::string set = arguments.regression ? system_of(loaded.scenario).regression_setting(loaded.scenario) : "";
  return run_with_settings(arguments, loaded, set.empty() ? std::vector<std::string>{} : std::vector{set}, console,
                           test);
}

/// Writes the report for --junit, if it is asked for. Returns the exit code of the command.
int finish(const RunArguments& arguments, const std::vector<TestCase>& tests, int code, Console& console) {
  if (arguments.junit.empty()) return code;
  return write_or_complain(arguments.junit, junit_report("faultline run", tests), console) ? code : bad_input;
}

}  // namespace

int run(const RunArguments& arguments, Console& console) {
  const auto read = try_to_load(arguments.file, [&] {
    if (arguments.mpi.ranks) return arguments.mpi.load(arguments.sets);
    return arguments.text.empty() ? load(arguments.file, arguments.sets)
                                  : load_text(arguments.text, "a random scenario", arguments.sets);
  });
  std::vector<TestCase> tests{{.name = arguments.file}};
  const auto finished = [&](int code) {
    tests[0].code = ExitCode(code);
    return finish(arguments, tests, code, console);
  };
  if (const auto* why = std::get_if<NotLoaded>(&read)) return finished(refuse(*why, console, tests[0]));
  const Loaded& loaded = std::get<Loaded>(read);
  if (!arguments.history.empty() && !run_extensions().is_history_file(arguments.history))
    return complain("--history takes a file in .edn, .jsonl, .log or .svg, found \"" + arguments.history + "\"",
                    console),
           bad_input;
  return finished(run_with_chosen_path(arguments, loaded, console, tests[0]));
}

int run_files(const RunArguments& arguments, const std::vector<std::string>& files, Console& console) {
  // From good to bad, with what the summary says of files with this exit code.
  constexpr std::pair<int, const char*> codes[] = {{as_expected, "as expected"},
                                                   {open_question, "inconclusive"},
                                                   {not_expected, "not as expected"},
                                                   {bad_input, "not valid"},
                                                   {own_failure, "crashed"}};
  std::map<int, std::size_t> counts;
  RunArguments each = arguments;
  each.quiet = !arguments.json;
  each.is_one_of_several = each.quiet && !arguments.quiet;
  if (arguments.json) console.out << "[\n";
  bool is_first = true;
  std::vector<TestCase> tests;
  for (const std::string& file : files) {
    each.file = file;
    TestCase& test = tests.emplace_back(TestCase{.name = file});
    const auto read = try_to_load(file, [&] { return load(file, arguments.sets); });
    if (const auto* why = std::get_if<NotLoaded>(&read)) {
      test.code = ExitCode(refuse(*why, console, test));
      ++counts[test.code];
      continue;
    }
    if (!arguments.json) console.out << file_name(file) << ": " << std::flush;
    else if (!is_first) console.out << ",\n";
    is_first = false;
    test.code = ExitCode(run_with_chosen_path(each, std::get<Loaded>(read), console, test));
    ++counts[test.code];
    if (Interrupt::asked()) break;
  }
  if (arguments.json) console.out << "]\n";
  int worst = as_expected;
  std::string summary;
  for (const auto& [code, what] : codes) {
    if (counts[code] == 0) continue;
    worst = code;
    summary += (summary.empty() ? "" : ", ") + grouped(counts[code]) + " " + what;
  }
  if (Interrupt::asked()) summary += ", then interrupted";
  if (worst == as_expected && tests.size() < files.size()) worst = open_question;
  if (!arguments.json) console.out << counted(files.size(), "scenario") << ": " << summary << '\n';
  return finish(arguments, tests, worst, console);
}

}  // namespace faultline::cli
