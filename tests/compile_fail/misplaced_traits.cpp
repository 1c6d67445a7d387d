// expect: an algorithm has its traits in its About
#include "snippet.hpp"

namespace faultline {
struct Mine {
  using Port = Wish;
  static constexpr About about = about_nothing;
  static constexpr PortTraits traits{.has_leader = true};
  void on(Context&, const Wish::Ask&) {}
};
template const Algorithm& algorithm<Mine>();
}  // namespace faultline
