// A trace in format 1 is read, and its records get the form of today.
#include <catch2/catch.hpp>
#include <cstring>
#include <set>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "sim/core/codec.hpp"
#include "sim/trace/trace_file.hpp"
#include "sim/trace/trace_format.hpp"
#include "tests/support/folder.hpp"

namespace faultline::format_1_test {
namespace {

constexpr const char* kept_trace = "tests/compatibility/e648f02/first.trace";
constexpr std::uint32_t plan = 0xffff'ffff;  // the process of faults

/// A record as release e648f02 wrote it.
struct OldRecord {
  std::uint64_t at = 0;
  Kind kind{};
  std::uint32_t process = 0;
  std::optional<std::uint64_t> cause{};  // a position in the file
  std::optional<std::uint32_t> peer{};
  std::uint64_t number = 0;
  std::string body{};
};

std::string chunk(std::string_view kind, std::size_t records, const std::string& payload) {
  trace_file::ChunkHead head{};
  std::memcpy(head.kind, kind.data(), sizeof head.kind);
  head.length = static_cast<std::uint32_t>(payload.size());
  head.records = static_cast<std::uint32_t>(records);
  head.hash = XXH3_64bits_withSeed(payload.data(), payload.size(), trace_file::chunk_seed(head));
  return std::string(reinterpret_cast<const char*>(&head), sizeof head) + payload;
}

/// A file without a last chunk. The codec writes numbers and texts as a trace does.
std::string old_file(const std::vector<OldRecord>& records) {
  std::string all;
  std::uint64_t before = 0;
  for (std::uint64_t position = 0; const OldRecord& r : records) {
    const int parts = (r.cause ? 1 : 0) | (r.peer ? 2 : 0) | (r.number ? 4 : 0) | (r.body.empty() ? 0 : 32);
    all += {static_cast<char>(r.kind), static_cast<char>(parts)};
    all += codec::encode(2 * (r.at - before)) + codec::encode(r.process);
    if (r.cause) all += codec::encode(position - *r.cause);
    if (r.peer) all += codec::encode(*r.peer);
    if (r.number) all += codec::encode(r.number);
    if (!r.body.empty()) all += codec::encode(r.body);
    before = r.at;
    ++position;
  }
  const std::string head =
      codec::encode(std::string("0.1.0")) + std::string(8, '\0') + codec::encode(std::string("{}"));
  return std::string("FAULTLIN\1\0\0\0", 12) + chunk("HEAD", 0, head) + chunk("RECS", records.size(), all);
}

/// Such as "5 Deliver 1.1 peer 0 cause 0.2": the time, the kind and the id, and then the fields that are set.
std::string line_of(const Record& r) {
  const auto name = [](RecordId id) {
    return (id.process == nobody ? "plan" : std::to_string(index(id.process))) +
           (id ? "." + std::to_string(id.number) : "");
  };
  std::string line = std::to_string(r.at.time_since_epoch().count()) + " " + kind_name(r.kind) + " " + name(r.id());
  if (r.peer != nobody) line += " peer " + std::to_string(index(r.peer));
  if (r.cause) line += " cause " + name(r.cause);
  if (r.number) line += " number " + std::to_string(r.number);
  return r.body.empty() ? line : line + " '" + std::string(r.body) + "'";
}

}  // namespace

TEST_CASE("each kind of record of format 1 becomes the record of today") {
  const std::vector<std::pair<OldRecord, std::string>> cases = {
      {{0, Kind::Start, 0}, "0 Start 0.0"},
      {{0, Kind::Start, 1}, "0 Start 1.0"},
      {{1, Kind::Request, 0, {}, {}, 0, "ask"}, "1 Request 0.1 'ask'"},
      {{1, Kind::Store, 0, 2, {}, 0, "disk"}, "1 Store 0.2 cause 0.1 'disk'"},
      {{1, Kind::Send, 0, 2, 1, 0, "a"}, "1 Send 0.3 peer 1 cause 0.1 'a'"},
      {{1, Kind::Duplicate, 1, 4, 0}, "1 Duplicate 0.4 peer 1 cause 0.3"},
      {{1, Kind::Send, 0, 2, 1, 1, "b"}, "1 Send 0.5 peer 1 cause 0.1 number 1 'b'"},
      {{1, Kind::Drop, 1, 6, 0, 3}, "1 Drop 0.6 peer 1 cause 0.5 number 3"},  // lost when it is sent
      {{1, Kind::SetTimer, 0, 2, {}, 9, "t"}, "1 SetTimer 0.7 cause 0.1 number 9 't'"},
      {{2, Kind::Deliver, 1, 4, 0, 0, "x"}, "2 Deliver 1.1 peer 0 cause 0.3 'x'"},
      {{2, Kind::Unreadable, 1, 9, {}, 0, "why"}, "2 Unreadable 1.2 cause 1.1 'why'"},
      {{2, Kind::Note, 1, 9, {}, 0, "text"}, "2 Note 1.3 cause 1.1 'text'"},
      {{2, Kind::Indication, 1, 9, {}, 0, "got"}, "2 Indication 1.4 cause 1.1 'got'"},
      {{3, Kind::Fault, plan, {}, {}, 2, "{}"}, "3 Fault plan.4 number 2 '{}'"},
      {{3, Kind::Pause, 0, 13}, "3 Pause 0.8 cause plan.4"},
      {{4, Kind::Drop, 1, 4, 0, 1}, "4 Drop 1.5 peer 0 cause 0.3 number 1"},  // cut on its way
      {{5, Kind::Heal, plan, {}, {}, 2}, "5 Heal plan.5 number 2"},
      {{5, Kind::Resume, 0, 16}, "5 Resume 0.9 cause plan.5"},
      {{6, Kind::Fault, plan, {}, {}, 0, "{}"}, "6 Fault plan.0 '{}'"},
      {{6, Kind::Crash, 1, 18, {}, 0, "by the plan"}, "6 Crash 1.6 cause plan.0 'by the plan'"},
      {{7, Kind::Skipped, 1, {}, {}, 0, "ask"}, "7 Skipped 1.7 'ask'"},
      {{10, Kind::Fire, 0, 8}, "10 Fire 0.10 cause 0.7"},
      {{10, Kind::Send, 0, 21, 1, 2, "c"}, "10 Send 0.11 peer 1 cause 0.10 number 2 'c'"},
      {{10, Kind::Drop, 1, 22, 0, 2}, "10 Drop 1.8 peer 0 cause 0.11 number 2"},  // arrives at once, and 1 is down
      {{11, Kind::Heal, plan, 13}, "11 Heal plan.1 cause plan.4"},
      {{11, Kind::Restart, 1, 24}, "11 Restart 1.9 cause plan.1"},
      {{11, Kind::Failure, 1, 25, {}, 0, "bad"}, "11 Failure 1.10 cause 1.9 'bad'"},
      {{11, Kind::End, plan, {}, {}, 2}, "11 End plan number 2"}};
  std::vector<OldRecord> old;
  std::set<Kind> tried;
  for (const auto& [record, _] : cases) {
    old.push_back(record);
    tried.insert(record.kind);
  }
  REQUIRE(tried.size() == 21);

  const Trace trace = decode_trace(old_file(old), "old");
  CHECK(trace.format == 1);
  CHECK_THAT(trace.problem.value_or(""), Catch::Contains("without a last chunk"));
  REQUIRE(trace.records.size() == cases.size());
  for (std::size_t i = 0; i < cases.size(); ++i) {
    const Record& r = trace.records[i];
    CHECK(line_of(r) == cases[i].second);
    CHECK(trace.cause_of(r) == old[i].cause);
    if (r.kind == Kind::Drop || r.kind == Kind::Duplicate) CHECK(index(receiver_of(r)) == old[i].process);
  }
}

TEST_CASE("the trace of release e648f02 opens whole, with the digest that this release printed") {
  const Trace trace = read_trace(kept_trace);
  CHECK(trace.problem.value_or("") == "");
  REQUIRE(trace.trailer);
  CHECK(trace.digest == 0x1d5d5e7784aa20c6);
  REQUIRE(trace.records.size() == 5845);
  CHECK(line_of(trace.records.back()) == "2000000000 End plan");
  std::size_t deliveries = 0, with_their_send = 0;
  for (const Record& r : trace.records) {
    if (r.kind != Kind::Deliver) continue;
    const Record& send = trace.records[trace.cause_of(r).value()];
    ++deliveries;
    with_their_send += send.kind == Kind::Send && send.process == r.peer && send.peer == r.process;
  }
  CHECK(deliveries > 1000);
  CHECK(with_their_send == deliveries);
}

TEST_CASE("damage in a trace of format 1 is named with its place") {
  const auto problem_of = [](const std::vector<OldRecord>& records) {
    return decode_trace(old_file(records), "old").problem.value_or("");
  };
  CHECK_THAT(problem_of({{0, Kind::Start, 0, 0}}), Catch::Contains("record 0: its cause is not before it"));
  CHECK_THAT(problem_of({{0, Kind::End, plan}, {0, Kind::Start, 0, 0}}),
             Catch::Contains("record 1: its cause is a record that can cause nothing"));
  CHECK_THAT(problem_of({{0, Kind::Send, 0, {}, 1}, {0, Kind::Duplicate, 1, 0, 4'000'000'000}}),
             Catch::Contains("record 1: its process has an id that is too high"));

  std::string bytes = testing::read(kept_trace);
  bytes.at(70'000) ^= 1;
  const Trace flipped = decode_trace(bytes, "old");
  CHECK_THAT(flipped.problem.value_or(""), Catch::Contains("chunk 2 at byte") && Catch::Contains("its checksum"));
  CHECK(flipped.records.size() == 4796);

  std::string tail(16, '\0');
  tail[0] = 1;  // one record, and the digest 0
  const std::string wrong_digest = old_file({{0, Kind::Start, 0}}) + chunk("TAIL", 0, tail + std::string(1, '\0'));
  CHECK_THAT(decode_trace(wrong_digest, "old").problem.value_or(""),
             Catch::Contains("digest does not match the records"));
}

}  // namespace faultline::format_1_test
