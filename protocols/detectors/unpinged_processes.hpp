// unpinged_processes.hpp: the processes that SWIM has still to ping in its round.
#pragma once
#include "sim/process/context.hpp"

namespace faultline {

/// A list of all other processes that is shuffled lazily (Fisher and Yates). It stores only the places that have
/// changed, so N processes do not take N^2 memory. It is encoded as the whole list.
class UnpingedProcesses {
 public:
  /// Removes a random process, and refills an empty list first. There must be another process.
  ProcessId take(Context& ctx) {
    if (size_ == 0) {
      self_ = index(ctx.self());
      size_ = ctx.N() - (self_ < ctx.N() ? 1 : 0);
    }
    const std::uint64_t place = ctx.random(size_);
    const ProcessId taken = at(place), last = at(--size_);
    changed_[place] = last;
    changed_.erase(size_);
    return taken;
  }

  template <class Out> void put(Out& out) const {
    if constexpr (std::is_same_v<Out, json::Writer>) out.put(list());
    else codec::put(out, list());
  }
  void get(codec::Reader& in) {
    std::vector<ProcessId> all;
    codec::get(in, all);
    assign(all);
  }
  void edit(Editor& editor) {
    std::vector<ProcessId> all = list();
    faultline::edit(editor, all);
    assign(all);
  }

 private:
  ProcessId at(std::uint64_t place) const {
    const auto found = changed_.find(place);
    return found != changed_.end() ? found->second : ProcessId{static_cast<std::uint32_t>(place + (place >= self_))};
  }
  std::vector<ProcessId> list() const {
    std::vector<ProcessId> all(size_);
    for (std::uint64_t place = 0; place < size_; ++place) all[place] = at(place);
    return all;
  }
  void assign(const std::vector<ProcessId>& all) {
    changed_.clear();
    for (size_ = 0; size_ < all.size(); ++size_) changed_.emplace(size_, all[size_]);
  }

  std::uint64_t size_ = 0;
  std::uint32_t self_ = 0;
  std::map<std::uint64_t, ProcessId> changed_;
};

}  // namespace faultline
