// "when", "until" and "name" of a fault in scenario files.
#include <catch2/catch.hpp>

#include "sim/fault/fault.hpp"
#include "sim/scenario/file/check_triggers.hpp"
#include "sim/scenario/file/write.hpp"
#include "tests/scenario/errors.hpp"

using namespace faultline;
using namespace faultline::testing;
using namespace std::chrono_literals;

namespace {

/// Single quotes stand for double ones.
std::string file_with_plan(std::string faults, const std::string& more = "") {
  std::ranges::replace(faults, '\'', '"');
  return with("\"faults\": [" + faults + "]" + more);
}

Scenario read_with_plan(const std::string& faults) {
  const std::string text = file_with_plan(faults);
  REQUIRE(complaints(text).empty());
  return std::get<Scenario>(read_scenario(text, "f.json"));
}

}  // namespace

TEST_CASE("Triggers are written as they are read", "[triggers]") {
  const Scenario s = read_with_plan(R"(
      {'name': 'first', 'when': 'restarts', 'fault': 'crash', 'target': 'event.others', 'for': '1s'},
      {'at': '1s', 'fault': 'hold', 'from': 'event.process', 'to': 'event.peer',
       'when': {'event': 'sends', 'type': 'Vote', 'text': 'yes', 'process': 'rack-a', 'peer': 'leader', 'nth': 12,
                'after': 'first', 'latest': '5s', 'delay': '2ms'},
       'until': {'event': 'ends', 'fault': 'first'}})");
  CHECK(std::get<Scenario>(read_scenario(to_json(s), "f.json")) == s);
  CHECK(sentence_with_events(s.faults[0]) == "the other processes crash when a process restarts");
  CHECK(sentence_with_events(s.faults[1]) ==
        "messages from that process to its peer are held back 2ms after one of the processes of rack-a sends Vote with "
        "\"yes\" to the leader for the 12th time since the fault \"first\" began; this ends when the fault \"first\" "
        "ends");
  CHECK(latest_beginning(s.faults[0], s.until) == s.until);
  CHECK(latest_beginning(s.faults[1], s.until) == Time{5002ms});
}

TEST_CASE("Each repetition of a fault waits for an event of its own period", "[triggers]") {
  const Scenario s = read_with_plan("{'at': '1s', 'when': 'leads', 'fault': 'crash', 'target': 0, 'every': '5s'}");
  REQUIRE(s.faults.size() == 2);
  CHECK(s.faults[0].when->latest == Time{6s - 1ns});
  CHECK(s.faults[1].at == Time{6s});
  CHECK(s.faults[1].when->latest == Time{11s - 1ns});
  CHECK(std::get<Scenario>(read_scenario(to_json(s), "f.json")) == s);
}

