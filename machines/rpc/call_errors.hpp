// call_errors.hpp: the errors that a client has seen, which may explain why its tests have failed.
#pragma once
#include <algorithm>
#include <cstdint>
#include <map>
#include <string>

namespace faultline::rpc {

struct CallErrors {
  using Counts = std::map<std::string, std::uint64_t>;  ///< by the call's pattern and its outcome
  Counts of_server{};                                   ///< a status of 500 or more, or no response
  Counts unavailable{};                                 ///< the same, but for 500 itself
  Counts others{};                                      ///< any other error, also in the body of a response
  bool has_opaque = false;                              ///< some responses could not be read

  void add_unavailable(const std::string& error) {
    ++of_server[error];
    ++unavailable[error];
  }
  /// The first error that is more frequent than usual. Empty if there is none.
  static std::string find_unusual(const Counts& errors, const Counts& usual) {
    const auto found = std::ranges::find_if(errors, [&](const auto& error) {
      return !usual.contains(error.first) || usual.at(error.first) < error.second;
    });
    return found == errors.end() ? "" : found->first;
  }
};

}  // namespace faultline::rpc
