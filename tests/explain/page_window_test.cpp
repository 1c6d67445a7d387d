// The page of a window or of a large run has right states, and says what it lacks. `report` shows its progress.
#include <fcntl.h>
#include <poll.h>

#include <catch2/catch.hpp>
#include <csignal>
#include <sstream>

#include "cli/report/page_options.hpp"
#include "explain/timeline/state_changes.hpp"
#include "sim/core/random.hpp"
#include "tests/cli/command.hpp"
#include "tests/explain/page_data.hpp"

namespace faultline::page_window_test {
namespace {
using Catch::Matchers::Contains;
using command::call, command::Ran, testing::Folder;
using Json = nlohmann::json;

// Process 1 crashes before the window, and comes back in it. The leader is cut off after the window.
const std::string small_run = R"({"name": "raft", "processes": 3, "protocol": "Raft", "until": "3s",
  "workload": [{"request": "Append", "start": "500ms", "every": "20ms", "count": 100}],
  "faults": [{"at": "800ms", "fault": "crash", "target": 1, "for": "400ms"},
             {"at": "2s", "fault": "partition", "groups": ["leader"], "for": "500ms"}]})";
const std::string window = " --from 1s --to 1500ms";
constexpr std::int64_t window_begin = 1'000'000'000, window_end = 1'500'000'000;

Json page_data(const std::string& arguments, int code = 0) {
  const Folder folder;
  const Ran ran = call("report " + arguments + " --out " + (folder / "page.html"));
  INFO(ran.err);
  REQUIRE(ran.code == code);
  return command::data_of(testing::read(folder / "page.html"));
}

/// The events of a page by their numbers.
std::map<std::size_t, Json> events_of(const Json& page) {
  const Json& columns = page["events"];
  std::map<std::size_t, Json> events;
  std::int64_t at = 0;
  for (std::size_t k = 0, i = 0; k < columns["t"].size(); ++k, ++i) {
    if (columns.contains("skip")) i += columns["skip"][k].get<std::size_t>();
    at += columns["t"][k].get<std::int64_t>();
    const auto text = [&](const char* table, const char* column) {
      return page[table][columns[column][k].get<std::size_t>()];
    };
    events[i] = {{"at", at},
                 {"kind", text("kinds", "kind")},
                 {"p", columns["p"][k]},
                 {"q", columns["q"][k]},
                 {"cause", columns["cause"][k]},
                 {"type", text("types", "type")},
                 {"body", text("bodies", "body")}};
  }
  return events;
}

/// The state of a process after the steps that ended before event `end`. Nothing if the page says that it lacks it.
std::optional<std::string> state_before(const Json& page, int process, std::size_t end) {
  const Json& changes = page["states"];
  const Json& gaps = changes["gaps"];
  for (std::size_t i = 0; i < gaps["process"].size(); ++i)
    if (gaps["process"][i] == process && gaps["from"][i] <= end && end < gaps["until"][i]) return {};
  std::string state;
  for (std::size_t i = 0; i < changes["records"].size() && changes["records"][i] <= end; ++i) {
    if (changes["process"][i] != process) continue;
    const auto& text = changes["text"][i].get_ref<const std::string&>();
    if (changes["keep"][i] < 0) state = text;
    else state.replace(changes["keep"][i].get<std::size_t>(), changes["drop"][i].get<std::size_t>(), text);
  }
  return state;
}

/// Checks a page with a window against that of the whole run.
void check_window(const Json& whole, const Json& part, std::int64_t from, std::int64_t to) {
  for (const char* name : {"headline", "story", "verdict", "verdicts", "digest", "operations", "bands", "end"})
    CHECK(part[name] == whole[name]);
  CHECK(part["window"] == Json{from, to});
  CHECK_THAT(part["note"].get<std::string>(), Contains("only the messages and states from "));
  const auto all = events_of(whole);
  const auto kept = events_of(part);
  CHECK(part["events"]["size"] == all.size());
  CHECK(kept.size() < all.size());
  std::size_t wrong = 0, inside = 0;
  for (const auto& [i, event] : all) {
    const bool is_inside = event["at"] >= from && event["at"] <= to;
    inside += is_inside;
    wrong += kept.contains(i) ? kept.at(i) != event : is_inside;
    if (kept.contains(i) && event["kind"] == "Deliver") wrong += !kept.contains(i - event["cause"].get<std::size_t>());
  }
  for (const Json& line : part["story"])
    if (!line["record"].is_null()) wrong += !kept.contains(line["record"].get<std::size_t>());
  CHECK(inside > 0);
  CHECK(wrong == 0);
}

