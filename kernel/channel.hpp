// channel.hpp: the ioctls of a device through which a program exchanges data with the owner of its machine.
//
// A library that replaces a real one, such as libmpi, is compiled with this header. See MachineSetup::has_channel.
#pragma once
#include <cstdint>

namespace faultline::kernel {

inline constexpr const char* path_of_channel = "/dev/faultline";

enum class ChannelRequest : std::uint16_t {
  Send = 0x4600,  ///< makes the data one of MachineOutput::channel
  Receive,        ///< copies pending input to the data, and returns its size; never blocks
  Wait,           ///< waits until the input so far exceeds `received`, and returns the size of what is pending
};

struct ChannelCall {
  std::uint64_t data = 0, size = 0;  ///< for Wait: what the thread waits for, as text; empty for a helper thread
  std::uint64_t caller = 0;          ///< the return address of the program's call into the library, or 0
  std::uint64_t received = 0;        ///< bytes
  std::int64_t timeout = -1;         ///< in nanoseconds; negative for none
};

}  // namespace faultline::kernel
