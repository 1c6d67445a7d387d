#include "sim/engine/clients.hpp"

#include <algorithm>
#include <utility>

#include "sim/engine/engine.hpp"
#include "sim/process/item.hpp"

namespace faultline {

Clients::Clients(Engine& engine)
    : engine_(engine),
      spacing_(engine.scenario.seed, stream("work")),
      contents_(engine.scenario.seed, stream("contents")),
      plans_(plan_workload(engine.scenario, engine.deployment)),
      clients_(engine.ids_here().size()) {
  for (ProcessId p : engine.ids_here())
    clients_[place_of(p)].is_sequential = engine.deployment.of(p)->root().algorithm->port->usage == Usage::Sequential;
  for (std::uint32_t line = 0; line < plans_.size(); ++line)
    for (ProcessId p : plans_[line].by)
      if (engine.is_here(p)) plan(p, line, 0, engine.scenario.workload[line].first());
}

void Clients::reseed(std::uint64_t seed) {
  spacing_ = Key(seed, stream("work"));
  contents_ = Key(seed, stream("contents"));
}

std::size_t Clients::place_of(ProcessId p) const { return engine_.options.environment ? 0 : index(p); }

const Work& Clients::line_of(const Request& r) const { return engine_.scenario.workload[r.line]; }

// ---- when requests are made ---------------------------------------------------------------------

/// Schedules a request. `previous` is the time of the first request of the line, or else the time of the request before
/// it, or of its answer.
void Clients::plan(ProcessId p, std::uint32_t line, std::uint64_t number, Time previous) {
  const Work& work = engine_.scenario.workload[line];
  if (number >= (work.at ? 1 : work.count)) return;
  Time at = previous;
  if (number > 0) {
    Draws draws(spacing_.of(plans_[line].identity, index(p), number));
    at += (work.think ? *work.think : work.every).sample(draws);
  }
  if (at <= engine_.scenario.until) schedule(EventKind::Request, p, {line, number, at}, at);
}

void Clients::schedule(EventKind kind, ProcessId p, const Request& r, Time at) {
  const std::uint64_t place = 2 * std::uint64_t{r.line} + (kind == EventKind::WaitingRequest);
  Event& e = engine_.scheduler.schedule(at, order::of(order::request, place), kind);
  e.to = p;
  e.line = r.line;
  e.number = r.number;
  e.set_time(r.due);
}

void Clients::plan_next(const Event& due) {
  if (!engine_.scenario.workload[due.line].think) plan(due.to, due.line, due.number + 1, engine_.scheduler.now());
}

void Clients::make_request(const Event& due) {
  const ProcessId p = due.to;
  const Request r{due.line, due.number, due.at_time()};
  Client& client = clients_[place_of(p)];
  const Time now = engine_.scheduler.now();
  const bool is_there = engine_.processes.has_client(p);
  if (!is_there && engine_.processes.is_up(p)) engine_.faults.count_effect(engine_.processes.client_is_away_by(p));
  // If the client is away, a request of closed load waits for it, and a request of open load is skipped.
  const bool waits = is_there ? client.open.has_value() : line_of(r).think.has_value();
  if (client.is_sequential && waits) return keep_waiting(client, r);
  if (!is_there) return skip(p, r);
  if (client.is_sequential) client.open = r;
  const RequestInfo& request = *plans_[r.line].request;
  const std::string bytes = request_bytes(p, r);
  ++engine_.facts.counts.requests;
  if (engine_.options.requests) engine_.options.requests->push_back({p, r.line, &request, bytes});
  const auto position = engine_.scheduler.records();
  const RecordId cause = engine_.scheduler.record({.at = now,
                                                   .kind = Kind::Request,
                                                   .process = p,
                                                   .number = static_cast<std::uint64_t>((now - r.due).count()),
                                                   .type = request.type->id,
                                                   .body = bytes});
  if (engine_.options.observer) {
    const void* value = observed_.decode(*request.type, bytes);
    const Module& root = engine_.processes.process(p).root();
    engine_.options.observer->observe({now, position, p, &root, true, request.type, value, r.due});
    observed_.reset();
  }
  engine_.processes.request(p, cause, request, bytes);
}

/// A request with a fixed time (`at`) comes before the requests of other lines, because thousands of those may wait.
void Clients::keep_waiting(Client& client, const Request& r) {
  const auto is_single = [this](const Request& other) { return line_of(other).at.has_value(); };
  auto& waiting = client.waiting;
  waiting.insert(is_single(r) ? std::ranges::find_if_not(waiting, is_single) : waiting.end(), r);
}

void Clients::skip(ProcessId p, const Request& r) {
  const bool is_away = engine_.processes.is_up(p);
  if (!is_away) ++engine_.facts.counts.skipped;  // otherwise it counts as an effect of the fault
  engine_.scheduler.record({.at = engine_.scheduler.now(),
                            .kind = Kind::Skipped,
                            .process = p,
                            .number = is_away,
                            .type = plans_[r.line].request->type->id,
                            .body = request_bytes(p, r)});
}

void Clients::note_answer(ProcessId p) {
  Client& client = clients_[place_of(p)];
  const auto answered = std::exchange(client.open, {});
  if (!answered) return;
  if (line_of(*answered).think) plan(p, answered->line, answered->number + 1, engine_.scheduler.now());
  go_on(p);
}

/// The client never gets the answer to its open request. Requests of open load that wait are skipped. Closed load goes
/// on with its next request when the process is up again.
void Clients::note_crash(ProcessId p) {
  Client& client = clients_[place_of(p)];
  if (!client.is_sequential) return;
  std::list<Request> later;
  for (const Request& r : std::exchange(client.waiting, {})) {
    if (line_of(r).think) later.push_back(r);
    else skip(p, r);
  }
  const auto open = std::exchange(client.open, {});
  engine_.facts.counts.abandoned += open.has_value();
  if (open && line_of(*open).think && open->number + 1 < line_of(*open).count)
    later.push_front({open->line, open->number + 1, engine_.scheduler.now()});
  client.waiting = std::move(later);
}

void Clients::go_on(ProcessId p) {
  Client& client = clients_[place_of(p)];
  const Time now = engine_.scheduler.now();
  if (client.open || client.waiting.empty() || !engine_.processes.has_client(p)) return;
  if (now > engine_.scenario.until) return;
  const Request next = client.waiting.front();
  client.waiting.pop_front();
  schedule(EventKind::WaitingRequest, p, next, now);
}

std::uint64_t Clients::count_overdue() const {
  std::uint64_t overdue = 0;
  for (ProcessId p : engine_.ids_here())
    if (engine_.processes.has_client(p)) overdue += clients_[place_of(p)].waiting.size();
  return overdue;
}

void Clients::each_held_request(const std::function<void(const Record&)>& visit) {
  for (ProcessId p : engine_.ids_here()) {
    if (!engine_.processes.has_client(p)) continue;
    engine_.processes.each_in_inbox(p, [&](const Event& e) {
      if (e.kind != EventKind::Request && e.kind != EventKind::WaitingRequest) return;
      const Request r{e.line, e.number, e.at_time()};
      const std::string bytes = request_bytes(p, r);
      visit(
          {.at = r.due, .kind = Kind::Request, .process = p, .type = plans_[r.line].request->type->id, .body = bytes});
    });
  }
}

// ---- the content of requests ---------------------------------------------------------------------

std::string Clients::request_bytes(ProcessId p, const Request& r) {
  return plans_[r.line].request->make(fill_values(p, r));
}

const RequestValues& Clients::fill_values(ProcessId p, const Request& r) {
  const Work& work = line_of(r);
  WorkPlan& plan = plans_[r.line];
  Item item{p, ++clients_[place_of(p)].items, work.text};
  Draws draws(contents_.of(plan.identity, index(p), r.number));
  plan.values.flag = draws.below(2) == 1;
  if (!plan.commands.empty()) {
    const auto chosen = draws.below(plan.commands.back().second);
    const auto command = std::ranges::find_if(plan.commands, [&](const auto& c) { return chosen < c.second; });
    std::string unique = std::to_string(index(p)) + "." + std::to_string(item.number);
    if (unique.size() < work.size) unique.resize(work.size, '.');
    plan.values.item = command->first->draw(draws, plan.keys, unique);
  } else if (plan.values.item.empty() || plan.values.item.is<Item>()) {
    if (item.text.size() < work.size) item.text.resize(work.size, '.');
    plan.values.item = item;
  }
  const auto& to = work.to.empty() ? engine_.ids : work.to;
  const std::uint64_t first = work.to.empty() ? index(p) : 0;
  plan.values.to = to[(item.number - 1 + first) % to.size()];
  plan.values.draw = draws.next();
  plan.values.processes = static_cast<std::uint32_t>(engine_.ids.size());
  return plan.values;
}

}  // namespace faultline
