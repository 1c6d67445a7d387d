// The targets for what a process decodes: messages, timers and its state. The first two bytes choose the stack.
#include <map>

#include "tests/fuzz/targets.hpp"
#include "tests/process/random_run.hpp"

namespace faultline::fuzz {
namespace {

constexpr std::size_t byte_values = 256;

bool has_unreadable(const Step& step) {
  for (const Effect& effect : step.effects)
    if (effect.kind == Effect::Kind::Unreadable) return true;
  return false;
}

/// A short run of a stack, and the messages and timers that its processes have handled.
struct ShortRun {
  struct Arrival {
    test::RandomRun::Event event;
    std::string state;  ///< of the receiver, before the event
  };
  explicit ShortRun(std::shared_ptr<const Stack> stack) : run(std::move(stack), 1) {
    for (int i = 0; i < 32; ++i) {
      Arrival arrival{run.next(), {}};
      arrival.state = run.process(arrival.event.to).bytes();
      const Step& step = run.take(arrival.event);
      if (arrival.event.is_wire() && !has_unreadable(step)) arrivals.push_back(std::move(arrival));
    }
  }
  test::RandomRun run;
  std::vector<Arrival> arrivals;
};

ShortRun& take_run(std::string_view& bytes) {
  static const auto stacks = test::all_stacks();
  static std::map<std::size_t, ShortRun> runs;
  const std::size_t low = take_choice(bytes, byte_values), high = take_choice(bytes, byte_values);
  const std::size_t stack = (low + high * byte_values) % stacks.size();
  return runs.try_emplace(stack, stacks[stack]).first->second;
}

/// Returns the bytes that choose a run with arrivals, and that run.
std::pair<std::string, ShortRun*> draw_run(Draws& draws) {
  for (;;) {
    const std::string choice{static_cast<char>(draws.next()), static_cast<char>(draws.next())};
    std::string_view bytes = choice;
    ShortRun& run = take_run(bytes);
    if (!run.arrivals.empty()) return {choice, &run};
  }
}

/// The third byte chooses an arrival of the run. The other bytes arrive in its place.
Meaning read_wire(std::string_view bytes) {
  auto& [run, arrivals] = take_run(bytes);
  if (arrivals.empty()) return {};
  auto [event, state] = arrivals[take_choice(bytes, arrivals.size())];
  event.bytes = bytes;
  Process process = run.process(event.to);
  expect(process.get(state), "a state of a run cannot be read");
  Step step;
  try {
    run.apply(event, process, step);
  } catch (const std::exception&) {  // a handler may refuse what no correct process sends
    return {};
  }
  const auto after = process.bytes();
  expect(process.get(after) && process.bytes() == after, "a step led to a state that cannot be read");
  return has_unreadable(step) ? Meaning() : "handled";
}

Sample sample_wire(Draws& draws) {
  const auto [choice, run] = draw_run(draws);
  const std::size_t arrival = draws.below(run->arrivals.size());
  return {choice + static_cast<char>(arrival) + run->arrivals[arrival].event.bytes, "handled"};
}

Meaning read_process(std::string_view bytes) {
  Process process = take_run(bytes).run.process(ProcessId{0});
  if (!process.get(bytes)) return {};
  expect(process.bytes() == bytes, "a state was read that is written otherwise");
  expect(json::parse(process.json()).has_value(), "a state as JSON is no JSON");
  return process.json();
}

Sample sample_process(Draws& draws) {
  const auto [choice, run] = draw_run(draws);
  const Process& process = run->run.process(ProcessId{static_cast<std::uint32_t>(draws.below(3))});
  return {choice + process.bytes(), process.json()};
}

}  // namespace

Target wire_target() { return {"wire", read_wire, sample_wire}; }
Target process_target() { return {"process", read_process, sample_process}; }

}  // namespace faultline::fuzz
