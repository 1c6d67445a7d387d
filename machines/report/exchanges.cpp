#include "machines/report/exchanges.hpp"

#include <algorithm>
#include <map>

namespace faultline {
namespace {

class ExchangeFinder {
 public:
  explicit ExchangeFinder(const explain::RunLog& log) : log_(log) {
    std::vector<bool> has_data(log.events.size());
    for (const explain::RunLog::SentPacket& packet : log.packets) has_data[packet.event] = packet.size > 0;
    for (std::size_t i = 0; i < log.events.size(); ++i) {
      const explain::RunLog::Event& e = log.events[i];
      if (has_data[i]) sent_[e.process].push_back(i);
      if (e.kind == Kind::Deliver && e.cause != explain::RunLog::no_event && has_data[e.cause])
        received_[e.process].push_back(i);
      if (e.kind == Kind::Crash) crashes_[e.process].push_back(i);
    }
  }

  /// An operation without an end lasts until its client crashes.
  std::size_t end_of(const explain::MachineOperations::Brief& o) {
    if (o.ended) return *o.ended;
    const auto crash = std::ranges::upper_bound(crashes_[o.client], o.invoked);
    return crash == crashes_[o.client].end() ? log_.events.size() : *crash;
  }

  void find_packets(MachineExchange& exchange) {
    const explain::MachineOperations::Brief& o = exchange.operation;
    std::size_t end = end_of(o);
    ProcessId server = o.server;
    if (!o.result.empty()) {
      const auto delivery = find_last(received_[o.client], server, o.invoked, end);
      if (!delivery) return;
      end = log_.events[*delivery].cause;
      server = log_.events[*delivery].peer;
      exchange.answer = end;
    }
    exchange.request = find_last(sent_[o.client], server, o.invoked, end);
  }

 private:
  /// The last of `events` between two positions that has this peer. Each peer fits `nobody`.
  std::optional<std::size_t> find_last(const std::vector<std::size_t>& events, ProcessId peer, std::size_t begin,
                                       std::size_t end) const {
    for (auto at = std::ranges::lower_bound(events, end); at != events.begin() && at[-1] > begin; --at)
      if (peer == nobody || log_.events[at[-1]].peer == peer) return at[-1];
    return {};
  }

  const explain::RunLog& log_;
  std::map<ProcessId, std::vector<std::size_t>> sent_, received_, crashes_;  // events, by machine
};

}  // namespace

std::vector<MachineExchange> exchanges_of(const explain::RunLog& log) {
  if (!log.operations) return {};
  std::vector<MachineExchange> all;
  for (explain::MachineOperations::Brief& operation : log.operations->in_brief()) all.push_back({std::move(operation)});
  std::map<ProcessId, std::vector<MachineExchange*>> by_client;
  for (MachineExchange& exchange : all) by_client[exchange.operation.client].push_back(&exchange);
  ExchangeFinder finder(log);
  for (const auto& [_, own] : by_client) {
    std::size_t busy_until = 0;
    for (std::size_t i = 0; i < own.size(); ++i) {
      const explain::MachineOperations::Brief& o = own[i]->operation;
      const std::size_t end = finder.end_of(o);
      const bool is_alone = busy_until <= o.invoked && (i + 1 == own.size() || end <= own[i + 1]->operation.invoked);
      if (is_alone && !o.has_failed) finder.find_packets(*own[i]);
      busy_until = std::max(busy_until, end);
    }
  }
  return all;
}

}  // namespace faultline
