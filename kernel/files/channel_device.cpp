#include "kernel/files/channel_device.hpp"

#include <utility>

#include "kernel/calls/call.hpp"
#include "kernel/channel.hpp"
#include "kernel/core/scheduler.hpp"
#include "kernel/files/open_file.hpp"

namespace faultline::kernel {
namespace {

long send_to_owner(Call& call, const ChannelCall& arguments) {
  std::string bytes = gather(call, {{arguments.data, arguments.size}});
  Backtracer& backtracer = call.kernel.scheduler->backtracer();
  call.kernel.output.channel.push_back(
      {std::move(bytes), arguments.caller == 0 ? "" : backtracer.describe_caller(call.tracee, arguments.caller)});
  return 0;
}

long receive_from_owner(Call& call, const ChannelCall& arguments) {
  std::string& input = call.kernel.channel_input;
  const std::size_t size = std::min<std::size_t>(input.size(), arguments.size);
  call.tracee.write(arguments.data, std::string_view(input).substr(0, size));
  input.erase(0, size);
  return static_cast<long>(size);
}

/// The wait counts as CPU time, because the real library would spin, and programs measure timeouts with clock().
long wait_for_owner(Call& call, const ChannelCall& arguments) {
  Kernel& kernel = call.kernel;
  const auto now = static_cast<std::uint64_t>(kernel.clocks.now.time_since_epoch().count());
  const std::uint64_t began = std::exchange(call.thread.progress, now);
  if (call.has_waited() && arguments.size > 0) {
    call.thread.cpu_time += Duration(now - began);
    call.process.cpu_time += Duration(now - began);
  }
  const auto has_input = [&kernel, seen = arguments.received] { return kernel.channel_received > seen; };
  if (has_input()) return std::ssize(kernel.channel_input);
  std::string activity = call.tracee.read(arguments.data, arguments.size);
  std::optional<Deadline> deadline;
  if (arguments.timeout >= 0) deadline = kernel.clocks.after(Duration(arguments.timeout));
  const long result = call.wait(has_input, deadline);
  call.thread.wait->activity = std::move(activity);
  call.thread.wait->caller = arguments.caller;
  return result;
}

class ChannelDevice final : public OpenInode {
 public:
  using OpenInode::OpenInode;

  bool is_pollable() const override { return false; }
  unsigned events() const override { return POLLIN | POLLOUT; }
  long control(Call& call, unsigned long request, Address argument) override {
    const auto is = [&](ChannelRequest known) { return request == static_cast<unsigned long>(known); };
    if (is(ChannelRequest::Send)) return send_to_owner(call, call.tracee.get<ChannelCall>(argument));
    if (is(ChannelRequest::Receive)) return receive_from_owner(call, call.tracee.get<ChannelCall>(argument));
    return is(ChannelRequest::Wait) ? wait_for_owner(call, call.tracee.get<ChannelCall>(argument)) : -ENOTTY;
  }
};

}  // namespace

std::shared_ptr<Description> open_channel(InodePtr device) {
  return std::make_shared<ChannelDevice>(std::move(device));
}

}  // namespace faultline::kernel
