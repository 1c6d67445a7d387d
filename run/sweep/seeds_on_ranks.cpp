#include "run/sweep/seeds_on_ranks.hpp"

#include <algorithm>
#include <bit>
#include <chrono>
#include <sstream>

#include "run/console/interrupt.hpp"
#include "run/single/crash_guard.hpp"
#include "sim/core/codec.hpp"
#include "sim/core/lack_of_memory.hpp"
#include "sim/engine/machine_cannot_start.hpp"

namespace faultline {
namespace {

// ---- SeedRuns as bytes. The codec takes no floating-point numbers and no arrays of C.

struct SeedRange {
  std::uint64_t first, last;
  bool measure;
};
template <class T> using ByVerdict = std::array<T, 3>;

struct SentProperty {
  std::string module, port, label, check;
  PropertyKind kind;
  std::uint64_t judged;
  ByVerdict<std::uint64_t> counts, first_seed;
  ByVerdict<std::string> text;
};
struct SentLimit {
  std::string name, limit, measured;
  bool holds;
  std::int64_t excess;
  std::uint64_t operations_of_worst;
  std::optional<std::uint64_t> false_pass;  // its bits
  std::uint64_t seed, missed, operations;
};
struct SentTotals {
  std::uint64_t done, events, messages, digest;
  ByVerdict<std::uint64_t> verdicts;
  std::uint64_t unexpected, first_unexpected;
  std::string surprise;
  bool failed;
};
struct SentSeedRuns {
  SentTotals totals{};
  std::vector<std::uint64_t> runs_with_effect{};
  std::vector<SentProperty> properties{};
  std::vector<SentLimit> limits{};
  Duration took{};
  std::string trouble{};
  std::int32_t code = as_expected;
  std::set<std::string> gaps{};
  SeedLatencies latencies{};
};

SentSeedRuns to_sent(const SeedRuns& all) {
  SentSeedRuns sent{{all.done, all.events, all.messages, all.digest, std::to_array(all.verdicts), all.unexpected,
                     all.first_unexpected, all.surprise, all.failed},
                    all.runs_with_effect};
  for (const auto& [like, counts, judged, first_seed, text] : all.properties)
    sent.properties.push_back({like.module, like.port, like.label, like.check, like.kind, judged, std::to_array(counts),
                               std::to_array(first_seed), std::to_array(text)});
  for (const auto& [worst, seed, missed, operations] : all.limits) {
    const auto& [name, limit, measured, holds, excess, operations_of_worst, false_pass] = worst;
    sent.limits.push_back({name, limit, measured, holds, excess, operations_of_worst, {}, seed, missed, operations});
    if (false_pass) sent.limits.back().false_pass = std::bit_cast<std::uint64_t>(*false_pass);
  }
  sent.gaps = all.gaps;
  sent.latencies = all.latencies;
  sent.took = std::chrono::duration_cast<Duration>(std::chrono::duration<double>(all.real_seconds));
  return sent;
}

SeedRuns from_sent(const SentSeedRuns& sent) {
  SeedRuns all;
  all.done = sent.totals.done;
  all.events = sent.totals.events;
  all.messages = sent.totals.messages;
  all.digest = sent.totals.digest;
  std::ranges::copy(sent.totals.verdicts, all.verdicts);
  all.unexpected = sent.totals.unexpected;
  all.first_unexpected = sent.totals.first_unexpected;
  all.surprise = sent.totals.surprise;
  all.failed = sent.totals.failed;
  all.runs_with_effect = sent.runs_with_effect;
  all.gaps = sent.gaps;
  all.latencies = sent.latencies;
  for (const SentProperty& p : sent.properties) {
    PropertyRow& row = all.properties.emplace_back();
    row.like = {.module = p.module, .port = p.port, .label = p.label, .check = p.check, .kind = p.kind};
    row.judged = p.judged;
    std::ranges::copy(p.counts, row.counts);
    std::ranges::copy(p.first_seed, row.first_seed);
    std::ranges::copy(p.text, row.text);
  }
  for (const SentLimit& l : sent.limits) {
    all.limits.push_back(
        {{l.name, l.limit, l.measured, l.holds, l.excess, l.operations_of_worst}, l.seed, l.missed, l.operations});
    if (l.false_pass) all.limits.back().worst.false_pass = std::bit_cast<double>(*l.false_pass);
  }
  return all;
}

// ---- rank 0

/// Cuts the seeds into tasks of about a tenth of a second. The sum does not depend on where it cuts.
class SeedTasks {
 public:
  SeedTasks(std::uint64_t first, std::uint64_t last) : next_(first), left_(last - first + 1) {}
  bool is_done() const { return left_ == 0 && open_ == 0; }

