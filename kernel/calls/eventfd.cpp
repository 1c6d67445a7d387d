// eventfd.cpp: a counter with which threads wake each other.
#include <sys/eventfd.h>

#include "kernel/calls/call.hpp"

namespace faultline::kernel {
namespace {

class EventCounter final : public Description {
 public:
  EventCounter(std::uint64_t count, bool is_semaphore) : count_(count), is_semaphore_(is_semaphore) {}

  unsigned events() const override { return (count_ > 0 ? POLLIN : 0) | (count_ < largest ? POLLOUT : 0); }
  Edges edges(unsigned wanted) const override { return edges_.of(wanted); }
  std::string name() const override { return "anon_inode:[eventfd]"; }

  long read(std::string& out, std::size_t most) override {
    if (most < sizeof count_) return -EINVAL;
    if (count_ == 0) return -EAGAIN;
    const std::uint64_t taken = is_semaphore_ ? 1 : count_;
    ++edges_.room;
    count_ -= taken;
    out = bytes_of(taken);
    return sizeof taken;
  }

  long write(std::string_view bytes) override {
    std::uint64_t added = 0;
    if (bytes.size() != sizeof added) return -EINVAL;
    bytes.copy(reinterpret_cast<char*>(&added), sizeof added);
    if (added > largest) return -EINVAL;
    if (added > largest - count_) return -EAGAIN;
    count_ += added;
    ++edges_.input;
    return sizeof added;
  }

 private:
  static constexpr std::uint64_t largest = UINT64_MAX - 1;
  std::uint64_t count_;
  DirectedEdges edges_;
  bool is_semaphore_;
};

long create_event_counter(Call& call, int flags) {
  if (flags & ~(EFD_CLOEXEC | EFD_NONBLOCK | EFD_SEMAPHORE)) return -EINVAL;
  const auto count = static_cast<std::uint32_t>(call.args[0]);
  return call.add_descriptor(std::make_shared<EventCounter>(count, (flags & EFD_SEMAPHORE) != 0), flags);
}

}  // namespace

Handlers eventfd_calls() {
  return {{SYS_eventfd, [](Call& call) { return create_event_counter(call, 0); }},
          {SYS_eventfd2, [](Call& call) { return create_event_counter(call, call.integer(1)); }}};
}

}  // namespace faultline::kernel
