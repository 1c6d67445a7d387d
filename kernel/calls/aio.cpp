// Kernel AIO. io_submit carries out each request before it returns, as Linux does for buffered files.
#include <linux/aio_abi.h>
#include <sys/uio.h>

#include <deque>

#include "kernel/calls/call.hpp"
#include "kernel/files/open_file.hpp"
#include "kernel/vdso/layout.hpp"

namespace faultline::kernel {

struct AioContext {
  std::deque<io_event> events{};
  bool is_destroyed = false;
};

namespace {

using AioContextPtr = std::shared_ptr<AioContext>;

AioContextPtr aio_context_of(const Call& call) {
  const auto found = call.process.aio_contexts.find(call.args[0]);
  if (found == call.process.aio_contexts.end()) throw Errno{EINVAL};
  return found->second;
}

/// libaio reads the ID as the address of a ring, and makes syscalls if it finds no magic number there.
long set_up_aio(Call& call) {
  constexpr std::uint32_t most_events = 65536;  // the default of fs.aio-max-nr
  const auto events = static_cast<std::uint32_t>(call.args[0]);
  if (call.tracee.get<aio_context_t>(call.args[1]) != 0 || events == 0) return -EINVAL;
  aio_context_t id = SharedLayout::vdso_address;
  while (call.process.aio_contexts.contains(id)) id += sizeof id;
  if (events > most_events || id >= SharedLayout::address) return -EAGAIN;
  call.tracee.put(call.args[1], id);
  call.process.aio_contexts[id] = std::make_shared<AioContext>();
  return 0;
}

long destroy_aio(Call& call) {
  aio_context_of(call)->is_destroyed = true;
  call.process.aio_contexts.erase(call.args[0]);
  return 0;
}

/// The ordinary call with the effect of the request. Throws Errno if Linux rejects the request at once.
Call call_for_aio_request(const Call& call, const iocb& request) {
  const auto file = call.description_as<OpenFile>(static_cast<int>(request.aio_fildes), EINVAL);
  const auto as = [&](long number, std::uint64_t flags = 0) {
    Call plain = call;
    plain.number = number;
    plain.args = {request.aio_fildes,
                  request.aio_buf,
                  request.aio_nbytes,
                  static_cast<std::uint64_t>(request.aio_offset),
                  0,
                  flags};
    return plain;
  };
  const int operation = request.aio_lio_opcode;
  if (operation == IOCB_CMD_FSYNC) return as(SYS_fsync);
  if (operation == IOCB_CMD_FDSYNC) return as(SYS_fdatasync);
  const bool reads = operation == IOCB_CMD_PREAD || operation == IOCB_CMD_PREADV;
  if (!reads && operation != IOCB_CMD_PWRITE && operation != IOCB_CMD_PWRITEV) throw Errno{EINVAL};
  if (reads ? !file->is_readable() : !file->is_writable()) throw Errno{EBADF};
  if (request.aio_offset < 0) throw Errno{EINVAL};
  if ((request.aio_rw_flags & RWF_NOWAIT) != 0 && !reads && (file->flags & O_DIRECT) == 0) throw Errno{EOPNOTSUPP};
  return as(reads ? SYS_preadv2 : SYS_pwritev2, request.aio_rw_flags & ~RWF_NOWAIT);
}

/// Runs `then` with the result of a call that may have begun to wait for the disk.
long after_disk(Call& call, long result, const std::function<long(Call&, long)>& then) {
  if (result != Call::waits) return then(call, result);
  auto& resume = call.thread.wait.value().then;
  resume = [first = std::move(resume), then](Call& resumed) { return then(resumed, first(resumed)); };
  return Call::waits;
}

/// Begins with the request at this index.
long submit_aio(Call& call, const AioContextPtr& context, long index) {
  if (index == static_cast<long>(call.args[1])) return index;
  try {
    const auto address = call.tracee.get<Address>(call.args[2] + index * sizeof(Address));
    const auto request = call.tracee.get<iocb>(address);
    if (request.aio_lio_opcode == IOCB_CMD_POLL) return call.lacks("with IOCB_CMD_POLL", EINVAL);
    const auto counter =
        request.aio_flags & IOCB_FLAG_RESFD ? call.description(static_cast<int>(request.aio_resfd)) : nullptr;
    if (counter && counter->name() != "anon_inode:[eventfd]") throw Errno{EINVAL};
    Call plain = call_for_aio_request(call, request);
    if (request.aio_lio_opcode == IOCB_CMD_PREAD || request.aio_lio_opcode == IOCB_CMD_PWRITE) {
      plain.args[1] = address + offsetof(iocb, aio_buf);  // with aio_nbytes, it has the layout of an iovec
      plain.args[2] = 1;
    }
    return after_disk(call, plain.dispatch(), [=](Call& resumed, long result) {
      context->events.push_back({request.aio_data, address, result, 0});
      if (counter) counter->write(bytes_of(std::uint64_t{1}));
      return submit_aio(resumed, context, index + 1);
    });
  } catch (const Errno& error) {
    return index > 0 ? index : -error.number;
  }
}

long submit_aio_requests(Call& call) {
  constexpr std::uint64_t most_at_once = 1024;  // Linux may take fewer than it gets too
  if (static_cast<long>(call.args[1]) < 0) return -EINVAL;
  call.args[1] = std::min(call.args[1], most_at_once);
  return submit_aio(call, aio_context_of(call), 0);
}

long get_aio_events(Call& call) {
  const AioContextPtr context = aio_context_of(call);
  const auto least = static_cast<long>(call.args[1]), most = static_cast<long>(call.args[2]);
  if (least < 0 || least > most) return -EINVAL;
  if (call.number == SYS_io_pgetevents && call.args[5] != 0)
    call.use_signal_mask(call.tracee.get<Address>(call.args[5]));
  const auto is_over = [context, least] { return std::ssize(context->events) >= least || context->is_destroyed; };
  if (!is_over()) {
    std::optional<Deadline> deadline;
    if (call.args[4] != 0) deadline = call.kernel.clocks.after(to_duration(call.tracee.get<timespec>(call.args[4])));
    const long result = call.wait(is_over, deadline);
    if (result == Call::waits || context->events.empty()) return result;
  }
  long count = 0;
  for (; count < most && !context->events.empty(); ++count) {
    call.tracee.put(call.args[3] + count * sizeof(io_event), context->events.front());
    context->events.pop_front();
  }
  return count;
}

}  // namespace

Handlers aio_calls() {
  return {
      {SYS_io_setup, set_up_aio},
      {SYS_io_destroy, destroy_aio},
      {SYS_io_submit, submit_aio_requests},
      {SYS_io_getevents, get_aio_events},
      {SYS_io_pgetevents, get_aio_events},
      {SYS_io_cancel, [](Call&) -> long { return -EINVAL; }},  // each request is complete
  };
}

}  // namespace faultline::kernel
