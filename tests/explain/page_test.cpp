// The page of a run shows what happened in the run, and no text of a scenario becomes script.
#include <catch2/catch.hpp>
#include <cstdlib>
#include <fstream>
#include <map>
#include <nlohmann/json.hpp>

#include "explain/html/page.hpp"
#include "protocols/catalog.hpp"
#include "sim/core/random.hpp"
#include "sim/trace/names.hpp"
#include "tests/cli/command.hpp"
#include "tests/explain/page_data.hpp"

using namespace faultline::command;
using Catch::Matchers::Contains;

namespace {

/// Keeps what the page must show: each record, and the states of all processes at random events.
struct Expected final : faultline::Sink {
  struct Event {
    std::int64_t at;
    std::string kind;
    std::int64_t process, peer;
    faultline::RecordId id, cause;
  };
  std::vector<Event> events;
  std::map<std::size_t, std::vector<std::string>> states;  // after the event of that number
  const faultline::Simulator* run = nullptr;
  faultline::Draws draws{faultline::Key(1, faultline::stream("page test"))};

  static std::int64_t number(faultline::ProcessId p) { return p == faultline::nobody ? -1 : std::int64_t{index(p)}; }

  void add(const faultline::Record& r) override {
    using faultline::Kind;
    const bool between_steps = r.kind == Kind::Deliver || r.kind == Kind::Request || r.kind == Kind::Fire;
    if (between_steps && !events.empty() && draws.below(10) == 0)
      for (std::uint32_t p = 0; p < run->processes(); ++p)
        states[events.size() - 1].push_back(faultline::explain::shown_state(run->process(faultline::ProcessId{p})));
    const bool lost = r.kind == Kind::Drop;
    events.push_back({r.at.time_since_epoch().count(), faultline::kind_name(r.kind),
                      number(lost ? sender_of(r) : r.process), number(lost ? receiver_of(r) : r.peer), r.id(),
                      r.cause});
  }
};

/// The state of a process after event `event`, by the changes in the page.
std::string state_in(const nlohmann::json& page, std::uint32_t process, std::size_t event) {
  const auto& changes = page["states"];
  std::string state;
  for (std::size_t i = 0; i < changes["records"].size() && changes["records"][i] <= event + 1; ++i) {
    if (changes["process"][i] != process) continue;
    const auto keep = changes["keep"][i].get<std::int64_t>();
    const auto text = changes["text"][i].get<std::string>();
    if (keep < 0) state = text;
    else state.replace(static_cast<std::size_t>(keep), changes["drop"][i].get<std::size_t>(), text);
  }
  return state;
}

/// For the test page_in_browser, which compares what a browser makes of the page.
void write_for_browser(const std::string& folder, const std::string& page, const Expected& expected) {
  nlohmann::json samples = nlohmann::json::array();
  for (const auto& [event, states] : expected.states)
    for (std::size_t p = 0; p < states.size(); ++p)
      samples.push_back({{"event", event}, {"process", p}, {"state", nlohmann::json::parse(states[p])}});
  std::ofstream(folder + "/page.html") << page;
  std::ofstream(folder + "/expected.json") << samples;
}

}  // namespace

TEST_CASE("the page has each event of the run, and the state of each process at 200 random events") {
  faultline::know_protocols();
  // The log of Raft becomes longer than the lists that the page shows.
  const std::string text = R"({"name": "raft", "processes": 3, "protocol": "Raft", "until": "4s",
    "workload": [{"request": "Append", "start": "500ms", "every": "20ms", "count": 150, "text": "\u00e9\ud83d\ude00"}],
    "faults": [{"at": "1s", "fault": "crash", "target": 1, "for": "300ms"},
               {"at": "2s", "fault": "partition", "groups": ["leader"], "for": "1s"}]})";
  const auto read = faultline::load_text(text, "raft.json");
  REQUIRE(std::holds_alternative<faultline::Loaded>(read));
  const auto& loaded = std::get<faultline::Loaded>(read);
  faultline::explain::RunLog log;
  Expected expected;
  faultline::ScenarioRunOptions options;
  options.measure = true;
  options.sinks = {&log, &expected};
  options.before = [&](const faultline::Simulator& run) {
    log.watch(run);
    expected.run = &run;
  };
  const auto result = faultline::run_scenario(loaded, options);
  const std::string html = faultline::explain::page_of("raft", {explain::page_run(loaded, result, log)});
  const nlohmann::json page = data_of(html);

  const nlohmann::json& events = page["events"];
  REQUIRE(events["t"].size() == expected.events.size());
  std::map<faultline::RecordId, std::size_t> position;
  std::int64_t at = 0;
  std::size_t wrong = 0;
  for (std::size_t i = 0; i < expected.events.size(); ++i) {
    const Expected::Event& e = expected.events[i];
    at += events["t"][i].get<std::int64_t>();
    const auto cause = events["cause"][i].get<std::size_t>();
    wrong += at != e.at || page["kinds"][events["kind"][i].get<std::size_t>()] != e.kind ||
             events["p"][i] != e.process || events["q"][i] != e.peer ||
             cause != (position.contains(e.cause) ? i - position[e.cause] : 0);
    if (e.id) position.emplace(e.id, i);
  }
  CHECK(wrong == 0);

  REQUIRE(expected.states.size() >= 200);
  for (const auto& [event, states] : expected.states)
    for (std::uint32_t p = 0; p < states.size(); ++p) wrong += state_in(page, p, event) != states[p];
  CHECK(wrong == 0);
  if (const char* folder = std::getenv("FAULTLINE_PAGE_FOLDER")) write_for_browser(folder, html, expected);
}

