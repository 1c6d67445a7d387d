// Draws faults for the moments and the events of a run.
#include <algorithm>
#include <set>

#include "check/judge.hpp"
#include "faults/aimer.hpp"
#include "faults/search/aim_survey.hpp"
#include "faults/spared.hpp"

namespace faultline {
namespace {

std::string name_of_type(std::uint32_t id) {
  const Type* type = id == 0 ? nullptr : find_type(id);
  return type ? std::string(type->name) : "";
}

FaultTrigger trigger_for(const EventClass& event) { return {.event = event.event, .what = name_of_type(event.type)}; }

}  // namespace

/// Inside the step of the event, just after it, or while its messages are on their way.
Duration Aimer::draw_delay() {
  const auto choice = below(8);
  return choice < 3 ? Duration{} : choice < 6 ? Duration(1) : any_scale(4 * latency_, 3);
}

/// Many faults outlast the timers. The others have any shorter length.
Duration Aimer::draw_length() { return below(10) < 7 ? unit_ / 2 + any_scale(4 * unit_, 3) : any_scale(2 * unit_, 6); }

std::optional<EventClass> Aimer::draw_event() {
  if (has_leader_ && one_in(5)) return EventClass{TriggerEvent::Leads, 0};
  if (events_.empty()) return {};
  return one_of(events_);
}

std::optional<EventClass> Aimer::draw_answer() {
  std::vector<EventClass> answers = events_;
  std::erase_if(answers, [](const EventClass& event) { return event.event != TriggerEvent::Answers; });
  if (answers.empty()) return {};
  return one_of(answers);
}

std::string Aimer::draw_message_type() {
  std::vector<std::uint32_t> types;
  for (const EventClass& event : events_)
    if (has_peer(event.event)) types.push_back(event.type);
  return types.empty() ? "" : name_of_type(one_of(types));
}

/// Most crashes end before the next message arrives. Some are a loss of power at many processes.
Fault Aimer::draw_crash(const Target& victim) {
  const Target target = one_in(6) ? Target(some_processes(one_in(2) ? processes_ : 1 + below(processes_))) : victim;
  return {{}, one_in(3) ? draw_length() : any_scale(latency_, 4), CrashFault{target}};
}

/// Hits the message that the event sends, or all messages of one type, or all messages on some links of the process.
template <class F> F Aimer::draw_message_fault(const Target& process, const Target& peer, const std::string& sent) {
  const Target all = std::vector<ProcessId>{};
  const Target some = one_in(3) ? all : one_in(2) ? peer : Target(one_side());
  if (!sent.empty() && !one_in(4)) return {process, some, sent, 1, one_in(2) ? 1u : 0u};
  if (!one_in(3)) return {all, one_in(2) ? all : Target(one_side()), draw_message_type()};
  return one_in(2) ? F{process, some, ""} : F{some, process, ""};
}

/// Draws a fault for an event at `process`, without its beginning. `sent` is the type of the message that the event
/// sends, or "". Returns nothing if the system model allows no such fault.
std::optional<Fault> Aimer::draw_fault(const Target& process, const Target& peer, const std::string& sent) {
  const Target all = std::vector<ProcessId>{};
  for (int attempt = 0; attempt < 16; ++attempt) {
    Fault fault{{}, draw_length(), {}};
    const Target victim = one_in(5) ? peer : process;
    bool is_in_model = chaos_.lost;
    const auto choice = below(20);
    if (choice < 4) {
      is_in_model = may_restart_;
      fault = draw_crash(victim);
    } else if (choice < 8) fault.what = PartitionFault{{victim}};
    else if (choice < 10) fault.what = PartitionFault{{one_side()}};
    else if (choice < 11) fault.what = CutFault{all, victim, false};
    else if (choice < 12) fault.what = CutFault{process, one_in(2) ? peer : Target(one_side()), one_in(2)};
    else if (choice < 14) fault.what = draw_message_fault<DropFault>(process, peer, sent);
    else if (choice < 15) {
      fault.what = ReplayFault{all, one_in(2) ? process : all, draw_message_type(), std::uint64_t{1} << below(6)};
      fault.lasts.reset();
    } else if (choice < 17) {  // if many processes go on at once, their timers fire at once
      is_in_model = chaos_.late;
      fault.what =
          PauseFault{one_in(2) ? victim : Target(some_processes(std::max<std::uint64_t>(processes_ - below(2), 1)))};
    } else {
      is_in_model = chaos_.late;
      fault.what = draw_message_fault<HoldFault>(process, peer, sent);
    }
    if (!is_in_model || !is_allowed(fault, options_)) continue;
    if (fault.lasts && one_in(4))
      if (const auto event = draw_event()) {
        fault.lasts = std::max(*fault.lasts, part_of(8 * unit_));
        fault.until = trigger_for(*event);
        fault.until->nth = 1 + below(2);
        fault.until->delay = std::max(draw_delay(), Duration(1));
      }
    return fault;
  }
  return {};
}

/// Waits for the event at any process that faults may hit.
FaultTrigger Aimer::draw_trigger(const EventClass& event) {
  FaultTrigger trigger = trigger_for(event);
  trigger.latest = last_;
  trigger.delay = draw_delay();
  if (processes_ < s_.processes.count) trigger.process = some_processes(processes_);
  return trigger;
}

std::optional<Fault> Aimer::draw_fault_at(const EventClass& event, const FaultTrigger& trigger) {
  const bool has_own_peer = has_peer(event.event) && processes_ == s_.processes.count;
  const Target peer = has_own_peer ? event_target(EventRole::Peer) : Target(std::vector{any_process()});
  return draw_fault(event_target(EventRole::Process), peer, event.event == TriggerEvent::Sends ? trigger.what : "");
}

void Aimer::add(Fault fault) {
  const bool is_replay = std::holds_alternative<ReplayFault>(fault.what);
  if (is_replay && fault.when && fault.when->event == TriggerEvent::Sends)
    fault.when->delay += 2 * latency_;  // so that the message usually arrives before its copy
  if (is_allowed(fault, options_)) s_.faults.push_back(std::move(fault));
}

/// One or two faults begin at the input or at an effect of the step.
void Aimer::hit_moment() {
  if (index(moment_.process) >= processes_) return add_timed_fault(moment_.at);
  const EventClass event = one_in(4) ? moment_.input : moment_.output;
  const Target process = std::vector{moment_.process};
  const Duration delay = draw_delay();
  std::optional<FaultTrigger> trigger;
  if (event != no_event) {
    trigger = trigger_for(event);
    trigger->process = process;
    trigger->latest = moment_.at + latency_;
    trigger->delay = delay;
  }
  const bool has_other_faults = chaos_.late || chaos_.lost || may_restart_;
  if (!has_other_faults || one_in(8)) return crash_for_good(trigger);
  ProcessId peer = one_in(3) ? moment_.leader : moment_.peer;
  if (index(peer) >= processes_ || peer == moment_.process) peer = other_than(moment_.process);
  const std::string sent = event.event == TriggerEvent::Sends ? trigger->what : "";
  for (auto n = one_in(4) ? 2 : 1; n > 0; --n) {
    auto fault = draw_fault(process, std::vector{peer}, sent);
    if (!fault) return crash_for_good(trigger);
    fault->at = trigger ? moment_.at : moment_.at + delay;
    fault->when = trigger;
    if (one_in(6)) add_echo(*fault);
    add(std::move(*fault));
  }
}

/// A fault waits for a kind of event at any process. It may come again at the next such events.
void Aimer::add_rule() {
  const auto event = draw_event();
  if (!event) return;
  FaultTrigger trigger = draw_trigger(*event);
  Time from = moment_.at + (one_in(2) ? Duration(1) : part_of((last_ - moment_.at) / 2));
  const bool varies = one_in(2);
  const auto apart = event->event == TriggerEvent::Leads || one_in(2) ? 1 : 1 + below(8);
  std::optional<Fault> fault;
  for (auto n = one_in(3) ? 1 : 2 + below(10); n > 0 && from <= last_; --n) {
    if (!fault || varies) fault = draw_fault_at(*event, trigger);
    if (!fault && moment_.process == nobody) crash_senders();
    if (!fault) return;
    fault->at = from;
    fault->when = trigger;
    add(*fault);
    // Long faults at frequent events would overlap, and then no process could do anything.
    const bool is_long = fault->lasts > unit_ / 2 && event->event != TriggerEvent::Leads;
    if (is_long) from += part_of(2 * *fault->lasts);
    else trigger.nth += apart;
  }
}

/// Each leader fails soon after it has begun to lead, so that there are many elections. Without a leader, faults hit
/// one process after the other.
void Aimer::add_leader_faults() {
  if (!has_leader_) {
    for (Time at = moment_.at + part_of(unit_); at < last_; at += unit_ / 2 + part_of(2 * unit_)) add_timed_fault(at);
    return;
  }
  const auto count = 2 + below(8);
  const Target leader = event_target(EventRole::Process);
  const Duration longest = one_in(2) ? 4 * latency_ : unit_;
  for (std::uint64_t nth = 1; nth <= count; ++nth) {
    Fault fault{moment_.at, unit_ / 2 + any_scale(2 * unit_, 2), PartitionFault{{leader}}};
    const auto choice = below(8);
    if (choice < 2 && may_restart_) fault.what = CrashFault{leader};
    else if (!chaos_.lost) fault.what = PauseFault{leader};
    else if (choice < 4) fault.what = PartitionFault{{one_side()}};
    else if (choice < 5 && chaos_.late) fault.what = PauseFault{some_processes(processes_)};
    if (std::holds_alternative<PauseFault>(fault.what) && !chaos_.late) return;
    fault.when = {
        .event = TriggerEvent::Leads, .nth = nth, .delay = one_in(4) ? Duration{} : part_of(longest), .latest = last_};
    if (one_in(18)) add_echo(fault);
    add(std::move(fault));
  }
}

/// Processes restart at once, again and again, just after they have stored something or sent a message of one type.
void Aimer::add_restarts(Time from, Time to) {
  FaultTrigger trigger{.event = TriggerEvent::Stores, .delay = Duration(1), .latest = to};
  if (one_in(2)) {
    trigger.event = TriggerEvent::Sends;
    trigger.what = draw_message_type();
  }
  if (processes_ < s_.processes.count) trigger.process = some_processes(processes_);
  std::uint64_t apart = std::uint64_t{2} << below(3);
  if (one_in(2)) {  // one process restarts at each event, and the others go on undisturbed
    trigger.process = std::vector{any_process()};
    apart = 1;
  }
  for (auto n = 4 + below(12); n > 0; --n) {
    trigger.nth += below(apart);
    add({from, any_scale(latency_, 4), CrashFault{event_target(EventRole::Process)}, trigger});
    ++trigger.nth;
  }
}

/// The last messages of each type arrive once more, when the fault begins or when it ends.
void Aimer::add_echo(const Fault& fault) {
  if (!chaos_.lost) return;
  Fault echo{fault.at, {}, {}, fault.when};
  const Duration later = one_in(3) ? Duration{} : fault.lasts.value_or(Duration{});
  if (echo.when) echo.when->delay += later;
  else echo.at += later;
  const Target all = std::vector<ProcessId>{};
  const std::uint64_t count = std::uint64_t{1} << below(3);
  for (const EventClass& event : events_) {
    if (event.event != TriggerEvent::Sends || one_in(2)) continue;
    echo.what = ReplayFault{all, all, name_of_type(event.type), count};
    add(echo);
  }
}

/// Many of the messages of some types arrive once more, also those of earlier terms.
void Aimer::add_old_messages(Time at) {
  if (!chaos_.lost) return;
  const Target all = std::vector<ProcessId>{};
  for (const EventClass& event : events_)
    if (event.event == TriggerEvent::Sends && !one_in(3))
      add({at, {}, ReplayFault{all, all, name_of_type(event.type), std::uint64_t{2} << below(4)}});
}

void Aimer::add_timed_fault(Time at) {
  const ProcessId p = index(moment_.leader) < processes_ && one_in(2) ? moment_.leader : any_process();
  const Target peer = std::vector{other_than(p)};
  auto fault = draw_fault(std::vector{p}, peer, "");
  if (!fault) return;
  fault->at = at;
  if (one_in(6)) add_echo(*fault);
  add(std::move(*fault));
}

/// Some messages take longer than the timers, so they arrive in another term or round.
void Aimer::add_stragglers() {
  if (!chaos_.late) return;
  LinkModel model;
  const double rate = 1.0 / static_cast<double>(4 << below(4));
  model.reordering = Reordering{rate, {Uniform{{}, part_of(4 * unit_)}, {}, {}}};
  const Target all = std::vector<ProcessId>{};
  if (chaos_.lost && !options_.custom && one_in(2)) model.duplication = rate;
  add({moment_.at, last_ - moment_.at, LinkFault{all, all, model, false}});
}

/// Does the stack tolerate it that this process also crashes and never restarts? The seed may allow fewer crashes,
/// because two processes must be left if they are to disagree.
bool Aimer::may_crash_for_good(ProcessId victim) const {
  if (deployment_.is_liar(victim) || is_spared_by_model(victim, options_)) return false;
  std::set<ProcessId> faulty;
  for (std::uint32_t p = 0; p < processes_; ++p)
    if (deployment_.is_liar(ProcessId{p})) faulty.insert(ProcessId{p});
  for (const Fault& fault : s_.faults) {
    const auto* crash = std::get_if<CrashFault>(&fault.what);
    if (!crash || (fault.lasts && may_restart_)) continue;
    const auto* named = std::get_if<std::vector<ProcessId>>(&crash->target);
    if (!named || named->empty()) return false;
    faulty.insert(named->begin(), named->end());
  }
  const auto most = options_.custom ? options_.custom->crashes : tolerated_by(deployment_.main()->root(), processes_);
  const auto wanted = most == 0 ? 0 : 1 + Draws(Key(s_.seed, stream("crashes"))).below(most);
  const bool is_new = faulty.insert(victim).second;  // if not, its earlier crash may wait for an event in vain
  return (!is_new || faulty.size() <= wanted) && is_allowed({{}, {}, CrashFault{}}, options_);
}

/// Processes crash for good in the middle of sending messages of one type, so that only some others get them.
void Aimer::crash_senders() {
  const std::string type = draw_message_type();
  for (auto n = 1 + below(3); n > 0; --n) {
    const std::vector victim{any_process()};
    if (!may_crash_for_good(victim.front())) continue;
    const std::uint64_t nth = 1 + below(one_in(2) ? processes_ : 3 * processes_);
    const FaultTrigger trigger{
        .event = TriggerEvent::Sends, .what = type, .process = victim, .nth = nth, .latest = last_};
    add({moment_.at, {}, CrashFault{victim}, trigger});
  }
}

/// A process crashes when its message has reached only one other, and that one crashes in the same way, and so on. So
/// something stays hidden from most processes for many rounds. A crash loses the messages to higher ids.
void Aimer::add_crash_chain() {
  std::string type = draw_message_type();
  for (auto algorithm = algorithms_.rbegin(); algorithm != algorithms_.rend(); ++algorithm)
    for (const EventClass& event : events_)
      if (std::ranges::count((*algorithm)->messages, event.type, &Type::id) > 0 && !one_in(3))
        type = name_of_type(event.type);
  std::vector<ProcessId> alive = some_processes(processes_);
  ProcessId victim = one_in(2) ? alive.front() : any_process();
  FaultTrigger trigger{.event = TriggerEvent::Sends, .what = type, .latest = last_};
  while (alive.size() > 2 && may_crash_for_good(victim)) {
    std::erase(alive, victim);
    trigger.process = std::vector{victim};
    trigger.peer = std::vector{alive.front()};
    trigger.nth = one_in(3) ? 2 : 1;
    const std::string name = "crash-of-" + std::to_string(index(victim));
    if (std::ranges::count(s_.faults, name, &Fault::name) > 0) return;
    add({moment_.at, {}, CrashFault{trigger.process}, trigger, {}, name});
    trigger.after = name;
    victim = alive.front();
  }
}

/// Crashes a process that never restarts. With a trigger, it crashes at the moment, and else later.
void Aimer::crash_for_good(std::optional<FaultTrigger> trigger) {
  const ProcessId victim = trigger && !one_in(4) ? moment_.process : any_process();
  if (!may_crash_for_good(victim)) return;
  Fault crash{moment_.at, {}, CrashFault{std::vector{victim}}};
  if (!trigger) crash.at += any_scale(last_ - moment_.at, 6);
  else if (one_in(2)) {
    if (trigger->event == TriggerEvent::Sends) {
      trigger->nth = 1 + below(std::max(processes_, 3u) - 2);
      trigger->delay = {};
    }
    crash.when = trigger;
  } else {  // its last messages reach only some processes
    LinkModel nothing;
    nothing.loss = 1;
    add({moment_.at, Duration(1), LinkFault{std::vector{victim}, one_side(), nothing, false}});
    crash.at += Duration(1);
  }
  add(std::move(crash));
}

}  // namespace faultline
