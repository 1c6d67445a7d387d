// Which losses get a note beside a violation, and which do not. The traces are written by hand.
#include <catch2/catch.hpp>

#include "explain/violation/notes.hpp"
#include "run/trace/text.hpp"
#include "sim/fault/fault.hpp"

namespace faultline::explain::violation {
namespace {
using NoteTexts = std::vector<std::string>;

/// Event i happens at i milliseconds.
class WrittenTrace {
 public:
  PortInfo port{};
  std::vector<Fault> plan;

  std::size_t add(Kind kind, std::uint32_t process, Content content = {}, std::optional<std::size_t> cause = {}) {
    const Time at{std::chrono::milliseconds(past_.events.size())};
    past_.events.push_back({.at = at, .kind = kind, .process = ProcessId{process}, .cause = cause});
    contents_.push_back(std::move(content));
    return past_.events.size() - 1;
  }
  PastEvent& last() { return past_.events.back(); }
  /// Returns the Deliver, or the Drop if there is a reason.
  std::size_t send(std::uint32_t from, std::uint32_t to, const Content& content, std::optional<DropReason> lost = {}) {
    const std::size_t sent = add(Kind::Send, from, content);
    last().peer = ProcessId{to};
    const std::size_t fate = add(lost ? Kind::Drop : Kind::Deliver, to, {}, sent);
    last().peer = ProcessId{from};
    if (lost) last().number = static_cast<std::uint64_t>(*lost);
    return fate;
  }
  void ask(const Content& request, const Content& answer) {
    add(Kind::Indication, 0, answer, add(Kind::Request, 0, request));
  }
  void add_disk_fault(Kind kind, const DiskFault& fault) {
    plan.resize(1);
    plan.front().what = fault;
    add(kind, index(nobody));
  }

  /// The last event is the violation.
  Notes notes(std::vector<Detail> details) {
    Scenario scenario;
    scenario.processes.count = 4;
    past_.content = [this](std::size_t i) { return contents_[i]; };
    const Finding finding{.kind = PropertyKind::Safety,
                          .violation = Violation{"", "", std::move(details)},
                          .record = past_.events.size() - 1};
    return find_notes_in_messages({past_, scenario, plan, port, [](Time at) { return time_text(at); }}, finding);
  }

