// sent_requests.hpp: tells whether the data of an earlier run of a test suite may explain the failure of a later one.
//
// Only a repeated request can meet such data, so it explains no server error in response to a new request.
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
  bool has_new_request_failed = false;

  /// Both take the bytes of one packet.
  void see_sent(std::string_view bytes);
  void see_received(std::string_view bytes);
  /// Returns whether the run may have met old data.
  bool end_run();

 private:
  /// Returns whether there was one, and no earlier run has sent it.
  bool end_request();
};

}  // namespace faultline