TEST_CASE("A trigger that means nothing is refused with its place", "[triggers]") {
  const std::string crash = "{'fault': 'crash', 'target': 0, ", heal = "{'at': 0, 'fault': 'heal', 'name': 'calm'}, ";
  const std::vector<Case> cases{
      {crash + "'when': 'restart'}",
       R"(/faults/0/when: found "restart", which is not an event; did you mean "restarts"?)"},
      {crash + "'at': 0, 'until': '2s'}", R"(/faults/0/until: found "2s", which is a time, not an event)"},
      {crash + "'when': 3}", "/faults/0/when: found 3, where an event is expected"},
      {crash + "'when': {'type': 'Vote'}}", R"(/faults/0/when: an event needs the key "event")"},
      {crash + "'when': {'event': 'leads', 'type': 'Vote'}}", R"(/when/type: the event "leads" has no key "type")"},
      {crash + "'when': {'event': 'sends', 'nth': 0}}", "/faults/0/when/nth: found 0"},
      {crash + "'when': {'event': 'sends', 'process': 'random'}}", "/when/process: found a random process"},
      {crash + "'when': {'event': 'sends', 'process': 'event.peer'}}",
       "/when/process: found a reference to an earlier"},
      {crash + "'at': '2s', 'when': {'event': 'sends', 'latest': '1s'}}", R"(/when/latest: found a "latest" before)"},
      {crash + "'when': 'begins'}", R"(/faults/0/when: this event needs the key "fault")"},
      {heal + crash + "'when': {'event': 'sends', 'after': 'clam'}}", R"(has this "name"; did you mean "calm"?)"},
      {heal + crash + "'when': {'event': 'ends', 'fault': 'calm'}}", "/faults/1/when/fault: a heal fault has no end"},
      {heal + crash + "'at': 0, 'name': 'calm'}",
       "/faults/1/name: found the name \"calm\", which an earlier fault has"},
      {crash + "'name': 'a', 'when': {'event': 'sends', 'after': 'a'}}", "/faults/0/when: this fault can never begin"},
      {crash + "'at': 0, 'name': 'a', 'every': '1s'}", R"(found a "name" for a fault with "every")"},
      {"{'at': 0, 'fault': 'crash', 'target': 'event.process'}",
       R"(/target: found a target that refers to an event, but this)"},
      {"{'when': 'stores', 'fault': 'crash', 'target': 'event.peer'}", R"(but the event "stores" has no peer)"},
      {"{'when': 'sends', 'fault': 'crash', 'target': 'event.per'}", R"(did you mean "event.peer"?)"},
      {"{'when': 'sends', 'fault': 'lie', 'target': 'event.peer', 'says': 'other'}", "must be known before the run"},
      {"{'fault': 'crash', 'target': 0, 'until': 'sends'}", R"(needs the key "at")"},
  };
  for (const Case& wrong : cases) CHECK_THAT(complaints(file_with_plan(wrong.text)), Catch::Contains(wrong.complaint));
  CHECK_THAT(complaints(file_with_plan(crash + "'when': 'sends'}", R"(, "schedule": {"events": [{"fault": 0}]})")),
             Catch::Contains("the schedule say when each fault begins"));
}

TEST_CASE("Ranks take a fault whose events and effects are at one process", "[triggers]") {
  const auto refusal = [](const std::string& faults) {
    const auto problems = check_triggers_on_ranks(read_with_plan(faults));
    return problems.empty() ? "" : problems.front().message;
  };
  const std::string at_1 = "{'when': {'event': 'sends', 'process': 1}, ";
  CHECK(refusal(at_1 + "'fault': 'crash', 'target': 'event.process'}").empty());
  CHECK(refusal(at_1 + "'fault': 'drop', 'from': 1, 'to': 'event.peer'}").empty());
  CHECK(refusal("{'at': 0, 'name': 'cut', 'fault': 'cut', 'from': 'leader', 'to': 'all', 'for': '1s'},"
                "{'when': {'event': 'ends', 'fault': 'cut'}, 'fault': 'crash', 'target': 2}")
            .empty());
  const std::vector<Case> cases{
      {"{'when': 'sends', 'fault': 'crash', 'target': 'event.process'}", "does not act at one named process"},
      {at_1 + "'fault': 'crash', 'target': 'event.peer'}", "does not act at one named process"},
      {at_1 + "'fault': 'partition', 'groups': [1]}", "does not act at one named process"},
      {at_1 + "'fault': 'crash', 'target': 2}", "acts at process 2 and waits for events of other processes"},
      {at_1 + "'fault': 'crash', 'target': 1, 'until': 'leads'}", "waits for events of other processes"},
      {at_1 + "'fault': 'drop', 'from': 1, 'to': 'leader'}", "depend on all processes"},
      {at_1 + "'fault': 'crash', 'target': 1, 'name': 'a'}, "
              "{'when': {'event': 'begins', 'fault': 'a'}, 'fault': 'crash', 'target': 2}",
       "waits for the fault \"a\" of another process"},
  };
  for (const Case& refused : cases) CHECK_THAT(refusal(refused.text), Catch::Contains(refused.complaint));
}
