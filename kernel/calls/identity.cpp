// identity.cpp: the syscalls that read and change the credentials of a process.
#include <array>
#include <climits>
#include <utility>

#include "kernel/calls/settings.hpp"

namespace faultline::kernel {
namespace {

enum class IdKind : std::uint8_t { User, Group };
constexpr std::uint32_t unchanged_id = UINT32_MAX;

Credentials::Ids& ids_of(const Call& call, IdKind kind) {
  return kind == IdKind::User ? call.process.credentials.user : call.process.credentials.group;
}

bool may_take_any_id(const Call& call, IdKind kind) {
  return call.process.credentials.has(kind == IdKind::User ? CAP_SETUID : CAP_SETGID);
}

std::uint32_t id_in_argument(const Call& call, std::size_t i, std::uint32_t current) {
  const auto id = static_cast<std::uint32_t>(call.args[i]);
  return id == unchanged_id ? current : id;
}

/// Also applies "Effect of user ID changes on capabilities" of capabilities(7).
long change_ids(Call& call, IdKind kind, Credentials::Ids next) {
  const Credentials::Ids old = std::exchange(ids_of(call, kind), next);
  if (kind == IdKind::Group) return 0;
  Credentials& own = call.process.credentials;
  if (old.contains(0) && !next.contains(0) && !settings_of(call.process).keeps_capabilities)
    own.permitted = own.effective = 0;
  if (old.effective == 0 && next.effective != 0) own.effective = 0;
  if (old.effective != 0 && next.effective == 0) own.effective = own.permitted;
  return 0;
}

template <IdKind kind> long get_real_id(Call& call) { return ids_of(call, kind).real; }
template <IdKind kind> long get_effective_id(Call& call) { return ids_of(call, kind).effective; }

template <IdKind kind> long get_three_ids(Call& call) {
  const Credentials::Ids ids = ids_of(call, kind);
  call.tracee.put(call.args[0], ids.real);
  call.tracee.put(call.args[1], ids.effective);
  call.tracee.put(call.args[2], ids.saved);
  return 0;
}

template <IdKind kind> long set_one_id(Call& call) {
  const Credentials::Ids old = ids_of(call, kind);
  const auto id = static_cast<std::uint32_t>(call.args[0]);
  if (id == unchanged_id) return -EINVAL;
  if (may_take_any_id(call, kind)) return change_ids(call, kind, {id, id, id});
  return id == old.real || id == old.saved ? change_ids(call, kind, {old.real, id, old.saved}) : -EPERM;
}

template <IdKind kind> long set_two_ids(Call& call) {
  const Credentials::Ids old = ids_of(call, kind);
  const std::uint32_t real = id_in_argument(call, 0, old.real), effective = id_in_argument(call, 1, old.effective);
  const bool are_own = (real == old.real || real == old.effective) && old.contains(effective);
  if (!are_own && !may_take_any_id(call, kind)) return -EPERM;
  const bool saves = call.integer(0) != -1 || (call.integer(1) != -1 && effective != old.real);
  return change_ids(call, kind, {real, effective, saves ? effective : old.saved});
}

template <IdKind kind> long set_three_ids(Call& call) {
  const Credentials::Ids old = ids_of(call, kind);
  const Credentials::Ids next{id_in_argument(call, 0, old.real), id_in_argument(call, 1, old.effective),
                              id_in_argument(call, 2, old.saved)};
  const bool are_own = old.contains(next.real) && old.contains(next.effective) && old.contains(next.saved);
  return are_own || may_take_any_id(call, kind) ? change_ids(call, kind, next) : -EPERM;
}

long get_group_list(Call& call) {
  const std::vector<std::uint32_t>& groups = call.process.credentials.groups;
  if (call.integer(0) == 0) return std::ssize(groups);
  if (call.integer(0) < std::ssize(groups)) return -EINVAL;
  for (std::size_t i = 0; i < groups.size(); ++i) call.tracee.put(call.args[1] + i * sizeof(gid_t), groups[i]);
  return std::ssize(groups);
}

long set_group_list(Call& call) {
  if (!may_take_any_id(call, IdKind::Group)) return -EPERM;
  if (call.integer(0) < 0 || call.integer(0) > NGROUPS_MAX) return -EINVAL;
  std::vector<std::uint32_t> groups(call.integer(0));
  for (std::size_t i = 0; i < groups.size(); ++i) groups[i] = call.tracee.get<gid_t>(call.args[1] + i * sizeof(gid_t));
  std::ranges::sort(groups);
  call.process.credentials.groups = std::move(groups);
  return 0;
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
  const Process* const process = id == 0 ? &call.process : call.kernel.find_process_of_thread(id);
  if (!process) return -ESRCH;
  const auto half = [&its = process->credentials](int shift) {
    return __user_cap_data_struct{static_cast<__u32>(its.effective >> shift),
                                  static_cast<__u32>(its.permitted >> shift),
                                  static_cast<__u32>(its.inheritable >> shift)};
  };
  const std::array halves{half(0), half(32)};
  call.tracee.write(call.args[1], bytes_of(halves).substr(0, size));
  return 0;
}

long set_capabilities(Call& call) {
  const std::size_t size = size_of_capabilities(call);
  if (size == 0) return -EINVAL;
  const int id = call.tracee.get<__user_cap_header_struct>(call.args[0]).pid;
  if (id != 0 && id != call.thread.id) return -EPERM;
  const auto low = call.tracee.get<__user_cap_data_struct>(call.args[1]);
  const auto high =
      size > sizeof low ? call.tracee.get<__user_cap_data_struct>(call.args[1] + sizeof low) : __user_cap_data_struct{};
  const std::uint64_t effective = std::uint64_t{high.effective} << 32 | low.effective;
  const std::uint64_t permitted = std::uint64_t{high.permitted} << 32 | low.permitted;
  const std::uint64_t inheritable = std::uint64_t{high.inheritable} << 32 | low.inheritable;
  Credentials& own = call.process.credentials;
  const std::uint64_t may_inherit = own.inheritable | (own.has(CAP_SETPCAP) ? own.bounding : own.permitted);
  if ((permitted & ~own.permitted) != 0 || (effective & ~permitted) != 0 || (inheritable & ~may_inherit) != 0)
    return -EPERM;
  own.effective = effective;
  own.permitted = permitted;
  own.inheritable = inheritable;
  return 0;
}

}  // namespace

Handlers identity_calls() {
  using enum IdKind;
  return {{SYS_getuid, get_real_id<User>},         {SYS_geteuid, get_effective_id<User>},
          {SYS_getgid, get_real_id<Group>},        {SYS_getegid, get_effective_id<Group>},
          {SYS_setfsuid, get_effective_id<User>},  // they return the old id, also if they fail
          {SYS_setfsgid, get_effective_id<Group>}, {SYS_getresuid, get_three_ids<User>},
          {SYS_getresgid, get_three_ids<Group>},   {SYS_setuid, set_one_id<User>},
          {SYS_setgid, set_one_id<Group>},         {SYS_setreuid, set_two_ids<User>},
          {SYS_setregid, set_two_ids<Group>},      {SYS_setresuid, set_three_ids<User>},
          {SYS_setresgid, set_three_ids<Group>},   {SYS_getgroups, get_group_list},
          {SYS_setgroups, set_group_list},         {SYS_capget, get_capabilities},
          {SYS_capset, set_capabilities}};
}

}  // namespace faultline::kernel
