// call.hpp: what every MPI function does on entry, and how it reports an error.
//
// This directory is libmpi.so.40, which replaces Open MPI's inside the simulated machines (docs/guide/mpi_programs.md).
// Each rank keeps all MPI state itself, under one mutex. Its machine only carries frames (machines/mpi/frames.hpp), so
// every source of nondeterminism is the arrival time of a frame. Global objects are never destroyed, because programs
// call MPI from their exit handlers.
#pragma once
#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include "machines/mpi/library/abi.hpp"

namespace faultline::libmpi {

struct Object;

struct Error {
  ErrorClass code;
  std::string text;
};

[[noreturn]] inline void fail(ErrorClass code, std::string text) { throw Error{code, std::move(text)}; }
inline void require(bool condition, ErrorClass code, const char* text) {
  if (!condition) fail(code, text);
}

/// The MPI function that the thread is executing.
struct CurrentCall {
  const char* name = "";
  const void* caller = nullptr;       ///< its return address
  std::string script_line{};          ///< such as "ring.py:7", if an interpreter made the call
  std::shared_ptr<Object> subject{};  ///< the first communicator or window that it used, which handles its errors
};
CurrentCall& current_call();
std::mutex& library_mutex();

enum class Phase : unsigned char { BeforeInit, Running, Finalized };
inline Phase phase = Phase::BeforeInit;

int execute_call(const char* name, const void* caller, bool needs_init, void (*run)(const void*), const void* body);

/// Runs the body of an MPI function under the mutex, and returns its error code.
template <class Body>
int call(const Body& body, const char* name = __builtin_FUNCTION(), const void* caller = __builtin_return_address(0)) {
  return execute_call(name, caller, true, [](const void* b) { (*static_cast<const Body*>(b))(); }, &body);
}
/// The same for a function that may precede MPI_Init or follow MPI_Finalize.
template <class Body>
int call_at_any_time(const Body& body, const char* name = __builtin_FUNCTION(),
                     const void* caller = __builtin_return_address(0)) {
  return execute_call(name, caller, false, [](const void* b) { (*static_cast<const Body*>(b))(); }, &body);
}

/// Ends the job without a verdict. `form` continues the function's name, such as " on an intercommunicator".
[[noreturn]] void unsupported(const std::string& form);

/// Returns an output parameter, after checking it.
template <class T> T& out(T* pointer) {
  require(pointer != nullptr, ErrArg, "an argument is a null pointer");
  return *pointer;
}

/// Copies as much as fits into `capacity` bytes including the terminator, and returns the length.
int copy_text(const std::string&, char* buffer, std::size_t capacity);

}  // namespace faultline::libmpi
