#include "run/sweep/sweep.hpp"

#include <unistd.h>
#include <xxhash.h>

#include <algorithm>
#include <cstdio>
#include <deque>
#include <new>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <stdexcept>

#include "check/measure/recorder.hpp"
#include "faults/process/task_error.hpp"
#include "faults/process/workers.hpp"
#include "run/console/usage.hpp"
#include "run/load/extend.hpp"
#include "run/load/machine_inputs.hpp"
#include "run/nodes/programs.hpp"
#include "run/sweep/ranks.hpp"
#include "run/sweep/sweep_columns.hpp"
#include "run/sweep/sweep_file.hpp"
#include "run/sweep/values.hpp"
#include "run/trace/text.hpp"
#include "sim/core/build_id.hpp"
#include "sim/engine/machine_cannot_start.hpp"
#include "sim/scenario/file/set.hpp"
#include "sim/scenario/file/version.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline {
namespace {

/// Splits the text at a separator, but not inside of brackets or quotes.
std::vector<std::string> split(std::string_view text, char separator) {
  std::vector<std::string> values(1);
  int depth = 0;
  bool quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == separator && depth == 0 && !quoted) {
      values.emplace_back();
      continue;
    }
    values.back() += c;
    if (quoted && c == '\\' && i + 1 < text.size()) values.back() += text[++i];
    else if (c == '"') quoted = !quoted;
    else if (!quoted && (c == '[' || c == '{')) ++depth;
    else if (!quoted && (c == ']' || c == '}')) --depth;
  }
  return values;
}

std::string id_of_scenario(const std::string& text) {
  constexpr const char* salt = "0.1.0";  // part of the file format: the ids in released files contain it
  return sweep_hash(without_default_version(text) + '\0' + salt);
}

/// The text from which a9898f9 has made its ids. It has the bytes of the file, also CRLF and a byte order mark. With
/// `extends`, it has each number in its shortest form. The file must be a right scenario.
std::string text_for_first_ids(const std::string& bytes, const std::string& file) {
  const auto read = sources_of(bytes, file);
  const auto* sources = std::get_if<std::vector<ScenarioSource>>(&read);
  if (!sources || sources->size() == 1) return bytes;
  const std::string shortest = nlohmann::ordered_json::parse(merged(*sources), nullptr, false).dump();
  const auto parsed = json_text::parse(shortest);
  const auto* document = std::get_if<json_text::Document>(&parsed);
  return document ? json_text::pretty(document->root()) : bytes;
}

/// Empty if a9898f9 could not read the text.
std::string first_id_of(std::string text, const std::vector<std::string>& sets) {
  for (const std::string& set : sets)
    if (apply_set(text, set)) return {};
  return id_of_scenario(text);
}

/// Makes the error name the option that the user typed.
void name_option(std::vector<Problem>& problems) {
  for (Problem& p : problems)
    if (p.setting) p.file = p.setting->empty() ? "--vary" : "--vary " + *p.setting;
}

/// Runs one combination with one seed, in a worker.
SweepRow run_one(const Sweep& sweep, std::uint64_t number) {
  SweepRow row{.combination = number / sweep.seeds(), .seed = sweep.first_seed + number % sweep.seeds()};
  ScenarioRunOptions options;
  options.seed = row.seed;
  options.measure = true;
  const Combination& combination = sweep.combinations[row.combination];
  const RunResult run = run_scenario(combination.loaded, options);
  check_programs(combination.loaded.scenario, combination.programs);
  row.verdict = name_of(run.verdict);
  row.expected = run.expected;
  row.digest = digest_text(run.digest);
  for (const RunValue& v : values_of(run, sweep.messages)) {
    if (v.is_lower_bound) row.lower_bounds.push_back(row.values.size());
    row.values.push_back(v.value);
  }
  row.unmeasured = run.measured->unmeasured;
  for (const Finding& f : run.findings)
    if (f.reason == Reason::NeverHappened) row.missed = f.text;
  return row;
}

