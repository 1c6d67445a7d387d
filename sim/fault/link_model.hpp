// link_model.hpp: how a network link behaves.
#pragma once
#include <cstdint>
#include <optional>

#include "sim/core/distribution.hpp"
#include "sim/core/types.hpp"

namespace faultline {

/// Gilbert-Elliott loss: the link is good for exponential spans of mean `good`, then bad for `bad`.
struct Burst {
  Duration good{}, bad{};
  Probability loss_good = 0, loss_bad = 1;
  /// The shortest allowed mean, because each time span costs a random number, also if nothing is sent in it.
  static constexpr Duration shortest = std::chrono::microseconds(100);
  bool operator==(const Burst&) const = default;
};

struct Reordering {
  Probability rate = 0;  ///< of messages held back
  Distribution by;       ///< for how long
  bool operator==(const Reordering&) const = default;
};

struct Bandwidth {
  std::uint64_t bytes_per_second = 0;  ///< above 0
  std::uint64_t queue_bytes = 0;       ///< what waits beyond it is dropped
  bool operator==(const Bandwidth&) const = default;
};

/// How a link behaves. An empty field keeps the value of the network.
struct LinkModel {
  std::optional<Distribution> latency;
  std::optional<Probability> loss;
  std::optional<Burst> burst;  ///< instead of `loss`, never both
  std::optional<Probability> duplication;
  std::optional<Reordering> reordering;
  std::optional<Probability> corruption;
  std::optional<Bandwidth> bandwidth;
  std::optional<bool> fifo;  ///< never overtaken by what was sent later
  bool operator==(const LinkModel&) const = default;
};

}  // namespace faultline
