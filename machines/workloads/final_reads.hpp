// final_reads.hpp: which of its final reads a client still has to make at one server.
//
// A shard rejects the keys of other shards forever, so a rejected read waits until all others have been tried.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

namespace faultline::workloads {

struct FinalReads {
  std::uint32_t count = 0, tried = 0;
  std::vector<std::uint32_t> rejected{};
  std::string offset = "0";  ///< at which the next poll continues

  bool has_untried() const { return tried < count; }
  bool has_next() const { return has_untried() || !rejected.empty(); }
  std::uint32_t next() const { return has_untried() ? tried : rejected.front(); }
  void complete_next() {
    offset = "0";
    if (has_untried()) ++tried;
    else rejected.erase(rejected.begin());
  }
  void postpone_next() {
    rejected.push_back(next());
    complete_next();
  }
};

}  // namespace faultline::workloads
