#include "explain/violation/notes.hpp"

#include <algorithm>

#include "explain/violation/inquiry.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain::violation {
namespace {

/// The event of a process at a time that the violation names. An indication is preferred.
std::optional<std::size_t> find_named_event(const Inquiry& q, ProcessId process, Time at) {
  const auto& events = q.run.past.events;
  std::optional<std::size_t> found;
  auto i = static_cast<std::size_t>(std::ranges::lower_bound(events, at, {}, &PastEvent::at) - events.begin());
  for (; i <= q.end && events[i].at == at; ++i) {
    if (events[i].process != process || events[i].kind == Kind::Drop) continue;
    if (events[i].kind == Kind::Indication) return i;
    if (!found) found = i;
  }
  return found;
}

void read_sentence(Inquiry& q, const Violation& violation) {
  q.named = violation.processes();
  std::optional<ProcessId> process;
  for (const Detail& detail : violation.values) {
    if (const auto* p = std::get_if<ProcessId>(&detail)) process = *p;
    if (const auto* text = std::get_if<std::string>(&detail)) {
      const bool is_value = text->find_first_of("{[\"") == 0 && is_json(*text);  // "0.1" is a text
      q.values.merge(distinctive_values(is_value ? *text : json_string(*text)));
    }
    const auto* at = std::get_if<Time>(&detail);
    if (at == nullptr || !process || q.is_about_end || *at == q.at(q.event).at) continue;
    if (const auto event = find_named_event(q, *process, *at)) q.witnesses.push_back(*event);
  }
}

}  // namespace

std::vector<Note> Notes::in_order() const {
  std::vector<Note> all = losses;
  all.insert(all.end(), values.begin(), values.end());
  std::ranges::stable_sort(all, {}, &Note::event);
  return all;
}

std::string Inquiry::name(ProcessId p) const { return process_in_words(run.scenario.processes, p); }

Notes find_notes_in_messages(const ViolatedRun& run, const Finding& violated) {
  const std::size_t size = run.past.events.size();
  const bool is_liveness = violated.kind == PropertyKind::Liveness;
  const bool has_place = violated.record && *violated.record < size;
  if (size == 0 || !violated.violation || (!has_place && !is_liveness)) return {};
  const std::size_t event = has_place ? *violated.record : size - 1;
  Inquiry q{.run = run,
            .finding = violated,
            .event = event,
            .end = is_liveness ? size - 1 : event,
            .is_about_end = is_liveness};
  if (!is_liveness && q.at(event).process != nobody) q.witnesses.push_back(event);
  read_sentence(q, *violated.violation);

  Notes notes;
  if (violated.module.empty() && has_place) compare_answers(q, notes);
  notes.losses = find_lost_messages(q);
  for (Note& note : find_lost_state(q)) notes.losses.push_back(std::move(note));
  std::ranges::stable_sort(notes.values, {}, &Note::event);
  std::ranges::stable_sort(notes.losses, {}, &Note::event);
  return notes;
}

}  // namespace faultline::explain::violation
