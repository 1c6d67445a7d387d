#include "check/measure/recorder.hpp"

#include <algorithm>
#include <utility>

#include "check/goals.hpp"
#include "check/judge/progress.hpp"
#include "protocols/commit/ports.hpp"
#include "protocols/replication/ports.hpp"
#include "protocols/storage/objects.hpp"
#include "protocols/storage/ports.hpp"
#include "sim/core/words.hpp"
#include "sim/fault/fault.hpp"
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
  ++clients_[r.process].balance;
  if (match != Match::Next) requested_.insert(r.type);
  if (match == Match::None) return;
  const auto payload = payload_at_end(r.body);
  const std::size_t number = operations_.size();
  const Duration waited{result == OperationResult::Open ? static_cast<std::int64_t>(r.number) : 0};
  if (match == Match::Delivery) {
    if (!payload) return;
    if (result == OperationResult::Open)
      on_their_way_.emplace(PayloadKey(payload->type, payload->bytes), r.at - waited);
    else unsent_.push_back(r.at);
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
  const PortInfo& port = *deployment_.of(r.process)->root().algorithm->port;
  if (!port.is_answer(r.type)) return;
  Client& client = clients_[r.process];
  has_indication_ = true;
  has_unasked_indication_ = has_unasked_indication_ || --client.balance < 0;
  if (!client.open.empty()) {
    const OperationResult result = result_of(r);
    for (const std::size_t operation : client.open) end(operation, r.at, result);
    client.open.clear();
    return;
  }
  if (client.by_payload.empty() && on_their_way_.empty()) {
    client.was_told = port.usage == Usage::Once;
    return;
  }
  const auto payload = payload_at_end(r.body);
  if (!payload) return;
  const PayloadKey key(payload->type, payload->bytes);
  if (const auto sent = on_their_way_.lower_bound(key); sent != on_their_way_.end() && sent->first == key) {
    has_payload_arrived_ = true;
    deliveries_.push_back(r.at - sent->second);
    on_their_way_.erase(sent);
  }
  const auto asked = client.by_payload.find(key);
  if (asked == client.by_payload.end()) return;
  has_payload_arrived_ = true;
  end(asked->second, r.at, OperationResult::Succeeded);
  client.by_payload.erase(asked);
}

static bool is_refusal_of_service(const Record& indication) {
  const Type* const type = find_type(indication.type);
  EventArena arena;
  const void* const value = type ? arena.decode(*type, indication.body) : nullptr;
  if (!value) return false;
  const Observation o{.at = indication.at, .process = indication.process, .type = type, .value = value};
  return client_event_of(o).role == ClientEvent::Role::Refusal;
}

OperationResult OperationRecorder::result_of(const Record& r) {
  const auto result = [](bool done) { return done ? OperationResult::Succeeded : OperationResult::Failed; };
  if (r.type == type_of<ReplicatedStateMachine::Unknown>.id) return OperationResult::Unknown;
  if (r.type == type_of<EventuallyConsistentStore::Unavailable>.id) return OperationResult::Unknown;
  if (r.type == type_of<ObjectStore::Unavailable>.id) return OperationResult::Unknown;
  if (r.type == type_of<ObjectStore::Lost>.id) return OperationResult::Failed;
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
  return result(!is_refusal_of_service(r));
}

/// The client crashes with its process, so it never gets the answers to its requests.
void OperationRecorder::crash(const Record& r) {
  Client& client = clients_[r.process];
  const auto abandon = [&](std::size_t operation) {
    end(operation, r.at, OperationResult::Unknown);
    operations_[operation].is_abandoned = true;
  };
  for (const std::size_t operation : client.open) abandon(operation);
  for (const auto& [_, operation] : client.by_payload) abandon(operation);
  client = {};
}

void OperationRecorder::end(std::size_t operation, Time at, OperationResult result) {
  operations_[operation].ended = at;
  operations_[operation].answer = records_;
  operations_[operation].result = result;
  if (operations_[operation].is_answered()) unanswered_.erase(operation);
}

/// Did only clients that had asked get indications, but none with the payload of a request? Then these are answers.
bool OperationRecorder::has_other_answers() const {
  return has_indication_ && !has_unasked_indication_ && !has_payload_arrived_;
}

