#include "explain/html/page_lanes.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "explain/timeline/fault_spans.hpp"

namespace faultline::explain {
namespace {
using nlohmann::ordered_json;

std::int64_t page_time(Time at) { return at.time_since_epoch().count(); }

/// The leadership of a process at that time, or its first one after that.
const Leadership* leadership_at(const Measurements& m, ProcessId leader, Time at) {
  const Leadership* found = nullptr;
  for (const Leadership& l : m.leaderships)
    if (l.leader == leader && (!found || l.from <= at)) found = &l;
  return found;
}

}  // namespace

std::vector<int> colours_of_types(const RunLog& log) {
  constexpr int colours = 4;
  constexpr std::uint64_t rare = 20;  // at most one message in so many
  std::vector<std::uint64_t> sent(log.types.texts().size());
  std::uint64_t all = 0;
  for (const RunLog::Event& e : log.events) {
    if (e.kind != Kind::Send || e.is_routine) continue;
    ++sent[e.type];
    ++all;
  }
  std::vector<std::size_t> order;
  for (std::size_t type = 0; type < sent.size(); ++type)
    if (sent[type] > 0 && sent[type] * rare <= all) order.push_back(type);
  std::ranges::stable_sort(order, std::greater(), [&](std::size_t type) { return sent[type]; });
  std::vector<int> colour(sent.size());
  for (std::size_t i = 0; i < order.size() && i < colours; ++i) colour[order[i]] = static_cast<int>(i) + 1;
  return colour;
}

ordered_json page_lanes(const Deployment& deployment, const Measurements& m, const RunLog& log) {
  ordered_json lanes = ordered_json::array();
  const auto add = [&](ProcessId p, Time from, Time to, const char* what, std::uint64_t term,
                       const std::string& phase) {
    if (from < to) lanes.push_back({index(p), page_time(from), page_time(to), what, term, phase});
  };
  std::map<ProcessId, const RunLog::Role*> roles;
  const auto end_role = [&](const RunLog::Role& role, Time to) {
    const bool leads = role.leader == deployment.identity(role.process);
    const Leadership* leadership = role.leader && !leads ? leadership_at(m, *role.leader, role.from) : nullptr;
    if (leadership) add(role.process, role.from, to, "follower", leadership->term.value_or(0), "");
    if (!leads && !role.phase.empty()) add(role.process, role.from, to, "phase", 0, role.phase);
  };
  for (const RunLog::Role& role : log.roles) {
    const RunLog::Role*& before = roles[role.process];
    if (before) end_role(*before, role.from);
    before = &role;
  }
  for (const auto& [_, role] : roles) end_role(*role, m.end);
  for (const Leadership& l : m.leaderships)
    add(l.leader, l.from, std::min(l.to, m.end), "leader", l.term.value_or(0), "");

  std::map<ProcessId, Time> down;
  const auto end_down = [&](ProcessId p, Time at) {
    const auto since = down.find(p);
    if (since == down.end()) return;
    add(p, since->second, at, "down", 0, "");
    down.erase(since);
  };
  for (const RunLog::Event& e : log.events) {
    if (e.kind == Kind::Crash) down.emplace(e.process, e.at);
    if (e.kind == Kind::Restart) end_down(e.process, e.at);
  }
  while (!down.empty()) end_down(down.begin()->first, m.end);
  return lanes;
}

ordered_json page_bands(const std::map<std::uint64_t, ShownFault>& shown, const RunLog& log, Time end) {
  ordered_json bands = ordered_json::array();
  for (const auto& [line, span] : find_fault_spans(shown, log)) {
    const ShownFault& fault = shown.at(line);
    bands.push_back({{"from", page_time(span.from)},
                     {"to", page_time(std::min(span.to, end))},
                     {"record", span.event},
                     {"healed", span.healed ? ordered_json(*span.healed) : nullptr},
                     {"hit", fault.hit},
                     {"crash", fault.is_crash},
                     {"label", fault.label},
                     {"text", fault.text}});
  }
  return bands;
}

ordered_json page_operations(const Measurements& m, const RunLog& log) {
  ordered_json operations = ordered_json::array();
  for (const ClientOperation& o : m.operations) {
    if (o.result == OperationResult::Refused) continue;
    const Duration late = o.request < log.events.size() ? log.events[o.request].at - o.due : Duration{};
    operations.push_back({o.request, o.is_answered() ? static_cast<std::int64_t>(o.answer) : -1, late.count(),
                          o.result == OperationResult::Succeeded});
  }
  return operations;
}

ordered_json page_regions(const Scenario& scenario) {
  ordered_json regions = ordered_json::array();
  for (const auto& [name, members] : scenario.network.regions) {
    ordered_json numbers = ordered_json::array();
    for (const ProcessId p : members) numbers.push_back(index(p));
    regions.push_back(ordered_json::array({name, numbers}));
  }
  return regions;
}

}  // namespace faultline::explain
