// compiles
#include "snippet.hpp"

namespace faultline {
struct Mine {
  using Port = Wish;
  static constexpr About about = about_nothing;
  Param<Duration> period{Duration(50)};
  void on(Context&, const Wish::Ask&) {}
};
template const Algorithm& algorithm<Mine>();
}  // namespace faultline
