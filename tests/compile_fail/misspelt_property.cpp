// expect: the_port_has_no_property_of_this_name
// expect: "PREFX"
#include "check/tally_of.hpp"
#include "snippet.hpp"

namespace faultline {
struct Log {
  static constexpr Property properties[] = {{"C1", "PREFIX", PropertyKind::Safety, "One list begins with the other."}};
};
void judge(TallyOf<Log>& tally) { tally.judged("PREFX"); }
}  // namespace faultline
