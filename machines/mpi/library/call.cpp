#include "machines/mpi/library/call.hpp"

#include <utility>

#include "machines/mpi/library/errors.hpp"
#include "machines/mpi/library/python_line.hpp"
#include "machines/mpi/library/transport.hpp"

namespace faultline::libmpi {
namespace {

thread_local CurrentCall* innermost_call = nullptr;  // a callback of the program may call MPI again

}  // namespace

CurrentCall& current_call() {
  static auto& of_progress_thread = *new CurrentCall;
  return innermost_call ? *innermost_call : of_progress_thread;
}

std::mutex& library_mutex() {
  static std::mutex mutex;
  return mutex;
}

int execute_call(const char* name, const void* caller, bool needs_init, void (*run)(const void*), const void* body) {
  CurrentCall own{name, caller, innermost_call ? innermost_call->script_line : python_line()};
  std::unique_lock lock(library_mutex(), std::defer_lock);
  if (!innermost_call) lock.lock();
  CurrentCall* const outer = std::exchange(innermost_call, &own);
  int result = Success;
  try {
    if (needs_init && phase != Phase::Running)
      end_job(FrameKind::Misused,
              name + std::string(phase == Phase::BeforeInit ? " before MPI_Init" : " after MPI_Finalize"));
    run(body);
  } catch (const Error& error) {
    result = handle_error(error);
  }
  if (!outer) handle_own_frames();
  innermost_call = outer;
  return result;
}

void unsupported(const std::string& form) { end_job(FrameKind::Unsupported, current_call().name + form); }

int copy_text(const std::string& text, char* buffer, std::size_t capacity) {
  const std::size_t length = text.copy(&out(buffer), capacity - 1);
  buffer[length] = '\0';
  return static_cast<int>(length);
}

}  // namespace faultline::libmpi
