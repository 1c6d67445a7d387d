#include "tools/page/lies.hpp"

#include <set>

#include "tools/trace/difference_of_values.hpp"
#include "tools/trace/live_names.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {

/// For each message of the copy of a twin: the message of the same type, receiver and number that the original sent.
static std::map<std::size_t, std::size_t> originals_of_messages(const RunLog& log, const Processes& processes) {
  std::map<std::size_t, std::size_t> originals;
  for (std::uint32_t copy = processes.members(); ProcessId p : processes.twins) {
    std::map<std::pair<ProcessId, std::uint32_t>, std::array<std::vector<std::size_t>, 2>> sends;
    for (std::size_t i = 0; i < log.events.size(); ++i) {
      const RunLog::Event& e = log.events[i];
      if (e.kind == Kind::Send && (e.process == p || index(e.process) == copy))
        sends[{e.peer, e.type}][e.process != p].push_back(i);
    }
    for (const auto& [_, both] : sends)
      for (std::size_t n = 0; n < both[0].size() && n < both[1].size(); ++n) originals[both[1][n]] = both[0][n];
    ++copy;
  }
  return originals;
}

std::vector<ToldLie> first_lies(const RunLog& log, const Processes& processes) {
  const auto originals = originals_of_messages(log, processes);
  const auto body = [&](std::size_t event) { return log.bodies.texts()[log.events[event].body]; };
  const auto name = [&](ProcessId p) { return process_in_words(processes, p); };
  std::vector<ToldLie> lies;
  std::set<ProcessId> told;
  for (std::size_t i = 0; i < log.events.size(); ++i) {
    const RunLog::Event& e = log.events[i];
    const bool is_changed = e.number == 1;
    if (e.kind != Kind::Deliver || told.contains(e.peer) || (!is_changed && !originals.contains(e.cause))) continue;
    const std::size_t said = is_changed ? i : e.cause, truth = is_changed ? e.cause : originals.at(e.cause);
    const auto field = find_different_field(body(said), body(truth));
    if (!field || (!is_changed && !field->is_text)) continue;
    const std::string type(short_name(log.types.texts()[log.events[said].type]));
    const std::string what = "its " + type + " had the " + field->name + " " + field->one;
    const std::string instead =
        is_changed ? " in place of " : ", and that of " + name(log.events[truth].process) + " had ";
    lies.push_back(
        {i, capitalized(name(e.peer)) + " lied to " + name(e.process) + ": " + what + instead + field->other + "."});
    told.insert(e.peer);
  }
  return lies;
}

}  // namespace faultline::tools
