// Data types whose replicas agree on a wrong value.
#include <catch2/catch.hpp>

#include "check/judge/judged_run.hpp"
#include "protocols/catalog.hpp"
#include "protocols/crdt/data_type.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"

using namespace faultline;

/// Keeps one number and merges by maximum, so it loses concurrent additions.
struct MaximumCounter {
  using Commands = types<Counter::Add>;
  static constexpr std::string_view title = "Maximum", source = "a test", summary = "Loses additions.";
  std::uint64_t total = 0;
  MaximumCounter update(ProcessId, const Counter::Add& c) const { return {total + c.amount}; }
  void merge(const MaximumCounter& other) { total = std::max(total, other.total); }
  Counter::Value value() const { return {total}; }
};

/// Declares that adds win, but a removed element never comes back.
struct MisdeclaredSet {
  using Commands = types<Set::Add, Set::Remove>;
  static constexpr CrdtSpecification specification = CrdtSpecification::AddWins;
  static constexpr std::string_view title = "Misdeclared", source = "a test", summary = "Removes for good.";
  std::set<std::uint64_t> added, removed;
  MisdeclaredSet update(ProcessId, const Set::Add& c) const { return {{c.element}, {}}; }
  MisdeclaredSet update(ProcessId, const Set::Remove& c) const { return {{}, {c.element}}; }
  void merge(const MisdeclaredSet& other) {
    added.insert(other.added.begin(), other.added.end());
    removed.insert(other.removed.begin(), other.removed.end());
  }
  Set::Elements value() const {
    Set::Elements all{added};
    for (const std::uint64_t element : removed) all.elements.erase(element);
    return all;
  }
};

namespace {

/// The verdicts of a run in which three processes update this data type. Other tests must not see the type.
template <class State> std::map<std::string, Verdict> verdicts_on_data_type() {
  know_protocols();
  know_checkers();
  const Catalog before = catalog();
  know<DataType<State>>();
  const std::string text = R"({"processes": 3, "until": "3s",
    "protocol": {"algorithm": "StateReplication", "uses": {"ConvergentDataType": ")" +
                           std::string(DataType<State>::name) + R"("}},
    "workload": [{"request": "Update", "start": "50ms", "think": ["10ms", "60ms"], "count": 20}]})";
  const auto scenario = std::get<Scenario>(read_scenario(text, "a test"));
  const JudgedRun run = judged_run(scenario, deploy(scenario));
  catalog() = before;
  std::map<std::string, Verdict> verdicts;
  for (const Finding& f : run.findings) verdicts[f.check] = f.verdict;
  return verdicts;
}

}  // namespace

TEST_CASE("replicas that agree on a wrong value violate VALUE and nothing else") {
  for (const auto& verdicts : {verdicts_on_data_type<MaximumCounter>(), verdicts_on_data_type<MisdeclaredSet>()}) {
    CHECK(verdicts.at("CONVERGE") == Verdict::Ok);
    CHECK(verdicts.at("VALUE") == Verdict::Violated);
    for (const auto& [check, verdict] : verdicts) CHECK((check == "VALUE" || verdict != Verdict::Violated));
  }
}
