#include "tools/run/sweep.hpp"

#include <unistd.h>
#include <xxhash.h>

#include <algorithm>
#include <cstdio>
#include <map>
#include <set>
#include <stdexcept>

#include "check/measure/recorder.hpp"
#include "faults/workers.hpp"
#include "sim/scenario/version.hpp"
#include "tools/cli.hpp"
#include "tools/command_line/options.hpp"
#include "tools/run/sweep_file.hpp"
#include "tools/run/values.hpp"

namespace faultline::tools {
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

std::string hexadecimal(std::uint64_t number) {
  char text[17];
  std::snprintf(text, sizeof text, "%016llx", static_cast<unsigned long long>(number));
  return text;
}

std::string fingerprint(const std::string& scenario) {
  return hexadecimal(XXH3_64bits(scenario.data(), scenario.size()));
}

/// Makes the error name the option that the user typed.
void name_option(std::vector<Problem>& problems) {
  for (Problem& p : problems)
    if (p.file.starts_with("--set")) p.file.replace(0, 5, "--vary");
}

/// Runs one combination with one seed, in a worker.
SweepRow run_one(const Sweep& sweep, std::uint64_t number) {
  SweepRow row{.combination = number / sweep.seeds(), .seed = sweep.first_seed + number % sweep.seeds()};
  ScenarioRunOptions options;
  options.seed = row.seed;
  options.measure = true;
  const RunResult run = run_scenario(sweep.combinations[row.combination].loaded, options);
  row.verdict = name_of(run.verdict);
  row.expected = run.expected;
  row.digest = hexadecimal(run.digest);
  for (const RunValue& v : values_of(run, sweep.messages)) {
    if (v.is_lower_bound) row.lower_bounds.push_back(row.values.size());
    row.values.push_back(v.value);
  }
  row.unmeasured = run.measured->unmeasured;
  return row;
}

/// The row of a run that ended its worker.
SweepRow lost_run(const Sweep& sweep, const Answer& answer) {
  SweepRow row{.combination = answer.id / sweep.seeds(), .seed = sweep.first_seed + answer.id % sweep.seeds()};
  row.verdict = answer.code;
  row.values.assign(values_of({}, sweep.messages).size(), std::numeric_limits<double>::quiet_NaN());
  return row;
}

/// A sweep measures; it does not look for runs that hang. So the limits are those of the machine.
WorkLimits wide_limits() {
  WorkLimits limits;
  limits.time = std::chrono::hours(1);
  limits.memory =
      static_cast<std::uint64_t>(sysconf(_SC_PHYS_PAGES)) * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE));
  return limits;
}

}  // namespace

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
    auto& threshold = one.loaded.scenario.expect.limits.downtime_above;
    if (!threshold) threshold = downtime_threshold((unvaried ? *unvaried : sweep.combinations.front().loaded).scenario);
    one.first_id = fingerprint(without_default_version(one.loaded.text) + '\0' + version());
    one.id = fingerprint(one.first_id + " with downtime above " + std::to_string(threshold->count()));
    require(seen.insert(one.id).second,
            "--vary: the combination " + enumerate(one.values) + " is the same scenario as another one");
  }
  return sweep;
}

void run_sweep(const Sweep& sweep, std::vector<SweepRow>& rows, const SweepOptions& options) {
  std::set<std::uint64_t> done;
  for (const SweepRow& row : rows) done.insert(row.combination * sweep.seeds() + (row.seed - sweep.first_seed));
  std::vector<std::uint64_t> open;  // numbers of the runs to make
  for (std::uint64_t i = 0; i < sweep.runs(); ++i)
    if (!done.contains(i)) open.push_back(i);

  const auto work = [&](std::string_view task) {
    const std::uint64_t number = std::stoull(std::string(task));
    try {
      const SweepRow row = run_one(sweep, number);
      return csv_line(sweep, row) + row.unmeasured;
    } catch (const std::exception& e) {
      throw std::runtime_error("with seed " + std::to_string(sweep.first_seed + number % sweep.seeds()) + ": " +
                               e.what());
    }
  };
  const auto row_from = [&](const Answer& answer) {
    const std::size_t end_of_line = answer.text.find('\n');
    SweepRow row = row_in(sweep, csv_cells(std::string_view(answer.text).substr(0, end_of_line))).value();
    row.unmeasured = answer.text.substr(end_of_line + 1);
    row.combination = answer.id / sweep.seeds();
    return row;
  };
  std::map<std::uint64_t, SweepRow> waiting;  // for the rows before them
  const auto add = [&](SweepRow row) {
    if (options.row) options.row(row);
    rows.push_back(std::move(row));
  };
  const auto is_stopped = [&] { return options.stop && *options.stop; };
  const auto jobs = static_cast<unsigned>(std::min<std::uint64_t>(options.jobs, open.size()));
  if (jobs > 0) {
    Workers workers(jobs, work, wide_limits());
    std::size_t given = 0, answered = 0, added = 0;
    while (answered < open.size() && !is_stopped()) {
      for (; given < open.size() && given - answered < 2 * jobs; ++given)
        workers.give(open[given], std::to_string(open[given]));
      for (const Answer& answer : workers.wait(std::chrono::milliseconds(100))) {
        ++answered;
        waiting[answer.id] = answer.how == Answer::How::Done ? row_from(answer) : lost_run(sweep, answer);
      }
      for (auto next = waiting.begin(); next != waiting.end() && next->first == open[added]; ++added)
        add(std::move(next->second)), next = waiting.erase(next);
      if (options.progress) options.progress(answered);
    }
  }
  for (auto& [_, row] : waiting) add(std::move(row));  // it was stopped
  std::ranges::sort(rows, {}, [](const SweepRow& r) { return std::pair(r.combination, r.seed); });
}

}  // namespace faultline::tools
