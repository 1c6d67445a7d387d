// The targets for traces and for the recordings of ranks.
#include <cstring>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "sim/fault/fault.hpp"
#include "sim/recording/recorded_trace.hpp"
#include "sim/trace/trace_file.hpp"
#include "sim/trace/trace_format.hpp"
#include "tests/engine/trace_samples.hpp"
#include "tests/fuzz/random_text.hpp"
#include "tests/fuzz/targets.hpp"
#include "tests/support/folder.hpp"

namespace faultline::fuzz {
namespace {

/// Both kinds of file begin with eight letters and the number of their format.
constexpr std::size_t place_of_format = 8, place_after_format = 12;

void expect_names_input(const std::string& sentence) {
  expect(sentence.find(input_name) != std::string::npos, "a problem does not name its file: " + sentence);
}

void expect_causes_before_effects(const Trace& trace) {
  for (std::size_t i = 0; i < trace.records.size(); ++i) {
    const auto cause = trace.cause_of(trace.records[i]);
    expect(!trace.records[i].cause || (cause && *cause < i), "a cause is not before its effect");
  }
}

// ---- traces -------------------------------------------------------------------------------------

std::string meaning_of_trace(const TraceHeader& header, const std::vector<Record>& records, const std::string& plan) {
  std::string all = codec::encode(std::tuple(header.scenario, header.seed, header.tool, plan));
  for (const Record& r : records) {
    all += codec::encode(std::tuple(r.at, r.cause.process, r.cause.number, static_cast<std::uint8_t>(r.kind)));
    all += codec::encode(std::tuple(r.process, r.peer, r.number, std::string(r.path), r.type, std::string(r.body)));
  }
  return all;
}

Meaning read_trace_file(std::string_view bytes) {
  std::string as_format_1(bytes);  // it has the same chunks, and another reader of causes
  if (bytes.size() > place_of_format) as_format_1[place_of_format] = 1;
  expect_causes_before_effects(decode_trace(std::move(as_format_1), input_name));

  const Trace trace = decode_trace(std::string(bytes), input_name);
  expect_causes_before_effects(trace);
  if (trace.problem) {
    expect_names_input(*trace.problem);
    return {};
  }
  expect(trace.trailer && trace.trailer->digest == trace.digest, "a trace without its right end counts as whole");
  return meaning_of_trace(trace.header, trace.records, trace.trailer->plan);
}

Sample sample_trace(Draws& draws) {
  const std::size_t count = draws.below(30);
  const samples::Records records = samples::random_records(draws.next(), count);
  const TraceHeader header{random_line(draws, 20), draws.next(), random_line(draws, 5)};
  const std::string plan = random_line(draws, 10), file = fresh_file();
  const NoNames names;
  TraceWriter writer(file, header, names, 1 + draws.below(1000));
  RecordChains chains;
  for (Record record : records.all) {
    writer.add(record);
    chains.add(record);
  }
  expect(!writer.finish(chains.digest(), plan), "no trace could be written");
  return {testing::read(file), meaning_of_trace(header, records.all, plan)};
}

void seal_trace(std::string& bytes) {
  trace_file::ChunkHead head{};
  for (std::size_t at = place_after_format; at + sizeof head <= bytes.size(); at += sizeof head + head.length) {
    std::memcpy(&head, bytes.data() + at, sizeof head);
    const std::string_view payload = std::string_view(bytes).substr(at + sizeof head, head.length);
    head.length = static_cast<std::uint32_t>(payload.size());
    head.hash = XXH3_64bits_withSeed(payload.data(), payload.size(), trace_file::chunk_seed(head));
    std::memcpy(bytes.data() + at, &head, sizeof head);
  }
}

// ---- recordings ---------------------------------------------------------------------------------

constexpr std::uint32_t recorded_ranks = 3;

/// What `export --records-only` does with a folder in which the other ranks have received nothing.
void make_trace_of(const Recording& first) {
  if (first.head.rank != 0 || first.head.ranks > recorded_ranks) return;  // read_recordings() refuses such a folder
  std::vector<Recording> all{first};
  for (RecordingHead head = first.head; ++head.rank < head.ranks;) all.push_back({head, {Finished{}}, {}, {}});
  expect_causes_before_effects(trace_of_recordings(all));
}

Meaning read_recording_file(std::string_view bytes) {
  const Recording read = decode_recording(bytes, input_name);
  if (!read.problem) make_trace_of(read);
  if (const auto& why = read.problem ? read.problem : read.cut_short) {
    expect_names_input(*why);
    return {};
  }
  expect(!read.entries.empty() && std::holds_alternative<Finished>(read.entries.back()),
         "a recording without an end counts as whole");
  return codec::encode(read.head) + codec::encode(read.entries);
}

Batch random_batch(Draws& draws, Time at, std::uint64_t& envelopes) {
  Batch batch{.at = at, .digest = draws.next(), .envelopes = {}, .resolved_targets = {}};
  for (auto left = draws.below(3); left > 0; --left) {
    const ProcessId from{static_cast<std::uint32_t>(1 + draws.below(recorded_ranks - 1))};
    const Time sent = at - Duration(draws.below(1'000'000));
    const std::uint64_t number = envelopes++, record = number + draws.below(2);
    batch.envelopes.push_back(
        {from, ProcessId{0}, number, record, draws.below(9) == 0, draws.next(), sent, at, random_bytes(draws, 20)});
  }
  if (draws.below(4) == 0) batch.resolved_targets.push_back({3, true, {{ProcessId{1}}}});
  return batch;
}

Sample sample_recording(Draws& draws) {
  const std::string scenario = R"({"processes":3,"protocol":"P","until":"1s","faults":[)"
                               R"({"at":"2ms","fault":"partition","groups":[[0],[1,2]],"for":"2ms"},)"
                               R"({"at":"5ms","fault":"pause","target":0,"for":"2ms"},)"
                               R"({"at":"8ms","fault":"crash","target":0,"for":"2ms"},)"
                               R"({"at":"9ms","fault":"crash","target":"leader"}]})";
  const RecordingHead head{scenario, draws.next(), 0, recorded_ranks, random_line(draws, 5), draws.next()};
  std::vector<Entry> entries;
  std::uint64_t envelopes = 0;
  for (std::int64_t ms = 1; ms < 14; ms += static_cast<std::int64_t>(1 + draws.below(3))) {
    entries.emplace_back(random_batch(draws, Time{std::chrono::milliseconds(ms)}, envelopes));
    if (draws.below(8) == 0) entries.emplace_back(StoreFailed{});
    if (draws.below(8) == 0) entries.emplace_back(DiskRead{{{"path", random_bytes(draws, 9)}}});
    if (draws.below(8) == 0) entries.emplace_back(Snapshot{random_bytes(draws, 30)});
  }
  entries.emplace_back(Finished{EndReason::Until, draws.next()});
  const std::string file = fresh_file();
  {
    RecordingWriter writer(file, head);
    for (const Entry& entry : entries) writer.add(entry);
    expect(!writer.problem(), "no recording could be written");
  }
  return {testing::read(file), codec::encode(head) + codec::encode(entries)};
}

void seal_recording(std::string& bytes) {
  struct {
    std::uint32_t length, checksum;
  } head{};
  std::uint64_t number = 0;
  for (std::size_t at = place_after_format; at + sizeof head <= bytes.size(); at += sizeof head + head.length) {
    std::memcpy(&head, bytes.data() + at, sizeof head);
    const std::string_view payload = std::string_view(bytes).substr(at + sizeof head, head.length);
    head.length = static_cast<std::uint32_t>(payload.size());
    head.checksum = static_cast<std::uint32_t>(XXH3_64bits_withSeed(payload.data(), payload.size(), number++));
    std::memcpy(bytes.data() + at, &head, sizeof head);
  }
}

}  // namespace

Target trace_target() { return {"trace", read_trace_file, sample_trace, seal_trace}; }
Target recording_target() { return {"recording", read_recording_file, sample_recording, seal_recording}; }

}  // namespace faultline::fuzz
