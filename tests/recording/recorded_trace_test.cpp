// Recordings give a trace without a replay, and the recordings of format 2 are read.
#include "sim/recording/recorded_trace.hpp"

#include <catch2/catch.hpp>
#include <set>

#include "protocols/catalog.hpp"
#include "sim/scenario/file/read.hpp"
#include "tests/recording/recorded_run.hpp"
#include "tests/support/folder.hpp"

namespace faultline::recorded_trace_test {
namespace {
using Catch::Matchers::Contains;

Time ms(std::int64_t count) { return Time{std::chrono::milliseconds(count)}; }

/// Such as "5 Deliver 1 peer 0 after #2": milliseconds, the kind and the process, and then the fields that are set.
std::vector<std::string> lines_of(const Trace& trace) {
  std::vector<std::string> lines;
  for (const Record& r : trace.records) {
    std::string line = std::to_string(r.at.time_since_epoch() / std::chrono::milliseconds(1)) + " " + kind_name(r.kind);
    if (r.process != nobody) line += " " + std::to_string(index(r.process));
    if (r.peer != nobody) line += " peer " + std::to_string(index(r.peer));
    if (r.number) line += " number " + std::to_string(r.number);
    if (const auto cause = trace.cause_of(r)) line += " after #" + std::to_string(*cause);
    lines.push_back(r.body.empty() ? line : line + " '" + std::string(r.body) + "'");
  }
  return lines;
}

/// A message of process 0 to process 1, with the empty path and the type 7.
Envelope message(std::uint64_t record, std::int64_t sent, std::int64_t due, const std::string& body) {
  return {ProcessId{0}, ProcessId{1}, 0, record, false, 1, ms(sent), ms(due), std::string("\0\7\0\0\0", 5) + body};
}

/// Writes the entries to a file of that format, and reads them. Formats 2 and 3 have the same bytes.
Recording through_file(const RecordingHead& head, const std::vector<Entry>& entries, char format) {
  const testing::Folder folder;
  {
    RecordingWriter writer(folder / "r", head);
    for (const Entry& entry : entries) writer.add(entry);
  }
  std::string bytes = testing::read(folder / "r");
  bytes.at(8) = format;
  return decode_recording(bytes, "r");
}

/// Keeps the records of a replay that recordings have too.
struct RecordedPart final : Sink {
  void add(const Record& r) override {
    if (r.kind == Kind::Send) bodies[r.id()] = r.body;
    const bool is_arrival = r.kind == Kind::Deliver || (r.kind == Kind::Drop && r.cause.process != r.process);
    const std::string what = kind_name(r.kind) + " " + std::to_string(index(r.process)) + " ";
    if (is_arrival && r.peer != r.process)
      events.insert(what + std::to_string(index(r.peer)) + hex_json(bodies[r.cause]) + " " + std::to_string(r.number) +
                    " at " + std::to_string(r.at.time_since_epoch().count()));
    if (r.kind == Kind::Pause || r.kind == Kind::Resume) events.insert(what);
    if (r.kind == Kind::Crash || r.kind == Kind::Restart || r.kind == Kind::Fault)
      events.insert(what + std::string(r.body));
    if (r.kind == Kind::Heal || r.kind == Kind::End) events.insert(what + std::to_string(r.number));
  }
  std::map<RecordId, std::string> bodies;
  std::multiset<std::string> events;
};

}  // namespace

TEST_CASE("each kind of entry of a recording becomes its records, though the protocol is unknown") {
  const auto format = static_cast<char>(GENERATE(2, 3));
  const std::string scenario = R"({"processes": 2, "protocol": "Gone", "gone": 1, "until": "1s", "faults": [
      {"at": "20ms", "fault": "crash", "target": "leader", "for": "10ms"},
      {"at": "41ms", "fault": "cut", "from": 0, "to": 1}, {"at": "42ms", "fault": "heal"},
      {"at": "900ms", "fault": "crash", "target": 0}]})";
  Envelope changed = message(3, 6, 7, "");
  changed.corrupted = true;
  changed.bytes = "noise";
  const ResolvedTargets leader{0, true, {{ProcessId{1}}}};
  const std::vector<Recording> recordings = {
      through_file({scenario, 1, 0, 2, "old", 0}, {Batch{ms(1), 0, {}, {}}, Batch{ms(21), 0, {}, {leader}}}, format),
      through_file(
          {scenario, 1, 1, 2, "old", 0},
          {Batch{ms(2), 0, {}, {}}, Batch{ms(5), 0, {message(2, 3, 4, "a"), message(2, 3, 5, "a")}, {}},
           Snapshot{"state"}, Batch{ms(8), 0, {changed}, {}}, Batch{ms(22), 0, {message(4, 20, 21, "b")}, {leader}},
           Batch{ms(32), 0, {message(5, 21, 32, "c")}, {}}, DiskRead{}, Batch{ms(50), 0, {}, {}}, StoreFailed{},
           Finished{EndReason::Until, 0}},
          format)};
  CHECK(recordings[1].format == static_cast<std::uint32_t>(format));
  CHECK(why_no_replay(recordings[1]).has_value() == (format == 2));

  const Trace trace = trace_of_recordings(recordings);
  CHECK(trace.problem.value_or("") == "");
  CHECK(lines_of(trace) == std::vector<std::string>{
                               "1 Start 0",
                               "2 Start 1",
                               "3 Send 0 peer 1 'a'",
                               "3 Duplicate 0 peer 1 after #2",
                               "5 Deliver 1 peer 0 after #2",
                               "5 Deliver 1 peer 0 after #2",
                               "6 Send 0 peer 1 number 1",
                               "8 Deliver 1 peer 0 after #6 'noise'",
                               "20 Send 0 peer 1 number 2 'b'",
                               R"(21 Fault '{"at": "20ms", "fault": "crash", "target": 1, "for": "10ms"}')",
                               "21 Send 0 peer 1 number 3 'c'",
                               "21 Crash 0 'its rank was killed'",
                               "22 Crash 1 after #9 'by the plan'",
                               "22 Drop 1 peer 0 number 2 after #8",
                               "31 Heal",
                               "32 Restart 1",
                               "32 Deliver 1 peer 0 after #10",
                               R"(41 Fault number 1 '{"at": "41ms", "fault": "cut", "from": 0, "to": 1}')",
                               R"(42 Fault number 2 '{"at": "42ms", "fault": "heal"}')",
                               "42 Heal number 1 after #18",
                               "50 Crash 1 'its disk gave an input/output error'",
                               "50 End",
                           });
  CHECK(trace.records.at(2).type == 7);
}

