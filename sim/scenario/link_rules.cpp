#include "sim/scenario/link_rules.hpp"

#include <algorithm>
#include <array>

#include "sim/core/random.hpp"

namespace faultline {

Duration usual_latency(const Distribution& latency) {
  Draws draws(Key(0, stream("usual delay")).of(0));
  std::array<Duration, 101> samples{};
  for (Duration& sample : samples) sample = latency.sample(draws);
  std::ranges::sort(samples);
  return samples[samples.size() / 2];
}

bool covers(const std::vector<ProcessId>& list, ProcessId p) { return list.empty() || std::ranges::contains(list, p); }

LinkRules::LinkRules(const Scenario& s) : network_(&s.network) {
  if (s.network.between.empty()) return;
  regions_.resize(s.processes.count);
  for (const auto& [name, processes] : s.network.regions)
    for (const ProcessId p : processes) regions_[index(p)] = name;
}

std::vector<const LinkModel*> LinkRules::of(ProcessId from, ProcessId to) const {
  std::vector<const LinkModel*> rules;
  for (const RegionLink& rule : network_->between) {
    const std::string_view a = regions_[index(from)], b = regions_[index(to)];
    if ((rule.from == a && rule.to == b) || (rule.from == b && rule.to == a)) rules.push_back(&rule.model);
  }
  for (const LinkOverride& rule : network_->links) {
    const bool is_forth = covers(rule.from, from) && covers(rule.to, to);
    if (is_forth || (rule.both && covers(rule.from, to) && covers(rule.to, from))) rules.push_back(&rule.model);
  }
  return rules;
}

}  // namespace faultline
