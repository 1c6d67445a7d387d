// descriptor.cpp: closes, copies and controls descriptors, and makes pipes.
#include <linux/close_range.h>
#include <sys/ioctl.h>

#include "kernel/calls/call.hpp"
#include "kernel/core/constant_names.hpp"
#include "kernel/core/pipe.hpp"
#include "kernel/core/sigio.hpp"
#include "kernel/files/file_system.hpp"
#include "kernel/net/socket.hpp"

namespace faultline::kernel {
namespace {

long close_descriptor_range(Call& call) {
  const auto first = static_cast<unsigned>(call.args[0]), last = static_cast<unsigned>(call.args[1]);
  const auto flags = static_cast<unsigned>(call.args[2]);
  if (first > last || (flags & ~(CLOSE_RANGE_UNSHARE | CLOSE_RANGE_CLOEXEC))) return -EINVAL;
  const auto is_other = [&](const Thread& thread) {
    return &thread.process == &call.process && &thread != &call.thread && !thread.has_ended;
  };
  if ((flags & CLOSE_RANGE_UNSHARE) && std::ranges::any_of(call.kernel.threads, is_other))
    return call.lacks("with CLOSE_RANGE_UNSHARE beside other threads");
  Descriptors& descriptors = call.process.descriptors;
  for (auto at = descriptors.entries.begin(); at != descriptors.entries.end();) {
    auto& [descriptor, entry] = *at++;
    if (static_cast<unsigned>(descriptor) < first || static_cast<unsigned>(descriptor) > last) continue;
    if (flags & CLOSE_RANGE_CLOEXEC) entry.closes_on_exec = true;
    else descriptors.close(descriptor, call.process.id);
  }
  return 0;
}

long duplicate_onto(Call& call, bool closes_on_exec) {
  Descriptors& descriptors = call.process.descriptors;
  const int from = call.integer(0), to = call.integer(1);
  auto description = call.description(from);
  if (from == to) return to;
  if (to < 0 || to >= descriptors.limit) return -EBADF;
  descriptors.close(to, call.process.id);
  descriptors.entries[to] = {std::move(description), closes_on_exec};
  return to;
}

long duplicate_with_flags(Call& call) {
  if ((call.integer(2) & ~O_CLOEXEC) || call.integer(0) == call.integer(1)) return -EINVAL;
  return duplicate_onto(call, call.integer(2) != 0);
}

long set_status_flags(Call& call, Description& description, int wanted) {
  constexpr int changeable = O_APPEND | O_NONBLOCK | O_DIRECT | O_NOATIME;
  const bool is_pipe = S_ISFIFO(mode_of(description));
  if ((wanted & O_DIRECT) && is_pipe) return call.lacks("with O_DIRECT for a pipe", EINVAL);
  description.flags = (description.flags & ~changeable) | (wanted & changeable);
  set_async(call, description, (wanted & O_ASYNC) != 0);
  return 0;
}

long control_descriptor(Call& call) {
  const auto description = call.description(call.integer(0));
  Descriptors& descriptors = call.process.descriptors;
  const int command = call.integer(1), value = call.integer(2);
  switch (command) {
    case F_DUPFD:
    case F_DUPFD_CLOEXEC:
      if (value < 0 || value >= descriptors.limit) return -EINVAL;
      return descriptors.add({description, command == F_DUPFD_CLOEXEC}, value);
    case F_GETFD:
      return descriptors.entries[call.integer(0)].closes_on_exec ? FD_CLOEXEC : 0;
    case F_SETFD:
      descriptors.entries[call.integer(0)].closes_on_exec = (value & FD_CLOEXEC) != 0;
      return 0;
    case F_GETFL:
      return description->flags;
    default:
      break;
  }
  if (description->flags & O_PATH) return -EBADF;
  switch (command) {
    case F_SETFL:
      return set_status_flags(call, *description, value);
    case F_GETPIPE_SZ:
      return control_pipe_size(*description, std::nullopt);
    case F_SETPIPE_SZ:
      return control_pipe_size(*description, static_cast<unsigned>(value));
    case F_GETLK:
    case F_SETLK:
    case F_SETLKW:
    case F_OFD_GETLK:
    case F_OFD_SETLK:
    case F_OFD_SETLKW:
    case F_ADD_SEALS:
    case F_GET_SEALS:
      return control_locks(call);
    case F_GETOWN:
    case F_SETOWN:
    case F_GETOWN_EX:
    case F_SETOWN_EX:
    case F_GETSIG:
    case F_SETSIG:
    case F_NOTIFY:
      return control_sigio(call, *description);
    case F_SET_RW_HINT:  // only advice for the device
      return call.tracee.get<std::uint64_t>(call.args[2]) > RWH_WRITE_LIFE_EXTREME ? -EINVAL : 0;
    case F_GET_RW_HINT:
    case F_GETLEASE:
    case F_SETLEASE:
      return call.lacks("with the command " + name_of_fcntl_command(command), EINVAL);
    default:
      return -EINVAL;
  }
}

long control_device(Call& call) {
  const auto description = call.description(call.integer(0));
  if (description->flags & O_PATH) return -EBADF;
  const auto request = static_cast<unsigned>(call.args[1]);
  const Address argument = call.args[2];
  switch (request) {
    case FIOCLEX:
    case FIONCLEX:
      call.process.descriptors.entries[call.integer(0)].closes_on_exec = request == FIOCLEX;
      return 0;
    case FIONBIO:
      description->flags = (description->flags & ~O_NONBLOCK) | (call.tracee.get<int>(argument) ? O_NONBLOCK : 0);
      return 0;
    case FIOASYNC:
      if (call.tracee.get<int>(argument) != 0 && !description->is_pollable()) return -ENOTTY;
      set_async(call, *description, call.tracee.get<int>(argument) != 0);
      return 0;
    case FIONREAD: {
      const mode_t mode = mode_of(*description);
      if (!S_ISREG(mode) && !S_ISFIFO(mode) && !S_ISSOCK(mode)) return description->control(call, request, argument);
      call.tracee.put(argument, static_cast<int>(std::min<std::size_t>(description->unread(), INT_MAX)));
      return 0;
    }
    default:
      return description->control(call, request, argument);
  }
}

long create_pipe(Call& call, int flags) {
  if (flags & ~(O_CLOEXEC | O_NONBLOCK | O_DIRECT)) return -EINVAL;
  if (flags & O_DIRECT) return call.lacks("with O_DIRECT", EINVAL);
  const PipeEnds pipe = make_pipe(65536, 1'000'000 + call.kernel.random.below(1'000'000'000));
  std::array<int, 2> ends{-1, -1};
  try {
    ends[0] = static_cast<int>(call.add_descriptor(pipe.reading, flags));
    ends[1] = static_cast<int>(call.add_descriptor(pipe.writing, flags));
    call.tracee.put(call.args[0], ends);
  } catch (const Errno&) {
    for (const int end : ends) call.process.descriptors.close(end, call.process.id);
    throw;
  }
  return 0;
}

}  // namespace

Handlers descriptor_calls() {
  return {
      {SYS_close, close_and_linger},
      {SYS_close_range, close_descriptor_range},
      {SYS_dup, [](Call& call) -> long { return call.process.descriptors.add({call.description(call.integer(0))}); }},
      {SYS_dup2, [](Call& call) { return duplicate_onto(call, false); }},
      {SYS_dup3, duplicate_with_flags},
      {SYS_fcntl, control_descriptor},
      {SYS_ioctl, control_device},
      {SYS_pipe, [](Call& call) { return create_pipe(call, 0); }},
      {SYS_pipe2, [](Call& call) { return create_pipe(call, call.integer(1)); }}};
}

}  // namespace faultline::kernel
