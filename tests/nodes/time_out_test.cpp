// A time-out of a client accuses a program only if the network was fast enough for an answer.
#include <catch2/catch.hpp>

#include "nodes/answers.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline::time_out_test {
namespace {
using namespace std::chrono_literals;
using Purpose = NodeReport::Asked::Purpose;
using Outcome = NodeReport::Answered::Outcome;

/// Ten requests in a row fail after 1 s each.
Finding after_failures(Purpose purpose, Outcome outcome, Duration delay) {
  ProgramAnswers answers;
  for (std::uint64_t i = 1; i <= 10; ++i) {
    const NodeReport::Asked asked{i, "read", purpose};
    const NodeReport::Answered answered{i, outcome};
    answers.see({.at = Time(i * 1s), .process = ProcessId{0}, .type = &type_of<NodeReport::Asked>, .value = &asked});
    answers.see({.at = Time((i + 1) * 1s),
                 .process = ProcessId{0},
                 .type = &type_of<NodeReport::Answered>,
                 .value = &answered});
  }
  RunFacts run;
  run.processes = 1;
  run.correct = {true};
  run.end = Time(12s);
  run.worst_delay_since_disturbance = delay;
  Tally tally;
  answers.judge(tally, run);
  return tally.findings("a program", std::array{NodeReport::answers}, Needs::None, run).front();
}

}  // namespace

TEST_CASE("time-outs violate ANSWERS only on a fast network, and refusals on any") {
  const Purpose purpose = GENERATE(Purpose::Work, Purpose::Probe);
  CHECK(after_failures(purpose, Outcome::TimedOut, 100ms).verdict == Verdict::Violated);
  CHECK(after_failures(purpose, Outcome::TimedOut, 600ms).reason == Reason::NoProgress);
  CHECK(after_failures(purpose, Outcome::Refused, 600ms).verdict == Verdict::Violated);
}

}  // namespace faultline::time_out_test
