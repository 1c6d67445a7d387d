// messages.hpp: what the ranks of an MPI job send each other, and what they report to their checker.
#pragma once
#include <string>

#include "machines/mpi/frames.hpp"
#include "sim/machines/machine_messages.hpp"
#include "sim/process/algorithm_info.hpp"

namespace faultline {

struct MpiReport {
  /// One of the frames that have no receiver.
  struct Called {
    nodes::FrameKind kind;
    std::string text;
    std::string place;  ///< such as "race.c:11"
    std::uint64_t communicator, number;
    std::int32_t value;  ///< FrameHeader::rank
  };
};

inline constexpr Property property_of_mpi_calls{
    "M8", "CALLS", PropertyKind::Safety,
    "No MPI call fails fatally or aborts with an error, collectives match, and each rank finalizes."};

}  // namespace faultline