TEST_CASE("the page of a run tells what the report tells") {
  const Folder folder;
  const std::string out = folder / "run.html";
  const Ran ran = call("report scenarios/raft_partition.json --out " + out);
  CHECK(ran.code == 0);
  CHECK_THAT(ran.out, Contains("open " + out + " in a browser"));
  const nlohmann::json page = data_of(read(out));
  const nlohmann::json report = nlohmann::json::parse(call("run scenarios/raft_partition.json --json").out);
  CHECK(page["digest"] == report["digest"]);
  CHECK(page["verdicts"].size() == report["properties"].size());
  CHECK(page["operations"].size() == 2000);
  CHECK_THAT(page["headline"].get<std::string>(), Catch::StartsWith("The leader was isolated. For "));
  std::size_t leaders = 0;
  for (const auto& lane : page["lanes"]) leaders += lane[3] == "leader";
  CHECK(leaders == report["leaders"].size());
  // Each operation names the records of its request and of its answer.
  const auto& kinds = page["kinds"];
  std::size_t wrong = 0;
  for (const auto& operation : page["operations"]) {
    wrong += kinds[page["events"]["kind"][operation[0].get<std::size_t>()].get<std::size_t>()] != "Request";
    if (operation[1] != -1)
      wrong += kinds[page["events"]["kind"][operation[1].get<std::size_t>()].get<std::size_t>()] != "Indication";
  }
  CHECK(wrong == 0);
}

TEST_CASE("a hostile name or text of a scenario does not become part of the page's script") {
  const Folder folder;
  const std::string hostile = "</script><script>alert(1)</script><img src=x onerror=alert(1)>";
  const std::string file = folder.write("hostile.json", R"({"name": ")" + hostile + R"(", "processes": 2,
    "protocol": "EagerReliableBroadcast", "until": "1s", "workload": [{"by": 0, "at": 0, "text": ")" +
                                                            hostile + R"("}]})");
  const std::string out = folder / "hostile.html";
  REQUIRE(call("report " + file + " --out " + out).code == 0);
  const std::string page = read(out);
  CHECK_THAT(page, !Contains("alert(1)</script>") && !Contains("<img"));
  CHECK(data_of(page)["name"] == hostile);
  CHECK_THAT(page, Contains("default-src 'none'; script-src 'sha256-"));
}

TEST_CASE("report shows the run of a trace") {
  const Folder folder;
  const std::string trace = folder / "first.trace", page = folder / "page.html", again = folder / "again.html";
  REQUIRE(call("run scenarios/first.json --seed 7 --quiet --trace " + trace).code == 0);
  REQUIRE(call("report scenarios/first.json --seed 7 --out " + page).code == 0);
  REQUIRE(call("report " + trace + " --out " + again).code == 0);
  CHECK(read(again) == read(page));
  CHECK_THAT(call("report " + trace + " --seed 8 --out " + again).err, Contains("--seed and --set are for scenarios"));
}

TEST_CASE("the page of a folder begins with a list of its runs") {
  const Folder folder;
  const std::string failures = folder / "failures", out = folder / "failures.html";
  REQUIRE(
      std::system(("mkdir " + failures + " && cp scenarios/first.json scenarios/outside/raft-forgets.json " + failures)
                      .c_str()) == 0);
  const Ran ran = call("report " + failures + " --out " + out);
  CHECK(ran.code == 0);
  CHECK_THAT(ran.out, Contains("first: ok") && Contains("to see the runs"));
  const nlohmann::json list = data_of(read(out), "list");
  REQUIRE(list.size() == 2);
  CHECK(list[0]["name"] == "first");
  CHECK(list[0]["broken"].empty());
  CHECK_FALSE(list[1]["broken"].empty());
  CHECK_FALSE(list[1]["headline"].get<std::string>().empty());
}

TEST_CASE("report says why it cannot write a page") {
  const Folder folder;
  CHECK(call("report").code == 2);
  CHECK_THAT(call("report nothing.json").err, Contains("nothing.json"));
  CHECK(call("report scenarios/first.json --out " + (folder / "none/run.html")).code == 2);
}
