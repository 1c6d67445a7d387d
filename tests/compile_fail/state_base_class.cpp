// expect: this struct has a base class: make it a field
// expect: Mine::Entry
// one error
#include "snippet.hpp"

namespace faultline {
struct Mine {
  using Port = Wish;
  static constexpr About about = about_nothing;
  struct Head {
    int term;
  };
  struct Entry : Head {
    int number;
  };
  Entry last;
  void on(Context& /*ctx*/, const Wish::Ask& /*ask*/) {}
};
template const Algorithm& algorithm<Mine>();
}  // namespace faultline
