// world.hpp: a small world in which a test runs an algorithm without the simulator.
//
// A World has n processes and the messages and timers that wait. It has no network model and no faults of its own: the
// test decides what is delivered, lost or crashed, and when. So a test can build the one order of events that it is
// about.
//
//     know_protocols();                                          // of protocols/catalog.hpp
//     World world(3, "EagerReliableBroadcast");
//     world.request(ProcessId{0}, ReliableBroadcast::Broadcast{Item{ProcessId{0}, 1, "hello"}});
//     world.lose(ProcessId{0}, ProcessId{2});                    // its messages to process 2 that still wait
//     world.run();
//     CHECK(world.indications<ReliableBroadcast::Deliver>(ProcessId{2}).size() == 1);
//
// Each step runs on the process and on a copy of it. If the two differ, the algorithm is not deterministic and the
// World throws std::logic_error. It also throws if a process cannot read a message, or violates an invariant or
// a mark such as `ctx.always`.
#pragma once
#include <algorithm>
#include <deque>
#include <optional>
#include <stdexcept>
#include <utility>
#include <vector>

#include "sim/process/invariants.hpp"
#include "sim/process/mark_counts.hpp"
#include "sim/process/process.hpp"

namespace faultline {

class World {
 public:
  /// A request to the outermost module of a process, or an indication that the module gave.
  struct Event {
    bool is_request;
    std::uint64_t step;  ///< step_number() at that time
    ProcessId process;
    Payload payload;  ///< such as ReliableBroadcast::Deliver
  };
  /// A message on its way, or a timer that has not fired.
  struct Waiting {
    ProcessId from, to;
    std::string wire;         ///< the bytes, with the path of the module that they are for
    std::optional<Time> due;  ///< of a timer; a message has none
  };

  /// Starts `n` processes with the stack that `choice` names. `seed` decides the order in run() and step(), and the
  /// random numbers of the processes. In rounds, each round takes `round` of simulated time.
  World(std::size_t n, const Choice& choice, std::uint64_t seed = 0, Duration round = std::chrono::milliseconds(1));
  /// The same with the default stack below `algorithm`.
  World(std::size_t n, const char* algorithm) : World(n, Choice{algorithm, {}, {}}) {}

  // ---- What has happened

  std::vector<Event> events;
  std::uint64_t messages = 0;  ///< that were sent, including those of a process to itself
  MarkCounts marks;            ///< such as `marks.times_true("a snapshot is installed")`

  /// The indications of type `Indication` at process `p`, in their order.
  template <class Indication> std::vector<Indication> indications(ProcessId p) const {
    std::vector<Indication> all;
    for (const Event& e : events)
      if (!e.is_request && e.process == p && e.payload.is<Indication>())
        all.push_back(e.payload.as<Indication>().value());
    return all;
  }

  std::uint64_t step_number() const { return step_number_; }  ///< rounds or single events until now
  Time now() const { return now_; }
  const std::vector<ProcessId>& ids() const { return ids_; }
  const Process& process(ProcessId p) const { return processes_[index(p)]; }
  template <class M> const M& state(ProcessId p) const { return process(p).state<M>(); }
  const std::deque<Waiting>& waiting() const { return waiting_; }
  bool is_up(ProcessId p) const { return is_up_[index(p)]; }
  /// Has `p` never crashed?
  bool is_correct(ProcessId p) const { return !has_crashed_[index(p)]; }

  // ---- What the test does

  /// Sends a request to the outermost module of `p`, which handles it at once. A crashed process ignores it.
  template <class Request> void request(ProcessId p, const Request& request) {
    if (!is_up(p)) return;
    events.push_back({true, step_number_, p, Payload(type_of<Request>.id, codec::encode(request))});
    step_on(p, [&](Process& process, Step& step) { process.request(step, request); });
  }

  /// Crashes `p`. Its timers are gone; its messages stay on their way.
  void crash(ProcessId p);

  /// Makes `p` crash in the middle of its next step: the first `sends` messages of that step are sent, and everything
  /// that the step does after the last of them is lost.
  void crash_in_next_step(ProcessId p, std::size_t sends) { crash_after_[index(p)] = sends; }

  /// Starts `p` again with what it has in stable storage.
  void restart(ProcessId p);

  /// Loses all messages from `from` to `to` that are on their way.
  void lose(ProcessId from, ProcessId to);

  /// Sends `message` to the module at `path` of process `to`, as no algorithm did. So a test can play a liar `from`.
  template <class Message>
  void inject(ProcessId to, const std::string& path, const Message& message, ProcessId from = nobody) {
    waiting_.push_back({from, to, wire_of(path, type_of<Message>.id, codec::encode(message)), {}});
  }

  // ---- Ways to run