/// The row of a run that ended its worker.
SweepRow lost_run(const Sweep& sweep, const Answer& answer) {
  SweepRow row{.combination = answer.id / sweep.seeds(), .seed = sweep.first_seed + answer.id % sweep.seeds()};
  row.verdict = answer.how == Answer::How::OutOfMemory ? "out-of-memory" : answer.code;
  row.values.assign(values_of({}, sweep.messages).size(), std::numeric_limits<double>::quiet_NaN());
  return row;
}

SweepRow row_of_answer(const Sweep& sweep, const SweepColumns& columns, const Answer& answer) {
  if (answer.how != Answer::How::Done) return lost_run(sweep, answer);
  const std::size_t end_of_line = answer.text.find('\n');
  auto row = std::get<SweepRow>(columns.row_of(csv_cells(std::string_view(answer.text).substr(0, end_of_line))));
  const std::size_t end_of_second_line = answer.text.find('\n', end_of_line + 1);
  row.unmeasured = answer.text.substr(end_of_line + 1, end_of_second_line - end_of_line - 1);
  row.missed = answer.text.substr(end_of_second_line + 1);
  row.combination = answer.id / sweep.seeds();
  return row;
}

}  // namespace

WorkLimits limits_of_machine() {
  WorkLimits limits;
  limits.time = std::chrono::hours(1);
  limits.memory =
      static_cast<std::uint64_t>(sysconf(_SC_PHYS_PAGES)) * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE));
  return limits;
}

std::string answer_for_run(const Sweep& sweep, const SweepColumns& columns, std::uint64_t number) {
  try {
    const SweepRow row = run_one(sweep, number);
    return csv_line_of(columns.cells_of(row)) + row.unmeasured + '\n' + row.missed;
  } catch (const std::bad_alloc&) {
    throw;
  } catch (const MachineCannotStart&) {
    throw;
  } catch (const std::exception& e) {
    TaskError::of(e).rethrow("with seed " + std::to_string(sweep.first_seed + number % sweep.seeds()) + ": ");
  }
}

std::string sweep_hash(std::string_view bytes) { return digest_text(XXH3_64bits(bytes.data(), bytes.size())); }

void sort_rows(std::vector<SweepRow>& rows) {
  std::ranges::sort(rows, {}, [](const SweepRow& r) { return std::pair(r.combination, r.seed); });
}

std::vector<std::string> Variation::assignments(const std::string& value) const {
  const std::vector<std::string> settings = split(path, '+');
  if (settings.size() == 1) return {path + "=" + value};
  const std::vector<std::string> parts = split(value, '+');
  std::vector<std::string> all;
  for (std::size_t i = 0; i < settings.size(); ++i) all.push_back(settings[i] + "=" + parts[i]);
  return all;
}

Variation variation_from(std::string_view text) {
  const auto equals = text.find('=');
  const auto wrong = [&](const std::string& why) {
    return "--vary takes a setting and its values, such as network.loss=0,1%,5%; found \"" + std::string(text) + "\"" +
           why;
  };
  require(equals != text.npos && equals > 0, wrong(""));
  require(text.find('\n') == text.npos, wrong(", which has a line break"));
  Variation variation{std::string(text.substr(0, equals)), split(text.substr(equals + 1), ',')};
  const std::vector<std::string> settings = split(variation.path, '+');
  require(std::ranges::find(settings, "seed") == settings.end(), "--vary does not take the seed; use --seeds");
  std::set<std::string> seen;
  for (const std::string& value : variation.values) {
    require(!value.empty(), wrong(", which has an empty value"));
    require(settings.size() == 1 || split(value, '+').size() == settings.size(),
            wrong(": " + value + " does not have a value for each of the " + std::to_string(settings.size()) +
                  " settings"));
    require(seen.insert(value).second, wrong(", which has " + value + " twice"));
  }
  return variation;
}

