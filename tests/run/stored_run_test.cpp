// A trace and a folder of recordings open from their own records, and such a page claims no verdict.
#include <catch2/catch.hpp>

#include "sim/fault/fault.hpp"
#include "sim/recording/recording.hpp"
#include "sim/trace/digest.hpp"
#include "sim/trace/trace_file.hpp"
#include "tests/cli/command.hpp"
#include "tests/explain/page_data.hpp"

namespace faultline::stored_run_test {
namespace {
using Catch::Matchers::Contains;
using command::call, command::data_of, command::Ran, testing::Folder;

const std::string old_trace = "tests/compatibility/e648f02/first.trace";
const std::string old_recordings = "tests/compatibility/e648f02/first-recording";

std::string with(std::string text, const std::string& old, const std::string& now) {
  const std::size_t at = text.find(old);
  REQUIRE(at != std::string::npos);
  return text.replace(at, old.size(), now);
}

/// Names every type "Gone::Message".
struct GoneNames final : Names {
  std::string type_name(std::uint32_t) const override { return "Gone::Message"; }
  std::string module_name(std::string_view) const override { return "Gone"; }
  std::string json(std::uint32_t, std::string_view body) const override { return hex_json(body); }
};

/// Returns the trace of scenarios/first.json. Its file is first.trace.
Trace trace_of_first(const Folder& folder) {
  REQUIRE(call("run scenarios/first.json --quiet --trace " + (folder / "first.trace")).code == 0);
  return read_trace(folder / "first.trace");
}

/// Writes a whole trace, as another program would have done. Returns the file.
std::string write_other_trace(const Folder& folder, const Trace& trace) {
  const GoneNames names;
  TraceWriter writer(folder / "other.trace", trace.header, names);
  RecordChains chains;
  for (Record r : trace.records) {
    chains.add(r);
    writer.add(r);
  }
  REQUIRE_FALSE(writer.finish(chains.digest(), trace.trailer.value().plan));
  return folder / "other.trace";
}

/// Writes the kept recordings of a small run in today's format, each after `change`. Returns their folder.
std::string write_other_recordings(const Folder& folder, const std::function<void(Recording&)>& change) {
  std::filesystem::create_directory(folder / "r");
  for (const char* name : {"/rank-0.recording", "/rank-1.recording"}) {
    Recording recording = read_recording(std::string("tests/compatibility/a9898f9/recording") + name);
    REQUIRE_FALSE(recording.problem);
    change(recording);
    RecordingWriter writer((folder / "r") + name, recording.head);
    for (const Entry& entry : recording.entries) writer.add(entry);
  }
  return folder / "r";
}

/// Returns the data of the page, and checks that nothing claims a verdict. `why` is a part of the reason.
nlohmann::json unjudged_page(const std::string& arguments, const std::string& why, int code = 3) {
  const Folder folder;
  const Ran ran = call("report " + arguments + " --out " + (folder / "page.html"));
  INFO(ran.err);
  REQUIRE(ran.code == code);
  CHECK_THAT(ran.out, Contains("not checked, because") && Contains(why) && !Contains("ok:"));
  nlohmann::json data = data_of(testing::read(folder / "page.html"));
  CHECK(data["verdict"] == "not judged");
  CHECK(data["verdicts"].empty());
  CHECK(data["states"]["records"].empty());
  CHECK_THAT(data["headline"].get<std::string>(), Contains("It was not checked."));
  CHECK_THAT(data["missing"].get<std::string>(), Contains("This report shows only the stored records, because") &&
                                                     Contains(why) && Contains("It has no verdicts, ") &&
                                                     Contains("leaders or process states."));
  return data;
}

}  // namespace

TEST_CASE("a trace whose protocol has changed is shown from its records, and is not judged") {
  const Folder folder;
  Trace trace = trace_of_first(folder);
  const auto send = std::ranges::find(trace.records.begin() + 1000, trace.records.end(), Kind::Send, &Record::kind);
  send->body = "what the protocol sent before its repair";
  const std::string place = "from record #" + std::to_string(send - trace.records.begin()) + " on";
  const std::string file = write_other_trace(folder, trace);
  const nlohmann::json data = unjudged_page(file, place);

  REQUIRE(call("report " + (folder / "first.trace") + " --out " + (folder / "judged.html")).code == 0);
  const nlohmann::json judged = data_of(testing::read(folder / "judged.html"));
  CHECK(judged["missing"].is_null());
  for (const char* part : {"name", "system", "processes", "end", "bands", "operations", "lanes"})
    CHECK(data[part] == judged[part]);
  for (const char* column : {"t", "kind", "p", "q", "cause"}) CHECK(data["events"][column] == judged["events"][column]);
  CHECK(call("diff " + file + " " + (folder / "first.trace")).code == 1);
}

TEST_CASE("a trace of an unknown protocol is shown with the names that it has") {
  const Folder folder;
  Trace trace = trace_of_first(folder);
  trace.header.scenario = with(trace.header.scenario, "\"EagerReliableBroadcast\"", "\"Gone\"");
  for (Record& r : trace.records) {
    if (r.type == 0) continue;
    r.type = 7;
    r.body = "\x01\x02";
  }
  const std::string file = write_other_trace(folder, trace);
  const nlohmann::json data =
      unjudged_page(file, R"(does not accept the scenario (/protocol/algorithm: no algorithm is called "Gone")");
  CHECK(data["system"] == "5 processes of Gone");
  CHECK(data["events"]["t"].size() == trace.records.size());
  CHECK(data["types"] == nlohmann::json{"", "Gone::Message"});
  CHECK(data["bands"][0]["text"] == "process 2 crashes");
  CHECK_THAT(data["missing"].get<std::string>(), Contains("latencies"));
  const Ran exported = call("export " + file);
  CHECK(exported.code == 0);
  CHECK_THAT(exported.out, Contains(R"("type":"Gone::Message","body":{"hex":"0102"})"));
}

TEST_CASE("a trace is shown if neither its scenario nor its faults can be read") {
  const Folder folder;
  Trace trace = trace_of_first(folder);
  trace.header.scenario = "no JSON";
  std::ranges::find(trace.records, Kind::Fault, &Record::kind)->body = R"({"fault": "flood"})";
  const nlohmann::json data = unjudged_page(write_other_trace(folder, trace), "does not accept the scenario");
  CHECK(data["system"] == "5 processes of an unknown protocol");
  CHECK(data["scenario"] == nlohmann::json::object());
  CHECK(data["bands"][0]["text"] == R"(the fault {"fault": "flood"})");
}

TEST_CASE("the trace of a run that was killed is shown as far as it goes, and its run is not made again") {
  const Folder folder;
  Trace trace = trace_of_first(folder);
  const std::string file = folder / "killed.trace";
  {
    const GoneNames names;
    TraceWriter writer(file, trace.header, names);
    for (std::size_t i = 0; i < 1000; ++i) writer.add(trace.records[i]);
  }
  CHECK(unjudged_page(file, "the trace ends before its run does")["events"]["t"].size() == 1000);
  CHECK_THAT(call("export " + file).out, Contains(R"("record":999,)") && Contains(R"("whole":false)"));
  CHECK_THAT(call("diff " + file + " " + (folder / "first.trace")).out, Contains("1000"));

  const std::string bytes = testing::read(folder / "first.trace");
  const std::string cut = folder.write("cut.trace", bytes.substr(0, bytes.size() - 100));
  CHECK(unjudged_page(cut, "the trace ends before its run does", 2)["events"]["t"].size() ==
        read_trace(cut).records.size());
}

TEST_CASE("with --finish, a trace that is cut gets the verdict describe a rerun, and the page says so") {
  const Folder folder;
  Trace trace = trace_of_first(folder);
  const std::string bytes = testing::read(folder / "first.trace");
  for (const std::size_t size : {bytes.size() - 100, std::size_t{3000}}) {
    const Ran ran =
        call("report --finish " + folder.write("cut.trace", bytes.substr(0, size)) + " --out " + (folder / "p.html"));
    CHECK(ran.code == 0);
    CHECK_THAT(ran.err, Contains("it ends inside chunk"));
    const nlohmann::json data = data_of(testing::read(folder / "p.html"));
    CHECK(data["verdict"] == "ok");
    CHECK_THAT(data.value("note", ""), Contains("The trace was truncated") && Contains("describe a rerun"));
  }
  std::ranges::find(trace.records, Kind::Send, &Record::kind)->body = "another message";
  const std::string other = testing::read(write_other_trace(folder, trace));
  const std::string file = folder.write("cut.trace", other.substr(0, other.size() - 100));
  CHECK(unjudged_page(file + " --finish", "runs the scenario differently", 2)["events"]["t"].size() ==
        read_trace(file).records.size());
}

TEST_CASE("the trace of an interrupted run is not judged, and the sentence says why") {
  const Folder folder;
  Trace trace = trace_of_first(folder);
  trace.records.back().number = static_cast<std::uint64_t>(EndReason::Interrupted);
  unjudged_page(write_other_trace(folder, trace), "because the run was interrupted");
}

TEST_CASE("no command overwrites a recording that it reads, and a refused export leaves its file") {
  const Folder folder;
  const std::string recordings = write_other_recordings(folder, [](Recording&) {});
  const std::string file = recordings + "/rank-1.recording", before = testing::read(file);
  for (const char* command : {"export --out ", "report --out ", "replay --trace ", "replay --to-scenario "})
    CHECK_THAT(call(std::string(command).append(file).append(" ").append(recordings)).err, Contains("would be lost"));
  CHECK(testing::read(file) == before);
  CHECK(call("export --format tla --records-only " + recordings + " --out " + folder.write("T.tla", "old")).code == 2);
  CHECK(testing::read(folder / "T.tla") == "old");
}

TEST_CASE("a message says which file of a stored run is wrong") {
  const Folder folder;
  const std::string recordings = write_other_recordings(folder, [](Recording&) {}), out = " --out " + (folder / "p");
  CHECK_THAT(call("report " + recordings + "/rank-0.recording" + out).err, Contains("give the directory"));
  CHECK_THAT(call("export " + recordings + "/rank-0.recording").err, Contains("give the directory"));
  CHECK_THAT(call("report nope.trace --records-only" + out).err, Contains("No such file"));
  REQUIRE(call("replay " + recordings + " --trace " + (folder / "r.trace")).code == 0);
  unjudged_page(folder / "r.trace", "from an MPI run");
  CHECK(call("diff --records-only " + recordings + " " + (folder / "r.trace")).code == 2);
  std::filesystem::remove(recordings + "/rank-0.recording");
  CHECK_THAT(call("report " + recordings + out).err, Contains("rank-0.recording': No such file"));
}

TEST_CASE("diff compares the names of modules if the traces have different formats") {
  const Folder folder;
  trace_of_first(folder);
  CHECK_THAT(call("diff " + old_trace + " " + (folder / "first.trace")).out,
             Contains("The runs diverge after") && !Contains("after 6 identical") && !Contains("path:"));
}

TEST_CASE("with --records-only nothing is executed") {
  const Folder folder;
  trace_of_first(folder);
  unjudged_page(folder / "first.trace --records-only", "--records-only");
  CHECK(call("report scenarios/first.json --records-only --out " + (folder / "p.html")).code == 2);
  const Ran ran = call("export --records-only " + write_other_recordings(folder, [](Recording&) {}));
  CHECK_THAT(ran.err, Contains("is not executed again. A recording contains only the messages"));
  CHECK_THAT(ran.out, Contains(R"("kind":"Deliver")") && !Contains(R"("kind":"Request")"));
}

TEST_CASE("a run that is not judged hides no violation of another run on its page") {
  const Folder folder;
  const std::string broken = folder.write(
      "broken.json", with(testing::read("scenarios/first.json"), R"("expect": "ok")", R"("expect": "violated")"));
  CHECK(call("report " + old_trace + " " + broken + " --out " + (folder / "p.html")).code == 1);
  CHECK(call("report " + old_trace + " scenarios/first.json --out " + (folder / "p.html")).code == 3);
  const nlohmann::json list = data_of(testing::read(folder / "p.html"), "list");
  CHECK(list[0]["verdict"] == "not judged");
  CHECK(list[1]["verdict"] == "ok");
}

TEST_CASE("recordings that cannot be executed again are shown and exported, and each command says why") {
  const Folder folder;
  std::string recordings = old_recordings, why = "the recordings have format 2";
  SECTION("their format is old") {}
  SECTION("their protocol is unknown") {
    why = "this program does not accept ";
    recordings = write_other_recordings(
        folder, [](Recording& r) { r.head.scenario = with(r.head.scenario, "EagerReliableBroadcast", "Gone"); });
  }
  SECTION("their protocol has changed") {
    why = "differs";
    recordings = write_other_recordings(folder, [](Recording& r) { ++std::get<Finished>(r.entries.back()).digest; });
  }
  const nlohmann::json data = unjudged_page(recordings, why, why == "differs" ? 1 : 3);
  CHECK_THAT(data["missing"].get<std::string>(), Contains("A recording contains only the messages"));
  CHECK(data["bands"][0]["crash"] == true);

  const Ran exported = call("export " + recordings);
  CHECK(exported.code == 0);
  CHECK_THAT(exported.err, Contains("cannot be executed again, because") && Contains(why));
  CHECK_THAT(exported.out, Contains(R"("missing":"A recording contains only)") &&
                               Contains(R"("type":"RetransmitUntilAcknowledged::Ack","body":{"number":1})"));
  CHECK_THAT(call("export --format tla " + recordings).err, Contains("A specification cannot check recordings"));
  CHECK(call("diff " + recordings + " " + recordings).code == 0);

  const Ran replayed = call("replay " + recordings);
  CHECK(replayed.code == (why == "differs" ? 1 : 2));
  CHECK_THAT(replayed.out + replayed.err, Contains(why) && Contains("`faultline report " + recordings + "`"));
}

TEST_CASE("diff compares the same kind of records if only one folder can be replayed") {
  const Folder folder;
  const std::string changed =
      write_other_recordings(folder, [](Recording& r) { ++std::get<Finished>(r.entries.back()).digest; });
  CHECK(call("diff tests/compatibility/a9898f9/recording " + changed).code == 0);
  CHECK(call("diff " + changed + " tests/compatibility/a9898f9/recording").code == 0);
}

TEST_CASE("a damaged recording is named with the place and the cause, and each command ends with 2") {
  const Folder folder;
  const std::string recordings = write_other_recordings(folder, [](Recording&) {});
  std::string bytes = testing::read(recordings + "/rank-1.recording");
  bytes.at(bytes.size() - 3) ^= 1;
  folder.write("r/rank-1.recording", bytes);
  CHECK(call("report " + recordings + " --out " + (folder / "p.html")).code == 2);
  CHECK_THAT(data_of(testing::read(folder / "p.html")).value("note", ""), Contains("is truncated or corrupt"));
  const Ran replayed = call("replay " + recordings);
  CHECK(replayed.code == 2);
  CHECK(replayed.out.empty());
  CHECK_THAT(call("replay " + recordings + "/rank-1.recording").err, Contains("give the directory"));
  CHECK_THAT(replayed.err, Contains("rank-1.recording' ends at byte"));
  const Ran exported = call("export " + recordings);
  CHECK(exported.code == 2);
  CHECK_THAT(exported.err, Contains("rank-1.recording' ends at byte") && Contains("the checksum of an entry is wrong"));
  CHECK_THAT(exported.out, Contains(R"("kind":"Deliver")") && Contains(R"("whole":false)"));
}

TEST_CASE("a recording is damaged if it lacks the end of a rank that has ended, or has more after its end") {
  const Folder folder;
  const std::string recordings = write_other_recordings(folder, [](Recording& r) {
    if (r.head.rank == 1) r.entries.pop_back();
  });
  CHECK_THAT(call("replay " + recordings).err, Contains("the process was killed") && !Contains("damaged"));
  folder.write("r/rank-1.json", "{}");
  const Ran cut = call("replay " + recordings);
  CHECK(cut.code == 2);
  CHECK_THAT(cut.err, Contains("although rank-1.json says that the rank has ended"));
  folder.write("r/rank-0.recording", testing::read(recordings + "/rank-0.recording") + "more");
  CHECK_THAT(call("replay " + recordings).err, Contains("other bytes follow its last entry"));
}

TEST_CASE("an export beside the recordings may be written again") {
  const Folder folder;
  const std::string recordings = write_other_recordings(folder, [](Recording&) {});
  for (int i = 0; i < 2; ++i) CHECK(call("export " + recordings + " --out " + recordings + "/rank-1.jsonl").code == 0);
}

TEST_CASE("a trace of release e648f02 that has lost all records gets no verdict") {
  const Folder folder;
  const std::string file = folder.write("cut.trace", testing::read(old_trace).substr(0, 3000));
  const Ran ran = call("report " + file + " --out " + (folder / "p.html"));
  CHECK(ran.code == 2);
  CHECK_THAT(ran.err, Contains("its release generated different runs"));
}

TEST_CASE("the trace of release e648f02 is shown and exported whole") {
  const nlohmann::json data = unjudged_page(old_trace, "this build runs the scenario differently");
  CHECK(data["events"]["t"].size() == 5845);
  CHECK(data["digest"] == "1d5d5e7784aa20c6");
  CHECK_THAT(call("export " + old_trace).out, Contains(R"("migrated_from":1)") && Contains(R"("whole":true)"));
}

}  // namespace faultline::stored_run_test
