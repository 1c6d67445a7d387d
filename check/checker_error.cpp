#include "check/checker_error.hpp"

#include "sim/core/json.hpp"

namespace faultline {

static constexpr std::string_view has_thrown_exception = " has thrown an exception ";

void blame_checker(std::string_view port, const Observation* event) {
  try {
    throw;
  } catch (const std::bad_alloc&) {
    throw;
  } catch (const std::exception& e) {
    std::string text = "the checker of " + std::string(port) + std::string(has_thrown_exception);
    if (event)
      text += "for " + std::string(event->type->name) + " of process " + std::to_string(index(event->process)) +
              " at " + json::to_text(event->at.time_since_epoch());
    else text += "at the end of a run";
    throw CheckerError(text + ": " + e.what());
  }
}

bool tells_of_checker_error(std::string_view message) {
  return message.find(has_thrown_exception) != std::string_view::npos;
}

}  // namespace faultline
