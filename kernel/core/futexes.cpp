#include "kernel/core/futexes.hpp"

#include <linux/futex.h>

#include <fstream>
#include <sstream>

namespace faultline::kernel {
namespace {

/// A place in shared memory. It comes from the host, so it is only compared.
struct SharedWord {
  std::string device;
  std::uint64_t inode, offset;
  bool operator==(const SharedWord&) const = default;
};

std::optional<SharedWord> find_shared_word(const Thread& thread, Address address) {
  std::ifstream maps(thread.tracee.proc("maps"));
  for (std::string line; std::getline(maps, line);) {
    char* rest = nullptr;
    const Address begin = std::strtoull(line.c_str(), &rest, 16);
    const Address end = std::strtoull(rest + 1, &rest, 16);
    if (address >= end) continue;
    SharedWord word{};
    std::string rights;
    std::istringstream(rest) >> rights >> std::hex >> word.offset >> word.device >> std::dec >> word.inode;
    if (address < begin || !rights.ends_with('s')) break;
    word.offset += address - begin;
    return word;
  }
  return std::nullopt;
}

void release_robust_futex(Kernel& kernel, const Thread& thread, Address address, bool is_being_changed) {
  const auto word = thread.tracee.get<std::uint32_t>(address);
  const auto owner = static_cast<int>(word & FUTEX_TID_MASK);
  if (owner == thread.id) thread.tracee.put<std::uint32_t>(address, (word & FUTEX_WAITERS) | FUTEX_OWNER_DIED);
  if (owner == thread.id ? (word & FUTEX_WAITERS) != 0 : is_being_changed && owner == 0)
    wake_futex(kernel, thread, address, false, 1);
}

}  // namespace

std::vector<Thread*> futex_waiters(Kernel& kernel, const Thread& thread, Address address, bool is_private,
                                   std::uint32_t bits) {
  const auto waits_for_word = [&](const Thread& other) {
    const Process &ours = thread.process, &theirs = other.process;
    const bool shares_memory = &theirs == &ours || (ours.memory && ours.memory == theirs.memory);  // by CLONE_VM
    if (shares_memory && other.futex->address == address) return true;
    // Reading the mappings is slow, and a word has the same place in its page in all of them.
    if (is_private || (other.futex->address - address) % 4096 != 0) return false;
    const std::optional<SharedWord> word = find_shared_word(thread, address);
    return word && word == find_shared_word(other, other.futex->address);
  };
  std::vector<Thread*> waiters;
  for (Thread& other : kernel.threads)
    if (other.futex && other.futex->is_private == is_private && (other.futex->bits & bits) && waits_for_word(other))
      waiters.push_back(&other);
  std::ranges::sort(waiters, {}, [](const Thread* waiter) { return waiter->futex->ticket; });
  return waiters;
}

int wake_futex(Kernel& kernel, const Thread& thread, Address address, bool is_private, int most, std::uint32_t bits) {
  int woken = 0;
  for (Thread* waiter : futex_waiters(kernel, thread, address, is_private, bits)) {
    waiter->futex.reset();
    if (++woken >= most) break;
  }
  return woken;
}

void release_robust_futexes(Kernel& kernel, const Thread& thread) {
  if (thread.robust_list == 0) return;
  struct Head {
    Address first, offset, being_changed;
  };
  constexpr Address without_flag = ~Address{1};
  try {
    const auto head = thread.tracee.get<Head>(thread.robust_list);
    const Address being_changed = head.being_changed & without_flag;
    Address entry = head.first & without_flag;
    for (int count = 0; entry != thread.robust_list && count < ROBUST_LIST_LIMIT; ++count) {
      const Address next = thread.tracee.get<Address>(entry) & without_flag;
      if (entry != being_changed) release_robust_futex(kernel, thread, entry + head.offset, false);
      entry = next;
    }
    if (being_changed != 0) release_robust_futex(kernel, thread, being_changed + head.offset, true);
  } catch (const Errno&) {
    return;  // Linux too gives up at a bad pointer
  }
}

void clear_thread_id(Kernel& kernel, const Thread& thread) {
  if (thread.cleared_at_end == 0) return;
  try {
    thread.tracee.put(thread.cleared_at_end, 0);
  } catch (const Errno&) {
    return;  // a detached thread may have removed its own stack
  }
  wake_futex(kernel, thread, thread.cleared_at_end, false, 1);
}

}  // namespace faultline::kernel
