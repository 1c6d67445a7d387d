// register.hpp: the parts that all registers for processes that lie have in common.
#pragma once
#include "protocols/byzantine/ports.hpp"
#include "protocols/byzantine/quorum.hpp"
#include "protocols/registers/ports.hpp"

namespace faultline::byzantine {

/// A value, and the number of the write that wrote it.
struct Written {
  std::uint64_t ts = 0;  ///< 0: nothing was written
  Payload val{};
  auto operator<=>(const Written&) const = default;
};

/// The other processes believe only this one. It may crash, but it must not lie.
inline constexpr ProcessId writer{0};

}  // namespace faultline::byzantine
