// expect: a field of this struct is a bit-field: remove its width
// expect: Mine::Vote
// one error
#include "snippet.hpp"

namespace faultline {
struct Mine {
  using Port = Wish;
  static constexpr About about = about_nothing;
  struct Vote {
    int term;
    bool is_yes : 1;
  };
  struct Votes {
    std::vector<Vote> all;
  };
  using Messages = types<Votes>;
  void on(Context& /*ctx*/, ProcessId /*from*/, const Votes& /*votes*/) {}
  void on(Context& /*ctx*/, const Wish::Ask& /*ask*/) {}
};
template const Algorithm& algorithm<Mine>();
}  // namespace faultline
