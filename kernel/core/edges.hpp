// edges.hpp: the moments at which Linux would wake those who wait for a description.
#pragma once
#include <poll.h>

#include <algorithm>
#include <atomic>
#include <cstdint>

namespace faultline::kernel {

inline std::atomic<std::uint64_t> latest_moment = 0;

/// Each result is larger than all before. All machines share the counter, so only the order of results may be used.
inline std::uint64_t next_moment() { return ++latest_moment; }

struct Edges {
  std::uint64_t count = 0;
  std::uint64_t latest = 0;  ///< the moment of the last one; 0 if it is not known

  Edges& operator++() { return *this = {count + 1, next_moment()}; }
  Edges operator+(const Edges& other) const { return {count + other.count, std::max(latest, other.latest)}; }
};

/// New input wakes only those who want to read, and new room only those who want to write.
struct DirectedEdges {
  Edges input{}, room{};

  Edges of(unsigned wanted) const {
    return (wanted & (POLLIN | POLLRDNORM) ? input : Edges{}) + (wanted & (POLLOUT | POLLWRNORM) ? room : Edges{});
  }
};

}  // namespace faultline::kernel
