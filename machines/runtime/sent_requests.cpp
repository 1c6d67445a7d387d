#include "machines/runtime/sent_requests.hpp"

#include <algorithm>
#include <utility>

#include "sim/core/hash.hpp"

namespace faultline {

void SentRequests::see(std::string_view bytes) {
  constexpr std::size_t most_bytes = 4096;
  const bool begins_request = bytes.substr(0, bytes.find("\r\n")).contains(" HTTP/1.");
  if (begins_request) end_request();
  if (begins_request || !latest.empty()) latest += bytes.substr(0, most_bytes - latest.size());
  else has_other_protocol = true;
}

void SentRequests::end_request() {
  if (latest.empty()) return;
  const std::size_t headers = std::min(latest.find("\r\n"), latest.size());
  latest.erase(headers, latest.find("\r\n\r\n") - headers);
  of_run.insert(hash_of(std::exchange(latest, {})));
}

bool SentRequests::end_run() {
  end_request();
  of_earlier_runs.merge(of_run);  // which keeps the repeated ones
  const bool has_repeated = !std::exchange(of_run, {}).empty();
  return std::exchange(has_other_protocol, false) || has_repeated;
}

}  // namespace faultline
