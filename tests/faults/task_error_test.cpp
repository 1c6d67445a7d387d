#include "faults/process/task_error.hpp"

#include <catch2/catch.hpp>

#include "check/checker_error.hpp"
#include "check/unknown_property.hpp"
#include "faults/process/workers.hpp"
#include "sim/engine/machine_cannot_start.hpp"

namespace faultline {
namespace {

template <class Throw> TaskError error_from_worker(Throw work) try {
  Workers workers(1, [&](std::string_view) {
    work();
    return std::string();
  });
  workers.give(0, "task");
  while (workers.wait(std::chrono::seconds(1)).empty()) {}
  throw std::logic_error("the task has not thrown");
} catch (const std::runtime_error& error) {
  return TaskError::of(error);
}

}  // namespace

TEST_CASE("an exception of a worker keeps its kind, whatever its message says") {
  const TaskError of_checker = error_from_worker([] {
    try {
      throw std::out_of_range("no such slot");
    } catch (const std::exception&) {
      blame_checker("Shelf", nullptr);
    }
  });
  CHECK(of_checker.kind == TaskError::Kind::Checker);
  CHECK(error_from_worker([&] { throw std::logic_error(of_checker.message); }).kind == TaskError::Kind::Internal);
  CHECK(error_from_worker([] { throw MachineCannotStart(""); }).kind == TaskError::Kind::CannotStart);
  CHECK(error_from_worker([] { throw UnknownProperty(""); }).kind == TaskError::Kind::Input);
  CHECK(error_from_worker([] { throw RunInputError("changed"); }).message == "changed");
}

}  // namespace faultline
