// transfer.cpp: reading and writing, for any description.
#include "kernel/calls/transfer.hpp"

#include "kernel/core/sanitizers.hpp"
#include "kernel/core/signals.hpp"
#include "kernel/net/socket.hpp"

namespace faultline::kernel {
namespace {

Piece only_piece(const Call& call) {
  if (call.args[2] > SSIZE_MAX) throw Errno{EFAULT};
  return {call.args[1], call.args[2]};
}

long read_to_pieces(Call& call, const std::shared_ptr<Description>& source, const Pieces& pieces) {
  const std::size_t wanted = size_of(pieces);
  if (const auto result = source->before_read(call, wanted)) return *result;
  std::size_t done = 0;
  for (;;) {
    std::string bytes;
    const long result = source->read(bytes, std::min(wanted - done, transfer_chunk));
    if (result == -EAGAIN && done == 0) return wanted == 0 ? 0 : call.wait_for(source, POLLIN);
    if (result <= 0) return done > 0 ? static_cast<long>(done) : result;
    scatter(call, pieces, bytes, done);
    done += result;
    if (done == wanted || bytes.size() < transfer_chunk) return static_cast<long>(done);
  }
}

long write_from_pieces(Call& call, const std::shared_ptr<Description>& target, const Pieces& pieces) {
  const std::size_t wanted = size_of(pieces);
  if (const auto result = target->before_write(call)) return *result;
  std::uint64_t& done = call.thread.progress;
  for (;;) {
    // A description without room is asked too, because it may have an error.
    const std::size_t most = std::clamp<std::size_t>(target->most_to_write(), 1, transfer_chunk);
    std::string bytes;
    try {
      bytes = gather(call, pieces, done, most);
    } catch (const Errno& error) {
      return end_write(call, *target, -error.number);
    }
    if (auto summary = sanitizer_summary(bytes))
      call.kernel.output.sanitizer_reports.push_back({call.process.name, std::move(*summary)});
    const long result = target->write(bytes);
    if (result < 0 && result != -EAGAIN) return end_write(call, *target, result);
    if (result > 0) done += result;
    if (result == 0 || (result > 0 && done == wanted)) return target->after_write(call, static_cast<long>(done));
    if (result > 0 && (result == std::ssize(bytes) || (target->events() & POLLOUT))) continue;
    const long waited = call.wait_for(target, POLLOUT);
    return waited == Call::waits ? waited : end_write(call, *target, waited);
  }
}

template <bool is_list> long read_descriptor(Call& call) {
  const auto source = call.description(call.integer(0));
  if (!source->is_readable()) return -EBADF;
  const Pieces pieces = is_list ? pieces_at(call, call.args[1], call.args[2]) : Pieces{only_piece(call)};
  if (const auto result = read_to_low_water_mark(call, *source, pieces)) return *result;
  return is_list && size_of(pieces) == 0 ? 0 : read_to_pieces(call, source, pieces);
}

template <bool is_list> long write_descriptor(Call& call) {
  const auto target = call.description(call.integer(0));
  if (!target->is_writable()) return -EBADF;
  const Pieces pieces = is_list ? pieces_at(call, call.args[1], call.args[2]) : Pieces{only_piece(call)};
  return is_list && size_of(pieces) == 0 ? 0 : write_from_pieces(call, target, pieces);
}

}  // namespace

long end_write(Call& call, Description& target, long error) {
  const auto written = static_cast<long>(call.thread.progress);
  // A socket that has taken some bytes leaves the signal to the next call.
  if (error == -EPIPE && (written == 0 || S_ISFIFO(mode_of(target))))
    call.kernel.send_signal(call.thread, signal_from(call.process, SIGPIPE, SI_USER));
  return written > 0 ? target.after_write(call, written) : error;
}

Handlers transfer_calls() {
  return {{SYS_read, read_descriptor<false>},
          {SYS_readv, read_descriptor<true>},
          {SYS_write, write_descriptor<false>},
          {SYS_writev, write_descriptor<true>}};
}

}  // namespace faultline::kernel
