// The checkers of logs, of Raft and of state machines forget the positions before the snapshots of all processes.
#include <malloc.h>

#include <catch2/catch.hpp>

#include "check/forgetful.hpp"
#include "protocols/replication/raft.hpp"

namespace faultline::forgetful_log_test {
namespace {

constexpr ProcessId leader{0}, follower{1};
Payload command_at(std::uint64_t position) { return {1, std::to_string(position)}; }

/// One checker, and the events of two processes that replicate a log.
class Replicas {
 public:
  Replicas(const std::string& name, bool forgets) : name_(name) {
    know_checkers();
    checker_ = make_checker(name, 2);
    if (forgets) forgetting().allow(false);
    see(leader, Raft::Elected{1});
  }

  template <class Event> void see(ProcessId p, const Event& e) {
    checker_->see({.at = now_, .record = ++records_, .process = p, .type = &type_of<Event>, .value = &e});
  }
  /// The process logs, commits and applies the command.
  void execute(ProcessId p, std::uint64_t position, const Payload& command, const Payload& response) {
    see(p, Raft::Logged{position, 1, command});
    see(p, Raft::Committed{position, 1});
    see(p, ReplicatedLog::Commit{position, command});
    see(p, StateMachine::Apply{position, command});
    see(p, StateMachine::Applied{position, response});
  }
  /// The processes execute so many commands, and take a snapshot after every tenth one.
  void go_on(std::uint64_t commands, std::initializer_list<ProcessId> processes = {leader, follower}) {
    for (std::uint64_t i = 0; i < commands; ++i) {
      now_ += std::chrono::milliseconds(1);
      const Payload command = command_at(++last_);
      see(leader, ReplicatedLog::Append{command});
      for (const ProcessId p : processes) {
        execute(p, last_, command, command);
        if (last_ % 10 != 0) continue;
        see(p, StateMachine::Take{});
        see(p, ReplicatedLog::Compact{last_, {}});
      }
    }
  }
  /// The follower restarts with the log up to `last` on its disk, and with a snapshot at this position.
  void restart_follower(std::uint64_t last) {
    checker_->crash(follower, now_);
    checker_->restart(follower, now_);
    see(follower, Raft::Began{last});
    if (last > 0) see(follower, ReplicatedLog::Restore{last, {}});
  }
  void give_follower_a_snapshot() {
    see(follower, Raft::Installed{last_, last_});
    see(follower, ReplicatedLog::Restore{last_, {}});
  }

  std::vector<Finding> finish() {
    RunFacts run;
    run.processes = 2;
    run.correct = {true, true};
    run.end = now_;
    std::span<const Property> properties = Raft::properties;
    if (name_ == "ReplicatedLog") properties = ReplicatedLog::properties;
    if (name_ == "StateMachine") properties = StateMachine::properties;
    return checker_->finish(run).findings(name_, properties, Needs::None, run);
  }
  Forgetting& forgetting() { return dynamic_cast<ForgetfulChecker&>(*checker_).forgetting; }

 private:
  std::string name_;
  std::unique_ptr<Checker> checker_;
  Time now_{};
  std::uint64_t records_ = 0, last_ = 0;
};

std::string text_of_findings(Replicas& replicas) {
  std::string text;
  for (const Finding& f : replicas.finish())
    text += f.check + " " + std::to_string(static_cast<int>(f.verdict)) + " " + std::to_string(f.judged) + " " +
            std::to_string(f.missing) + " " + f.text + "\n";
  return text;
}
Verdict verdict_on(const std::string& check, Replicas& replicas) {
  const auto findings = replicas.finish();
  const auto found = std::ranges::find(findings, check, &Finding::check);
  REQUIRE(found != findings.end());
  return found->verdict;
}

}  // namespace

TEST_CASE("the checkers of a log that is ten times as long take the same memory", "[memory][no_sanitize]") {
  // The checker of the port keeps the time of each position, in a vector that may be half empty.
  const auto [name, bytes_of_position] =
      GENERATE(table<std::string, std::size_t>({{"ReplicatedLog", 16}, {"Raft", 0}, {"StateMachine", 0}}));
  const auto bytes_after = [name = name](std::uint64_t commands, bool forgets) {
    know_checkers();
    const auto before = mallinfo2();
    Replicas replicas(name, forgets);
    replicas.go_on(commands);
    const auto after = mallinfo2();
    return after.uordblks + after.hblkhd - before.uordblks - before.hblkhd;
  };
  CAPTURE(name);
  const std::size_t limit = bytes_after(5'000, true) * 3 / 2 + 50'000 * bytes_of_position;
  CHECK(bytes_after(50'000, true) < limit);
  CHECK(bytes_after(50'000, false) > 2 * limit);
}

TEST_CASE("forgetting positions changes no finding if a process falls behind, restarts, joins late or errs") {
  const std::string name = GENERATE("ReplicatedLog", "Raft", "StateMachine");
  const std::string story = GENERATE("falls behind", "restarts", "joins late", "errs");
  const auto findings = [&](bool forgets) {
    Replicas replicas(name, forgets);
    if (story != "joins late") replicas.go_on(3'000);
    if (story != "errs") replicas.go_on(3'000, {leader});
    if (story == "errs") {
      replicas.restart_follower(2'900);
      replicas.execute(follower, 2'901, command_at(2'902), {});
      replicas.execute(follower, 2'902, command_at(2'902), {});
    } else if (story != "falls behind") {
      if (story == "restarts") replicas.restart_follower(3'000);
      replicas.give_follower_a_snapshot();
      replicas.go_on(3'000);
    }
    CHECK_FALSE(replicas.forgetting().went_too_far());
    const std::string text = text_of_findings(replicas);
    CHECK_FALSE(replicas.forgetting().went_too_far());
    CHECK(replicas.forgetting().note_surprise() == forgets);  // it has forgotten something
    return text;
  };
  CAPTURE(name, story);
  CHECK(findings(true) == findings(false));
}

TEST_CASE("a violation at a forgotten position is not ok, and asks for a second run") {
  const auto [name, check, command] = GENERATE(table<std::string, std::string, std::uint64_t>(
      {{"ReplicatedLog", "LOG-AGREE", 3'000}, {"Raft", "RAFT-MATCH", 3'000}, {"StateMachine", "SM-SAME", 1}}));
  const bool forgets = GENERATE(false, true);
  CAPTURE(name, forgets);
  Replicas replicas(name, forgets);
  replicas.go_on(3'000);
  replicas.restart_follower(0);
  replicas.execute(follower, 1, command_at(command), {});
  CHECK(verdict_on(check, replicas) == (forgets ? Verdict::Inconclusive : Verdict::Violated));
  CHECK(replicas.forgetting().went_too_far() == forgets);
}

TEST_CASE("a forgotten command that is committed again is not called created") {
  const bool forgets = GENERATE(false, true);
  Replicas replicas("ReplicatedLog", forgets);
  replicas.go_on(3'000);
  replicas.execute(leader, 3'001, command_at(1), {});
  CHECK(verdict_on("LOG-NOCREATE", replicas) == (forgets ? Verdict::Inconclusive : Verdict::Ok));
  CHECK(replicas.forgetting().went_too_far() == forgets);
}

TEST_CASE("a process that lacks forgotten positions at the end asks for a second run") {
  const bool forgets = GENERATE(false, true);
  Replicas replicas("ReplicatedLog", forgets);
  replicas.go_on(3'000, {leader});
  CHECK(verdict_on("LOG-CATCHUP", replicas) == Verdict::Violated);
  CHECK(replicas.forgetting().went_too_far() == forgets);
}

}  // namespace faultline::forgetful_log_test
