// The targets for the files from which a command goes on: saved searches, and the CSV file of a sweep.
#include <cmath>
#include <cstring>
#include <sstream>

#include "explore/explore.hpp"
#include "protocols/catalog.hpp"
#include "run/sweep/sweep_columns.hpp"
#include "run/sweep/sweep_file.hpp"
#include "run/sweep/values.hpp"
#include "sim/core/build_id.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/read.hpp"
#include "tests/fuzz/random_text.hpp"
#include "tests/fuzz/targets.hpp"
#include "tests/support/folder.hpp"

namespace faultline::fuzz {
namespace {

// ---- saved searches -----------------------------------------------------------------------------

/// A small search, and what it finds if nothing interrupts it.
class SmallSearch {
 public:
  SmallSearch(std::string_view scenario, std::string identity) {
    know_protocols();
    know_checkers();
    scenario_ = std::get<Scenario>(read_scenario(scenario, "a small search"));
    options_.faults.crashes = 1;
    options_.most_states = 2000;                               // a changed file may lead to other states
    options_.use_local_graph = options_.use_symmetry = false;  // these start a process for each search
    options_.identity = std::move(identity);
    whole_ = counts_of(explore(scenario_, options_));
  }

  const std::string& whole() const { return whole_; }

  std::string saved_at(std::uint64_t depth) const {
    ExploreOptions options = options_;
    options.file = fresh_file();
    options.most_depth = depth;
    expect(explore(scenario_, options).end == SearchEnd::Depth, "the search is too small to be interrupted");
    return testing::read(options.file);
  }

  /// The meaning is that of whole(), and "anew" if the search has not taken the states of the file.
  Meaning go_on_from(std::string_view bytes) const {
    ExploreOptions options = options_;
    options.file = file_with(bytes);
    try {
      const Exploration found = explore(scenario_, options);
      return counts_of(found) + (found.why_anew.empty() ? "" : " anew");
    } catch (const std::runtime_error& refusal) {
      const std::string why = refusal.what();
      expect(why.find(options.file) != std::string::npos, "a problem does not name its file: " + why);
      return {};
    }
  }