 private:
  Past past_;
  std::vector<Content> contents_;
};

NoteTexts texts_of_notes(const std::vector<Note>& notes) {
  NoteTexts texts;
  for (const Note& note : notes) texts.push_back(note.text);
  return texts;
}

/// Process 1 passes writes to 2, which is down, and later to 3. The client reads from 3 and then from 1.
Notes notes_of_chain(const std::string& lost_item, bool is_sent_again) {
  WrittenTrace trace;
  const Content first{"Chain::Pass", R"({"index":0,"item":)" + lost_item + "}"};
  trace.send(1, 2, first, DropReason::Down);
  if (is_sent_again) trace.send(1, 3, first);
  trace.send(1, 3, {"Chain::Pass", R"({"index":1,"item":[0,2]})"});
  for (const auto& [server, items] : {std::pair{3U, R"({"items":[[0,2]]})"}, {1U, R"({"items":[[0,1],[0,2]]})"}})
    trace.add(Kind::Indication, 0, {"Log::Saw", items}, trace.send(server, 0, {"Chain::Answer", items}));
  return trace.notes({ProcessId{0}, ProcessId{0}});
}

/// The client writes at process 1, which fails to pass the value to 2, and reads at process 3. Without a reason, a
/// schedule holds that message back, and 2 crashes.
Notes notes_of_stale_read(std::uint32_t client, std::optional<DropReason> reason, bool reaches_another) {
  WrittenTrace trace;
  trace.port.usage = Usage::Sequential;
  const Content pass{"Pass", R"({"value":"new"})"};
  trace.add(Kind::Request, client, {"Put", R"({"key":"k","value":"new"})"});
  trace.send(client, 1, {"Order", pass.json});
  if (reason) {
    trace.send(1, 2, pass, reason);
  } else {
    trace.add(Kind::Send, 1, pass);
    trace.last().peer = ProcessId{2};
    trace.add(Kind::Crash, 2);
  }
  if (reaches_another) trace.send(1, 0, pass);
  trace.add(Kind::Indication, client, {"Done", "{}"}, trace.send(1, client, {"Reply", "{}"}));
  trace.add(Kind::Request, client, {"Get", R"({"key":"k"})"});
  trace.add(Kind::Indication, client, {"Value", R"({"value":""})"}, trace.send(3, client, {"Reply", "{}"}));
  return trace.notes({});
}

std::string summary_after(const Content& update) {
  WrittenTrace trace;
  trace.port.usage = Usage::Sequential;
  trace.ask({"Counter::Read", "{}"}, {"Counter::Value", R"({"value":115})"});
  trace.ask(update, {"Done", "{}"});
  trace.ask({"Counter::Read", "{}"}, {"Counter::Value", R"({"value":23})"});
  return trace.notes({}).summary;
}

}  // namespace

TEST_CASE("a write that went to a dead process is named beside the answers that differ in it", "[violation_notes]") {
  const Notes notes = notes_of_chain("[0,1]", false);
  CHECK(texts_of_notes(notes.values) ==
        NoteTexts{"process 0 indicated Saw (items [[0, 2]])", "process 0 indicated Saw (items [[0, 1], [0, 2]])"});
  CHECK(texts_of_notes(notes.losses) ==
        NoteTexts{"process 1 sent Pass (index 0, item [0, 1]) to process 2, which was down when it arrived; no copy "
                  "arrived before the violation, and it was not sent to process 3 instead"});
}

TEST_CASE("a lost write is named if a client that waits for answers reads it only later", "[violation_notes]") {
  const auto losses = [](bool is_lost_before_first_read) {
    WrittenTrace trace;
    trace.port.usage = Usage::Sequential;
    const auto lose = [&] { trace.send(1, 2, {"Pass", R"({"item":[0,1]})"}, DropReason::Down); };
    const auto look = [&](std::uint32_t server, const char* items) {
      trace.add(Kind::Request, 0, {"Look", "{}"});
      trace.add(Kind::Indication, 0, {"Saw", items}, trace.send(server, 0, {"Answer", items}));
    };
    if (is_lost_before_first_read) lose();
    trace.send(1, 3, {"Pass", R"({"item":[0,2]})"});
    look(3, R"({"items":[[0,2]]})");
    if (!is_lost_before_first_read) lose();
    look(1, R"({"items":[[0,1],[0,2]]})");
    return texts_of_notes(trace.notes({}).losses);
  };
  CHECK(losses(true) ==
        NoteTexts{"process 1 sent Pass (item [0, 1]) to process 2, which was down when it arrived; no copy "
                  "arrived before the violation, and it was not sent to process 3 instead"});
  CHECK(losses(false).empty());
}

TEST_CASE("a lost append is named if only one of two reads has its text as a part", "[violation_notes]") {
  const auto losses = [](const std::string& second_read) {
    WrittenTrace trace;
    trace.port.usage = Usage::Sequential;
    trace.add(Kind::Request, 1, {"Add", R"({"text":"c"})"});
    trace.send(1, 2, {"Pass", R"({"text":"c"})"}, DropReason::Down);
    for (const auto& [server, text] : {std::pair{3U, std::string("a")}, {1U, second_read}}) {
      const std::string json = R"({"text":")" + text + "\"}";
      trace.add(Kind::Request, 0, {"Read", "{}"});
      trace.add(Kind::Indication, 0, {"Content", json}, trace.send(server, 0, {"Result", json}));
    }
    return texts_of_notes(trace.notes({}).losses);
  };
  REQUIRE(losses("ca").size() == 1);
  CHECK_THAT(losses("ca").front(), Catch::StartsWith(R"(process 1 sent Pass (text "c") to process 2, which was down)"));
  CHECK(losses("ba").empty());
}

TEST_CASE("a lost message gets no note if its value arrived, or is not in question", "[violation_notes]") {
  CHECK(notes_of_chain("[0,1]", true).losses.empty());
  CHECK(notes_of_chain("[0,7]", false).losses.empty());
}

