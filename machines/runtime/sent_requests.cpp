#include "machines/runtime/sent_requests.hpp"

#include <algorithm>
#include <utility>

#include "sim/core/hash.hpp"

namespace faultline {

void SentRequests::see_sent(std::string_view bytes) {
  constexpr std::size_t most_bytes = 4096;
  const bool begins_request = bytes.substr(0, bytes.find("\r\n")).contains(" HTTP/1.");
  if (begins_request) end_request();
  if (begins_request || !latest.empty()) latest += bytes.substr(0, most_bytes - latest.size());
  else has_other_protocol = true;
}

void SentRequests::see_received(std::string_view bytes) {
  if ((bytes.starts_with("HTTP/1.1 500") || bytes.starts_with("HTTP/1.0 500")) && end_request())
    has_new_request_failed = true;
}

bool SentRequests::end_request() {
  if (latest.empty()) return false;
  const std::size_t headers = std::min(latest.find("\r\n"), latest.size());
  latest.erase(headers, latest.find("\r\n\r\n") - headers);
  const std::uint64_t hash = hash_of(std::exchange(latest, {}));
  of_run.insert(hash);
  return !of_earlier_runs.contains(hash);
}

bool SentRequests::end_run() {
  end_request();
  of_earlier_runs.merge(of_run);  // which keeps the repeated ones
  const bool may_have_met_data = (has_other_protocol || !of_run.empty()) && !has_new_request_failed;
  *this = {.of_earlier_runs = std::move(of_earlier_runs)};
  return may_have_met_data;
}

}  // namespace faultline