 private:
  static std::string counts_of(const Exploration& e) {
    return std::to_string(e.states) + " " + std::to_string(e.transitions) + (e.is_ok() ? " ok" : " not ok");
  }
  Scenario scenario_;
  ExploreOptions options_;
  std::string whole_;
};

const SmallSearch& search_of_consensus() {
  static const SmallSearch search(
      R"({"until": "0.1s", "processes": 2, "protocol": "HierarchicalConsensus", "workload": [{"at": 0}]})",
      "consensus");
  return search;
}

Meaning read_search(std::string_view bytes) { return search_of_consensus().go_on_from(bytes); }

Sample sample_search(Draws& draws) {
  return {search_of_consensus().saved_at(1 + draws.below(3)), search_of_consensus().whole()};
}

void seal_search(std::string& bytes) {
  if (bytes.size() < sizeof(std::uint64_t)) return;
  const std::size_t size = bytes.size() - sizeof(std::uint64_t);
  const std::uint64_t checksum = hash_of_file(file_with(bytes), size);
  std::memcpy(bytes.data() + size, &checksum, sizeof checksum);
}

/// The release a9898f9 has written this file, which has no checksum.
constexpr const char* old_search_file = FAULTLINE_SOURCE "/tests/explore/saved/fifo.search";

const SmallSearch& search_of_old_file() {
  static const SmallSearch search(R"({"until": "2s", "processes": 2, "protocol": "DirectLink", )"
                                  R"("network": {"fifo": true}, )"
                                  R"("workload": [{"by": 0, "to": 1, "every": "1ms", "count": 2}]})",
                                  saved_identity(old_search_file).value());
  return search;
}

Meaning read_old_search(std::string_view bytes) {
  Meaning found = search_of_old_file().go_on_from(bytes);
  const std::string right = search_of_old_file().whole() + (bytes.empty() ? "" : " anew");  // empty: nothing was saved
  expect(!found || found == right, "a file without a checksum changes the result");
  return found;
}

Sample sample_old_search(Draws&) { return {testing::read(old_search_file), search_of_old_file().whole() + " anew"}; }

// ---- sweeps -------------------------------------------------------------------------------------

const Sweep& small_sweep() {
  static const Sweep sweep = [] {
    const std::vector<std::string> values = {"5%", R"(["1ms","2ms"])", "=cmd()", "-1"};
    Sweep made{{{"a.setting", values}}, {}, 1, 1000, {"Data"}};
    for (const std::string& value : values) {
      const std::string id = sweep_hash(value);
      made.combinations.push_back({{value}, {{}, {}, {}, Deployment(nullptr)}, id, id, 0, sweep_hash("build")});
    }
    return made;
  }();
  return sweep;
}

/// One line.
std::string meaning_of_row(const SweepRow& row) {
  std::ostringstream text;
  text << row.combination << ' ' << row.seed << ' ' << row.verdict << ' ' << row.expected << ' ' << row.digest;
  for (const double value : row.values) text << ' ' << std::hexfloat << (std::isfinite(value) ? value : NAN);
  for (const std::size_t place : row.lower_bounds) text << " at least " << place;
  return text.str() + '\n';
}

Meaning read_sweep(std::string_view bytes) {
  const Sweep& sweep = small_sweep();
  std::istringstream stream{std::string(bytes)};
  RunSet seen;
  std::string rows;
  const auto read = read_sweep_file(sweep, stream, [&](const SweepRow& row) {
    if (seen.insert(sweep.number_of(row.combination, row.seed))) rows += meaning_of_row(row);
  });
  if (!read) {
    const std::string& why = read.error();
    const bool is_of_header =
        why.starts_with("it ") || why.starts_with("its columns ") || why.starts_with("a spreadsheet ");
    expect(is_of_header || why.starts_with("line "), "a problem does not name its line: " + why);
    return {};
  }
  expect(read->whole_bytes <= bytes.size(), "the whole lines end after the file");
  return rows;
}

Sample sample_sweep(Draws& draws) {
  static const std::size_t common_values = values_of({}).size();
  const Sweep& sweep = small_sweep();
  const SweepColumns columns(sweep);
  std::string text = csv_line_of(columns.header()), meaning;
  for (std::uint64_t seed = 1 + draws.below(200); seed <= sweep.last_seed; seed += 1 + draws.below(500)) {
    SweepRow row{draws.below(sweep.combinations.size()), seed, one_of(draws, {"ok", "violated", "signal-6"}),
                 draws.below(2) == 0, sweep_hash(random_bytes(draws, 8))};
    while (row.values.size() < common_values + sweep.messages.size()) {
      const double values[] = {NAN, static_cast<double>(draws.below(100)), static_cast<double>(draws.next()) / 7e15};
      row.values.push_back(values[draws.below(std::size(values))]);
    }
    if (draws.below(3) == 0) row.lower_bounds.push_back(draws.below(common_values));
    text += csv_line_of(columns.cells_of(row));
    meaning += meaning_of_row(row);
  }
  return {saved_by_editor(draws, text), meaning};
}

void seal_sweep(std::string& bytes) {
  static const SweepColumns columns(small_sweep());
  for (std::size_t end = bytes.find('\n'); end < bytes.size();) {
    const std::size_t begin = end + 1;
    end = std::min(bytes.find_first_of("\r\n", begin), bytes.size());
    const auto cells = csv_cells(std::string_view(bytes).substr(begin, end - begin));
    if (cells.size() == columns.size() && cells.back().size() == sweep_hash_digits)
      bytes.replace(end - sweep_hash_digits, sweep_hash_digits, columns.checksum_of(cells));
  }
}

}  // namespace

Target search_target() { return {"search", read_search, sample_search, seal_search, 300}; }
Target old_search_target() { return {"old-search", read_old_search, sample_old_search, nullptr, 400}; }
Target sweep_target() { return {"sweep", read_sweep, sample_sweep, seal_sweep, 1000, true}; }

}  // namespace faultline::fuzz