TEST_CASE("recordings whose plan cannot be read give their messages, and say that the faults are missing") {
  const std::string scenario = R"({"processes": 2, "protocol": "Gone", "faults": [{"fault": "gone"}]})";
  const Finished failed{EndReason::Failed, 0};
  const std::vector<Recording> recordings = {
      through_file({scenario, 1, 0, 2, "old", 0}, {Batch{ms(1), 0, {}, {}}, Finished{}}, 3),
      through_file({scenario, 1, 1, 2, "old", 0}, {Batch{ms(2), 0, {message(0, 2, 2, "a")}, {}}, failed}, 3)};
  const Trace trace = trace_of_recordings(recordings);
  CHECK(lines_of(trace) ==
        std::vector<std::string>{"1 Start 0", "2 Start 1", "2 Send 0 peer 1 'a'", "2 Deliver 1 peer 0 after #2",
                                 "2 Failure 1 'the recording does not have the error message'", "2 End number 2"});
  CHECK_THAT(trace.missing.value_or(""), Contains("the faults are missing too"));
  CHECK(trace.trailer.value().plan == R"([{"fault": "gone"}])");
}

TEST_CASE("recordings give the arrivals, faults, crashes and restarts that their replay has") {
  const std::string faults = GENERATE(as<std::string>{},
                                      R"({"at": "800ms", "fault": "crash", "target": "leader", "for": "300ms"},
         {"at": "1500ms", "fault": "crash", "target": 2}, {"at": "1900ms", "fault": "restart", "target": 2})",
                                      R"({"at": "802ms", "fault": "cut", "from": 0, "to": 1, "for": "300ms"},
         {"at": "1503ms", "fault": "cut", "from": "leader", "to": "all"}, {"at": "1900ms", "fault": "heal"})",
                                      R"({"at": "802ms", "fault": "partition", "groups": [[0], [1, 2]], "for": "300ms"},
         {"at": "1503ms", "fault": "partition", "groups": [[0, 1], [2]]}, {"at": "1900ms", "fault": "heal"})",
                                      R"({"at": "800ms", "fault": "pause", "target": "leader", "for": "300ms"},
         {"at": "1300ms", "fault": "pause", "target": 2}, {"at": "1600ms", "fault": "resume", "target": 2},
         {"at": "1800ms", "fault": "pause", "target": 1}, {"at": "2s", "fault": "crash", "target": 1, "for": "99ms"},
         {"at": "2700ms", "fault": "pause", "target": 0})");
  INFO(faults);
  const std::string text = R"({"processes": 3, "protocol": "LogStateMachine", "until": "3s",
      "network": {"latency": ["1ms", "5ms"], "duplication": "5%"}, "workload": [{"by": "all", "think": "50ms"}],
      "faults": [)" + faults +
                           "]}";
  know_protocols();
  const testing::RecordedRun run(std::get<Scenario>(read_scenario(text, "test")));
  std::vector<Recording> recordings = run.recordings();
  for (Recording& recording : recordings) recording.head.scenario = text;

  RecordedPart stored, replayed;
  const Trace trace = trace_of_recordings(recordings);
  for (const Record& r : trace.records) stored.add(r);
  Replay replay(run.scenario, run.deployment, recordings, {.sink = &replayed});
  while (replay.step()) {}
  REQUIRE_FALSE(replay.divergence());
  CHECK(replayed.events.size() > 200);
  std::vector<std::string> differences;
  std::ranges::set_symmetric_difference(stored.events, replayed.events, std::back_inserter(differences));
  CHECK(differences == std::vector<std::string>{});
}

