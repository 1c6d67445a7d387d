// sent_requests.hpp: tells whether a run of a test suite has repeated a request of an earlier run.
//
// Only such a request can meet the data that an earlier run has left behind.
#pragma once
#include <cstdint>
#include <set>
#include <string>
#include <string_view>

namespace faultline {

struct SentRequests {
  std::set<std::uint64_t> of_earlier_runs{}, of_run{};  ///< hashes, without the headers, which often have random parts
  std::string latest{};                                 ///< the start of an HTTP request that may go on
  bool has_other_protocol = false;                      ///< whose requests all count as repeated

  /// The bytes of one packet.
  void see(std::string_view bytes);
  /// Returns whether the run has repeated a request.
  bool end_run();

 private:
  void end_request();
};

}  // namespace faultline