  void give(WorkerPool& pool, bool measure) {
    for (; left_ > 0 && pool.wants_more(); ++open_) {
      const std::uint64_t count = std::min(size_, left_);
      pool.give(next_, codec::encode(SeedRange{next_, next_ + count - 1, measure}));
      next_ += count;
      left_ -= count;
    }
  }
  void note_answer(std::uint64_t runs, Duration took) {
    --open_;
    runs_ += runs;
    took_ += took;
    const auto fitting =
        static_cast<std::uint64_t>(static_cast<double>(runs_) * 0.1 / std::chrono::duration<double>(took_).count());
    size_ = std::clamp<std::uint64_t>(fitting, 1, runs_ + 1);  // few runs say little about the others
  }

 private:
  std::uint64_t next_, left_;  // seeds
  std::uint64_t size_ = 1;     // of the next task
  std::uint64_t open_ = 0;     // tasks without an answer
  std::uint64_t runs_ = 0;     // of all answers
  Duration took_{1};
};

SentSeedRuns sent_in(const Answer& answer) {
  if (answer.how == Answer::How::Done) return codec::decode<SentSeedRuns>(answer.text).value();
  if (answer.how == Answer::How::OutOfMemory) throw LackOfMemory(answer.text);
  return {.trouble = "with seed " + std::to_string(answer.id) + " or a later one, a worker ended: " + answer.text,
          .code = own_failure};
}

}  // namespace

GuardedSeedRuns run_seeds_on_ranks(const Ranks& ranks, const Loaded& loaded, std::uint64_t first, std::uint64_t last,
                                   const std::function<void(const SeedRuns&)>& progress, bool measure) {
  const auto began = std::chrono::steady_clock::now();
  const auto pool = ranks.start(order_for_seeds(loaded));
  GuardedSeedRuns all;
  all.runs.first = first;
  all.runs.last = last;
  SeedTasks tasks(first, last);
  while (!tasks.is_done() && !Interrupt::asked() && all.code != own_failure && all.code != bad_input) {
    tasks.give(*pool, measure);
    for (const Answer& answer : pool->wait(std::chrono::milliseconds(100))) {
      const SentSeedRuns sent = sent_in(answer);
      tasks.note_answer(sent.totals.done, sent.took);
      add_seed_runs(from_sent(sent), all.runs);
      if (sent.code <= all.code) continue;
      all.code = sent.code;
      all.trouble = sent.trouble;
    }
    all.runs.real_seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
    if (progress) progress(all.runs);
  }
  all.runs.interrupted = Interrupt::asked();
  return all;
}

std::string answer_for_seeds(const Loaded& loaded, std::string_view task) {
  const SeedRange seeds = codec::decode<SeedRange>(task).value();
  const std::atomic<bool> never = false;
  SentSeedRuns sent;
  std::string trouble;
  const auto work = [&](bool) {
    try {
      sent = to_sent(run_seeds(loaded, seeds.first, seeds.last, 1, never, {}, seeds.measure));
    } catch (const MachineCannotStart& error) {
      trouble = error.what();
      return bad_input;
    }
    return as_expected;
  };
  std::ostringstream discarded;
  const int code = guarded({discarded, discarded}, false, work, trouble);  // after a crash, a copy is the worker
  sent.code = code;
  sent.trouble = trouble;
  return codec::encode(sent);
}

}  // namespace faultline
