// task_error.hpp: an exception as a value, so that it keeps its kind on the way from a worker process or an MPI rank.
#pragma once
#include <cstdint>
#include <stdexcept>
#include <string>

namespace faultline {

/// An error in the user's input that shows only during a run.
struct RunInputError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

struct TaskError {
  enum class Kind : std::uint8_t {
    Internal,     ///< a bug in Faultline
    Checker,      ///< CheckerError
    CannotStart,  ///< MachineCannotStart
    Input,        ///< RunInputError or UnknownProperty
  };
  Kind kind = Kind::Internal;
  std::string message;

  static TaskError of(const std::exception&);
  bool is_bad_input() const { return kind == Kind::CannotStart || kind == Kind::Input; }
  /// Throws the std::runtime_error of this kind, with `context` before the message.
  [[noreturn]] void rethrow(const std::string& context = {}) const;
};

}  // namespace faultline
