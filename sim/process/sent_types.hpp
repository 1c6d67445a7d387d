// sent_types.hpp: the types of the messages that the modules of a run have sent.
#pragma once
#include <algorithm>
#include <array>
#include <cstdint>
#include <vector>

namespace faultline {

/// A module sends a message if it gives it to the network, or as a payload to a module below.
class SentTypes {
 public:
  void add(std::uint32_t type) {
    if (recent_[type % recent_.size()] != type) add_if_new(type);
  }
  const std::vector<std::uint32_t>& all() const { return all_; }  ///< their ids, each once

 private:
  [[gnu::noinline]] void add_if_new(std::uint32_t type) {
    recent_[type % recent_.size()] = type;
    if (std::ranges::find(all_, type) == all_.end()) all_.push_back(type);
  }
  std::array<std::uint32_t, 64> recent_{};  // a cache, because add() runs for each message
  std::vector<std::uint32_t> all_;
};

}  // namespace faultline
