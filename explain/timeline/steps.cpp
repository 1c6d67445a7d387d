#include "explain/timeline/steps.hpp"

#include <spdlog/fmt/fmt.h>

#include "explain/summary/step_words.hpp"
#include "explain/timeline/explainer.hpp"
#include "run/trace/difference_of_values.hpp"
#include "run/trace/live_names.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain {
namespace {

constexpr std::size_t longest_label = 100;  // about one terminal line

std::string label_of(const RunLog& log, std::size_t event) {
  return payload_in_story(without_envelopes(log.payload_of(event)), longest_label);
}

std::string describe_lie(const RunLog& log, std::size_t said, std::size_t truth) {
  const auto json = [](PayloadView message) { return LiveNames().json(message.type, message.bytes); };
  const auto field = find_different_field(json(log.payload_of(said)), json(log.payload_of(truth)));
  if (!field) return label_of(log, said) + " instead of " + label_of(log, truth);
  return fmt::format("its {} has {} {} instead of {}", short_name(log.types.texts()[log.events[said].type]),
                     field->name, field->one, field->other);
}

bool is_drop(const RunLog::Event& e, DropReason reason) {
  return e.kind == Kind::Drop && e.number == static_cast<std::uint64_t>(reason);
}

/// Empty if the event deserves no entry.
std::string describe_step(const Run& run, std::size_t event, bool is_cause) {
  const RunLog& log = run.log;
  const RunLog::Event& e = log.events[event];
  const std::string name = run.name(e.process);
  if (e.kind == Kind::Request) return name + " receives a request: " + label_of(log, event);
  if (e.kind == Kind::Indication) return name + " indicates " + label_of(log, event);
  if (e.kind == Kind::Skipped)
    return name + (e.number ? " has no client to send the request: " : " is down and misses the request: ") +
           label_of(log, event);
  if (e.kind == Kind::Deliver && e.number == 1)
    return fmt::format("{} sends a Byzantine message to {}: {}", run.name(e.peer), name,
                       describe_lie(log, event, e.cause));
  if (is_drop(e, DropReason::Withheld))
    return fmt::format("{} does not send {} to {}", name, label_of(log, e.cause), run.name(e.peer));
  if (e.kind == Kind::Deliver && is_cause)
    return fmt::format("{} receives {} from {}", name, label_of(log, e.cause), run.name(e.peer));
  if (e.kind == Kind::Fire && is_cause && !e.is_routine)
    return fmt::format("a timer on {} fires: {}", name, timer_in_story(log.payload_of(e.cause), longest_label));
  return {};
}

}  // namespace

void add_steps(const Run& run, Timeline& timeline) {
  if (!run.focus || run.log.scope != RunLog::Scope::Payloads) return;
  const auto& events = run.log.events;
  std::size_t cause = run.focus->event;
  if (cause > 0 && events[cause - 1].kind == Kind::Failure) --cause;  // the End after a failure has no cause
  for (std::size_t event = cause + 1; event-- > 0;) {
    const std::string text = describe_step(run, event, event == cause);
    if (!text.empty()) timeline.push_back(run.entry(Topic::Step, event, text));
    if (event == cause) cause = events[event].cause;
  }
  constexpr std::size_t most_losses = 3;  // later ones are mostly retransmissions
  const std::size_t full = timeline.size() + (run.focus->is_liveness ? most_losses : 0);
  for (std::size_t event = run.focus->event; event < events.size() && timeline.size() < full; ++event)
    if (const RunLog::Event& e = events[event]; is_drop(e, DropReason::Cut) || is_drop(e, DropReason::Loss))
      timeline.push_back(run.entry(Topic::Step, e.cause,
                                   fmt::format("a message from {} to {} is lost: {}", run.name(e.process),
                                               run.name(e.peer), label_of(run.log, e.cause))));
}

violation::Notes notes_on(const Finding& finding, const Loaded& loaded, const RunResult& result, const RunLog& log,
                          std::string (*format)(Time)) {
  violation::Past past;
  past.content = [&log](std::size_t i) {
    return violation::Content{log.types.texts()[log.events[i].type], log.bodies.texts()[log.events[i].body]};
  };
  past.events.reserve(log.events.size());
  for (const RunLog::Event& e : log.events) {
    const auto cause = e.cause == RunLog::no_event ? std::nullopt : std::optional(e.cause);
    past.events.push_back({e.at, e.kind, e.process, e.peer, cause, e.number, log.is_kill(past.events.size())});
  }
  const PortInfo& port = *loaded.deployment.main()->root().algorithm->port;
  return explainer_of(system_of(loaded.scenario))
      .find_notes({past, loaded.scenario, result.plan, port, format}, finding);
}

}  // namespace faultline::explain
