// splice.cpp: sendfile and splice, which move bytes from one description to another.
#include <unistd.h>

#include "kernel/calls/transfer.hpp"
#include "kernel/core/pipe.hpp"

namespace faultline::kernel {
namespace {

// The source or the target.
struct SplicedSide {
  Call& call;
  int descriptor;
  Address offset;  // where the program keeps the position; null: the description does
  std::shared_ptr<Description> description = call.description(descriptor);

  bool is_pipe() const { return S_ISFIFO(mode_of(*description)); }

  long seek(long distance, int origin) const {
    const Arguments arguments{static_cast<Address>(descriptor), static_cast<Address>(distance),
                              static_cast<Address>(origin)};
    const long result = Call{call.kernel, call.thread, call.process, call.tracee, SYS_lseek, arguments}.dispatch();
    if (result < 0) throw Errno{static_cast<int>(-result)};
    return result;
  }

  // Runs `move` at the right position, and returns its result.
  template <class Move> long at_position(const Move& move) const {
    if (offset == 0) return move();
    const long wanted = call.tracee.get<long>(offset), own = seek(0, SEEK_CUR);
    seek(wanted, SEEK_SET);
    const long result = move();
    seek(own, SEEK_SET);
    if (result > 0) call.tracee.put(offset, wanted + result);
    return result;
  }

  long write(std::string_view bytes) const {
    call.kernel.add_to_digest(bytes);
    return at_position([&] { return description->write(bytes); });
  }
};

// Moves some bytes, and leaves in the source what the target does not take. Returns as Description::write() does.
long splice_once(const SplicedSide& from, const SplicedSide& to, std::size_t most) {
  most = std::min({most, transfer_chunk, std::max<std::size_t>(to.description->most_to_write(), 1)});
  std::string bytes;
  if (const auto seen = peek_at_pipe(*from.description, most)) {
    if (seen->empty()) return from.description->read(bytes, most);
    const long result = to.write(*seen);
    return result > 0 ? from.description->read(bytes, result) : result;
  }
  if (S_ISREG(mode_of(*from.description))) {
    return from.at_position([&] {
      const long size = from.description->read(bytes, most);
      const long result = size > 0 ? to.write(bytes) : size;
      if (size > 0 && result < size) from.seek(std::max(result, 0L) - size, SEEK_CUR);
      return result;
    });
  }
  // This source cannot take bytes back. The target is a pipe, which takes a page whole if it has room.
  if (to.description->events() & POLLERR) return -EPIPE;
  if (!(to.description->events() & POLLOUT)) return -EAGAIN;
  const long size = from.description->read(bytes, std::min(most, std::size_t{PIPE_BUF}));
  return size > 0 ? to.write(bytes) : size;
}

long send_file(Call& call) {
  const SplicedSide from{call, call.integer(1), call.args[2]}, to{call, call.integer(0), 0};
  if (!from.description->is_readable() || !to.description->is_writable()) return -EBADF;
  if (from.offset && from.is_pipe()) return -ESPIPE;
  const mode_t source = mode_of(*from.description);
  if (S_ISCHR(source) || (S_ISSOCK(source) && to.is_pipe())) return call.lacks("from a device or socket", EINVAL);
  if (!S_ISREG(source) || (to.description->flags & O_APPEND) || call.args[3] > SSIZE_MAX) return -EINVAL;
  for (const std::size_t wanted = size_of({{0, call.args[3]}}); call.thread.progress < wanted;) {
    long result = splice_once(from, to, wanted - call.thread.progress);
    const bool fills_pipe = to.is_pipe() && call.thread.progress > 0;  // then Linux does not wait
    if (result == -EAGAIN && !fills_pipe) result = call.wait_for(to.description, POLLOUT);
    if (result == Call::waits) return result;
    if (result <= 0) return end_write(call, *to.description, result);
    call.thread.progress += result;
  }
  return end_write(call, *to.description, 0);
}

long splice_with_pipe(Call& call) {
  if (call.args[4] == 0) return 0;
  if (call.integer(5) & ~(SPLICE_F_MOVE | SPLICE_F_NONBLOCK | SPLICE_F_MORE | SPLICE_F_GIFT)) return -EINVAL;
  const SplicedSide from{call, call.integer(0), call.args[1]}, to{call, call.integer(2), call.args[3]};
  if ((from.is_pipe() && from.offset) || (to.is_pipe() && to.offset)) return -ESPIPE;
  if (!from.description->is_readable() || !to.description->is_writable()) return -EBADF;
  if ((!from.is_pipe() && !to.is_pipe()) || (!to.is_pipe() && (to.description->flags & O_APPEND))) return -EINVAL;
  if (from.is_pipe() && !peek_at_pipe(*from.description, 0)) return call.lacks("from a named pipe", EINVAL);
  const long result = splice_once(from, to, call.args[4]);
  if (result > 0) return to.description->after_write(call, result);
  if (result != -EAGAIN) return end_write(call, *to.description, result);
  const bool has_input = (from.description->events() & (POLLIN | POLLHUP)) != 0;
  const SplicedSide& awaited = has_input ? to : from;
  const bool never_waits = (call.integer(5) & SPLICE_F_NONBLOCK) && awaited.is_pipe();
  return call.wait_for(awaited.description, has_input ? POLLOUT : POLLIN, never_waits);
}

}  // namespace

Handlers splice_calls() { return {{SYS_sendfile, send_file}, {SYS_splice, splice_with_pipe}}; }

}  // namespace faultline::kernel
