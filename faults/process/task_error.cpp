#include "faults/process/task_error.hpp"

#include "check/checker_error.hpp"
#include "check/unknown_property.hpp"
#include "sim/engine/machine_cannot_start.hpp"

namespace faultline {

TaskError TaskError::of(const std::exception& error) {
  if (dynamic_cast<const CheckerError*>(&error)) return {Kind::Checker, error.what()};
  if (dynamic_cast<const MachineCannotStart*>(&error)) return {Kind::CannotStart, error.what()};
  const bool is_input = dynamic_cast<const RunInputError*>(&error) || dynamic_cast<const UnknownProperty*>(&error);
  return {is_input ? Kind::Input : Kind::Internal, error.what()};
}

void TaskError::rethrow(const std::string& context) const {
  switch (kind) {
    case Kind::Checker:
      throw CheckerError(context + message);
    case Kind::CannotStart:
      throw MachineCannotStart(context + message);
    case Kind::Input:
      throw RunInputError(context + message);
    case Kind::Internal:
      break;
  }
  throw std::runtime_error(context + message);
}

}  // namespace faultline
