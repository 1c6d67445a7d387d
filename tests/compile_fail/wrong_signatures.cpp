// expect: write `bool upon(Context&)`
// expect: write `leader() const`
// expect: write `leader_term() const`
// expect: write `voting_members() const`
// expect: write `synchrony_bound() const`
// expect: it must return std::optional<std::string>
// expect: a handler of Start, Recover or Joined has no effect
#include "snippet.hpp"

namespace faultline {
struct Mine {
  using Port = Wish;
  static constexpr About about{.hooks = {.problem = true}};
  bool upon() { return false; }
  std::optional<ProcessId> leader(Context&) const { return {}; }
  std::uint64_t leader_term() { return 0; }
  std::vector<VotingMembers> voting_members() { return {}; }
  Duration synchrony_bound() { return {}; }
  std::string problem(std::uint32_t) const { return {}; }
  void on(Context&, Recover&) {}
  void on(Context&, const Wish::Ask&) {}
};
template const Algorithm& algorithm<Mine>();
}  // namespace faultline
