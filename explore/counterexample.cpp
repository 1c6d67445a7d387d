#include "explore/counterexample.hpp"

#include "sim/engine/simulator.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline {
namespace {

bool has_message(const SystemEvent& e) {
  using Kind = ExploredEvent::Kind;
  return e.kind == Kind::Deliver || e.kind == Kind::Lie || e.kind == Kind::Lose || e.kind == Kind::Duplicate;
}

/// Adds a fault of kind F at a process.
template <class F> void add_fault(ProcessId p, Scenario& s) {
  s.schedule.events.push_back({.kind = ScheduledEvent::Kind::Fault, .number = s.faults.size()});
  s.faults.emplace_back().what.emplace<F>().target = std::vector{p};
}

/// Removes the lines of the workload that begin after the end, because a scenario file must not have them.
void remove_late_work(Scenario& s) {
  const auto is_late = [&](const Work& w) { return w.first() > s.until; };
  for (ScheduledEvent& e : s.schedule.events)
    if (e.line)
      *e.line -= static_cast<std::uint32_t>(std::ranges::count_if(std::span(s.workload).first(*e.line), is_late));
  std::erase_if(s.workload, is_late);
}

/// The event for people.
ExploredEvent explained(const SystemEvent& event, const SystemStates& states) {
  using Kind = ExploredEvent::Kind;
  ExploredEvent e{.kind = event.kind, .process = ProcessId{event.process}};
  std::string wire;
  if (has_message(event)) {
    const SentMessage& m = states.steps().message(event.message);
    e.from = m.from;
    e.is_of_liar = m.is_of_liar;
    e.is_heartbeat = m.is_heartbeat;
    wire = e.kind == Kind::Lie ? m.lie : m.wire;
  }
  if (e.kind == Kind::Timer) wire = event.before->timers[event.timer].wire;
  if (Wire read; !wire.empty() && read.read(wire)) {
    e.type = read.type;
    e.body = read.body;
  }
  if (!event.outcome) return e;
  if (e.kind == Kind::Request) {
    const WorkloadRequest& request = states.steps().next_request(*event.before);
    e.type = request.request->type->id;
    e.body = request.bytes;
  }
  e.draws = event.outcome->draws;
  for (std::uint32_t number : event.outcome->seen) {
    const SeenEvent& seen = states.histories().event(number);
    if (seen.kind == SeenEvent::Kind::Indication) e.indications.emplace_back(seen.type->id, seen.bytes);
  }
  return e;
}

/// Runs the schedule of a scenario, to see when its events happen.
class Rehearsal final : public Sink {
 public:
  explicit Rehearsal(const Scenario& s) : faults(s.faults) {
    const Deployment deployment = deploy(s);
    Simulator run(s, deployment, {.sink = this});
    const auto happens = [](const ScheduledEvent& e) { return e.kind != ScheduledEvent::Kind::Lost; };
    const auto events = static_cast<std::uint64_t>(std::ranges::count_if(s.schedule.events, happens));
    while (run.counts().events < events && run.step()) {}
    end = run.now();
  }
  void add(const Record& r) override {
    if (r.kind == Kind::Fault) faults[r.number].at = r.at;
  }

  std::vector<Fault> faults;
  Time end{};
};

}  // namespace

Counterexample::Counterexample(const Scenario& explored, SystemStates& states, const std::vector<std::string>& path,
                               bool violates_liveness)
    : explored_(explored),
      states_(states) {
  for (std::size_t i = 1; i < path.size(); ++i) {
    const SystemEvent event = states.event_between(path[i - 1], path[i]);
    add(event);
    note_optional(event, states.optional_messages(path[i]));
  }
  if (!violates_liveness) return;
  note_optional({}, {});
  for (const Optional& message : never_arrived_) entries_[message.since].push_back(message.fate);
}

Counterexample::Link& Counterexample::link_of(std::uint32_t message) {
  const SentMessage& m = states_.steps().message(message);
  return links_[{m.from, m.to}];
}

std::vector<Counterexample::Copy>::iterator Counterexample::find_oldest(std::uint32_t message) {
  std::vector<Copy>& copies = link_of(message).on_their_way;
  const auto oldest = std::ranges::find(copies, message, &Copy::message);
  if (oldest == copies.end()) throw std::logic_error("a counterexample contains a message that no process sent");
  return oldest;
}

/// Removes the oldest copy of the message from its link, and returns its number.
std::uint64_t Counterexample::take_oldest(std::uint32_t message) {
  const auto oldest = find_oldest(message);
  const std::uint64_t number = oldest->number;
  link_of(message).on_their_way.erase(oldest);
  return number;
}

/// The search drops idle messages (local_graph.hpp). On a FIFO link they must arrive before any later message.
void Counterexample::deliver_idle_messages_before(const SystemEvent& event) {
  const SentMessage& m = states_.steps().message(event.message);
  if (!states_.link_order().is_fifo(m.from, m.to) || m.is_heartbeat) return;
  const std::vector<Copy>& copies = link_of(event.message).on_their_way;
  while (copies.at(0).message != event.message) {
    const SystemEvent idle{
        .kind = ExploredEvent::Kind::Deliver, .process = event.process, .message = copies[0].message};
    entries_.back().push_back({idle, take_oldest(idle.message)});
  }
}

