#include "machines/group/served_ports.hpp"

#include <algorithm>
#include <utility>

#include "machines/group/computer_of_group.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

void ServedPorts::change(std::set<kernel::OpenPort> ports, Time now, std::uint64_t faults) {
  const std::set<kernel::OpenPort> before = std::exchange(open_, std::move(ports));
  const auto has_met_fault = [&](const kernel::OpenPort& port) { return all_.at(port).faults < faults; };
  const bool is_late = std::ranges::any_of(before, has_met_fault) ||
                       std::ranges::any_of(all_, [](const auto& port) { return port.second.is_required; });
  for (const kernel::OpenPort& port : before) {
    if (open_.contains(port)) continue;
    History& history = all_.at(port);
    history.is_required = history.is_required || has_met_fault(port);
    history.queued_since.reset();
    history.since = now;
  }
  for (const kernel::OpenPort& port : open_) {
    if (before.contains(port)) continue;
    History& history = all_.try_emplace(port, History{.is_late = is_late}).first->second;
    history.since = now;
    history.faults = faults;
  }
}

void ServedPorts::see_load(const kernel::OpenPort& port, const kernel::ListenerLoad& load, Time now) {
  History& history = all_.at(port);
  history.has_accepted = history.has_accepted || load.accepted > 0;
  if (std::exchange(history.accepted, load.accepted) != load.accepted || !load.has_queue) history.queued_since.reset();
  if (load.has_queue && !history.queued_since) history.queued_since = now;
}

bool ComputerOfGroup::must_stay_up() const {
  return run().scenario().must_recover && !group_.is_client && !must_not_deadlock();
}

void ComputerOfGroup::watch_ports() {
  if (!must_stay_up() || has_finished) return;
  std::set<kernel::OpenPort> open = machine().open_ports();
  for (const kernel::OpenPort& port : ports.open())
    if (!port.is_udp && open.contains(port)) ports.see_load(port, machine().load_of_tcp_port(port.number), run().now());
  if (open == ports.open()) return;
  const auto has_finals = [](const MachineGroup& group) { return !group.final_commands.empty(); };
  const bool may_be_shut_down = !has_lost_programs && run().now() >= run().phases().final_phase &&
                                std::ranges::any_of(run().scenario().machines, has_finals);
  if (may_be_shut_down && open.empty()) ports = {};
  else ports.change(std::move(open), run().now(), run().faults_so_far().count);
}

/// Some servers, such as ZooKeeper, open a port only while they lead.
bool ComputerOfGroup::has_port_moved(const kernel::OpenPort& port) const {
  bool is_late = false, is_open = false;
  for (const auto& [p, _] : run().all()) {
    const ServedPorts& other = find(run(), p)->ports;
    is_open = is_open || other.open().contains(port);
    is_late = is_late || (other.all().contains(port) && other.all().at(port).is_late);
  }
  return is_late && is_open;
}

void ComputerOfGroup::add_closed_ports(RunFacts& facts) const {
  constexpr Duration longest_queueing = std::chrono::seconds(5);  // a busy server has a queue at times
  const auto judges_service = [](const MachineGroup& group) { return group.suite || has_history(group); };
  const bool judges_queues = std::ranges::none_of(run().scenario().machines, judges_service);
  for (const auto& [port, history] : ports.all()) {
    const std::string name = (port.is_udp ? "UDP port " : "TCP port ") + std::to_string(port.number);
    const bool is_stalled = judges_queues && history.has_accepted && history.queued_since &&
                            run().now() - *history.queued_since >= longest_queueing;
    if (is_stalled) facts.closed_ports.push_back({process_, name, *history.queued_since});
    else if (ports.open().contains(port)) facts.serving_ports.emplace(process_, name);
    else if (history.is_required && !has_port_moved(port))
      facts.closed_ports.push_back({process_, name, history.since});
  }
}

}  // namespace faultline
