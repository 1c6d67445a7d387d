// compiles
#include "snippet.hpp"

namespace faultline {
struct Mine {
  using Port = Wish;
  static constexpr About about = about_nothing;
  Param<Duration> period{Duration(50)};
  Duration wait(bool is_first) const { return is_first ? period : Duration(100); }  // if no value becomes a Param
  void on(Context&, const Wish::Ask&) {}
};
template const Algorithm& algorithm<Mine>();
}  // namespace faultline
