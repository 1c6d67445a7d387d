#include "explain/timeline/failing_line.hpp"

#include <algorithm>
#include <cctype>

#include "check/machines/default_checks.hpp"
#include "run/trace/stored_notes.hpp"
#include "sim/fault/call_pattern.hpp"

namespace faultline::explain {
namespace {

std::string_view without_timestamp(std::string_view text) {
  constexpr std::string_view shape = "00:00:00";
  constexpr std::size_t latest_start = 32;  // leaves room for a level, a process id and a date
  const auto fits = [](char wanted, unsigned char c) { return wanted == '0' ? std::isdigit(c) != 0 : c == ':'; };
  for (std::size_t at = 0; at <= latest_start && at + shape.size() <= text.size(); ++at)
    if (std::ranges::equal(shape, text.substr(at, shape.size()), fits))
      return text.substr(std::min(text.find(' ', at), text.size()));
  return text;
}

/// Empty if the word says nothing about a subject.
std::string stem_of_word(std::string_view word) {
  constexpr std::size_t shortest = 3;
  constexpr std::string_view common[] = {"and", "are", "but", "for",  "from", "has",
                                         "not", "the", "was", "were", "with"};
  std::string stem;
  for (const unsigned char c : word) stem += static_cast<char>(std::tolower(c));
  if (stem.size() < shortest || std::ranges::contains(common, stem)) return "";
  for (const std::string_view ending : {"s", "ed", "e"})
    if (stem.ends_with(ending) && stem.size() >= shortest + ending.size()) stem.resize(stem.size() - ending.size());
  return stem;
}

/// The note of an assertion has its details, which the finding lacks.
std::optional<FailingLine> find_note_of_assertion(const RunLog& log, const Finding& finding) {
  for (std::size_t event = 0; !finding.mark.empty() && event < log.events.size(); ++event) {
    const RunLog::Event& e = log.events[event];
    const std::string text = e.kind == Kind::Note ? log.text_of(event) : "";
    if (is_note_of_failed_assertion(text, finding.mark)) return FailingLine{text, e.process, e.at};
  }
  return {};
}

/// An outline lacks the record that begins the failing step, but its next event is a note of that step.
const RunLog::Event& event_of_failure(const Run& run, const Finding& finding) {
  const RunLog& log = run.log;
  const bool is_omitted = finding.record > 0U && log.event_of(*finding.record - 1) == log.event_of(finding.record);
  return log.events[std::min(run.focus->event + (is_omitted ? 1 : 0), log.events.size() - 1)];
}

}  // namespace

bool has_digit(std::string_view word) { return word.find_first_of("0123456789") != std::string_view::npos; }

Terms terms_of(std::string_view text) {
  Terms terms;
  for (const std::string_view word : words_of_call(without_timestamp(text)))
    terms.insert(has_digit(word) ? std::string(word) : stem_of_word(word));
  terms.erase("");
  return terms;
}

std::string program_line_at(const RunLog& log, std::size_t event) {
  const RunLog::Event& e = log.events[event];
  if (e.kind != Kind::Note || !log.types.texts()[e.type].empty()) return "";
  const std::string line = log.text_of(event);
  return is_own_note(line) || line.starts_with('\t') || line.starts_with("  ") ? "" : line;
}

std::optional<FailingLine> find_failing_line(const Run& run) {
  const std::string& check = run.focus->check;
  const auto finding = std::ranges::find_if(
      run.result.findings, [&](const Finding& f) { return f.verdict == Verdict::Violated && f.check == check; });
  if (check == check_of_client_history || check == check_of_recovery || finding == run.result.findings.end()) return {};
  if (auto note = find_note_of_assertion(run.log, *finding)) return note;
  const RunLog::Event& failure = event_of_failure(run, *finding);
  const std::size_t first = finding->text.find('"'), last = finding->text.rfind('"');
  return FailingLine{first == last ? "" : finding->text.substr(first + 1, last - first - 1), failure.process,
                     failure.at};
}

}  // namespace faultline::explain