void Counterexample::add(const SystemEvent& event) {
  entries_.emplace_back();
  const bool is_duplicated = event.kind == ExploredEvent::Kind::Duplicate;
  std::uint64_t number = 0;
  if (event.is_optional) {
    std::vector<Optional>& copies = optional_[event.message];
    number = copies.at(copies.size() - 1).fate.number;
    if (is_duplicated) copies.push_back(copies.back());
    else copies.pop_back();
  } else if (has_message(event)) {
    deliver_idle_messages_before(event);
    number = is_duplicated ? find_oldest(event.message)->number : take_oldest(event.message);
    if (is_duplicated) link_of(event.message).on_their_way.push_back({event.message, number});
  }
  entries_.back().push_back({event, number});
  if (!event.outcome) return;
  for (std::uint32_t message : event.outcome->sent) {
    Link& link = link_of(message);
    link.on_their_way.push_back({message, ++link.sent});
  }
}

/// `optional` has the optional messages after the event.
void Counterexample::note_optional(const SystemEvent& event, const std::vector<std::uint32_t>& optional) {
  using Kind = ExploredEvent::Kind;
  for (std::uint32_t message : optional) optional_[message];
  for (auto& [message, copies] : optional_) {
    const auto count = static_cast<std::size_t>(std::ranges::count(optional, message));
    for (; copies.size() > count; copies.pop_back()) never_arrived_.push_back(copies.back());
    const SentMessage& m = states_.steps().message(message);
    const bool is_lost =
        m.is_of_liar || (event.kind == Kind::Crash && event.process == index(m.from) && m.from != m.to);
    const SystemEvent fate{.kind = is_lost ? Kind::Lose : Kind::Deliver, .process = index(m.to), .message = message};
    while (copies.size() < count) copies.push_back({{fate, take_oldest(message)}, entries_.size() - 1});
  }
}

std::vector<ExploredEvent> Counterexample::events(std::size_t end) const {
  std::vector<ExploredEvent> all;
  for (std::size_t i = 0; i < std::min(end, entries_.size()); ++i)
    for (const Entry& entry : entries_[i]) {
      all.push_back(explained(entry.event, states_));
      all.back().is_ignored = entry.event.kind == ExploredEvent::Kind::Deliver && !entry.event.outcome;
    }
  return all;
}

void Counterexample::add_to_schedule(const Entry& entry, Scenario& s) const {
  using Kind = ScheduledEvent::Kind;
  const SystemEvent& event = entry.event;
  const ProcessId p{event.process};
  if (event.outcome) std::ranges::copy(event.outcome->draws, std::back_inserter(s.schedule.random[event.process]));
  const auto add_message = [&](Kind kind) {
    s.schedule.events.push_back({kind, p, states_.steps().message(event.message).from, entry.number});
  };
  switch (event.kind) {
    case ExploredEvent::Kind::Start:
    case ExploredEvent::Kind::Duplicate:  // a message that the schedule names twice comes twice
      return;
    case ExploredEvent::Kind::Request:
      s.schedule.events.push_back({.kind = Kind::Request, .process = p});
      if (s.workload.size() > 1) s.schedule.events.back().line = states_.steps().next_request(*event.before).line;
      return;
    case ExploredEvent::Kind::Timer:
      return s.schedule.events.push_back({.kind = Kind::Timer, .process = p, .number = event.timer + 1});
    case ExploredEvent::Kind::Deliver:
      return add_message(Kind::Message);
    case ExploredEvent::Kind::Lie:
      return add_message(Kind::Lie);
    case ExploredEvent::Kind::Lose:  // the network has lost nothing if the receiver is down
      return add_message(event.before && !event.before->is_up ? Kind::Message : Kind::Lost);
    case ExploredEvent::Kind::Crash:
      return add_fault<CrashFault>(p, s);
    case ExploredEvent::Kind::Restart:
      return add_fault<RestartFault>(p, s);
  }
}

std::optional<Scenario> Counterexample::without_coincidence() const {
  Scenario s = scenario();
  std::vector<std::size_t> drawn(s.processes.count);  // by process
  std::set<std::uint64_t> values;
  std::uint64_t count = 0;
  for (const auto& entries : entries_)
    for (const Entry& entry : entries) {
      const Outcome* const outcome = entry.event.outcome;
      for (std::size_t i = 0; outcome && i < outcome->draws.size(); ++i) {
        const std::size_t place = drawn[entry.event.process]++;
        if (i >= 32 || (outcome->huge >> i & 1) == 0) continue;
        const std::uint64_t number = outcome->draws[i];
        values.insert(number);
        if (!s.schedule.random.empty())  // a way of nothing but starts has no schedule
          s.schedule.random[entry.event.process][place] = number == 0 ? count : number - count;
        ++count;
      }
    }
  if (values.size() == count) return {};
  s.until += std::chrono::milliseconds(1);  // the numbers may be those of time-outs
  return s;
}

Scenario Counterexample::scenario() const {
  Scenario s = explored_;
  s.network = {};
  s.clocks.clear();
  s.storage = {};
  s.faults.clear();
  s.processes.step = {};
  s.schedule = {};
  s.schedule.random.resize(s.processes.count);
  for (std::uint32_t p = 0; p < s.processes.members(); ++p)
    if (states_.steps().is_liar(ProcessId{p})) s.schedule.liars.push_back(ProcessId{p});
  for (const auto& entries : entries_)
    for (const Entry& entry : entries) add_to_schedule(entry, s);
  if (std::ranges::all_of(s.schedule.random, &std::vector<std::uint64_t>::empty)) s.schedule.random.clear();
  if (s.schedule.empty()) s.schedule = {};  // a file must not have a schedule without events
  s.until = Time{std::chrono::hours(24 * 365)};
  const Rehearsal rehearsal(s);
  s.faults = rehearsal.faults;
  s.until = std::max(rehearsal.end, Time{std::chrono::microseconds(1)});
  remove_late_work(s);
  s.expect = {};
  return s;
}

}  // namespace faultline
