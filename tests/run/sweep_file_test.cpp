// The CSV file of a sweep after editors, spreadsheets and new builds, and sweeps of very many seeds.
#include <catch2/catch.hpp>
#include <set>
#include <sstream>

#include "check/check.hpp"
#include "protocols/catalog.hpp"
#include "run/sweep/sweep_columns.hpp"
#include "run/sweep/sweep_file.hpp"
#include "run/sweep/sweep_results.hpp"
#include "tests/cli/command.hpp"

namespace faultline::sweep_file_test {
namespace {
using Catch::Matchers::Contains, Catch::Matchers::StartsWith;
using command::call, command::Ran, testing::Folder, testing::read;

const std::string small_sweep = "sweep scenarios/small.json --vary network.loss=0,1% --jobs 1";

std::string replaced(const std::string& text, const std::string& pattern, const std::string& by) {
  REQUIRE(std::regex_search(text, std::regex(pattern)));
  return std::regex_replace(text, std::regex(pattern), by);
}

std::string as_utf16(const std::string& ascii, bool is_big_endian) {
  std::string bytes = is_big_endian ? "\xfe\xff" : "\xff\xfe";
  for (const char c : ascii) bytes += {is_big_endian ? '\0' : c, is_big_endian ? c : '\0'};
  return bytes;
}

/// The file after the seeds 1..2, and after seed 3 was added.
struct WithSweepFile {
  WithSweepFile() {
    REQUIRE(go_on("", "1..2").code == 0);
    first = read(out);
    REQUIRE(go_on(first).code == 0);
    whole = read(out);
  }
  Ran go_on(const std::string& bytes, const std::string& seeds = "1..3") const {
    return call(small_sweep + " --seeds " + seeds + " --out " + folder.write("runs.csv", bytes));
  }
  Folder folder;
  std::string out = folder / "runs.csv", first, whole;
};

Sweep sweep_of_small(std::uint64_t last_seed) {
  know_protocols();
  know_checkers();
  auto sweep = std::get<Sweep>(make_sweep("scenarios/small.json", {}, {}));
  sweep.last_seed = last_seed;
  return sweep;
}

}  // namespace

TEST_CASE_METHOD(WithSweepFile, "a sweep goes on with a file that an editor has saved, in the form of that file") {
  using Form = std::function<std::string(const std::string&)>;
  const Form forms[] = {[](const std::string& s) { return "\xef\xbb\xbf" + replaced(s, "\n", "\r\n"); },
                        [](const std::string& s) { return replaced(s, "\n", "\r"); },
                        [](const std::string& s) { return as_utf16(replaced(s, "\n", "\r\n"), false); },
                        [](const std::string& s) { return as_utf16(s, true); }};
  for (const Form& form : forms) {
    const Ran ran = go_on(form(first));
    CHECK_THAT(ran.out + ran.err, Contains("4 of these runs are in"));
    CHECK((read(out) == form(whole)));
  }
  const std::string added = whole.substr(first.size());
  for (const std::string& text : {replaced(first, "([^,\n]+)", "\"$1\""), first + "\n", replaced(first, "\n", ",\n"),
                                  "# mine\n" + first + "# a, b\n", replaced(first, ",0,", ",0.0,")}) {
    CHECK_THAT(go_on(text).out, Contains("4 of these runs are in"));
    CHECK(read(out) == text + added);
  }
  CHECK_THAT(go_on(first.substr(0, first.size() - 1)).out, Contains("4 of these runs are in"));
  CHECK(read(out) == whole);
}

TEST_CASE_METHOD(WithSweepFile, "a sweep refuses a file that was changed, names the cause, and leaves it as it is") {
  const std::pair<std::string, std::string> cases[] = {
      {replaced(first, ",", ";"), "a separator other than the comma"},
      {replaced(first, "\n1%", "\n0.01"), R"(spreadsheet: the column network.loss has "0.01" in place of "1%")"},
      {replaced(first, "yes,[0-9a-f]{16}", "yes,1.23E+15"), R"(the column digest has "1.23E+15")"},
      {replaced(first, "\n0,2,ok", "\n0,2,violated"), "line 3 was changed"},
      {replaced(first, ",24,", ",25,"), "do not match its checksum"},
      {replaced(first, ",ok,", ",ok,mine,"), "line 2 is not a sweep result: it has"},
      {first + "my note", "line 6 is not a sweep result"},
      {replaced(first, ",(checksum|[0-9a-f]{16})\n", "\n"), R"(is none, expected "checksum")"},
      {"# mine\n", "it has comments and no header"},
      {first + "0,3,my notes", "line 6 is not a sweep result"},
      {first + "0,my notes", "line 6 is not a sweep result"},
      {first + std::string(longest_sweep_line + 1, 'x'), "line 6 is longer than 1 MiB"}};
  for (const auto& [text, cause] : cases) {
    const Ran ran = go_on(text);
    CHECK(ran.code == 2);
    CHECK_THAT(ran.err, Contains(cause));
    CHECK((read(out) == text));
  }
}

TEST_CASE_METHOD(WithSweepFile, "a last line without a line break is dropped only if a sweep has written it") {
  const std::string added = whole.substr(first.size());
  for (const std::string line : {"0", "1", "0,42", "mine,7", "0,3,mine", "0,3,ok,yes,12ab"}) {
    CHECK_THAT(go_on(first + line).out, Contains("stays as a comment"));
    CHECK(read(out) == first + "# " + line + "\n" + added);
    CHECK_THAT(go_on(read(out)).out, Contains("6 of these runs are in") && !Contains("comment"));
  }
  CHECK(go_on(as_utf16(first + "0", true)).code == 0);
  CHECK((read(out) == as_utf16(first + "# 0\n" + added, true)));
  CHECK(go_on(first + "0" + std::string(999, '\0')).code == 0);
  CHECK(read(out) == first + "# 0\n" + added);
  CHECK_THAT(go_on(first + added.substr(0, 40)).out, !Contains("comment"));
  CHECK(read(out) == whole);

  const std::string seeds_alone = "sweep scenarios/small.json --seeds 1..1 --jobs 1 --out " + (folder / "seeds.csv");
  REQUIRE(call(seeds_alone).code == 0);
  const std::string before = read(folder / "seeds.csv");
  folder.write("seeds.csv", before + "42");
  CHECK(call(seeds_alone).code == 0);
  CHECK(read(folder / "seeds.csv") == before + "# 42\n");
}

TEST_CASE_METHOD(WithSweepFile, "a sweep appends in the encoding in which it reads, also without a byte order mark") {
  CHECK(go_on(as_utf16(first, false).substr(2)).code == 0);
  CHECK((read(out) == as_utf16(whole, false).substr(2)));
  const std::string zero("#\0 is no UTF-16\n", 16);
  CHECK(go_on(zero + first).code == 0);
  CHECK((read(out) == zero + whole));
}

TEST_CASE_METHOD(WithSweepFile, "no other output replaces the file of a sweep, however it was saved") {
  for (const std::string& text : {"# mine\n" + first, as_utf16(first, false), replaced(first, "([^,\n]+)", "\"$1\"")}) {
    const Ran ran = call("run scenarios/small.json --series " + folder.write("runs.csv", text));
    CHECK_THAT(ran.err, Contains("is not an earlier output of this kind"));
    CHECK((read(out) == text));
  }
}

TEST_CASE_METHOD(WithSweepFile, "the file of a sweep may be larger than 64 MiB") {
  const std::size_t body = first.find('\n') + 1;
  const std::string line = first.substr(body, first.find('\n', body) + 1 - body);
  const std::string of_other_setting = std::string(1 << 19, 'x') + replaced(line, ",[0-9a-f]{16}", ",0123456789abcdef");
  std::string text = first.substr(0, body);
  for (int i = 0; i < 130; ++i) text += of_other_setting;
  CHECK_THAT(go_on(text + first.substr(body)).out, Contains("4 of these runs are in"));
}

TEST_CASE_METHOD(WithSweepFile, "the lines of another build are no results, and stay in the file") {
  const std::string other = folder / "other";
  std::filesystem::copy_file(faultline_binary, other);
  std::ofstream(other, std::ios::app) << "another build";
  const std::string command = other + " " + small_sweep + " --seeds 1..3 --out " + out + " >" + (folder / "printed");
  REQUIRE(std::system(command.c_str()) == 0);
  CHECK_THAT(read(folder / "printed"), Contains("another program for 6 of these runs") && !Contains("already"));
  const std::string both = read(out);
  CHECK_THAT(both, StartsWith(whole));
  CHECK(std::ranges::count(both, '\n') == 1 + 6 + 6);
  CHECK_THAT(go_on(both).out, Contains("6 of these runs are in") && Contains("3 ok"));
  CHECK(read(out) == both);
  CHECK_THAT(go_on(both, "1..4").out, Contains("6 of these runs are in") && !Contains("another build"));
  CHECK_THAT(go_on(first + both.substr(whole.size())).out,
             Contains("4 of these runs are in") && Contains("another program for 2 other runs"));
  const std::string of_other = whole.substr(0, whole.find('\n') + 1) + both.substr(whole.size());
  CHECK_THAT(go_on(of_other, "1..3 --trust").out, Contains("the table uses 6 lines") && Contains("3 ok"));
  CHECK(read(out) == of_other);
}

TEST_CASE("a sweep goes on with a file of a9898f9 that has CRLF, and takes its results only on trust") {
  const Folder folder;
  const std::string file = "tests/cli/of_a9898f9/small.json";
  const std::string old = replaced(read("tests/cli/of_a9898f9/crlf.csv"), "\n0,1,ok,yes", "\n0,1,violated,no");
  const Ran ran =
      call("sweep " + file + " --vary network.loss=0,1%,5% --seeds 1..3 --out " + folder.write("runs.csv", old));
  CHECK(ran.code == 0);
  CHECK_THAT(ran.out, Contains("6 of these runs are in") && Contains("an earlier release") && !Contains("violated"));
  const std::string now = read(folder / "runs.csv");
  CHECK_THAT(now, StartsWith(old + "0,3,ok,"));
  CHECK(std::ranges::count(now, '\r') == 1 + 9);
  const Ran trusting = call("sweep " + file + " --vary network.loss=0,1%,5% --seeds 1..3 --trust --out " +
                            folder.write("runs.csv", old));
  CHECK(trusting.code == 1);
  CHECK_THAT(trusting.out, Contains("the table uses 6 lines") && Contains("2 ok, 1 violated"));
  CHECK(read(folder / "runs.csv") == now);
}

TEST_CASE_METHOD(WithSweepFile, "a sweep goes on with a file that lacks the columns of the newest values") {
  const auto without_last_values = [](const std::string& csv) {
    std::istringstream lines(csv);
    std::string shorter;
    for (std::string line; std::getline(lines, line);) {
      std::vector<std::string> cells = csv_cells(line);
      cells.erase(cells.end() - 5, cells.end() - 3);
      std::string hashed;
      for (std::size_t i = 0; i + 1 < cells.size(); ++i) hashed += cells[i] + '\n';
      if (!shorter.empty()) cells.back() = sweep_hash(hashed);
      shorter += csv_line_of(cells);
    }
    return shorter;
  };
  const std::string old = without_last_values(first);
  const Ran ran = go_on(old);
  CHECK(ran.code == 0);
  CHECK_THAT(ran.out, Contains("4 of these runs are in") && Contains("no column"));
  CHECK(read(out) == without_last_values(whole));
  CHECK_THAT(go_on(replaced(old, "\n0,1,ok", "\n0,1,violated")).err, Contains("do not match its checksum"));
  CHECK_THAT(go_on(whole).out, !Contains("no column"));
}

TEST_CASE("lines of a9898f9 for another text of the scenario stay, and are never results") {
  const Folder folder;
  const std::string file = folder.write("s.json", "// a comment\n" + read("tests/cli/of_a9898f9/small.json"));
  const std::string old = read("tests/cli/of_a9898f9/crlf.csv"), out = folder.write("runs.csv", old);
  const std::string command = "sweep " + file + " --vary network.loss=0,1%,5% --seeds 1..2 --out " + out;
  CHECK_THAT(call(command + " --trust").err, Contains("line 2 is from a different scenario"));
  CHECK(read(out) == old);
  for (int i = 0; i < 2; ++i) CHECK_THAT(call(command).out, Contains("has 6 lines from a different scenario text"));
  CHECK_THAT(read(out), StartsWith(old));
  CHECK(std::ranges::count(read(out), '\n') == 1 + 6 + 6);
}

TEST_CASE("the ids of a9898f9 are those of the bytes of a scenario, and today's are those of its text") {
  const Folder folder;
  const auto combination_of = [&](const std::string& text) {
    know_protocols();
    know_checkers();
    return std::get<Sweep>(make_sweep(folder.write("s.json", text), {}, {})).combinations.at(0);
  };
  const std::string text = read("tests/cli/of_a9898f9/small.json");
  const Combination saved_by_editor = combination_of("\xef\xbb\xbf" + replaced(text, "\n", "\r\n"));
  CHECK(saved_by_editor.id == combination_of(text).id);
  CHECK(saved_by_editor.first_id == "aa5f238b0f43f215");
  folder.write("base.json", text);
  CHECK(combination_of(R"({"extends": "base.json", "network": {"loss": 0.50}})").first_id == "86ae0dd8a359dbd8");
}

TEST_CASE("no setting is a formula in the file of a sweep, and the sweep goes on with such a line") {
  const Folder folder;
  const std::string command =
      "sweep scenarios/small.json --vary 'name==cmd(),@a,-b' --seeds 1..1 --jobs 1 --out " + (folder / "runs.csv");
  REQUIRE(call(command).code == 0);
  CHECK_THAT(read(folder / "runs.csv"), Contains("\n'=cmd(),") && Contains("\n'@a,") && Contains("\n'-b,"));
  CHECK_THAT(call(command).out, Contains("3 of these runs are in"));
}

TEST_CASE("a sweep of 2^53 seeds starts at once, and keeps only its first rows") {
  const Sweep sweep = sweep_of_small(std::uint64_t{1} << 53);
  SweepResults results(sweep, 10);
  std::atomic<bool> stop = false;
  const auto take = [&](const SweepRow& row) {
    results.add(row);
    stop = results.runs().size() >= 50;
  };
  make_missing_runs(sweep, {}, {.stop = &stop, .row = take});
  CHECK(results.runs().count_ranges() == 1);
  CHECK(results.tallies().at(0).verdicts.at("ok") >= 50);
  REQUIRE(results.sorted_rows().size() == 10);
  CHECK(results.sorted_rows().back().seed == 10);
}

TEST_CASE("a set of runs has the numbers that were inserted, in any order") {
  RunSet runs;
  std::set<std::uint64_t> plain;
  for (std::uint64_t i = 0; i < 300; ++i) {
    const std::uint64_t number = (i * i * 7 + i * 13) % 101;
    CHECK(runs.insert(number) == plain.insert(number).second);
    std::uint64_t missing = i % 101;
    while (plain.contains(missing)) ++missing;
    CHECK(runs.first_missing(i % 101) == missing);
  }
  CHECK(runs.size() == plain.size());
  for (std::uint64_t number = 0; number < 101; ++number) runs.insert(number);
  CHECK(runs.count_ranges() == 1);
}

}  // namespace faultline::sweep_file_test
