// dns.hpp: a host name moves to other machines, or does not resolve.
#pragma once
#include "sim/fault/about.hpp"
#include "sim/fault/fault_site.hpp"
#include "sim/fault/field.hpp"
#include "sim/fault/sentence.hpp"
#include "sim/fault/target.hpp"

namespace faultline {

struct DnsFault {
  std::string host;
  Target to;  ///< empty: lookups fail
  Target target;
  bool operator==(const DnsFault&) const = default;

  static constexpr FaultAbout about{
      .name = "dns",
      .summary = "A host name resolves to other machines, or fails to resolve. Open connections are not affected.",
      .counts = "resolvers changed",
      .lasts = true,
      .afterwards = "After this time the name resolves as before.",
      .needs_machines = true};

  static void fields(auto&& field) {
    field("host", &DnsFault::host, {.about = "The name of a machine, or one of its \"aliases\".", .required = true});
    field("target", &DnsFault::target, {.about = "The machines whose lookups are affected. Default: all."});
    field("to", &DnsFault::to,
          {.about = "The machines to which the name moves. Default: none, so lookups fail with SERVFAIL."});
  }

  bool moves() const { return to != Target{}; }
  void begin(FaultSite& site) const { site.count_effect(); }
  void change(ProcessCondition& condition, std::size_t) const { condition.host_names[host] = resolved(to); }

  std::string sentence() const {
    return "the name " + host + (moves() ? " resolves to " + in_words(to) : " does not resolve") +
           (target == Target{} ? "" : " on " + in_words(target));
  }
};

}  // namespace faultline
