// expect: a field of this struct is a bit-field: remove its width
// expect: Mine
// one error
#include "snippet.hpp"

namespace faultline {
struct Mine {
  using Port = Wish;
  static constexpr About about = about_nothing;
  int term = 0;
  bool has_voted : 1;
  void on(Context& /*ctx*/, const Wish::Ask& /*ask*/) {}
};
template const Algorithm& algorithm<Mine>();
}  // namespace faultline
