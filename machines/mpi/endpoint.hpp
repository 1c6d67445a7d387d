// endpoint.hpp: the transport of one MPI rank.
//
// The network may reorder and repeat frames. The endpoint restores their order only within each stream, which is one
// sender's traffic in one communicator or window, because MPI promises no more. Faults can lose only point-to-point
// messages. A program could not survive the loss of any other frame, so those are retransmitted.
#pragma once
#include <map>
#include <optional>
#include <vector>

#include "machines/mpi/messages.hpp"

namespace faultline {

class MpiEndpoint {
 public:
  MpiFrame make_frame(ProcessId to, std::uint64_t stream, std::string text, std::string_view payload);
  /// Returns the payloads that are now due, in their order.
  std::vector<std::string> receive(ProcessId from, const MpiFrame&);
  /// See Equipment::handle_loss().
  std::optional<Duration> handle_loss(ProcessId from, std::string_view bytes);
  bool has_early_frames() const;

  bool has_booted = false;
  bool was_initialized = false;
  bool is_initialized = false;  ///< between MPI_Init and MPI_Finalize
  bool has_left = false;        ///< the job was aborted
  std::vector<ProcessId> ranks{};

 private:
  using StreamId = std::pair<ProcessId, std::uint64_t>;
  struct Incoming {
    std::uint64_t next = 0;
    std::map<std::uint64_t, std::optional<std::string>> early{};  // by number; nothing for a lost one
  };

  std::map<StreamId, std::uint64_t> sent_;
  std::map<StreamId, Incoming> incoming_;
};

}  // namespace faultline
