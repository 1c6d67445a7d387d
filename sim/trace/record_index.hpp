// record_index.hpp: finds records of a trace by their ids.
#pragma once
#include <map>
#include <optional>
#include <vector>

#include "sim/trace/record.hpp"

namespace faultline {

/// Knows the position of each record in a trace. Add the records in the order of the trace.
class RecordIndex {
 public:
  void add(const Record& r) {
    const auto position = size_++;
    if (r.process == nobody) {
      if (r.serial != RecordId::none) plan_.emplace(r.serial, position);
      return;
    }
    if (index(r.process) >= positions_.size()) positions_.resize(index(r.process) + std::size_t{1});
    positions_[index(r.process)].push_back(position);
  }
  /// Returns the position of a record. Returns nothing if the trace does not have it.
  std::optional<std::size_t> find(RecordId id) const {
    if (!id) return {};
    if (id.process == nobody) {
      const auto at = plan_.find(id.number);
      return at == plan_.end() ? std::nullopt : std::optional(at->second);
    }
    if (index(id.process) >= positions_.size() || id.number >= positions_[index(id.process)].size()) return {};
    return positions_[index(id.process)][id.number];
  }
  std::size_t size() const { return size_; }

 private:
  std::size_t size_ = 0;
  std::vector<std::vector<std::size_t>> positions_;  // by process and serial number
  std::map<std::uint64_t, std::size_t> plan_;        // records of the plan of faults, by serial number
};

}  // namespace faultline
