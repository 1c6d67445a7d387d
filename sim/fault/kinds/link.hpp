// link.hpp: some links behave differently.
#pragma once
#include "sim/fault/about.hpp"
#include "sim/fault/draws.hpp"
#include "sim/fault/field.hpp"
#include "sim/fault/link_model.hpp"
#include "sim/fault/sentence.hpp"
#include "sim/fault/target.hpp"

namespace faultline {

struct LinkFault {
  Target from, to;
  LinkModel model;    ///< what it leaves out stays as it is
  bool both = false;  ///< the links back as well
  bool operator==(const LinkFault&) const = default;

  static constexpr FaultAbout about{.name = "link",
                                    .summary =
                                        "The links from the processes in \"from\" to those in \"to\" change their "
                                        "latency, loss rate or other settings.",
                                    .counts = "messages on the links",
                                    .lasts = true,
                                    .afterwards = "After this time the links are restored."};

  static void fields(auto&& field) {
    field("from", &LinkFault::from, {.about = "Links from these processes. Default: all."});
    field("to", &LinkFault::to, {.about = "Links to these processes. Default: all."});
    field("both", &LinkFault::both, {.about = "Also change the reverse direction. Default: false."});
    field("", &LinkFault::model, {.is_change = true});
  }

  std::string sentence() const {
    return links_in_words(from, to, both) + (model.loss == 1.0 ? " drop all messages" : " are degraded");
  }

  static constexpr std::array breaks{Breaks::Timing, Breaks::Links};
  static LinkFault draw(FaultDraws& draws, Breaks broken) {
    if (broken == Breaks::Links) return {draws.target(), draws.processes(), draws.lossy_link(), draws.half()};
    LinkModel slow;
    slow.latency = Distribution{Uniform{{}, draws.lateness()}, {}, {}};
    return {draws.target(), draws.processes(), slow, draws.half()};
  }
};

}  // namespace faultline
