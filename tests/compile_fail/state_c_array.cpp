// expect: a field of this struct is a C array: write std::array
// expect: Mine
// expect: "votes"
// one error
#include "snippet.hpp"

namespace faultline {
struct Mine {
  using Port = Wish;
  static constexpr About about = about_nothing;
  Stable<int> term;
  int votes[3];
  Param<int> most{3, "The most votes."};
  char text[64];
  void on(Context& /*ctx*/, const Wish::Ask& /*ask*/) {}
};
template const Algorithm& algorithm<Mine>();
}  // namespace faultline
