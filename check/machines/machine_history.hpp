// machine_history.hpp: what the checker of machines knows about their history, beside its operations.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "sim/core/types.hpp"

namespace faultline {

struct MachineHistory {
  /// Where an operation is in the run.
  struct Place {
    ProcessId machine{};
    std::uint64_t invoked = 0;             ///< position in the trace
    std::optional<std::uint64_t> ended{};  ///< the same, of its "ok", "fail" or "info"
    Time ended_at = Time::max();           ///< also if its client has ended; Time::max() if it is open
  };
  std::vector<Place> places{};         ///< one for each of History::operations
  std::vector<std::string> clients{};  ///< by Operation::client, such as "client0" or "own1/3"

  // These are set when the run is judged, if HISTORY does not hold. The numbers are of History::operations.
  std::optional<std::size_t> impossible{};  ///< the operation that cannot be
  std::vector<std::size_t> contradicted{};  ///< other operations that show it, such as the write that was lost
  std::string explanation{};                ///< as `history check` gives it; each line ends with a newline
  std::string summary{};                    ///< the conclusion alone, if the violation has several sentences
};

}  // namespace faultline
