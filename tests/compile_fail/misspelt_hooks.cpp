// expect: did you mean `leader`?
// expect: did you mean `upon`?
// expect: did you mean `Timers`?
// expect: About::hooks names a missing `leader_term() const`
// expect: About::hooks names a missing `synchrony_bound() const`
#include "snippet.hpp"

namespace faultline {
struct Mine {
  using Port = Wish;
  static constexpr About about{.hooks = {.leader_term = true, .synchrony_bound = true}};
  struct Tick {};
  using Timer = types<Tick>;
  std::optional<ProcessId> leadr() const { return {}; }
  bool uppon(Context&) { return false; }
  std::uint64_t any_other_name() const { return 0; }
  Duration synchrony_bound() { return {}; }  // not const
  void on(Context&, const Wish::Ask&) {}
};
template const Algorithm& algorithm<Mine>();
}  // namespace faultline
