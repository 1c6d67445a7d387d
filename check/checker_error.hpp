// checker_error.hpp: an exception that a checker has thrown. Users write checkers too, so it may not be our mistake.
#pragma once
#include <stdexcept>
#include <string_view>

#include "check/check.hpp"

namespace faultline {

struct CheckerError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Throws the exception that is being handled again, as a CheckerError that names the port and the event. `event` is
/// null at the end of the run. A lack of memory stays what it is.
[[noreturn]] void blame_checker(std::string_view port, const Observation* event);
/// The same with other words for the moment, such as "in its constructor".
[[noreturn]] void blame_checker_when(std::string_view port, const std::string& when);

}  // namespace faultline