/// Reads until `wanted` has come, or nothing has come for a minute.
std::string read_until(int terminal, const std::string& wanted) {
  std::string text;
  pollfd readable{.fd = terminal, .events = POLLIN, .revents = 0};
  for (char c = 0; !text.ends_with(wanted) && poll(&readable, 1, 60'000) == 1 && read(terminal, &c, 1) == 1;) text += c;
  return text;
}

}  // namespace

TEST_CASE("the page of a window has its events and states, and the story of the whole run") {
  const Folder folder;
  const std::string file = folder.write("raft.json", small_run);
  const Json whole = page_data(file);
  CHECK_FALSE(whole.contains("note"));
  CHECK_FALSE(whole.contains("window"));
  CHECK(whole["states"]["gaps"]["from"].empty());
  const Json part = page_data(file + window);
  check_window(whole, part, window_begin, window_end);
  CHECK(part["lanes"] == whole["lanes"]);
  std::size_t compared = 0, wrong = 0;
  for (const auto& [i, event] : events_of(whole)) {
    const bool begins_step = event["kind"] == "Deliver" || event["kind"] == "Fire" || event["kind"] == "Request";
    if (!begins_step || event["at"] < window_begin || event["at"] > window_end) continue;
    for (int p = 0; p < 3; ++p) wrong += state_before(part, p, i) != state_before(whole, p, i);
    ++compared;
  }
  CHECK(compared > 100);
  CHECK(wrong == 0);
  CHECK_FALSE(state_before(part, 0, 100));
  CHECK_FALSE(state_before(part, 0, whole["events"]["t"].size()));
}

TEST_CASE("a trace and recordings have a window too, judged or not") {
  const Folder folder;
  const std::string trace = folder / "raft.trace";
  REQUIRE(call("run " + folder.write("raft.json", small_run) + " --trace " + trace).code == 0);
  check_window(page_data(trace), page_data(trace + window), window_begin, window_end);
  const std::string unjudged = trace + " --records-only";
  check_window(page_data(unjudged, 3), page_data(unjudged + window, 3), window_begin, window_end);
  const std::string recordings = "tests/compatibility/a9898f9/recording";
  const Json whole = page_data(recordings);
  const std::int64_t half = whole["lastWork"].get<std::int64_t>() / 2;
  check_window(whole, page_data(recordings + " --to " + std::to_string(half) + "ns"), 0, half);
}

TEST_CASE("a violation outside of the window stays the verdict, and its event stays on the page") {
  const Json part = page_data("scenarios/outside/raft-forgets.json --from 0s --to 100ms");
  CHECK(part["verdict"] == "violated");
  const auto kept = events_of(part);
  std::size_t violations = 0;
  for (const Json& verdict : part["verdicts"]) {
    if (verdict["verdict"] != "violated" || verdict["record"].is_null()) continue;
    CHECK(kept.at(verdict["record"].get<std::size_t>())["at"] > 100'000'000);
    ++violations;
  }
  CHECK(violations > 0);
}

TEST_CASE("a wrong window is refused, and no page is written") {
  const auto [options, message] = GENERATE(table<std::string, std::string>({
      {"--from 4", "--from takes a simulated time with a unit, such as 4s, found \"4\""},
      {"--to=-1s", "--to takes a simulated time with a unit"},
      {"--from 2s --to 1s", "the window is empty, because --to 1s is not after --from 2s"},
      {"--to 0s", "--to 0s is not after the beginning of the run"},
      {"--from 1000s", ", which is not after --from 1000s"},
  }));
  const Folder folder;
  const Ran ran =
      call("report " + folder.write("raft.json", small_run) + " " + options + " --out " + (folder / "page.html"));
  CHECK(ran.code == 2);
  CHECK_THAT(ran.err, Contains(message));
  CHECK_FALSE(std::filesystem::exists(folder / "page.html"));
}

TEST_CASE("the page of a large run says which states it lacks, and the others are right", "[slow]") {
  const std::string run = "bench/scenarios/report-overload.json --set until=3s --set faults=[]";
  const Json large = page_data(run);
  CHECK_THAT(large["note"].get<std::string>(),
             Contains("states and phases are sampled") && Contains("--from and --to"));
  const Json part = page_data(run + " --from 2800ms --to 2900ms");
  CHECK(part["statesUntil"].is_null());
  const Json& steps = part["states"];
  std::size_t lacking = 0, right = 0, wrong = 0;
  const Json& gaps = large["states"]["gaps"];
  for (std::size_t i = 0; i < gaps["from"].size(); ++i) {
    const auto from = gaps["from"][i].get<std::size_t>();
    const auto until = gaps["until"][i].get<std::size_t>();
    if (from < steps["records"].front() || until > steps["records"].back()) continue;
    const int process = gaps["process"][i].get<int>();
    lacking += !state_before(large, process, from) && state_before(part, process, from);
    const auto kept = state_before(large, process, until);
    ++(kept && kept == state_before(part, process, until) ? right : wrong);
  }
  CHECK(lacking > 0);
  CHECK(right > 0);
  CHECK(wrong == 0);
}

TEST_CASE("many unusual steps do not take the states from the steps of an election") {
  explain::StateBudget budget(0);
  std::uint64_t step = 0;
  for (; step < 1'000 && budget.allows_state(step, step, false); ++step) budget.spend(1'000'000, 0);
  CHECK(step > 0);
  CHECK(step < 1'000);
  CHECK(budget.allows_state(0, step + 1, true));
}

TEST_CASE("the changes of a state give the new state, and are short if numbers change far apart") {
  Draws draws{Key(1, stream("changes of a state"))};
  std::vector<std::uint64_t> numbers(1'000);
  for (std::uint64_t& number : numbers) number = draws.below(1'000'000);
  std::string state = Json(numbers).dump();
  for (int round = 0; round < 100; ++round) {
    const std::size_t place = draws.below(400);
    for (const std::size_t i : {place, place + 2, place + 500}) numbers[i] = draws.below(1'000'000);
    const std::string now = Json(numbers).dump();
    std::size_t size = 0;
    for (const auto& change : explain::changes_of_state(std::string(state), now)) {
      state.replace(change.keep.value(), change.drop, change.text);
      size += change.text.size();
    }
    REQUIRE(state == now);
    REQUIRE(size < 200);
  }
}

TEST_CASE("report shows on a terminal how far a long run has come") {
  const int terminal = posix_openpt(O_RDWR | O_NOCTTY);
  REQUIRE((terminal >= 0 && grantpt(terminal) == 0 && unlockpt(terminal) == 0));
  const Folder folder;
  const std::string line = "echo $$; TERM=xterm exec " + std::string(faultline_binary) +
                           " report scenarios/questions/leader-cut-off.json --set until=600s --out " +
                           (folder / "page.html") + " >/dev/null 2>" + ptsname(terminal);
  FILE* const child = popen(line.c_str(), "r");
  REQUIRE(child);
  const pid_t id = std::stoi(read_until(fileno(child), "\n"));
  const std::string shown = read_until(terminal, " simulated, in ");
  kill(id, SIGKILL);
  pclose(child);
  close(terminal);
  CHECK_THAT(shown, Catch::StartsWith("\r[") && Contains(" simulated, in "));
}

TEST_CASE("report says on a terminal that it writes a large page, and removes this line") {
  std::ostringstream out;
  explain::RunLog log;
  const auto shown = [&](bool is_terminal) {
    std::ostringstream err;
    cli::with_page_progress(log, {.out = out, .err = err, .progress = is_terminal}, [&] {
      err << "|";
      return explain::PageRun{};
    });
    return err.str();
  };
  CHECK(shown(true) == "|");
  log.events.resize(60'000);
  CHECK(shown(true) == "\rwriting the HTML report of 60,000 records\033[K|\r\033[K");
  CHECK(shown(false) == "|");
}

}  // namespace faultline::page_window_test
