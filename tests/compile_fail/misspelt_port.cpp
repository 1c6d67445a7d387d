// expect: has no effect: did you mean `traits`?
// expect: did you mean `usage`?
// expect: did you mean `read_only`?
// expect: EventTraits name a field that the command does not have
// expect: the first field does not have the type that its EventMeaning needs
#include "snippet.hpp"

namespace faultline {
struct Other : Wish {
  static constexpr PortTraits trait{.has_leader = true};
  static constexpr Usage useage = Usage::Once;
};
struct Look {
  std::string account;
  static constexpr bool readonly = true;
  static constexpr EventTraits traits{.means = EventMeaning::ChangesLeader, .keys = {"acount"}};
};
struct Mine {
  using Port = Other;
  using Commands = types<Look>;
  static constexpr About about = about_nothing;
  void on(Context&, const Wish::Ask&) {}
};
template const Algorithm& algorithm<Mine>();
}  // namespace faultline
