#include "check/checker_error.hpp"

#include "sim/core/json.hpp"

namespace faultline {

void blame_checker_when(std::string_view port, const std::string& when) {
  try {
    throw;
  } catch (const std::bad_alloc&) {
    throw;
  } catch (const std::exception& e) {
    throw CheckerError("the checker of " + std::string(port) + " has thrown an exception " + when + ": " + e.what());
  }
}

void blame_checker(std::string_view port, const Observation* event) {
  if (!event) blame_checker_when(port, "at the end of a run");
  blame_checker_when(port, "for " + std::string(event->type->name) + " of process " +
                               std::to_string(index(event->process)) + " at " +
                               json::to_text(event->at.time_since_epoch()));
}

}  // namespace faultline
