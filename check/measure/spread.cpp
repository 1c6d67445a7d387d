#include "check/measure/spread.hpp"

#include <algorithm>

#include "check/measure/detection.hpp"
#include "check/measure/message_names.hpp"
#include "check/measure/waits.hpp"
#include "protocols/crdt/ports.hpp"

namespace faultline {
namespace {

bool is_for_all(const RequestInfo& request) { return request.has_payload && request.process_fields.empty(); }

bool has_replicas(const PortInfo& port) {
  return std::ranges::contains(port.indications, type_of<ConvergentObject::Changed>.id, &Type::id);
}

double part_of(std::size_t some, std::size_t all) { return static_cast<double>(some) / static_cast<double>(all); }

}  // namespace

SpreadRecorder::SpreadRecorder(Deployment deployment, std::uint32_t processes)
    : deployment_(std::move(deployment)),
      processes_(processes),
      port_(*deployment_.main()->root().algorithm->port) {}

void SpreadRecorder::add(const Record& r) {
  const bool is_request = r.kind == Kind::Request || (r.kind == Kind::Skipped && r.number == 0);
  if ((!is_request && r.kind != Kind::Indication) || deployment_.is_liar(r.process)) return;
  if (is_request) add_broadcast(r);
  else if (r.type == type_of<ConvergentObject::Changed>.id) last_change_[r.process] = r.body;
  else if (!by_payload_.empty()) add_delivery(r);
}

void SpreadRecorder::add_broadcast(const Record& r) {
  const auto is_this = [&](const RequestInfo& request) { return request.type->id == r.type && is_for_all(request); };
  if (port_.usage != Usage::Free || std::ranges::none_of(port_.request_infos, is_this)) return;
  const auto payload = payload_at_end(r.body);
  if (!payload) return;
  if (r.kind == Kind::Request)
    by_payload_[{payload->type, std::string(payload->bytes)}].spreads.push_back(spreads_.size());
  spreads_.emplace_back();
}

void SpreadRecorder::add_delivery(const Record& r) {
  const auto payload = payload_at_end(r.body);
  const auto found = payload ? by_payload_.find({payload->type, std::string(payload->bytes)}) : by_payload_.end();
  if (found == by_payload_.end()) return;
  Copies& copies = found->second;
  copies.indicated.resize(processes_);
  std::uint32_t& indicated = copies.indicated[index(r.process)];
  if (indicated == copies.spreads.size()) return;
  PayloadSpread& spread = spreads_[copies.spreads[indicated++]];
  ++spread.reached;
  spread.last = r.at;
}

double SpreadRecorder::lacking_updates() const {
  VersionVector all;
  std::size_t replicas = 0, seen = 0, updates = 0;
  for (std::uint32_t i = 0; i < processes_; ++i) {
    const ProcessId p{i};
    if (!deployment_.takes_part(p) || deployment_.is_liar(p)) continue;
    const auto last = last_change_.find(p);
    const auto change =
        last == last_change_.end() ? std::nullopt : codec::decode<ConvergentObject::Changed>(last->second);
    ++replicas;
    if (!change) continue;
    raise_to(all, change->seen);
    for (const auto& [_, number] : change->seen) seen += number;
  }
  for (const auto& [_, number] : all) updates += number;
  return updates == 0 ? 0 : part_of(replicas * updates - seen, replicas * updates);
}

void SpreadRecorder::finish(Measurements& m) {
  if (has_replicas(port_)) m.lacking_updates = lacking_updates();
  if (m.unmeasured.empty()) m.spreads = std::move(spreads_);
  if (port_.usage != Usage::Once && (!port_.requests.empty() || is_failure_detector(port_))) return;
  PayloadSpread& result = m.spreads.emplace_back();
  for (const auto& [_, at] : m.first_indications) {
    ++result.reached;
    result.last = std::max(result.last, at);
  }
}

std::optional<double> residue(const Measurements& m, std::uint32_t processes) {
  const std::size_t messages = m.deliveries.size() + m.undelivered.size();
  if (processes == 0) return {};
  if (m.lacking_updates && !m.first_indications.empty()) return m.lacking_updates;
  if (m.spreads.empty() && messages > 0) return part_of(m.undelivered.size(), messages);
  if (m.spreads.empty() && !m.last_request && m.operations.empty()) return {};
  std::size_t reached = m.spreads.empty() ? m.first_indications.size() : 0;
  for (const PayloadSpread& spread : m.spreads) reached += spread.reached;
  return 1 - part_of(reached, std::max<std::size_t>(m.spreads.size(), 1) * processes);
}

std::optional<Time> last_reached(const Measurements& m, std::uint32_t processes) {
  const auto& reached = m.first_indications;
  const bool is_for_everybody = !m.spreads.empty() || m.lacking_updates.has_value();
  const auto is_left_out = [&](const ClientOperation& o) { return !o.is_abandoned && !reached.contains(o.client); };
  if (reached.empty() || !residue(m, processes) || !m.undelivered.empty()) return {};
  if (is_for_everybody ? reached.size() < processes : std::ranges::any_of(m.operations, is_left_out)) return {};
  return std::ranges::max_element(reached, {}, [](const auto& first) { return first.second; })->second;
}

std::optional<Duration> time_to_settle(const Measurements& m, std::uint32_t processes) {
  if (!m.last_request || m.last_indication < m.last_request || !m.undelivered.empty() || final_outage(m)) return {};
  const auto has_reached_all = [&](const PayloadSpread& spread) { return spread.reached >= processes; };
  const bool is_complete = m.spreads.empty() ? std::ranges::all_of(m.operations, &ClientOperation::is_answered)
                                             : std::ranges::all_of(m.spreads, has_reached_all);
  if (m.lacking_updates ? *m.lacking_updates > 0 : !is_complete) return {};
  return *m.last_indication - *m.last_request;
}

}  // namespace faultline
