#include "explain/html/story/lies.hpp"

#include <set>

#include "run/trace/difference_of_values.hpp"
#include "run/trace/live_names.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain {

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

/// The arrival of an unchanged message that the liar sent in the same step as `send`, with the same content.
static std::optional<std::size_t> arrival_of_truth(const RunLog& log, std::size_t send) {
  const RunLog::Event& told = log.events[send];
  for (std::size_t i = told.cause == RunLog::no_event ? send : told.cause; i < log.events.size(); ++i) {
    const RunLog::Event& e = log.events[i];
    if (e.kind != Kind::Deliver || e.number != 0 || e.cause == RunLog::no_event || e.process == told.process) continue;
    const RunLog::Event& other = log.events[e.cause];
    if (other.process == told.process && other.cause == told.cause && other.type == told.type &&
        other.body == told.body)
      return i;
  }
  return {};
}

/// A liar forges a text by adding an apostrophe, which alone would look like a typing error.
static bool is_marked_as_forged(const DifferentField& field) {
  return field.is_text && field.one == field.other.substr(0, field.other.size() - 1) + "'\"";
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
    const std::string what = "the " + field->name + " of its " + type;
    ToldLie& lie = lies.emplace_back(ToldLie{.event = i, .sentence = ""});
    if (is_changed) {
      const auto honest = arrival_of_truth(log, truth);
      const bool is_marked = is_marked_as_forged(*field);
      const std::string lied = capitalized(name(e.peer)) + " sent " + name(e.process);
      if (!is_marked)
        lie.sentence = lied + " an altered " + type + ", with " + field->name + " " + field->one + " instead of " +
                       field->other + ".";
      else if (field->other == "\"\"") lie.sentence = lied + " a forged " + field->name + " in its " + type + ".";
      else lie.sentence = lied + " a forgery of " + field->other + " in its " + type + ".";
      lie.caption = lied + " an altered " + field->name + " in its " + type +
                    (is_marked ? ". A trailing ' marks a forged string:" : ":");
      lie.versions = {
          {honest ? name(log.events[*honest].process) + " got" : "the original", field->other, honest.value_or(truth)},
          {name(e.process) + " got", field->one + (is_marked ? " (forged)" : ""), i}};
    } else {
      const std::string liar = capitalized(name(log.events[truth].process));
      lie.sentence = liar + " equivocated in its " + type + ": " + field->other + " and " + field->one + ".";
      lie.caption = liar + " and its copy sent " + name(e.process) + " two versions of " + what + ":";
      lie.versions = {{name(log.events[truth].process), field->other, truth}, {"its copy", field->one, i}};
    }
    told.insert(e.peer);
  }
  return lies;
}

}  // namespace faultline::explain
