#include "faults/search/aim_survey.hpp"

#include <algorithm>
#include <cstring>

#include "faults/generate/generate.hpp"
#include "sim/core/hash.hpp"
#include "sim/fault/fault.hpp"

namespace faultline {
namespace {

/// Later steps are not surveyed, because a run that goes on from them would take long.
constexpr std::uint32_t most_surveyed_steps = 20'000;
/// With more processes, only single steps have features, because nearly every state of all processes would be new.
constexpr std::size_t most_compared_processes = 5;

/// In the effects of a step: it has overwritten an entry of a journal.
constexpr std::uint64_t overwrite_bit = std::uint64_t{1} << 63;

std::uint64_t hash_all(std::initializer_list<std::uint64_t> numbers) {
  std::uint64_t all = 0;
  for (std::uint64_t number : numbers) all = mix(all + draw_step * (number + 1));
  return all;
}
std::uint64_t at_most_two(std::uint64_t number) { return std::min<std::uint64_t>(number, 2); }
std::uint64_t count_above_zero(const std::vector<std::int32_t>& numbers) {
  return at_most_two(static_cast<std::uint64_t>(std::ranges::count_if(numbers, [](auto n) { return n > 0; })));
}

bool has_type_id(std::string_view bytes, std::uint32_t type) {
  std::array<char, sizeof type> id{};
  std::memcpy(id.data(), &type, sizeof type);
  return bytes.contains(std::string_view(id.data(), id.size()));
}

/// Programs send lines of JSON, which all have one type. Returns a hash of their field "type", or 0.
std::uint64_t type_in_json(std::string_view bytes) {
  constexpr std::string_view key = "\"type\":";
  const auto at = bytes.find(key);
  if (at == std::string_view::npos) return 0;
  bytes.remove_prefix(at + key.size());
  return hash_of(bytes.substr(0, bytes.find_first_of(",}")));
}

}  // namespace

Surveyor::Surveyor(const Stack& stack, std::uint32_t processes, std::uint64_t seed)
    : draws_(Key(seed, stream("survey"))),
      seen_(processes) {
  for (const Algorithm* algorithm : algorithms_of(stack.root())) {
    survey_.has_program = survey_.has_program || algorithm->runs_program;
    for (const Type* type : algorithm->messages) {
      types_.push_back(type->id);
      may_be_type_[type->id % may_be_type_.size()] = true;
    }
    for (const CommandInfo& command : algorithm->commands)
      if (command.type->read_only) reads_.push_back(command.type->id);
  }
  survey_.is_for_liars = is_for_liars(stack.root());
  if (processes > most_compared_processes) return;
  for (Seen& seen : seen_) {
    seen.conflicts.resize(processes);
    seen.ahead.resize(processes);
  }
}

// ---- records

/// A link carries the messages of the algorithms above it. Returns the type of the outermost algorithm in the message.
std::uint32_t Surveyor::carried_type(const Record& r) const {
  constexpr std::size_t most_bytes = 64;
  auto best = std::ranges::find(types_, r.type);
  const std::size_t size = std::min(r.body.size(), most_bytes);
  for (std::size_t at = 0; at + sizeof r.type <= size; ++at) {
    std::uint32_t id = 0;
    std::memcpy(&id, r.body.data() + at, sizeof id);
    if (may_be_type_[id % may_be_type_.size()]) best = std::find(types_.begin(), best, id);
  }
  return best == types_.end() ? r.type : *best;
}

void Surveyor::add(const Record& r) {
  if (steps_ >= most_surveyed_steps) return;
  if (r.kind == Kind::Fault) faults_.emplace_back(static_cast<std::uint32_t>(r.number), r.at);
  if (r.kind == Kind::Heal) std::erase_if(faults_, [&](const auto& fault) { return fault.first == r.number; });
  if (index(r.process) >= seen_.size()) return;
  Seen& seen = seen_[index(r.process)];
  seen.origins.push_back({.at = r.at, .term = seen.term, .type = r.type});
  const bool is_effect = r.kind == Kind::Send || r.kind == Kind::Store || r.kind == Kind::Indication;
  if (is_effect && (!is_in_step_ || step_.moment.process != r.process))  // the step has waited for its disk
    begin_step(r, {TriggerEvent::Stores, 0}, 0);
  switch (r.kind) {
    case Kind::Request:
      if (!first_request_) first_request_ = r.at;
      seen.asked = std::ranges::any_of(reads_, [&](auto type) { return has_type_id(r.body, type); }) ? 1 : 2;
      return begin_step(r, {TriggerEvent::Request, r.type}, seen.asked);
    case Kind::Deliver:
      return receive(r);
    case Kind::Fire: {
      const Origin timer = seen.origins[r.cause.number];
      begin_step(r, {TriggerEvent::Timer, timer.type}, 0);
      step_.timer = r.at - timer.at;
      return;
    }
    case Kind::Start:
      begin_step(r, {TriggerEvent::Restarts, 0}, 1);
      return hide_input();
    case Kind::Restart:
      seen.restarted = r.at;
      add_event({TriggerEvent::Restarts, 0});
      return begin_step(r, {TriggerEvent::Restarts, 0}, 0);
    case Kind::Crash:
      begin_step(r, {TriggerEvent::Crashes, 0}, seen.asked);
      seen.asked = 0;
      return;
    case Kind::Send:
      seen.origins.back().type = carried_type(r);
      if (r.peer == r.process) return;
      seen.origins.back().is_in_flight = true;
      step_.sends.push_back(seen.origins.size() - 1);
      if (step_.moment.peer == nobody) step_.moment.peer = r.peer;
      return add_effect({TriggerEvent::Sends, seen.origins.back().type},
                        survey_.has_program ? type_in_json(r.body) : 0);
    case Kind::Drop:
      return land(r.cause);
    case Kind::Store:
      step_.stores.emplace_back(r.path, r.body.empty() ? 0 : hash_of(r.body));
      return add_effect({TriggerEvent::Stores, 0});
    case Kind::Indication:
      return answer(r);
    default:
      return;
  }
}

void Surveyor::begin_step(const Record& r, EventClass input, std::uint64_t details) {
  end_step();
  is_in_step_ = true;
  step_.moment = {.at = r.at, .process = r.process, .input = input, .output = input, .steps = steps_++};
  step_.input = hash_all({static_cast<std::uint64_t>(input.event), input.type, details});
  step_.effects = 0;
  step_.sent = 0;
  step_.marks.clear();
  step_.kinds.clear();
  step_.timer = {};
  step_.sends.clear();
  step_.stores.clear();
}

/// No trigger sees the start of a process, or a message that it sends to itself.
void Surveyor::hide_input() {
  step_.moment.input = no_event;
  step_.moment.output = no_event;
}

void Surveyor::receive(const Record& r) {
  constexpr std::size_t most_latencies = 63;
  end_step();
  Origin& message = seen_[index(r.cause.process)].origins[r.cause.number];
  const Seen &receiver = seen_[index(r.process)], &sender = seen_[index(r.cause.process)];
  const std::uint64_t age = message.term > receiver.term ? 2 : message.term < receiver.term;
  const bool is_repeated = std::exchange(message.arrivals, 1) > 0;
  const bool has_outlived = sender.role == Role::Down || message.at < std::max(receiver.restarted, sender.restarted);
  begin_step(r, {TriggerEvent::Receives, message.type}, hash_all({age, is_repeated, has_outlived, r.number}));
  land(r.cause);
  if (r.peer == r.process) return hide_input();
  step_.moment.peer = r.peer;
  add_event(step_.moment.input);
  if (latencies_.size() < most_latencies) latencies_.push_back(r.at - message.at);
}

/// The message with this Send has arrived or is lost. It counts as in flight only from the end of its step.
void Surveyor::land(RecordId send) {
  Origin& message = seen_[index(send.process)].origins[send.number];
  if (!std::exchange(message.is_in_flight, false)) return;
  if (is_in_step_ && step_.moment.process == send.process && std::ranges::contains(step_.sends, send.number)) return;
  const auto at = in_flight_.find(message.term);
  if (--at->second == 0) in_flight_.erase(at);
}

void Surveyor::answer(const Record& r) {
  seen_[index(r.process)].asked = 0;
  const EventClass event{TriggerEvent::Answers, r.type};
  if (add_event(event) && first_request_) {
    survey_.scale.first_answer = r.at - *first_request_;
    survey_.scale.ready = r.at;
  }
  add_effect(event);
}

/// The effects of a step are a set, so a broadcast is one effect. The moment gets a random one of them.
void Surveyor::add_effect(EventClass effect, std::uint64_t details) {
  const std::uint64_t hash = hash_all({static_cast<std::uint64_t>(effect.event), effect.type, details});
  if (std::ranges::contains(step_.kinds, hash)) return;
  step_.kinds.push_back(hash);
  step_.effects |= std::uint64_t{1} << static_cast<unsigned>(effect.event);
  step_.sent += details;
  add_event(effect);
  if (draws_.below(step_.kinds.size()) == 0) step_.moment.output = effect;
}

/// Returns whether it is the first event of its class.
bool Surveyor::add_event(EventClass event) {
  if (std::ranges::contains(survey_.events, event)) return false;
  survey_.events.push_back(event);
  return true;
}

// ---- states

void Surveyor::see_state(const Simulator& run) {
  run_ = &run;
  end_step();
}

void Surveyor::observe_mark(const MarkObservation& mark) {
  const bool has_held = mark.outcome == MarkOutcome::True && mark.site->kind == MarkKind::Sometimes;
  if (has_held && is_in_step_) step_.marks.push_back(hash_of(mark.site->name));
}

void Surveyor::end_step() {
  if (!std::exchange(is_in_step_, false)) return;
  const ProcessId p = step_.moment.process;
  Seen& seen = seen_[index(p)];
  const Role before = seen.role;
  if (run_ && run_->is_up(p)) look_at(p);
  else if (run_) seen.role = Role::Down;
  if (before == Role::Down) --down_;
  if (seen.role == Role::Down) ++down_;
  if (seen.role == Role::Leads && before != Role::Leads) {
    leader_ = p;
    add_effect({TriggerEvent::Leads, 0});
  }
  for (const std::uint64_t number : step_.sends) {
    seen.origins[number].term = seen.term;
    if (seen.origins[number].is_in_flight) ++in_flight_[seen.term];
  }
  if (step_.effects != 0) survey_.scale.timer = std::max(survey_.scale.timer, step_.timer);
  const EventClass& event = step_.moment.output;
  see(Aspect::Event, hash_all({static_cast<std::uint64_t>(event.event), event.type, seen.role == Role::Leads}));
  term_ = std::max(term_, seen.term);
  see(Aspect::Step, hash_all({step_.input, step_.effects, step_.sent, before == Role::Leads, seen.role == Role::Leads,
                              seen.term < term_, leader_ == nobody ? at_most_two(down_) : 0}));
  for (const std::uint64_t mark : step_.marks) see(Aspect::Event, mark);
  if (seen_.size() <= most_compared_processes) see_processes();
}

void Surveyor::look_at(ProcessId p) {
  Seen& seen = seen_[index(p)];
  const Process& process = run_->process(p);
  std::optional<ProcessId> leader;
  process.each([&](Module& module) {
    if (!leader) leader = module.leader();
    if (const auto term = module.leader_term()) seen.term = *term;
  });
  seen.role = !leader ? Role::Alone : leader == p ? Role::Leads : Role::Follows;
  if (step_.stores.empty() || seen.conflicts.empty()) return;
  for (const auto& [path, bytes] : step_.stores)
    if (!process.at(path)) store_entry(index(p), hash_of(path), bytes);
  const auto groups = process.voting_members();
  if (groups.empty()) return;
  const auto& members = groups.back().members;
  seen.members = 0;
  for (ProcessId member : members) seen.members += mix(index(member) + 1);
  if (members.size() == seen_.size()) seen.members = 0;  // as for an empty list
  seen.membership = at_most_two(groups.size() - 1) * 2 + (!members.empty() && !std::ranges::contains(members, p));
}

/// Notes that an entry of a journal has these bytes now. 0 means that it is erased.
void Surveyor::store_entry(std::size_t process, std::uint64_t path, std::uint64_t bytes) {
  std::vector<std::uint64_t>& entries = journals_[path];
  entries.resize(seen_.size());
  const auto count = [&](std::int32_t by) {
    for (std::size_t other = 0; other < seen_.size(); ++other) {
      const std::uint64_t mine = entries[process], theirs = entries[other];
      if (mine == theirs) continue;
      if (mine == 0) seen_[other].ahead[process] += by;
      else if (theirs == 0) seen_[process].ahead[other] += by;
      else {
        seen_[process].conflicts[other] += by;
        seen_[other].conflicts[process] += by;
      }
    }
  };
  count(-1);
  if (bytes != 0 && entries[process] != 0) step_.effects |= overwrite_bit;
  entries[process] = bytes;
  count(1);
}

void Surveyor::see_processes() {
  const auto see_all = [&](Aspect aspect, std::uint64_t common, const auto& describe) {
    std::uint64_t set = 0;  // of the descriptions, which are below 16
    for (const Seen& seen : seen_)
      set |= std::uint64_t{1} << (describe(seen) * 4 + static_cast<std::uint64_t>(seen.role));
    const std::uint64_t feature = hash_all({common, set});
    if (std::exchange(last_[static_cast<std::size_t>(aspect)], feature) != feature) see(aspect, feature);
  };
  const auto lag = [&](std::uint64_t of) { return at_most_two(term_ - std::min(of, term_)); };
  const auto is_behind = [&](const Seen& seen) { return std::uint64_t{seen.term < term_}; };
  see_all(Aspect::Roles, in_flight_.empty() ? 0 : lag(in_flight_.begin()->first),
          [&](const Seen& seen) { return lag(seen.term); });
  if (!journals_.empty())
    see_all(Aspect::Journals, 0, [](const Seen& seen) {
      return std::min<std::uint64_t>(count_above_zero(seen.conflicts), 1) * 3 + count_above_zero(seen.ahead);
    });
  if (std::ranges::any_of(seen_, [](const Seen& seen) { return seen.members != 0; }))
    see_all(Aspect::Members, 0, [&](const Seen& seen) {
      const auto alike = static_cast<std::uint64_t>(std::ranges::count(seen_, seen.members, &Seen::members));
      return seen.membership * 2 + (2 * alike > seen_.size());
    });
  see_all(Aspect::Clients, 0, [&](const Seen& seen) { return seen.asked * 2 + is_behind(seen); });
}

RunMoment* SightingSampler::see(Aspect aspect, std::uint64_t hash, Draws& draws) {
  constexpr std::size_t most_sightings = 512;
  const auto feature = static_cast<std::uint32_t>(hash_all({static_cast<std::uint64_t>(aspect), hash}));
  auto place = places_.find(feature);
  if (place == places_.end()) {
    if (sightings_.size() == most_sightings) return nullptr;
    place = places_.emplace(feature, Place{static_cast<std::uint32_t>(sightings_.size()), 0}).first;
    sightings_.push_back({aspect, feature, {}});
  }
  if (draws.below(1 + 2 * std::uint64_t{place->second.times++}) > 0) return nullptr;
  return &sightings_[place->second.index].moment;
}

void Surveyor::see(Aspect aspect, std::uint64_t hash) {
  RunMoment* const moment = sampler_.see(aspect, hash, draws_);
  if (!moment) return;
  *moment = step_.moment;
  moment->leader = leader_;
  if (faults_.empty()) return;
  const auto [line, began] = faults_[draws_.below(faults_.size())];
  moment->fault = line + 1;
  moment->fault_began = began;
}

RunSurvey Surveyor::take() {
  survey_.sightings = sampler_.take();
  std::ranges::sort(latencies_);
  if (!latencies_.empty()) survey_.scale.latency = latencies_[latencies_.size() / 2];
  return std::move(survey_);
}

}  // namespace faultline