  /// Delivers the oldest message from `from` to `to`. Returns false if there is none.
  bool deliver(ProcessId from, ProcessId to);
  /// Delivers the newest message from `from` to `to`. Returns false if there is none.
  bool deliver_newest(ProcessId from, ProcessId to);
  /// Delivers the oldest message for which `is_chosen(const Waiting&)` holds. Returns false if there is none.
  template <class Predicate> bool deliver_if(const Predicate& is_chosen) {
    const auto at = std::ranges::find_if(waiting_, [&](const Waiting& w) { return !w.due && is_chosen(w); });
    if (at == waiting_.end()) return false;
    ++step_number_;
    take_out_and_handle(static_cast<std::size_t>(at - waiting_.begin()));
    return true;
  }

  /// Runs one round: delivers every message that is on its way now, and fires every timer that is due. Returns false if
  /// nothing waits.
  bool round();
  /// Runs rounds until nothing waits, but at most `most`. Returns true if nothing waits.
  bool run_rounds(std::size_t most = 1000);

  /// Runs one event that the seed chooses: any message, or the timer that is due first. Returns false if nothing waits.
  bool step();
  /// Runs events until nothing waits, but at most `most`. Returns true if nothing waits.
  bool run(std::size_t most = 100'000);

 private:
  /// Counts the marks of one step.
  struct MarksOfStep final : MarkWatcher {
    explicit MarksOfStep(World& of) : world(of) {}
    void see_mark(ProcessId self, const MarkSite& site, MarkOutcome outcome) override {
      world.marks.add({world.now_, world.step_number_, self, &site, outcome});
      if (broken.empty() && is_violation(site.kind, outcome))
        broken = describe_broken_mark(site.kind, site.name) + " at " + json::to_text(world.now_.time_since_epoch());
    }
    World& world;
    std::string broken;  // the first violation
  };

  static std::string wire_of(const std::string& path, std::uint32_t type, const std::string& message);
  void handle(const Waiting&);
  void take_out_and_handle(std::size_t position);

  /// Runs one step of `p` on the process and on a copy, compares the two, and carries out the effects.
  template <class Handler> void step_on(ProcessId p, Handler&& handler) {
    Process copy = processes_[index(p)];
    Step copy_step;
    prepare(step_, p);
    prepare(copy_step, p);
    MarksOfStep watcher(*this);
    step_.marks = &watcher;
    handler(processes_[index(p)], step_);
    step_.marks = nullptr;
    handler(copy, copy_step);
    if (!(processes_[index(p)] == copy)) fail(p, "the same step gave two states");
    if (effects_of(step_) != effects_of(copy_step)) fail(p, "the same step had two sets of effects");
    carry_out_effects(p);
    if (!watcher.broken.empty()) fail(p, watcher.broken);
    if (is_up(p)) check_invariants(p, &step_.retired());
  }
  void check_invariants(ProcessId changed, const RetiredModules* = nullptr);
  void prepare(Step&, ProcessId) const;
  static std::vector<std::string> effects_of(const Step&);
  void carry_out_effects(ProcessId);
  [[noreturn]] static void fail(ProcessId, std::string_view problem);

  Draws order_;  // random numbers for step()
  std::uint64_t seed_;
  Duration round_;
  std::vector<ProcessId> ids_;
  std::vector<Process> processes_;
  std::vector<bool> is_up_, has_crashed_;
  std::vector<std::optional<std::size_t>> crash_after_;  // see crash_in_next_step()
  std::deque<Waiting> waiting_;                          // in the order of sending
  std::deque<Waiting> of_this_round_;                    // that round() has not reached yet
  std::uint64_t step_number_ = 0;
  Time now_{};
  Step step_;
  std::optional<InvariantChecker> invariants_;  // once all processes have started, if there are any
};

// ---- Implementation

inline World::World(std::size_t n, const Choice& choice, std::uint64_t seed, Duration round)
    : order_(Key(seed, stream("schedule"))),
      seed_(seed),
      round_(round),
      is_up_(n, true),
      has_crashed_(n, false),
      crash_after_(n) {
  for (std::uint32_t i = 0; i < n; ++i) ids_.push_back(ProcessId{i});
  const std::shared_ptr<const Stack> stack = Stack::make(choice);
  processes_.assign(n, Process(stack));
  for (ProcessId p : ids_) step_on(p, [](Process& process, Step& step) { process.start(step); });
  if (n == 0 || !has_invariants_to_check(stack)) return;
  invariants_.emplace();
  check_invariants(ids_.back());
}

inline void World::check_invariants(ProcessId changed, const RetiredModules* retired) {
  if (!invariants_) return;
  std::deque<Process> disks;
  std::vector<InvariantChecker::Member> all;
  for (const ProcessId p : ids_) {
    if (!is_up(p)) disks.emplace_back(process(p)).crash();
    all.push_back({is_up(p) ? &process(p) : &disks.back(), is_up(p)});
  }
  if (const auto broken = invariants_->check(all, {now_, step_number_, changed}, marks, retired))
    fail(changed, describe_broken_mark(MarkKind::Always, broken->name) + " after step " + std::to_string(step_number_) +
                      (broken->values.empty() ? "" : ": " + broken->values));
}

inline void World::crash(ProcessId p) {
  is_up_[index(p)] = false;
  has_crashed_[index(p)] = true;
  std::erase_if(waiting_, [p](const Waiting& w) { return w.due && w.to == p; });
  check_invariants(p);
}

inline void World::restart(ProcessId p) {
  processes_[index(p)].crash();
  is_up_[index(p)] = true;
  step_on(p, [](Process& process, Step& step) { process.recover(step); });
}

inline void World::lose(ProcessId from, ProcessId to) {
  std::erase_if(waiting_, [&](const Waiting& w) { return !w.due && w.from == from && w.to == to; });
}

inline bool World::deliver(ProcessId from, ProcessId to) {
  return deliver_if([&](const Waiting& w) { return w.from == from && w.to == to; });
}

inline bool World::deliver_newest(ProcessId from, ProcessId to) {
  for (std::size_t i = waiting_.size(); i-- > 0;) {
    if (waiting_[i].due || waiting_[i].from != from || waiting_[i].to != to) continue;
    ++step_number_;
    take_out_and_handle(i);
    return true;
  }
  return false;
}

inline bool World::round() {
  if (waiting_.empty()) return false;
  ++step_number_;
  now_ += round_;
  for (of_this_round_ = std::exchange(waiting_, {}); !of_this_round_.empty();) {
    Waiting w = std::move(of_this_round_.front());
    of_this_round_.pop_front();
    if (w.due && *w.due > now_) waiting_.push_back(std::move(w));
    else handle(w);
  }
  return true;
}

inline bool World::run_rounds(std::size_t most) {
  while (most-- && round()) {}
  return waiting_.empty();
}

inline bool World::step() {
  if (waiting_.empty()) return false;
  auto chosen = static_cast<std::size_t>(order_.below(waiting_.size()));
  if (waiting_[chosen].due) {
    for (std::size_t i = 0; i < waiting_.size(); ++i)
      if (waiting_[i].due && *waiting_[i].due < *waiting_[chosen].due) chosen = i;
    now_ = std::max(now_, *waiting_[chosen].due);
  }
  ++step_number_;
  take_out_and_handle(chosen);
  return true;
}

inline bool World::run(std::size_t most) {
  while (most-- && step()) {}
  return waiting_.empty();
}

inline std::string World::wire_of(const std::string& path, std::uint32_t type, const std::string& message) {
  codec::Sizer length;
  length.varint(path.size());
  std::string wire(length.size, '\0');
  codec::Filler{wire.data()}.varint(path.size());
  wire += path;
  wire.append(reinterpret_cast<const char*>(&type), sizeof type);
  return wire + message;
}

inline void World::take_out_and_handle(std::size_t position) {
  const Waiting taken = std::move(waiting_[position]);
  waiting_.erase(waiting_.begin() + static_cast<std::ptrdiff_t>(position));
  handle(taken);
}

inline void World::handle(const Waiting& w) {
  if (!is_up(w.to)) return;
  step_on(w.to, [&](Process& process, Step& step) {
    if (w.due) process.wake(step, w.wire);
    else process.receive(step, w.from, w.wire);
  });
}

inline void World::prepare(Step& step, ProcessId p) const {
  step.reset();
  step.self = p;
  step.processes = ids_;
  step.now = now_;
  step.random_key = Key(seed_, stream("process")).of(index(p));
  step.common_key = Key(seed_, stream("common"));
}

/// Each effect as bytes, to compare the effects of two steps.
inline std::vector<std::string> World::effects_of(const Step& step) {
  std::vector<std::string> all;
  for (const Effect& e : step.effects) {
    std::string text = codec::encode(std::tuple(static_cast<std::uint8_t>(e.kind), e.to, e.after));
    text += e.type ? std::string(e.type->name) + e.type->bytes_of(e.value) : std::string(step.text(e));
    all.push_back(std::move(text));
  }
  return all;
}

inline void World::carry_out_effects(ProcessId p) {
  auto sends_left = std::exchange(crash_after_[index(p)], {});
  for (const Effect& e : step_.effects) {
    switch (e.kind) {
      case Effect::Kind::Send:
        if (sends_left && (*sends_left)-- == 0) return crash(p);
        ++messages;
        waiting_.push_back({p, e.to, std::string(step_.text(e)), {}});
        break;
      case Effect::Kind::SetTimer:
        waiting_.push_back({p, p, std::string(step_.text(e)), now_ + e.after});
        break;
      case Effect::Kind::CancelTimers:
        for (auto* list : {&waiting_, &of_this_round_})
          std::erase_if(*list,
                        [&](const Waiting& w) { return w.due && w.to == p && w.wire.starts_with(step_.text(e)); });
        break;
      case Effect::Kind::Indication:
        events.push_back({false, step_number_, p, Payload(e.type->id, e.type->bytes_of(e.value))});
        break;
      case Effect::Kind::Unreadable:
        fail(p, step_.text(e));
      default:
        break;
    }
  }
  if (sends_left) crash(p);
}

inline void World::fail(ProcessId p, std::string_view problem) {
  throw std::logic_error("process " + std::to_string(index(p)) + ": " + std::string(problem));
}

}  // namespace faultline
