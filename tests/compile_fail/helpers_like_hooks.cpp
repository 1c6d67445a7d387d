// compiles
#include "snippet.hpp"

namespace faultline {
// Such names were free in each release.
struct Mine {
  using Port = Wish;
  static constexpr About about = about_nothing;
  struct Message {};
  static constexpr int traits = 3;
  std::optional<ProcessId> leader;
  std::optional<ProcessId> current_leader() const { return leader; }
  bool is_leader() const { return false; }
  std::uint64_t leader_term() const { return 0; }
  std::optional<std::string> problems(std::uint32_t) const { return {}; }
  bool Upon(Context&) { return false; }
  bool problem() { return false; }
  void on(Context&, Start&) {}
  using Report = types<Message>;
  void on(Context&, const Wish::Ask&) {}
};
template const Algorithm& algorithm<Mine>();
}  // namespace faultline
