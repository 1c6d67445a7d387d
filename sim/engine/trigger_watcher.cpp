#include "sim/engine/trigger_watcher.hpp"

#include <algorithm>
#include <cstring>
#include <utility>

#include "sim/engine/engine.hpp"
#include "sim/fault/call_pattern.hpp"
#include "sim/fault/machine_event.hpp"
#include "sim/fault/syscall_site.hpp"
#include "sim/process/type_names.hpp"
#include "sim/scenario/file/check_triggers.hpp"

namespace faultline {
namespace {

std::optional<std::size_t> find_named_line(const std::vector<Fault>& plan, const std::string& name) {
  if (name.empty()) return std::nullopt;
  return static_cast<std::size_t>(std::ranges::find(plan, name, &Fault::name) - plan.begin());
}

template <class... Kinds> bool is_fault_of_kind(const Fault& fault) {
  return (std::holds_alternative<Kinds>(fault.what) || ...);
}

/// Is the text in a logged line, which has no type, or in the JSON of a value?
bool shows_text(std::uint32_t type, std::string_view content, const std::string& text) {
  if (text.empty()) return true;
  if (type == 0) return content.contains(text);
  json::Writer shown;
  put_json(shown, type, content);
  return shown.out.contains(text);
}

}  // namespace

std::unique_ptr<TriggerWatcher> TriggerWatcher::make(Engine& engine) {
  if (!engine.options.is_amendable && std::ranges::none_of(engine.scenario.faults, has_trigger)) return nullptr;
  validate(engine.scenario, engine.options);
  return std::make_unique<TriggerWatcher>(engine);
}

void TriggerWatcher::validate(const Scenario& scenario, const RunOptions& options) {
  if (std::ranges::none_of(scenario.faults, has_trigger)) return;
  std::vector<TriggerProblem> problems = check_triggers(scenario);
  if (problems.empty() && options.environment != nullptr) problems = check_triggers_on_ranks(scenario);
  if (!problems.empty()) throw ScenarioError(problems.front().pointer(), problems.front().message);
}

TriggerWatcher::TriggerWatcher(Engine& engine) : engine_(engine), lines_(engine.scenario.faults.size()) {
  watch_plan();
  const auto may_wait_for = [&](TriggerEvent event) {
    return engine.options.is_amendable || !waiting_for(event).empty();
  };
  if (may_wait_for(TriggerEvent::Leads)) is_leading_.resize(engine.scenario.processes.count);
  if (may_wait_for(TriggerEvent::Answers)) unanswered_.resize(engine.scenario.processes.count);
}

void TriggerWatcher::amend(const std::vector<Fault>& old_plan) {
  const std::vector<Fault>& plan = engine_.scenario.faults;
  lines_.resize(plan.size());
  for (std::size_t i = 0; i < std::min(plan.size(), old_plan.size()); ++i) {
    if (!begin_alike(plan[i], old_plan[i])) lines_[i].when = {};
    if (plan[i].until != old_plan[i].until) lines_[i].until = {};
  }
  waiting_ = {};
  watch_plan();
}

std::vector<bool> TriggerWatcher::waiting_lines() const {
  std::vector<bool> all(lines_.size());
  for (std::size_t i = 0; i < all.size(); ++i) all[i] = lines_[i].when.trigger && !lines_[i].when.report.has_fired();
  return all;
}

void TriggerWatcher::watch_plan() {
  for (std::size_t i = 0; i < lines_.size(); ++i) {
    const Fault& fault = engine_.scenario.faults[i];
    if (has_trigger(fault) && engine_.options.environment != nullptr)
      lines_[i].is_here = find_only_site(engine_.scenario, fault) == engine_.options.only;
    if (fault.when) watch(lines_[i].when, i, *fault.when, false);
    if (fault.until) watch(lines_[i].until, i, *fault.until, true);
  }
}

/// Keeps the events that the watch has already counted.
void TriggerWatcher::watch(Watch& added, std::size_t line, const FaultTrigger& trigger, bool is_end) {
  const std::vector<Fault>& plan = engine_.scenario.faults;
  added = {.trigger = &trigger,
           .line = line,
           .is_end = is_end,
           .after = find_named_line(plan, trigger.after),
           .report = added.report,
           .cause = added.cause};
  added.report.needed = trigger.nth;
  if (is_event_of_fault(trigger.event)) added.other = find_named_line(plan, trigger.what);
  else if (!trigger.what.empty()) added.types = types_named(trigger.what);
  if (lines_[line].is_here && !added.report.has_fired()) waiting_for(trigger.event).push_back(&added);
}

// ---- events -------------------------------------------------------------------------------------

void TriggerWatcher::add(const Record& r) {
  if (engine_.options.sink != nullptr) engine_.options.sink->add(r);
  const auto as = [&r](TriggerEvent event) { return Seen{event, r.id(), r.process, r.peer, r.type, r.body}; };
  switch (r.kind) {
    case Kind::Start:
      input_.reset();
      last_started_ = r.process;
      break;
    case Kind::Deliver:
      input_ = as(TriggerEvent::Receives);
      break;
    case Kind::Fire:
      input_ = as(TriggerEvent::Timer);
      break;
    case Kind::Request:
      input_ = as(TriggerEvent::Request);  // its bytes live until its step ends
      if (!unanswered_.empty()) ++unanswered_[index(r.process)];
      break;
    case Kind::Restart:
      input_ = as(TriggerEvent::Restarts);
      break;
    case Kind::Store:
      last_store_ = r.id();
      break;
    case Kind::Send:
      return see(as(TriggerEvent::Sends));
    case Kind::Indication:
      return see_indication(as(TriggerEvent::Answers));
    case Kind::Note:
      return see_note(r);
    case Kind::Crash:
      last_store_ = no_cause;  // a real disk may have refused it
      if (!is_leading_.empty()) is_leading_[index(r.process)] = false;
      if (!unanswered_.empty()) unanswered_[index(r.process)] = 0;
      crashing_ = r.process;
      see(as(TriggerEvent::Crashes));
      crashing_ = nobody;
      break;
    case Kind::Fault:
    case Kind::Heal:
      return see_fault(r);
    default:
      break;
  }
}

void TriggerWatcher::see_note(const Record& r) {
  const auto of_machine = engine_.scenario.machines.empty() ? std::nullopt : machine_event_in(r.body);
  if (!of_machine) return see({TriggerEvent::Logs, r.id(), r.process, r.peer, r.type, r.body});
  if (!is_call_event(of_machine->event))
    return see({of_machine->event, r.id(), r.process, r.peer, 0, of_machine->text});
  const CallEventText call = parse_call_event(of_machine->text);
  const auto& names = engine_.scenario.processes.groups;
  if (const auto peer = names.find(std::string(call.peer)); peer != names.end() && !peer->second.empty())
    see({of_machine->event, r.id(), r.process, peer->second.front(), 0, call.request});
}

void TriggerWatcher::see_input(const Event* input) {
  if (!input_) return;
  if (Wire wire; input != nullptr) {  // its record has no content
    const bool is_readable = wire.read(input->bytes);
    input_->type = is_readable ? wire.type : 0;
    input_->content = is_readable ? wire.body : std::string_view();
  }
  see(*input_);
}

void TriggerWatcher::see_stored(ProcessId p, RecordId cause) {
  if (const RecordId store = std::exchange(last_store_, no_cause); store.process == p)
    see({TriggerEvent::Stores, store, p});
  if ((waiting_for(TriggerEvent::Leads).empty() && !engine_.options.is_amendable) || is_cut_short(p)) return;
  const bool was_leading = is_leading_[index(p)];
  is_leading_[index(p)] = holds_itself_for_leader(p);
  if (is_leading_[index(p)] && !was_leading) see({TriggerEvent::Leads, cause, p});
}

void TriggerWatcher::see_indication(Seen seen) {
  if (unanswered_.empty()) return;
  std::uint64_t& open = unanswered_[index(seen.process)];
  seen.is_answer = open > 0 && engine_.deployment.of(seen.process)->root().algorithm->port->is_answer(seen.type);
  if (seen.is_answer) --open;
  see(seen);
}

void TriggerWatcher::see_fault(const Record& r) {
  const auto number = static_cast<std::size_t>(r.number);
  const bool begins = r.kind == Kind::Fault;
  Line& line = lines_[number];
  if (begins && line.when.trigger == nullptr) {
    std::vector<ProcessId> firsts;
    for_each_target(engine_.faults.resolved_line(number), [&](const Target& target, std::string_view) {
      firsts.push_back(resolved(target).empty() ? ProcessId{0} : resolved(target).front());
    });
    firsts.resize(2, nobody);
    line.process = firsts[0];
    line.peer = firsts[1];
  }
  (begins ? line.has_begun : line.has_ended) = true;
  see({begins ? TriggerEvent::Begins : TriggerEvent::Ends, r.id(), line.process, line.peer, 0, {}, number});
}

/// Counts first and fires afterwards, so that an event does not count for a fault that waits for what it begins.
void TriggerWatcher::see(const Seen& seen) {
  std::vector<Watch*>& waiting = waiting_for(seen.event);
  if (waiting.empty()) return;
  if (has_peer(seen.event) && (seen.peer == seen.process || index(seen.peer) >= engine_.ids.size())) return;
  const Time now = engine_.scheduler.now();
  std::vector<Watch*> firing;
  bool is_one_over = false;
  for (Watch* watched : waiting) {
    if (is_too_late(*watched)) {
      is_one_over = true;
    } else if (counts(*watched, seen)) {
      watched->report = {watched->report.needed, watched->report.seen + 1, now, seen.process, seen.peer};
      if (watched->report.has_fired()) firing.push_back(watched);
    }
  }
  if (is_one_over || !firing.empty())
    std::erase_if(waiting, [&](const Watch* watched) { return is_too_late(*watched) || watched->report.has_fired(); });
  for (Watch* watched : firing) fire(*watched, seen);
}

// ---- which events count -------------------------------------------------------------------------

bool TriggerWatcher::awaits(TriggerEvent event, ProcessId p, std::string_view text, ProcessId peer) const {
  return std::ranges::any_of(waiting_[static_cast<std::size_t>(event)], [&](const Watch* watched) {
    return !is_too_late(*watched) && counts(*watched, {event, no_cause, p, peer, 0, text});
  });
}

bool TriggerWatcher::stops_at_syscall(ProcessId p, std::string_view text) {
  const Seen seen{TriggerEvent::Syscall, no_cause, p, nobody, 0, text};
  const bool fires = std::ranges::any_of(waiting_for(seen.event), [&](const Watch* watched) {
    return watched->report.seen + 1 == watched->report.needed && !is_too_late(*watched) && counts(*watched, seen);
  });
  if (!fires) see(seen);
  return fires;
}

bool TriggerWatcher::is_too_late(const Watch& watched) const {
  const Time now = engine_.scheduler.now();
  return now > engine_.scenario.until || now > watched.trigger->latest.value_or(now);
}

bool TriggerWatcher::counts(const Watch& watched, const Seen& seen) const {
  const Line& line = lines_[watched.line];
  if (engine_.scheduler.now() < engine_.scenario.faults[watched.line].at) return false;
  if (watched.is_end && (!line.has_begun || line.has_ended)) return false;
  if (watched.after && !lines_[*watched.after].has_begun) return false;
  if (watched.other) return watched.other == seen.line;
  return is_among(watched, watched.trigger->process, seen.process) &&
         (!has_peer(seen.event) || is_among(watched, watched.trigger->peer, seen.peer)) &&
         has_right_content(watched, seen);
}

/// A value may carry another value, with the id of its type before it. So this also searches the content for the id.
bool TriggerWatcher::has_right_content(const Watch& watched, const Seen& seen) const {
  if (is_call_event(seen.event)) return matches_call(watched.trigger->text, seen.content);
  if (seen.event == TriggerEvent::Syscall) return matches_syscall(watched.trigger->text, seen.content);
  if (!shows_text(seen.type, seen.content, watched.trigger->text)) return false;
  if (watched.trigger->what.empty()) return seen.event != TriggerEvent::Answers || seen.is_answer;
  return std::ranges::any_of(watched.types, [&](std::uint32_t type) {
    std::array<char, sizeof type> id{};
    std::memcpy(id.data(), &type, sizeof type);
    return type == seen.type || seen.content.contains(std::string_view(id.data(), id.size()));
  });
}

bool TriggerWatcher::is_among(const Watch& watched, const Target& target, ProcessId p) const {
  if (const auto* list = std::get_if<std::vector<ProcessId>>(&target)) return covers(*list, p);
  if (const auto* group = std::get_if<GroupTarget>(&target)) {
    const Scenario& s = engine_.scenario;
    for (const auto* groups : {&s.processes.groups, &s.network.regions})
      if (const auto named = groups->find(group->group); named != groups->end())
        return std::ranges::contains(named->second, p);
    return false;
  }
  if (const auto role = event_role_of(target)) {
    const Line& base = lines_[watched.is_end ? watched.line : watched.after.value_or(watched.line)];
    if (role == EventRole::Others) return p != base.process && engine_.deployment.takes_part(p);
    return p == (role == EventRole::Process ? base.process : base.peer);
  }
  if (const auto* named = std::get_if<RoleTarget>(&target)) {
    const EquipmentOfRun& machines = engine_.processes.equipment();
    if (std::ranges::contains(named->companions, p)) return true;
    if (machines.knows_role(named->role)) return machines.holder_of(named->role) == p;
  }
  return engine_.deployment.takes_part(p) && holds_itself_for_leader(p) != is_follower(target);
}

/// A process that is down leads only in the moment of its crash.
bool TriggerWatcher::holds_itself_for_leader(ProcessId p) const {
  return (engine_.processes.is_up(p) || p == crashing_) &&
         engine_.processes.process(p).leader() == engine_.deployment.identity(p);
}

// ---- when a trigger fires -----------------------------------------------------------------------

void TriggerWatcher::fire(Watch& watched, const Seen& seen) {
  watched.cause = seen.record;
  const std::size_t line = watched.line;
  const Time due = engine_.scheduler.now() + watched.trigger->delay;
  const auto schedule = [&](order::Rank rank, EventKind kind) {
    engine_.scheduler.schedule(due, order::of(rank, line), kind).line = static_cast<std::uint32_t>(line);
  };
  if (watched.is_end) return schedule(order::fault_ends, EventKind::FaultEnds);
  lines_[line].process = seen.process;
  lines_[line].peer = seen.peer;
  if (due > engine_.scenario.until) return;  // the judge relies on it that no fault begins while a run goes on
  // A restart and a resume run steps, and steps cannot be nested. A replay must know the message of its event.
  const bool must_wait = is_fault_of_kind<RestartFault, ResumeFault, ReplayFault>(engine_.scenario.faults[line]);
  const bool is_in_step = !is_event_of_fault(seen.event) && seen.event != TriggerEvent::Crashes;
  if (is_in_step && !must_wait && watched.trigger->delay == Duration{}) begin_in_step(line);
  else schedule(order::fault_begins, EventKind::FaultBegins);
}

void TriggerWatcher::begin_in_step(std::size_t line) {
  ResolvedTargets targets = engine_.faults.resolve_now(line);
  if (is_fault_of_kind<CrashFault, PauseFault>(engine_.scenario.faults[line])) stops_.push_back(std::move(targets));
  else engine_.faults.begin(targets);
}

bool TriggerWatcher::is_cut_short(ProcessId p) const {
  return std::ranges::any_of(stops_, [&](const ResolvedTargets& stop) {
    return stop.hits && is_fault_of_kind<CrashFault>(engine_.scenario.faults[stop.line]) &&
           covers(stop.targets.front(), p);
  });
}

/// Processes start one after the other. A stop that hits one before its start waits until that step is over too.
void TriggerWatcher::end_step() {
  if (stops_.empty()) return;
  const auto hits_unstarted = [&](const ResolvedTargets& stop) {
    return stop.hits && std::ranges::any_of(engine_.ids, [&](ProcessId p) {
             return p > last_started_ && engine_.is_here(p) && covers(stop.targets.front(), p);
           });
  };
  if (std::ranges::any_of(stops_, hits_unstarted)) return;
  for (const ResolvedTargets& stop : std::exchange(stops_, {}))
    if (!engine_.ended) engine_.faults.begin(stop);
}

// ---- results ------------------------------------------------------------------------------------

std::vector<ProcessId> TriggerWatcher::processes_of(std::size_t line, EventRole role) const {
  const ProcessId named = role == EventRole::Peer ? lines_[line].peer : lines_[line].process;
  if (named == nobody) return {};
  if (role != EventRole::Others) return {named};
  std::vector<ProcessId> others;
  for (const ProcessId p : engine_.ids)
    if (p != named && engine_.deployment.takes_part(p)) others.push_back(p);
  return others;
}

RecordId TriggerWatcher::cause_of_end(std::size_t line) const {
  const Watch& until = lines_[line].until;
  const bool is_due = until.report.has_fired() && until.report.at + until.trigger->delay <= engine_.scheduler.now();
  return is_due ? until.cause : no_cause;
}

void TriggerWatcher::add_to_report(std::size_t line, FaultReport& report) const {
  report.when = lines_[line].when.report;
  report.until = lines_[line].until.report;
}

}  // namespace faultline
