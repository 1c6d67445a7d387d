// reset.hpp: TCP connections break, and both sides stay up.
#pragma once
#include "sim/fault/about.hpp"
#include "sim/fault/fault_site.hpp"
#include "sim/fault/field.hpp"
#include "sim/fault/sentence.hpp"
#include "sim/fault/target.hpp"

namespace faultline {

struct ResetFault {
  Target target, peer;
  bool is_orderly = false;
  bool operator==(const ResetFault&) const = default;

  static constexpr FaultAbout about{
      .name = "reset",
      .summary = "The target's TCP connections to other machines are reset. New connections work at once.",
      .counts = "connections reset",
      .needs_machines = true};

  static void fields(auto&& field) {
    field("target", &ResetFault::target, {.about = "The machines whose connections are reset.", .required = true});
    field("peer", &ResetFault::peer, {.about = "Only connections with these machines. Default: all."});
    field("orderly", &ResetFault::is_orderly,
          {.about = "The target closes them instead, as a server does with idle connections. Default: false."});
  }

  void begin(FaultSite& site) const { site.disturb(true); }

  std::string sentence() const {
    return "the connections of " + in_words(target) + (peer == Target{} ? "" : " with " + in_words(peer)) +
           (is_orderly ? " are closed" : " are reset");
  }
};

}  // namespace faultline
