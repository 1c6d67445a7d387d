#include "check/checker_error.hpp"

#include "sim/core/json.hpp"

namespace faultline {

static constexpr std::string_view has_thrown_exception = " has thrown an exception ";

void blame_checker_when(std::string_view port, const std::string& when) {
  try {
    throw;
  } catch (const std::bad_alloc&) {
    throw;
  } catch (const std::exception& e) {
    throw CheckerError("the checker of " + std::string(port) + std::string(has_thrown_exception) + when + ": " +
                       e.what());
  }
}

void blame_checker(std::string_view port, const Observation* event) {
  if (!event) blame_checker_when(port, "at the end of a run");
  blame_checker_when(port, "for " + std::string(event->type->name) + " of process " +
                               std::to_string(index(event->process)) + " at " +
                               json::to_text(event->at.time_since_epoch()));
}

bool tells_of_checker_error(std::string_view message) {
  return message.find(has_thrown_exception) != std::string_view::npos;
}

}  // namespace faultline
