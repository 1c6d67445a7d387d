// Draws what the clients of a random scenario request.
#include <algorithm>

#include "faults/generator.hpp"

namespace faultline {

/// Draws requests as the port allows them (Usage), early enough that faults can affect them.
void Generator::workload() {
  const PortInfo& port = *stack_->root().algorithm->port;
  if (port.request_infos.empty()) return;
  const bool is_replicated = request_for_commands() != nullptr && port.usage != Usage::Once;
  const bool changes_leaders = swarm_.theme == Theme::ChangeLeaders && port.usage == Usage::Sequential;
  if (is_replicated && changes_leaders && below(4) > 0) request_leader_changes();
  else switch (port.usage) {
      case Usage::Once:
        request_once(port);
        break;
      case Usage::Sequential:
        request_in_turn(port);
        break;
      case Usage::Free:
      case Usage::Inner:
        request_freely(port);
        break;
    }
  if (port.traits.has_window && !s_.workload.empty() &&
      below(4) == 0) {  // more messages at once than the first window of 10 holds
    Work burst = s_.workload[below(s_.workload.size())];
    burst.start = burst.first();
    burst.at.reset();
    burst.count = 11 + below(30);
    s_.workload.push_back(burst);
  }
  if (options_.aimed && port.traits.has_window) fill_windows(port);
  if (is_replicated && may(Habit::LogCommands)) request_log_commands();
  std::ranges::stable_sort(s_.workload, {}, [](const Work& work) { return work.first(); });
}
std::string Generator::name_of_request(const RequestInfo& request) {
  const auto name = request.type->name;  // "ReliableBroadcast::Broadcast"
  return std::string(name.substr(name.rfind(':') + 1));
}
/// One request for each process, mostly at about the same time. If a request has a yes-or-no field, often all values
/// are the same. If it names a process, all requests name the same one.
void Generator::request_once(const PortInfo& port) {
  const RequestInfo& request = port.request_infos.front();
  const auto votes = below(4);  // 0, 1: all say yes; 2: all say no; 3: any
  const Duration window = below(3) > 0 ? longest_delay_ : active_;
  const Time from = Time{part_of(active_ / 4 * 3)};
  const auto named = request.process_fields.empty() ? std::vector<ProcessId>{} : std::vector{any_process()};
  for (std::uint32_t p = 0; p < s_.processes.count; ++p) {
    Work work;
    work.request = name_of_request(request);
    work.by = {ProcessId{p}};
    work.to = named;
    work.at = std::min(from + part_of(window), Time{active_});
    if (!request.flag.empty() && votes < 3) work.fields.emplace(request.flag, votes < 2 ? "true" : "false");
    if (const auto& rivals = port.traits.rival_values; !rivals.empty() && request.has_payload && votes < 3) {
      const std::string value(votes < 2 || half() ? *rivals.begin() : *(rivals.end() - 1));
      work.fields.emplace(request.payload_field, json::encode(value));
    }
    s_.workload.push_back(work);
  }
}
/// Limits the number of keys, so that requests often have the same key. Has no effect on commands without a key.
void Generator::limit_keys(Work& work, std::uint32_t keys) const {
  const auto& mix = work.commands.mix;
  for (const Algorithm* algorithm : algorithms_of(stack_->root())) {
    for (const CommandInfo& command : algorithm->commands) {
      const std::string name(command.type->name.substr(command.type->name.rfind(':') + 1));
      const bool is_drawn = mix.empty() ? !command.by_hand : mix.contains(name);
      if (is_drawn && command.has_key) work.commands.space.keys = keys;
    }
  }
}
/// Clients that wait between requests, and some single requests; or one busy client at each process.
void Generator::request_in_turn(const PortInfo& port) {
  const bool is_busy = options_.swarm && brief_ && half();
  for (auto n = is_busy ? s_.processes.count : 4 + below(8); n > 0; --n) {
    const RequestInfo& request = port.request_infos[below(port.request_infos.size())];
    Work work;
    work.request = name_of_request(request);
    work.by = {request.by_first ? ProcessId{0}
               : is_busy        ? ProcessId{static_cast<std::uint32_t>(n - 1)}
                                : any_process()};
    limit_keys(work, static_cast<std::uint32_t>(1 + below(2)));
    if (!is_busy && half()) work.at = draw_time();
    else {
      work.start = is_busy ? Time{part_of(unit_)} : draw_time();
      work.count = 1 + below(is_busy ? 16 : 4);
      work.think = Distribution{Constant{part_of(is_busy ? shortened(unit_, 8) : unit_ / 2)}, {}, {}};
    }
    s_.workload.push_back(work);
  }
}
/// Requests at random times. Half of them follow shortly after the one before, mostly with the same processes.
void Generator::request_freely(const PortInfo& port) {
  const auto& requests = port.request_infos;
  // A message to one process says nothing if that process is faulty, so there are more of them.
  const auto is_to_one = [](const RequestInfo& request) { return !request.process_fields.empty(); };
  const std::uint64_t fewest = std::ranges::any_of(requests, is_to_one) ? 6 : 3;
  for (auto n = options_.swarm ? 1 + below(shortened_count(32)) : fewest + below(6); n > 0; --n) {
    const RequestInfo& request = requests[below(requests.size())];
    Work work;
    work.request = name_of_request(request);
    work.by = {any_process()};
    work.at = draw_time();
    if (!request.process_fields.empty()) work.to = {any_process()};
    if (!s_.workload.empty() && half()) {
      const Work& before = s_.workload.back();
      work.at = std::min(*before.at + part_of(longest_delay_ / 4), Time{active_});
      if (below(4) > 0) {
        work.by = before.by;
        if (!work.to.empty() && !before.to.empty()) work.to = before.to;  // not every request names a process
      }
    }
    s_.workload.push_back(work);
  }
}

}  // namespace faultline
