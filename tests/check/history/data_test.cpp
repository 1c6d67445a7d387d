// Histories of real systems, whose verdicts are known. They lie beside the repository, not in it.
//
// Catch2 2 cannot skip a case. So each case is hidden and has a ctest test of its own (tests/check/tests.cmake), which
// is skipped if the case prints "skipped: ". shapes_test.cpp has small histories of the same shapes for every clone.
#include <catch2/catch.hpp>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>

#include "check/history/isolation/transactions.hpp"
#include "check/history/linearizability/linearizable.hpp"
#include "check/history/models.hpp"
#include "check/history/read/formats.hpp"
#include "tests/support/public_histories.hpp"

namespace faultline::history::testing {

namespace {

std::string text_of(const std::filesystem::path& file) {
  std::ifstream in(file, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

History read_file(const std::filesystem::path& file, const history::Model& model) {
  const std::string text = text_of(file);
  const auto format = guess_format(text, file.string());
  REQUIRE(format);
  auto read = read_history(text, file.string(), *format, model);
  if (const auto* problems = std::get_if<1>(&read)) FAIL(to_string(problems->front()));
  return std::get<History>(std::move(read));
}

}  // namespace

TEST_CASE("histories of etcd and of key-value stores have their known verdicts", "[.][etcd-histories]") {
  const auto folder = faultline::testing::public_histories("verdicts.csv");
  if (!folder) return;
  std::ifstream verdicts(*folder / "verdicts.csv");
  std::size_t good = 0, bad = 0;
  std::uint64_t steps = 0, operations = 0;
  std::string line;
  std::getline(verdicts, line);
  for (; std::getline(verdicts, line);) {
    const auto comma = line.find(',');
    const std::string file = line.substr(0, comma);
    const bool expected = line.substr(comma + 1) == "true";
    const history::Model& model = file.starts_with("etcd") ? model_of<CasRegister>() : model_of<KeyValue>();
    INFO(file);
    const History history = read_file(*folder / file, model);
    const Linearizability l = linearizable(history, model);
    CHECK((l.verdict == Verdict::Ok) == expected);
    CHECK(l.verdict != Verdict::Inconclusive);
    if (l.obstacle) CHECK(l.obstacle->shortest);
    (expected ? good : bad) += 1;
    steps += l.steps, operations += l.judged;
  }
  std::printf("%zu histories, %llu operations, %llu steps\n", good + bad, static_cast<unsigned long long>(operations),
              static_cast<unsigned long long>(steps));
  CHECK(good > 5);
  CHECK(bad > 20);
  CHECK(steps < 100'000);  // the work of the search; bench/history_speed measures its time
}

TEST_CASE("histories that Knossos knows to be good or bad are judged so", "[.][knossos-histories]") {
  const auto folder = faultline::testing::public_histories("knossos");
  if (!folder) return;
  std::size_t good = 0, bad = 0;
  for (const auto& entry : std::filesystem::directory_iterator(*folder / "knossos")) {
    const std::string name = entry.path().filename().string();
    INFO(name);
    const auto* model = find_model(name.substr(0, name.find("--")));
    REQUIRE(model);
    const bool expected = name.find("--good--") != std::string::npos;
    History history = read_file(entry.path(), *model);
    if (name.starts_with("multi-register")) history.initial = 0;  // its first line says so
    const Linearizability l = linearizable(history, *model);
    if (l.judged == 0) CHECK(expected);  // two of them end before anybody was answered
    else CHECK((l.verdict == Verdict::Ok) == expected);
    CHECK((l.verdict == Verdict::Inconclusive) == (l.judged == 0));
    (expected ? good : bad) += 1;
  }
  CHECK(good > 30);
  CHECK(bad > 2);
}

TEST_CASE("histories of Elle have the anomalies that they are known for", "[.][elle-histories]") {
  const auto folder = faultline::testing::public_histories("elle");
  if (!folder) return;
  const auto judge = [&](const char* file, Isolation level) {
    return isolated(read_file(*folder / "elle" / file, model_of<ListAppend>()), model_of<ListAppend>(), level);
  };
  CHECK(judge("si-without-g-single.edn", Isolation::SnapshotIsolation).verdict == Verdict::Ok);
  CHECK(judge("si-without-g-single.edn", Isolation::Serializable).verdict == Verdict::Violated);
  CHECK(judge("paper-example.edn", Isolation::ReadCommitted).verdict == Verdict::Ok);
  CHECK(judge("paper-example.edn", Isolation::SnapshotIsolation).verdict == Verdict::Violated);
}

}  // namespace faultline::history::testing
