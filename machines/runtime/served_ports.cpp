#include "machines/runtime/served_ports.hpp"

#include <algorithm>
#include <utility>

#include "machines/runtime/computer_of_group.hpp"
#include "sim/scenario/machines.hpp"

namespace faultline {

void ServedPorts::change(std::set<nodes::OpenPort> ports, Time now, std::uint64_t faults) {
  constexpr Duration shortest_service = std::chrono::milliseconds(250);  // a port that only a start uses closes sooner
  const std::set<nodes::OpenPort> before = std::exchange(open_, std::move(ports));
  const auto has_met_fault = [&](const nodes::OpenPort& port) { return all_.at(port).faults < faults; };
  const bool is_late = std::ranges::any_of(before, has_met_fault) ||
                       std::ranges::any_of(all_, [](const auto& port) { return port.second.is_required; });
  for (const nodes::OpenPort& port : before) {
    if (open_.contains(port)) continue;
    History& history = all_.at(port);
    if (has_met_fault(port)) history.is_required = history.is_required || now - history.since >= shortest_service;
    else if (!open_.empty()) history.is_required = false;
    history.since = now;
  }
  for (const nodes::OpenPort& port : open_) {
    if (before.contains(port)) continue;
    History& history = all_.try_emplace(port, History{.is_late = is_late}).first->second;
    history.since = now;
    history.faults = faults;
  }
}

bool ComputerOfGroup::must_stay_up() const {
  return run().scenario().must_recover && !group_.is_client && !must_not_deadlock();
}

void ComputerOfGroup::watch_ports() {
  if (!must_stay_up() || has_finished) return;
  std::set<nodes::OpenPort> open = machine().open_ports();
  if (open == ports.open()) return;
  const auto has_finals = [](const MachineGroup& group) { return !group.final_commands.empty(); };
  const bool may_be_shut_down = !has_lost_programs && run().now() >= run().phases().final_phase &&
                                std::ranges::any_of(run().scenario().machines, has_finals);
  if (may_be_shut_down && open.empty()) ports = {};
  else ports.change(std::move(open), run().now(), run().faults_so_far().count);
}

/// Some servers, such as ZooKeeper, open a port only while they lead.
bool ComputerOfGroup::has_port_moved(const nodes::OpenPort& port) const {
  bool is_late = false, is_open = false;
  for (const auto& [p, _] : run().all()) {
    const ServedPorts& other = find(run(), p)->ports;
    is_open = is_open || other.open().contains(port);
    is_late = is_late || (other.all().contains(port) && other.all().at(port).is_late);
  }
  return is_late && is_open;
}

void ComputerOfGroup::add_closed_ports(RunFacts& facts) const {
  for (const auto& [port, history] : ports.all())
    if (history.is_required && !ports.open().contains(port) && !has_port_moved(port))
      facts.closed_ports.push_back(
          {process_, (port.is_udp ? "UDP port " : "TCP port ") + std::to_string(port.number), history.since});
}

}  // namespace faultline
