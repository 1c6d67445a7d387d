// What searches of a special kind ask about the states of a system.
#include "explore/system_states.hpp"

namespace faultline {

SystemEvent SystemStates::event_between(const std::string& before, const std::string& after) {
  std::optional<SystemEvent> found;
  EachState finder([&](std::string_view state) {
    if (!found && state == after) found = last_;
  });
  is_retracing_ = true;
  next(before, finder);
  is_retracing_ = false;
  return found.value();
}

bool SystemStates::has_late_step(const std::vector<std::string>& path) {
  for (std::size_t i = 1; steps().tries_more() && i < path.size(); ++i)
    if (const Outcome* outcome = event_between(path[i - 1], path[i]).outcome; outcome && outcome->is_late) return true;
  return false;
}

std::vector<std::string> SystemStates::real_run(const std::vector<std::string>& path) {
  if (tables_->symmetries.empty()) return path;
  std::vector<std::string> run;
  is_retracing_ = true;
  for (const std::string& wanted : path) {
    std::optional<std::string> found;
    EachState finder([&](std::string_view state) {
      State s;
      read(state, s);
      std::string real(state);
      if (!found && smallest_bytes(s) == wanted) found = std::move(real);
    });
    if (run.empty()) begin(finder);
    else next(run.back(), finder);
    run.push_back(found.value());
  }
  is_retracing_ = false;
  return run;
}

Finding SystemStates::violation_in(std::string_view state) {
  EachState ignore([](std::string_view) {});
  violation_ = nullptr;
  next(state, ignore);
  if (!violation_) throw NotSymmetric{};
  return *violation_;
}

std::vector<std::uint32_t> SystemStates::optional_messages(std::string_view bytes) const {
  State s;
  read(bytes, s);
  return s.optional;
}

std::uint32_t SystemStates::history_of(std::string_view bytes) const {
  State s;
  read(bytes, s);
  return s.history;
}

// ---- runs that never end ----------------------------------------------------------------------------

const Finding* SystemStates::broken_for_ever(std::string_view bytes) {
  State s;
  read(bytes, s);
  return tables_->histories.broken_at_end(s.history, {s.used.losses == 0, is_synchronous_});
}

constexpr SystemStates::Duty first_request = 0x8000'0000, first_timer = 0xc000'0000;

std::vector<SystemStates::Duty> SystemStates::duties() const {
  std::vector<Duty> all = now_.messages;
  for (std::uint32_t p = 0; p < processes_; ++p) {
    if (local(p).is_up && steps().has_request(local(p))) all.push_back(first_request + p);
    if (!local(p).timers.empty() && !has_idle_detector(p)) all.push_back(first_timer + p);
  }
  return all;
}

SystemStates::Duty SystemStates::duty_of_last_event() const {
  switch (last_.kind) {
    case ExploredEvent::Kind::Deliver:
      return last_.is_optional ? no_duty : last_.message;
    case ExploredEvent::Kind::Lose:
      return local(last_.process).is_up ? no_duty : last_.message;  // it has arrived at a crashed process
    case ExploredEvent::Kind::Request:
      return first_request + last_.process;
    case ExploredEvent::Kind::Timer:
      return first_timer + last_.process;
    default:
      return no_duty;
  }
}

std::vector<std::string> SystemStates::all_requests() {
  std::string found;
  EachState finder([&](std::string_view state) {
    const bool is_wanted = last_.kind == ExploredEvent::Kind::Start || last_.kind == ExploredEvent::Kind::Request;
    if (found.empty() && is_wanted) found = state;
  });
  last_ = {.kind = ExploredEvent::Kind::Start};
  begin(finder);
  std::vector<std::string> way;
  while (!found.empty()) {
    way.push_back(std::exchange(found, {}));
    next(way.back(), finder);
  }
  return way;
}

std::vector<std::string> SystemStates::texts(std::string_view bytes) const {
  State s;
  read(bytes, s);
  std::vector<std::string> all;
  for (std::uint32_t local : s.locals) all.push_back(steps().process_of(steps().state(local)).json());
  for (std::uint32_t message : s.messages) {
    const SentMessage& m = steps().message(message);
    Wire wire;
    if (!wire.read(m.wire)) continue;
    json::Writer text;
    text.put(std::tuple(m.from, m.to, Payload(wire.type, wire.body)));
    all.push_back(std::move(text.out));
  }
  return all;
}

}  // namespace faultline