std::variant<Sweep, std::vector<Problem>> make_sweep(const std::string& file, const std::vector<std::string>& sets,
                                                     std::vector<Variation> variations) {
  auto read = read_file(file);
  if (auto* problem = std::get_if<Problem>(&read)) return std::vector<Problem>{std::move(*problem)};
  const std::string& text = std::get<std::string>(read);
  std::size_t count = 1;
  for (const Variation& v : variations) {
    count *= v.values.size();
    require(count <= most_combinations,
            "--vary: there are more than " + std::to_string(most_combinations) + " combinations of these values");
  }
  Sweep sweep;
  sweep.variations = std::move(variations);
  std::set<std::string> seen;
  std::string first_text;
  const auto base = load_text(text, file_name(file), sets);
  const Loaded* unvaried = std::get_if<Loaded>(&base);
  for (std::size_t i = 0; i < count; ++i) {
    Combination& one = sweep.combinations.emplace_back(Combination{{}, {{}, {}, {}, Deployment(nullptr)}, {}});
    std::size_t rest = i;
    for (auto v = sweep.variations.rbegin(); v != sweep.variations.rend(); rest /= v->values.size(), ++v)
      one.values.insert(one.values.begin(), v->values[rest % v->values.size()]);
    std::vector<std::string> all = sets;
    for (std::size_t k = 0; k < one.values.size(); ++k)
      std::ranges::copy(sweep.variations[k].assignments(one.values[k]), std::back_inserter(all));
    auto loaded = load_text(text, file_name(file), all);
    if (auto* problems = std::get_if<std::vector<Problem>>(&loaded)) {
      if (unvaried) name_option(*problems);
      return std::move(*problems);
    }
    one.loaded = std::get<Loaded>(std::move(loaded));
    if (auto missing = find_missing_inputs(one.loaded); !missing.empty()) return missing;
    auto& threshold = one.loaded.scenario.expect.limits.downtime_above;
    if (!threshold) threshold = downtime_threshold((unvaried ? *unvaried : sweep.combinations.front().loaded).scenario);
    if (i == 0) first_text = text_for_first_ids(text, file_name(file));
    one.first_id = first_id_of(first_text, all);
    one.id = sweep_hash(id_of_scenario(one.loaded.text) + " with downtime above " + std::to_string(threshold->count()));
    one.programs = hash_of_programs(one.loaded.scenario);
    require(seen.insert(one.id).second,
            "--vary: the combination " + enumerate(one.values) + " is the same scenario as another one");
  }
  name_build(sweep, build_id());
  return sweep;
}

void name_build(Sweep& sweep, std::uint64_t build) {
  for (Combination& one : sweep.combinations) one.program = sweep_hash(digest_text(build) + digest_text(one.programs));
}

void make_missing_runs(const Sweep& sweep, const RunSet& done, const SweepOptions& options) {
  const std::size_t jobs = std::min<std::uint64_t>(options.jobs, sweep.runs() - done.size());
  if (jobs == 0) return;
  const SweepColumns columns(sweep);
  const auto work = [&](std::string_view task) {
    return answer_for_run(sweep, columns, std::stoull(std::string(task)));
  };
  const std::unique_ptr<WorkerPool> workers =
      options.ranks ? options.ranks->start(order_for_sweep(sweep))
                    : std::make_unique<Workers>(static_cast<unsigned>(jobs), work, limits_of_machine());
  struct Given {
    std::uint64_t number;
    std::optional<SweepRow> row;
  };
  std::deque<Given> given;  // a row waits here for those before it
  const std::size_t most_given = options.ranks ? 100'000 : 1000 * jobs;
  std::uint64_t next = done.first_missing(0), busy = 0, answered = 0;
  const auto wants_more = [&] { return options.ranks ? workers->wants_more() : busy < 2 * jobs; };
  while ((next < sweep.runs() || !given.empty()) && !(options.stop && *options.stop)) {
    for (; next < sweep.runs() && wants_more() && given.size() < most_given; next = done.first_missing(next + 1)) {
      workers->give(next, std::to_string(next));
      given.push_back({next, {}});
      ++busy;
    }
    for (const Answer& answer : workers->wait(std::chrono::milliseconds(100))) {
      std::ranges::lower_bound(given, answer.id, {}, &Given::number)->row = row_of_answer(sweep, columns, answer);
      --busy, ++answered;
    }
    for (; !given.empty() && given.front().row; given.pop_front())
      if (options.row) options.row(*given.front().row);
    if (options.progress) options.progress(answered);
  }
  for (const Given& run : given)  // it was stopped
    if (run.row && options.row) options.row(*run.row);
}

}  // namespace faultline
