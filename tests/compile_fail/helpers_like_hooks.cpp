// compiles
#include "snippet.hpp"

namespace faultline {
// These members resemble hooks and traits, but differ in name or type.
struct Mine {
  using Port = Wish;
  static constexpr About about = about_nothing;
  struct Message {};
  static constexpr int traits = 3;
  std::optional<ProcessId> leader;
  std::optional<ProcessId> current_leader() const { return leader; }
  bool is_leader() const { return false; }
  std::uint64_t leader_term() const { return 0; }
  void on(Context&, const Wish::Ask&) {}
};
template const Algorithm& algorithm<Mine>();
}  // namespace faultline
