// Tests of the workers that run the tasks of a campaign.
#include "faults/process/workers.hpp"

#include <catch2/catch.hpp>

namespace faultline {
namespace {
using namespace std::chrono_literals;

TEST_CASE("a busy worker takes tasks and gives answers that are larger than its socket") {
  Workers worker(1, [](std::string_view task) { return std::string(task); });
  std::vector<std::string> tasks;
  for (const std::size_t size : {10, 5'000, 1'000'000, 3, 60'000, 60'000, 1'000'000, 0}) {
    tasks.emplace_back(size, static_cast<char>('a' + tasks.size()));
    worker.give(tasks.size() - 1, tasks.back());
  }
  std::vector<std::string> answers;
  while (answers.size() < tasks.size())
    for (Answer& answer : worker.wait(100ms)) {
      REQUIRE(answer.id == answers.size());
      answers.push_back(std::move(answer.text));
    }
  CHECK(answers == tasks);
}

}  // namespace
}  // namespace faultline
