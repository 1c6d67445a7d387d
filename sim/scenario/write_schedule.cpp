// Writes the schedule of a scenario: when each process had its turn, or the order of all events.
#include "sim/fault/fault.hpp"
#include "sim/scenario/write.hpp"
#include "sim/scenario/write_parts.hpp"

namespace faultline {
namespace {

using namespace writing;

std::string row(std::initializer_list<std::string> cells) {
  return array(cells, [](const std::string& cell) { return cell; });
}

std::string meaning(const ScheduledFault& m) {
  return Object()
      .put("fault", whole(m.fault))
      .put("targets", m.targets, {}, [](const auto& list) { return array(list, processes); })
      .text();
}

std::string turns(const ProcessSchedule& t) {
  std::vector<std::string> late, lost, decided;
  for (const LateMessage& m : t.late) {
    if (m.arrives) late.push_back(row({whole(index(m.from)), whole(m.number), time(*m.arrives)}));
    else lost.push_back(row({whole(index(m.from)), whole(m.number)}));
  }
  for (const auto& [fault, at] : t.targets_known) decided.push_back(row({whole(fault), time(at)}));
  const auto rows = [](const std::vector<std::string>& list) { return array(list, as_it_is); };
  return Object()
      .put("turns", array(t.at, time))
      .put("late", late, {}, rows)
      .put("lost", lost, {}, rows)
      .put("decided", decided, {}, rows)
      .put("killed", t.killed, false, flag)
      .text();
}

std::string event(const ScheduledEvent& e) {
  using Kind = ScheduledEvent::Kind;
  Object o;
  const std::string process = whole(index(e.process));
  if (e.kind == Kind::Start) o.put("start", process);
  if (e.kind == Kind::Request) o.put("request", process).put("line", e.line, whole<std::uint32_t>);
  if (e.kind == Kind::Timer) o.put("timer", process).put("number", e.number, std::uint64_t{1}, whole<std::uint64_t>);
  if (e.kind == Kind::Fault) o.put("fault", whole(e.number));
  if (e.kind == Kind::Message || e.kind == Kind::Lost || e.kind == Kind::Lie)
    o.put(e.kind == Kind::Lost  ? "lost"
          : e.kind == Kind::Lie ? "lie"
                                : "message",
          whole(e.number))
        .put("from", whole(index(e.from)))
        .put("to", process);
  return o.put("sends", e.sends, whole<std::uint64_t>).text();
}

}  // namespace

std::string writing::schedule(const Schedule& s) {
  const auto numbers = [](const auto& list) { return array(list, whole<std::uint64_t>); };
  return Object()
      .put("meant", s.faults, {}, [](const auto& list) { return array(list, meaning); })
      .put("processes", s.processes, {}, [](const auto& list) { return array(list, turns); })
      .put("events", s.events, {}, [](const auto& list) { return array(list, event); })
      .put("liars", s.liars, {},
           [](const auto& all) { return array(all, [](ProcessId p) { return whole(index(p)); }); })
      .put("random", s.random, {}, [&](const auto& lists) { return array(lists, numbers); })
      .text();
}

std::string to_json(const ScheduledEvent& e) { return laid_out(event(e), json_text::one_line); }

}  // namespace faultline