TEST_CASE("in recordings too, a partition spares the services of Maelstrom, and a cut that names them does not") {
  const auto fates = [](const std::string& fault) {  // of a message from process 1, and of one from the services
    const std::string scenario = R"({"processes": 2, "protocol": {"maelstrom": "gone.wasm", "workload": "lin-kv"},
        "until": "1s", "faults": [{"at": "10ms", )" +
                                 fault + "}]}";
    std::vector<Envelope> arrivals(2, message(1, 9, 20, "a"));
    std::vector<Recording> recordings;
    for (std::uint32_t rank = 0; rank < 3; ++rank) {
      recordings.push_back({{scenario, 1, rank, 3, "old", 0}, {Batch{ms(1), 0, {}, {}}}, {}, {}});
      if (rank == 0) continue;
      arrivals[rank - 1].from = ProcessId{rank};
      arrivals[rank - 1].to = ProcessId{0};
    }
    recordings[0].entries.emplace_back(Batch{ms(20), 0, arrivals, {}});
    std::string all;
    const Trace trace = trace_of_recordings(recordings);
    for (const Record& r : trace.records)
      if (r.kind == Kind::Deliver || r.kind == Kind::Drop) all += kind_name(r.kind) + " ";
    return all;
  };
  CHECK(fates(R"("fault": "partition", "groups": [[0], [1, 2]])") == "Drop Deliver ");
  CHECK(fates(R"("fault": "cut", "from": 2, "to": 0)") == "Deliver Drop ");
}

TEST_CASE("the recordings of release e648f02 open whole") {
  std::vector<Recording> recordings;
  for (int rank = 0; rank < 5; ++rank) {
    const std::string file = "tests/compatibility/e648f02/first-recording/rank-" + std::to_string(rank) + ".recording";
    const Recording& r = recordings.emplace_back(read_recording(file));
    REQUIRE(r.problem.value_or("") + r.cut_short.value_or("") == "");
    CHECK(r.format == 2);
  }
  // rank-0.json says how many batches this rank had, and how many messages came to it.
  CHECK(std::ranges::count_if(recordings[0].entries, [](const Entry& e) { return std::holds_alternative<Batch>(e); }) ==
        177);
  const Trace trace = trace_of_recordings(recordings);
  CHECK(trace.problem.value_or("") == "");
  const auto count = [&](Kind kind, std::uint32_t p) {
    return std::ranges::count_if(trace.records,
                                 [&](const Record& r) { return r.kind == kind && index(r.process) == p; });
  };
  CHECK(count(Kind::Deliver, 0) == 408);
  CHECK(count(Kind::Crash, 2) == 1);
  CHECK(count(Kind::Drop, 2) > 0);
}

TEST_CASE("a damaged recording is not taken for that of a rank that was killed") {
  const std::string bytes = testing::read("tests/compatibility/e648f02/first-recording/rank-0.recording");
  std::string flipped = bytes;
  flipped.at(5000) ^= 1;
  const Recording damaged = decode_recording(flipped, "r");
  CHECK(damaged.is_damaged);
  CHECK_THAT(damaged.cut_short.value_or(""), Contains("'r' ends at byte 4") && Contains("checksum"));
  CHECK(decode_recording(bytes.substr(0, 5000), "r").is_damaged);
  const Recording killed_while_writing = decode_recording(bytes.substr(0, 5000) + std::string(9000, '\0'), "r");
  CHECK(killed_while_writing.cut_short);
  CHECK_FALSE(killed_while_writing.is_damaged);
}

TEST_CASE("a recording of a later format is refused by its number") {
  const RecordingHead head{"{}", 1, 0, 1, "test", 0};
  CHECK(through_file(head, {}, 4).problem.value_or("") ==
        "The recording 'r' has format 4, so a later release of Faultline wrote it. This program reads formats 2 "
        "to 3. Use the later release.");
  CHECK_THAT(through_file(head, {}, 1).problem.value_or(""), Contains("has format 1, which no release uses"));
}

}  // namespace faultline::recorded_trace_test
