// expect: this struct has more than 20 fields; split it into two structs
#include "snippet.hpp"

namespace faultline {
struct Mine {
  using Port = Wish;
  static constexpr About about = about_nothing;
  struct Data {
    int a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u;
  };
  using Messages = types<Data>;
  void on(Context&, const Wish::Ask&) {}
  void on(Context&, ProcessId, const Data&) {}
};
template const Algorithm& algorithm<Mine>();
}  // namespace faultline
