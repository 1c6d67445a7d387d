#include "check/measure/recorder.hpp"

#include <algorithm>

#include "check/goals.hpp"
#include "protocols/commit/bank.hpp"
#include "protocols/commit/ports.hpp"
#include "protocols/replication/ports.hpp"
#include "protocols/storage/objects.hpp"
#include "protocols/storage/ports.hpp"
#include "sim/process/item.hpp"

namespace faultline {

// ---- operations ---------------------------------------------------------------------------------

OperationRecorder::OperationRecorder(Deployment deployment) : deployment_(std::move(deployment)) {}

void OperationRecorder::add(const Record& r) {
  const bool is_client_away = r.number == 1;
  if (r.kind == Kind::Request) request(r, OperationResult::Open);
  else if (r.kind == Kind::Indication) indication(r);
  else if (r.kind == Kind::Crash) crash(r);
  else if (r.kind == Kind::Skipped && !is_client_away) request(r, OperationResult::Refused);
  ++records_;
}

OperationRecorder::Match OperationRecorder::match_of(ProcessId p, std::uint32_t request) const {
  const PortInfo& port = *deployment_.of(p)->root().algorithm->port;
  if (port.usage == Usage::Sequential || port.usage == Usage::Once) return Match::Next;
  const auto info =
      std::ranges::find_if(port.request_infos, [&](const RequestInfo& r) { return r.type->id == request; });
  if (info == port.request_infos.end() || !info->has_payload) return Match::None;
  return info->process_fields.empty() ? Match::Payload : Match::Delivery;
}

/// Returns the number of the kind of an operation. The kind is the name of the command, or else of the request.
std::uint32_t OperationRecorder::kind_of(const Record& r, const std::optional<PayloadView>& payload) {
  const bool has_command = payload && payload->type != type_of<Item>.id && payload->type != type_of<Literal>.id;
  const Type* type = find_type(has_command ? payload->type : r.type);
  std::string_view name = type ? type->name : "?";
  name = name.substr(name.rfind(':') + 1);
  const auto known = kinds_.find(name);
  if (known != kinds_.end()) return known->second;
  return kinds_.emplace(name, static_cast<std::uint32_t>(kinds_.size())).first->second;
}

void OperationRecorder::request(const Record& r, OperationResult result) {
  const Match match = match_of(r.process, r.type);
  if (match == Match::None) return;
  const auto payload = payload_at_end(r.body);
  const std::size_t number = operations_.size();
  const Duration waited{result == OperationResult::Open ? static_cast<std::int64_t>(r.number) : 0};
  if (match == Match::Delivery) {
    if (payload) on_their_way_.emplace(PayloadKey(payload->type, payload->bytes), r.at - waited);
    return;
  }
  operations_.push_back({.client = r.process,
                         .kind = kind_of(r, payload),
                         .result = result,
                         .due = r.at - waited,
                         .is_awaited = match == Match::Next,
                         .waited = waited,
                         .ended = Time::max(),
                         .request = records_,
                         .answer = 0});
  if (payload) unanswered_.emplace(number, Payload(payload->type, std::string(payload->bytes)));
  if (result != OperationResult::Open) {
    operations_.back().ended = r.at;
    return;
  }
  Client& client = clients_[r.process];
  if (match == Match::Payload) {
    if (payload) client.by_payload.emplace(std::pair(payload->type, std::string(payload->bytes)), number);
  } else if (client.was_told) {
    end(number, r.at, OperationResult::Succeeded);
  } else {
    client.open.push_back(number);
  }
}

void OperationRecorder::indication(const Record& r) {
  Client& client = clients_[r.process];
  if (!client.open.empty()) {
    const OperationResult result = result_of(r);
    for (const std::size_t operation : client.open) end(operation, r.at, result);
    client.open.clear();
    return;
  }
  if (client.by_payload.empty() && on_their_way_.empty()) {
    client.was_told = deployment_.of(r.process)->root().algorithm->port->usage == Usage::Once;
    return;
  }
  const auto payload = payload_at_end(r.body);
  if (!payload) return;
  const PayloadKey key(payload->type, payload->bytes);
  if (const auto sent = on_their_way_.find(key); sent != on_their_way_.end()) {
    deliveries_.push_back(r.at - sent->second);
    on_their_way_.erase(sent);
  }
  const auto asked = client.by_payload.find(key);
  if (asked == client.by_payload.end()) return;
  end(asked->second, r.at, OperationResult::Succeeded);
  client.by_payload.erase(asked);
}

OperationResult OperationRecorder::result_of(const Record& r) {
  const auto result = [](bool done) { return done ? OperationResult::Succeeded : OperationResult::Failed; };
  if (r.type == type_of<ReplicatedStateMachine::Unknown>.id) return OperationResult::Unknown;
  if (r.type == type_of<EventuallyConsistentStore::Unavailable>.id) return OperationResult::Unknown;
  if (r.type == type_of<ObjectStore::Unavailable>.id) return OperationResult::Unknown;
  if (r.type == type_of<ObjectStore::Lost>.id || r.type == type_of<RequestFailed>.id) return OperationResult::Failed;
  if (r.type == type_of<ReplicatedStateMachine::Output>.id) {
    const auto output = codec::decode<ReplicatedStateMachine::Output>(r.body);
    const auto done = output ? output->response.as<Done>() : std::nullopt;
    return result(!done || done->done);
  }
  if (r.type == type_of<AtomicCommit::Decide>.id) {
    const auto decision = codec::decode<AtomicCommit::Decide>(r.body);
    return result(decision && decision->commit);
  }
  if (r.type == type_of<NonBlockingAtomicCommit::Decide>.id) {
    const auto decision = codec::decode<NonBlockingAtomicCommit::Decide>(r.body);
    return result(decision && decision->commit);
  }
  if (r.type == type_of<TransactionalBank::Output>.id) {
    const auto output = codec::decode<TransactionalBank::Output>(r.body);
    return result(output && output->done);
  }
  return OperationResult::Succeeded;
}

/// The client crashes with its process, so it never gets the answers to its requests.
void OperationRecorder::crash(const Record& r) {
  Client& client = clients_[r.process];
  for (const std::size_t operation : client.open) end(operation, r.at, OperationResult::Unknown);
  for (const auto& [_, operation] : client.by_payload) end(operation, r.at, OperationResult::Unknown);
  client = {};
}

void OperationRecorder::end(std::size_t operation, Time at, OperationResult result) {
  operations_[operation].ended = at;
  operations_[operation].answer = records_;
  operations_[operation].result = result;
  if (operations_[operation].is_answered()) unanswered_.erase(operation);
}

void OperationRecorder::finish(Measurements& m) {
  for (const auto& [operation, payload] : unanswered_) operations_[operation].text = show(payload);
  m.kinds.resize(kinds_.size());
  for (const auto& [name, number] : kinds_) m.kinds[number] = name;
  m.operations = std::move(operations_);
  m.deliveries = std::move(deliveries_);
}

// ---- leaders ------------------------------------------------------------------------------------

void LeaderRecorder::add(const Record& r) {
  if (r.kind == Kind::End) {
    for (auto& [p, seen] : seen_) {
      if (seen.is_up) check_leader(p, seen);
      end(seen, r.at);
    }
    return;
  }
  if (r.process == nobody) return;
  if (r.kind == Kind::Crash) {
    Seen& seen = seen_[r.process];
    if (seen.is_up) check_leader(r.process, seen);  // its last step may have made it the leader
    end(seen, r.at);
    seen.is_up = false;
    return;
  }
  const bool is_event = r.kind == Kind::Start || r.kind == Kind::Request || r.kind == Kind::Deliver ||
                        r.kind == Kind::Fire || r.kind == Kind::Restart;
  if (!is_event) return;
  Seen& seen = seen_[r.process];
  if (r.kind != Kind::Restart && r.kind != Kind::Start) check_leader(r.process, seen);
  seen.at = r.at;
  seen.is_up = true;
}

const Process& LeaderRecorder::process(ProcessId p) const {
  return runs_[runs_.size() == 1 ? 0 : index(p)]->process(p);
}

/// Checks whether the process leads. It has the state after its previous event, because the record of an event comes
/// before its step.
void LeaderRecorder::check_leader(ProcessId p, Seen& seen) {
  const Process& now = process(p);
  const auto leader = now.leader();
  knows_leaders_ = knows_leaders_ || leader;
  if (leader != deployment_.identity(p)) return end(seen, seen.at);
  if (seen.leads) return;
  seen.leads = leaderships_.size();
  leaderships_.push_back({.leader = p, .term = term_of(now), .from = seen.at, .to = Time::max()});
}

/// Returns the term or the ballot of the protocol that elects leaders.
std::optional<std::uint64_t> LeaderRecorder::term_of(const Process& process) {
  std::optional<std::uint64_t> term;
  process.each([&](Module& m) {
    if (!term) term = m.leader_term();
  });
  return term;
}

void LeaderRecorder::end(Seen& seen, Time at) {
  if (seen.leads) leaderships_[*seen.leads].to = at;
  seen.leads.reset();
}

void LeaderRecorder::finish(Measurements& m) {
  std::ranges::stable_sort(leaderships_, {}, &Leadership::from);
  m.leaderships = std::move(leaderships_);
  m.knows_leaders = knows_leaders_;
}

// ---- the run ------------------------------------------------------------------------------------

/// Returns the interval of the time series: 100 ms, but 10 ms for a short run. For a long run it is so long that the
/// series has at most 10,000 rows.
static Duration interval_for(Duration run) {
  using namespace std::chrono_literals;
  if (run < 2s) return 10ms;
  return std::max<Duration>(100ms, (run / 10'000 / 1s + (run > 1000s)) * 1s);
}

RunRecorder::RunRecorder(const Scenario& s, Deployment deployment)
    : operations_(deployment),
      leaders_(std::move(deployment)) {
  all_.interval = interval_for(s.until.time_since_epoch());
  if (s.network.regions.empty()) return;
  all_.between_regions = 0;
  regions_.assign(s.processes.count, -1);
  for (int region = 0; const auto& [_, members] : s.network.regions) {
    for (ProcessId p : members) regions_[index(p)] = region;
    ++region;
  }
}

void RunRecorder::add(const Record& r) {
  operations_.add(r);
  leaders_.add(r);
  staleness_.add(r);
  if (r.kind == Kind::Send) {
    const auto i = static_cast<std::size_t>(r.at.time_since_epoch() / all_.interval);
    if (i >= all_.messages.size()) all_.messages.resize(i + 1);
    ++all_.messages[i];
    if (!regions_.empty() && regions_[index(r.process)] != regions_[index(r.peer)]) {
      ++*all_.between_regions;
      all_.shared_between_regions += r.path.starts_with(Module::service_hop);
    }
  } else if (r.kind == Kind::Request) {
    all_.last_request = r.at;
  } else if (r.kind == Kind::Indication) {
    all_.first_indications.emplace(r.process, r.at);
    all_.last_indication = r.at;
  } else if (r.kind == Kind::Heal) {
    all_.healed.emplace(r.number, r.at);
  } else if (r.kind == Kind::Fault) {
    all_.faults.emplace_back(r.at, r.number);
  } else if (r.kind == Kind::Crash) {
    all_.down.push_back(r.process);
    all_.last_crash[r.process] = r.at;
  } else if (r.kind == Kind::Restart) {
    std::erase(all_.down, r.process);
  } else if (r.kind == Kind::End) {
    all_.end = r.at;
  }
}

Measurements RunRecorder::finish() {
  operations_.finish(all_);
  leaders_.finish(all_);
  all_.missed_puts = staleness_.finish();
  std::ranges::sort(all_.down);
  return std::move(all_);
}

}  // namespace faultline