TEST_CASE("the only message that passed a value on is named, wherever the client is", "[violation_notes]") {
  const std::uint32_t client = GENERATE(0U, 1U, 3U);
  const std::string sent = R"(process 1 sent Pass (value "new") to process 2, which )";
  const std::string fate = "; no copy arrived before the violation, and process 1 delivered it to no other process";
  CHECK(texts_of_notes(notes_of_stale_read(client, DropReason::Down, false).losses) ==
        NoteTexts{sent + "was down when it arrived" + fate});
  CHECK(texts_of_notes(notes_of_stale_read(client, {}, false).losses) ==
        NoteTexts{sent + "crashed before it arrived" + fate});
  CHECK(notes_of_stale_read(client, DropReason::Down, true).losses.empty());
}

TEST_CASE("a process that got a value and crashed is named, unless it had passed the value on", "[violation_notes]") {
  const bool has_passed_on = GENERATE(false, true);
  WrittenTrace trace;
  const Content pass{"Pass", R"({"value":"new"})"};
  trace.send(1, 2, pass);
  if (has_passed_on) trace.send(2, 1, {"Stored", pass.json});
  trace.add(Kind::Crash, 2);
  trace.add(Kind::Indication, 0, {"Value", "{}"}, trace.send(3, 0, {"Reply", "{}"}));
  const NoteTexts crash{
      R"(process 1 sent Pass (value "new") to process 2, which received it and crashed at 2ms without )"
      "forwarding that value"};
  CHECK(texts_of_notes(trace.notes({std::string("new")}).losses) == (has_passed_on ? NoteTexts{} : crash));
}

TEST_CASE("a silence gets a note only if it lasts until the violation", "[violation_notes]") {
  const bool has_ended = GENERATE(false, true);
  WrittenTrace trace;
  for (int i = 0; i < 3; ++i) trace.send(1, 0, {"Beat", "{}"}, DropReason::Cut);
  for (int i = 0; i < 3; ++i) trace.send(2, 0, {"Beat", "{}"}, DropReason::Cut);
  if (has_ended) trace.send(1, 0, {"Beat", "{}"});
  trace.add(Kind::Fire, 0);
  const NoteTexts silence{
      "nothing that process 1 sent from then on reached process 0 before the violation; 3 messages "
      "were lost"};
  CHECK(texts_of_notes(trace.notes({ProcessId{0}, ProcessId{1}}).losses) == (has_ended ? NoteTexts{} : silence));
}

TEST_CASE("a number is said to fall only if no request could have lowered it", "[violation_notes]") {
  CHECK(summary_after({"Counter::Add", R"({"amount":2})"}) == "the value of the counter fell from 115 to 23");
  CHECK(summary_after({"Counter::Add", R"({"amount":-2})"}).empty());
  CHECK(summary_after({"Counter::Write", R"({"value":23})"}).empty());
  CHECK(summary_after({"Counter::Reset", "{}"}).empty());
}

TEST_CASE("a crash loses the writes that are still in the cache of the disk", "[violation_notes]") {
  const auto losses = [](bool is_healed, bool is_kill, bool is_heard) {
    WrittenTrace trace;
    const DiskFault cache{.target = std::vector{ProcessId{1}}, .forgets = std::chrono::milliseconds(4)};
    trace.add_disk_fault(Kind::Fault, cache);
    for (int i = 0; i < 5; ++i) trace.add(Kind::Store, 1);
    if (is_healed) trace.add_disk_fault(Kind::Heal, cache);
    trace.add(Kind::Crash, 1);
    trace.last().is_kill = is_kill;
    trace.add(Kind::Restart, 1);
    trace.send(is_heard ? 1 : 2, 0, {"Vote", "{}"});
    return texts_of_notes(trace.notes({}).losses);
  };
  CHECK(losses(false, false, true) == NoteTexts{"the disk of process 1 lost its cache in a crash, with 3 writes, "
                                                "made from 3ms to 5ms; the process restarted at 7ms"});
  CHECK(losses(true, false, true).empty());
  CHECK(losses(false, true, true).empty());
  CHECK(losses(false, false, false).empty());  // the loss did not happen before the violation
}

}  // namespace faultline::explain::violation
