// poll.cpp: poll, select and epoll, which wait for several descriptors.
#include <bit>
#include <cstring>

#include "kernel/calls/call.hpp"
#include "kernel/core/countdown.hpp"
#include "kernel/core/epoll.hpp"
#include "kernel/core/signals.hpp"

namespace faultline::kernel {
namespace {

using PollTimeout = std::optional<Duration>;  // nothing: for ever

PollTimeout timeout_in_milliseconds(int count) { return count < 0 ? PollTimeout() : std::chrono::milliseconds(count); }

PollTimeout timeout_at(const Call& call, Address address) {
  return address ? to_duration(call.tracee.get<timespec>(address)) : PollTimeout();
}

void poll_with_mask(Call& call, Address mask, std::size_t size) {
  if (mask && size != sizeof(std::uint64_t)) throw Errno{EINVAL};
  call.use_signal_mask(mask);
}

long wait_until_ready(Call& call, std::function<bool()> is_ready, PollTimeout timeout) {
  if (timeout == Duration{}) return find_interruption(call.kernel, call.thread) != 0 ? -EINTR : 0;
  return call.wait(std::move(is_ready), timeout ? call.kernel.clocks.after(*timeout) : std::optional<Deadline>());
}

// select and ppoll tell how much of their time is left. Linux ignores it if the memory is read-only.
template <class Form, Form (*to_form)(Duration)> long put_time_left(Call& call, Address address, long result) {
  if (address == 0 || result == Call::waits || !call.has_waited() || !call.thread.wait->deadline) return result;
  try {
    call.tracee.put(address, to_form(time_until(call.kernel.clocks, *call.thread.wait->deadline)));
  } catch (const Errno&) {
    return result;
  }
  return result;
}

// ---- poll and select

struct PolledDescription {
  std::shared_ptr<Description> description;
  unsigned events;
};

long wait_for_polled(Call& call, std::vector<PolledDescription> list, PollTimeout timeout) {
  const auto is_ready = [](const PolledDescription& one) { return (all_events(*one.description) & one.events) != 0; };
  return wait_until_ready(call, [=, list = std::move(list)] { return std::ranges::any_of(list, is_ready); }, timeout);
}

long poll_list(Call& call, PollTimeout timeout) {
  const auto count = static_cast<unsigned>(call.args[1]);
  if (count > static_cast<unsigned>(call.process.descriptors.limit)) return -EINVAL;
  if (count == 0) return wait_for_polled(call, {}, timeout);
  const std::string before = call.tracee.read(call.args[0], count * sizeof(pollfd));
  std::vector<pollfd> list(count);
  std::memcpy(list.data(), before.data(), before.size());
  std::vector<PolledDescription> polled;
  long result = 0;
  for (pollfd& one : list) {
    one.revents = 0;
    if (one.fd < 0) continue;
    auto description = call.process.descriptors.find(one.fd);
    const unsigned wanted = static_cast<unsigned short>(one.events) | POLLERR | POLLHUP;
    const bool is_open = description && (description->flags & O_PATH) == 0;
    one.revents = static_cast<short>(is_open ? all_events(*description) & wanted : POLLNVAL);
    if (one.revents != 0) ++result;
    else polled.push_back({std::move(description), wanted});
  }
  if (result == 0) result = wait_for_polled(call, std::move(polled), timeout);
  const std::string_view after(reinterpret_cast<const char*>(list.data()), before.size());
  if (result != Call::waits && after != before) call.tracee.write(call.args[0], after);
  return result;
}

long poll_list_with_mask(Call& call) {
  const PollTimeout timeout = timeout_at(call, call.args[2]);
  poll_with_mask(call, call.args[3], call.args[4]);
  return put_time_left<timespec, to_timespec>(call, call.args[2], poll_list(call, timeout));
}

long select_sets(Call& call, PollTimeout timeout) {
  constexpr std::array<unsigned, 3> wanted{POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR, POLLPRI};
  if (call.integer(0) < 0) return -EINVAL;
  // Linux looks no further than its table of descriptors, whose size is a power of 2.
  const auto& entries = call.process.descriptors.entries;
  const unsigned table = std::bit_ceil(std::max(64U, entries.empty() ? 0U : entries.rbegin()->first + 1U));
  const unsigned count = std::min(static_cast<unsigned>(call.integer(0)), table);
  std::array<std::string, 3> sets;
  std::vector<PolledDescription> polled;
  long result = 0;
  for (std::size_t set = 0; set < sets.size(); ++set) {
    if (call.args[1 + set] == 0 || count == 0) continue;
    const std::string asked = call.tracee.read(call.args[1 + set], (count + 63) / 64 * sizeof(long));
    sets[set].resize(asked.size());
    for (unsigned i = 0; i < count; ++i) {
      if ((asked[i / 8] >> i % 8 & 1) == 0) continue;
      polled.push_back({call.description(static_cast<int>(i)), wanted[set]});
      if ((polled.back().description->events() & wanted[set]) == 0) continue;
      sets[set][i / 8] = static_cast<char>(sets[set][i / 8] | 1 << i % 8);
      ++result;
    }
  }
  if (result == 0) result = wait_for_polled(call, std::move(polled), timeout);
  for (std::size_t set = 0; set < sets.size() && result >= 0; ++set)
    if (!sets[set].empty()) call.tracee.write(call.args[1 + set], sets[set]);
  return result;
}

long select_without_mask(Call& call) {
  PollTimeout timeout;
  if (call.args[4]) {
    const auto [seconds, micro] = call.tracee.get<timeval>(call.args[4]);
    if (seconds < 0 || micro < 0) return -EINVAL;
    timeout = to_duration({std::min<long>(seconds, INT_MAX) + micro / 1'000'000, micro % 1'000'000 * 1000});
  }
  return put_time_left<timeval, to_timeval>(call, call.args[4], select_sets(call, timeout));
}

long select_with_mask(Call& call) {
  const PollTimeout timeout = timeout_at(call, call.args[4]);
  const Piece mask = call.args[5] ? call.tracee.get<Piece>(call.args[5]) : Piece{};
  poll_with_mask(call, mask.address, mask.size);
  return put_time_left<timespec, to_timespec>(call, call.args[4], select_sets(call, timeout));
}

// ---- epoll

long create_epoll(Call& call, int flags) {
  return flags & ~EPOLL_CLOEXEC ? -EINVAL : call.add_descriptor(std::make_shared<Epoll>(), flags);
}

long control_epoll(Call& call) {
  const int operation = call.integer(1), descriptor = call.integer(2);
  const auto wanted = operation == EPOLL_CTL_DEL ? epoll_event{} : call.tracee.get<epoll_event>(call.args[3]);
  const auto epoll = std::dynamic_pointer_cast<Epoll>(call.description(call.integer(0)));
  const auto target = call.description(descriptor);
  if (target->flags & O_PATH) return -EBADF;
  if (!target->is_pollable()) return -EPERM;
  if (!epoll || epoll == target) return -EINVAL;
  if (wanted.events & EPOLLEXCLUSIVE) {
    constexpr std::uint32_t allowed = EPOLLIN | EPOLLOUT | EPOLLERR | EPOLLHUP | EPOLLWAKEUP | EPOLLET | EPOLLEXCLUSIVE;
    if (operation != EPOLL_CTL_ADD || (wanted.events & ~allowed) || dynamic_cast<Epoll*>(target.get())) return -EINVAL;
  }
  switch (operation) {
    case EPOLL_CTL_ADD:
      return epoll->add(descriptor, target, wanted);
    case EPOLL_CTL_MOD:
      return epoll->modify(descriptor, *target, wanted);
    case EPOLL_CTL_DEL:
      return epoll->remove(descriptor, *target);
    default:
      return -EINVAL;
  }
}

long wait_in_epoll(Call& call, PollTimeout timeout) {
  const auto epoll = call.description_as<Epoll>(call.integer(0), EINVAL);
  if (call.integer(2) <= 0 || call.integer(2) > INT_MAX / static_cast<int>(sizeof(epoll_event))) return -EINVAL;
  const std::vector<epoll_event> found = epoll->take(call.integer(2));
  if (found.empty() && timeout == Duration{}) return 0;
  if (found.empty()) return wait_until_ready(call, [epoll] { return epoll->events() != 0; }, timeout);
  call.tracee.write(call.args[1], {reinterpret_cast<const char*>(found.data()), found.size() * sizeof(epoll_event)});
  return std::ssize(found);
}

long wait_in_epoll_with_mask(Call& call, PollTimeout timeout) {
  poll_with_mask(call, call.args[4], call.args[5]);
  return wait_in_epoll(call, timeout);
}

}  // namespace

Handlers poll_calls() {
  return {{SYS_poll, [](Call& call) { return poll_list(call, timeout_in_milliseconds(call.integer(2))); }},
          {SYS_ppoll, poll_list_with_mask},
          {SYS_select, select_without_mask},
          {SYS_pselect6, select_with_mask},
          {SYS_epoll_create, [](Call& call) { return call.integer(0) <= 0 ? -EINVAL : create_epoll(call, 0); }},
          {SYS_epoll_create1, [](Call& call) { return create_epoll(call, call.integer(0)); }},
          {SYS_epoll_ctl, control_epoll},
          {SYS_epoll_wait, [](Call& call) { return wait_in_epoll(call, timeout_in_milliseconds(call.integer(3))); }},
          {SYS_epoll_pwait,
           [](Call& call) { return wait_in_epoll_with_mask(call, timeout_in_milliseconds(call.integer(3))); }},
          {SYS_epoll_pwait2, [](Call& call) { return wait_in_epoll_with_mask(call, timeout_at(call, call.args[3])); }}};
}

}  // namespace faultline::kernel