/// See Measurements::unmeasured. A port whose requests name processes is mostly one of messages, which have no answers.
std::string OperationRecorder::missing_usage() const {
  const Algorithm& algorithm = *deployment_.main()->root().algorithm;
  const PortInfo& port = *algorithm.port;
  const auto names_process = [](const RequestInfo& request) { return !request.process_fields.empty(); };
  if (!has_other_answers() && std::ranges::any_of(port.request_infos, names_process)) return "";
  std::vector<std::string> names;
  for (const RequestInfo& request : port.request_infos) {
    const std::string_view name = request.type->name;
    if (requested_.contains(request.type->id) && (!request.has_payload || has_other_answers()))
      names.emplace_back(name.substr(name.rfind(':') + 1));
  }
  if (names.empty()) return "";
  const std::string cause =
      "the port " + std::string(port.name) + " does not declare which indication responds to " + enumerate(names);
  if (algorithm.runs_program) return cause;  // the author of a program has not written its port
  const bool may_tell_more = port.answers.empty() && port.indications.size() > port.requests.size();
  return cause + ". If a client waits for each response, add this line to the port: " +
         "`static constexpr Usage usage = Usage::Sequential;`" +
         (may_tell_more ? ". If only some indications are responses, list them too: `using Answers = types<...>;`"
                        : "");
}

void OperationRecorder::add_undelivered(Measurements& m, Time end) const {
  if (has_indication_ && !has_payload_arrived_) return;  // the indications do not end with the payload
  for (const auto& [_, due] : on_their_way_) m.undelivered.push_back(end - due);
  for (const Time due : unsent_) m.undelivered.push_back(end - due);
}

void OperationRecorder::finish(Measurements& m) {
  m.unmeasured = missing_usage();
  if (!m.unmeasured.empty() && has_other_answers()) return;  // the operations only look open
  for (ClientOperation& o : operations_)
    if (!o.is_answered() && deployment_.is_liar(o.client)) o.is_abandoned = true;
  for (const auto& [operation, payload] : unanswered_) operations_[operation].text = show(payload);
  m.kinds.resize(kinds_.size());
  for (const auto& [name, number] : kinds_) m.kinds[number] = name;
  m.operations = std::move(operations_);
  m.deliveries = std::move(deliveries_);
}

// ---- leaders ------------------------------------------------------------------------------------

LeaderRecorder::LeaderRecorder(Deployment deployment) : deployment_(std::move(deployment)) {
  for (const auto& stack : deployment_.stacks())
    for (const auto& [_, layer] : stack->layers())
      may_have_leaders_ = may_have_leaders_ || layer.algorithm->hooks.leader;
}

void LeaderRecorder::add(const Record& r) {
  if (!may_have_leaders_) return;
  if (const auto at = std::exchange(faults_changed_, {}))
    for (const auto& [p, seen] : seen_) check_hindrance(p, seen, *at);
  if (r.kind == Kind::Fault || r.kind == Kind::Heal) faults_changed_ = r.at;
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
    seen.is_up = seen.is_paused = false;
    return;
  }
  if (r.kind == Kind::Pause || r.kind == Kind::Resume) {
    Seen& seen = seen_[r.process];
    if (seen.is_up) check_leader(r.process, seen);
    seen.is_paused = r.kind == Kind::Pause;
    return check_hindrance(r.process, seen, r.at);
  }
  const bool is_event = r.kind == Kind::Start || r.kind == Kind::Request || r.kind == Kind::Deliver ||
                        r.kind == Kind::Fire || r.kind == Kind::Restart;
  if (!is_event) return;
  Seen& seen = seen_[r.process];
  if (r.kind != Kind::Restart && r.kind != Kind::Start) check_leader(r.process, seen);
  seen.at = r.at;
  seen.is_up = true;
}

bool LeaderRecorder::reaches_majority(ProcessId p) const {
  const Simulator& run = run_of(p);
  const std::uint32_t members = deployment_.members(run.processes());
  std::uint32_t reached = 0;
  for (std::uint32_t q = 0; q < members; ++q) reached += !run.is_cut(p, ProcessId{q});
  return 2 * reached > members;
}

/// Notes when a leader begins or ceases to be hindered.
void LeaderRecorder::check_hindrance(ProcessId p, const Seen& seen, Time at) {
  if (!seen.leads) return;
  auto& hindered = leaderships_[*seen.leads].hindered;
  const bool was = !hindered.empty() && hindered.back().second == Time::max();
  const bool is = seen.is_paused || !reaches_majority(p);
  if (is && !was) hindered.emplace_back(at, Time::max());
  if (was && !is) hindered.back().second = at;
}

/// Checks whether the process leads. It has the state after its previous event, because the record of an event comes
/// before its step.
void LeaderRecorder::check_leader(ProcessId p, Seen& seen) {
  const Process& now = run_of(p).process(p);
  const auto leader = now.leader();
  knows_leaders_ = knows_leaders_ || leader;
  if (leader != deployment_.identity(p)) return end(seen, seen.at);
  if (seen.leads) return;
  seen.leads = leaderships_.size();
  leaderships_.push_back({.leader = p, .term = term_of(now), .from = seen.at, .to = Time::max()});
  check_hindrance(p, seen, seen.at);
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

}  // namespace faultline
