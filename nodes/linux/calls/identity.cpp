// identity.cpp: a machine has one ordinary user, who is in one group and has no capabilities.
#include <linux/capability.h>

#include "nodes/linux/calls/call.hpp"

namespace faultline::nodes::os {
namespace {

long get_own_id(Call&) { return user_id; }

long get_three_ids(Call& call) {
  for (std::size_t i = 0; i < 3; ++i) call.tracee.put(call.args[i], user_id);
  return 0;
}

long set_own_id(Call& call) {
  if (call.integer(0) == -1) return -EINVAL;
  return call.integer(0) == user_id ? 0 : -EPERM;
}

template <std::size_t count> long set_several_ids(Call& call) {
  for (std::size_t i = 0; i < count; ++i)
    if (call.integer(i) != -1 && call.integer(i) != user_id) return -EPERM;
  return 0;
}

long get_group_list(Call& call) {
  if (call.integer(0) < 0) return -EINVAL;
  if (call.integer(0) > 0) call.tracee.put(call.args[1], user_id);
  return 1;
}

// The size of the sets of capabilities. If the version is unknown, it tells the right one and returns 0.
std::size_t size_of_capabilities(const Call& call) {
  const auto version = call.tracee.get<std::uint32_t>(call.args[0]);
  if (version == _LINUX_CAPABILITY_VERSION_1) return sizeof(__user_cap_data_struct);
  if (version == _LINUX_CAPABILITY_VERSION_2 || version == _LINUX_CAPABILITY_VERSION_3)
    return 2 * sizeof(__user_cap_data_struct);
  call.tracee.put<std::uint32_t>(call.args[0], _LINUX_CAPABILITY_VERSION_3);
  return 0;
}

long get_capabilities(Call& call) {
  const std::size_t size = size_of_capabilities(call);
  if (call.args[1] == 0) return 0;
  const int id = call.tracee.get<__user_cap_header_struct>(call.args[0]).pid;
  if (size == 0 || id < 0) return -EINVAL;
  if (id != 0 && !call.kernel.find_process_of_thread(id)) return -ESRCH;
  call.tracee.write(call.args[1], std::string(size, 0));
  return 0;
}

long set_capabilities(Call& call) {
  const std::size_t size = size_of_capabilities(call);
  if (size == 0) return -EINVAL;
  const int id = call.tracee.get<__user_cap_header_struct>(call.args[0]).pid;
  if (id != 0 && id != call.thread.id) return -EPERM;
  return call.tracee.read(call.args[1], size) == std::string(size, 0) ? 0 : -EPERM;
}

}  // namespace

Handlers identity_calls() {
  return {{SYS_getuid, get_own_id},
          {SYS_geteuid, get_own_id},
          {SYS_getgid, get_own_id},
          {SYS_getegid, get_own_id},
          {SYS_setfsuid, get_own_id},
          {SYS_setfsgid, get_own_id},
          {SYS_getresuid, get_three_ids},
          {SYS_getresgid, get_three_ids},
          {SYS_setuid, set_own_id},
          {SYS_setgid, set_own_id},
          {SYS_setreuid, set_several_ids<2>},
          {SYS_setregid, set_several_ids<2>},
          {SYS_setresuid, set_several_ids<3>},
          {SYS_setresgid, set_several_ids<3>},
          {SYS_getgroups, get_group_list},
          {SYS_capget, get_capabilities},
          {SYS_capset, set_capabilities}};
}

}  // namespace faultline::nodes::os
