// call.hpp: one system call, and what its handler may do.
//
// A handler returns the result, or a negative error number, or throws Errno. If it has to wait, it returns
// `call.wait(...)`, and runs again from its beginning when the wait is over. syscalls.hpp covers calls without one.
#pragma once
#include <sys/syscall.h>

#include <climits>

#include "kernel/core/kernel.hpp"

namespace faultline::kernel {

struct Call {
  /// Results that only the functions below return: the thread waits; it makes the call again after a signal handler.
  static constexpr long waits = LONG_MIN, repeats = LONG_MIN + 1;

  Kernel& kernel;
  Thread& thread;
  Process& process;
  Tracee& tracee;  ///< reads and writes the memory of the program
  long number;
  Arguments args;
  mutable std::vector<std::pair<int, std::weak_ptr<Description>>> used_descriptions{};  ///< in this try

  /// Runs the handler.
  long dispatch();
  int integer(std::size_t index) const { return static_cast<int>(args[index]); }
  /// Lets the real kernel run the call, with `args` as they are now. Only for calls of memory, signals and threads.
  long pass() { return tracee.run(number, args); }
  /// Notes a gap, and returns -error. `detail` says which form of the call is missing, such as "with SCM_RIGHTS".
  long lacks(const std::string& detail = {}, int error = ENOSYS);

  // ---- waiting. The deadline of the first try counts
  /// Waits until `is_over`, and then runs the handler again. So does the deadline, and this then returns `at_deadline`.
  /// After a signal with a handler it returns -EINTR. `is_over` is called often, and must change nothing.
  long wait(std::function<bool()> is_over, std::optional<Deadline> = {}, long at_deadline = 0);
  /// The same without a deadline, for calls that SA_RESTART repeats after a signal.
  long wait_or_repeat(std::function<bool()> is_over);
  /// Waits for so long, whatever signals come, and then runs `then` in place of the handler.
  long delay(Duration, std::function<long(Call&)> then);
  bool has_waited() const { return thread.wait.has_value(); }
  /// Waits for these events of a description, as a read (POLLIN) or a write (POLLOUT) does, with its time-out. Returns
  /// -EAGAIN at once if it does not block, or if `never_waits`.
  long wait_for(const std::shared_ptr<Description>&, unsigned events, bool never_waits = false);
  /// For ppoll and the like: the thread has the signal mask at this address until the call is over. Null: no change.
  /// Call it in each try.
  void use_signal_mask(Address);

  // ---- descriptors
  /// Throws Errno{EBADF} if the descriptor is not open. After a wait, it returns the same as in the first try.
  std::shared_ptr<Description> description(int descriptor) const;
  /// Also throws Errno{error} if it is something else.
  template <class T> std::shared_ptr<T> description_as(int descriptor, int error) const {
    auto found = std::dynamic_pointer_cast<T>(description(descriptor));
    if (!found) throw Errno{error};
    return found;
  }
  /// Returns a new descriptor. Of `flags`, O_CLOEXEC and O_NONBLOCK count.
  long add_descriptor(std::shared_ptr<Description>, int flags);
};

/// A buffer of a program. It has the layout of iovec.
struct Piece {
  Address address;
  std::size_t size;
};
using Pieces = std::vector<Piece>;
// calls/pieces.cpp defines these.
Pieces pieces_at(const Call&, Address list, std::size_t count);
std::size_t size_of(const Pieces&);
/// Reads at most `most` bytes of the buffers, after the first `skipped` ones, and adds them to the digest.
std::string gather(const Call&, const Pieces&, std::size_t skipped = 0, std::size_t most = SIZE_MAX);
void scatter(const Call&, const Pieces&, std::string_view bytes, std::size_t skipped = 0);

using Handler = long (*)(Call&);
struct CallHandler {
  long number;
  Handler handler;
};
/// Each file of this folder that has handlers has a function such as `Handlers futex_calls()`, which is named after the
/// file. The build lists them (cmake/linux.cmake).
using Handlers = std::vector<CallHandler>;
Handlers all_handlers();
/// Such as "openat", or the number as text if it is unknown.
std::string name_of_call(long number);
/// Such as: write(7, "abc", 3)
std::string text_of_call(const Call&);
/// Such as "3" or "-ENOENT".
std::string text_of_result(long result);

}  // namespace faultline::kernel
