// open_port.hpp: what a machine tells about the ports on which its programs wait for peers.
#pragma once
#include <compare>
#include <cstdint>

namespace faultline::kernel {

struct OpenPort {
  std::uint16_t number;
  bool is_udp;
  auto operator<=>(const OpenPort&) const = default;
};

struct ListenerLoad {
  std::uint64_t accepted = 0;  ///< connections, since it began to listen
  bool has_queue = false;
};

}  // namespace faultline::kernel
