// Compares the answer that violates a property with what clients got before.
#include <algorithm>
#include <cctype>
#include <map>
#include <sstream>

#include "explain/violation/inquiry.hpp"
#include "run/trace/live_names.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain::violation {
namespace {

/// A request with its answer.
struct AnsweredRequest {
  std::size_t request = 0, answer = 0;
  Content asked, answered;
};
using AnsweredRequests = std::vector<AnsweredRequest>;

/// In the order of the answers. The clients of the port must wait for each answer.
AnsweredRequests find_answered_requests(const Inquiry& q) {
  const Past& past = q.run.past;
  const auto& answers = q.run.port.answers;
  AnsweredRequests all;
  std::map<ProcessId, std::size_t> waiting;
  for (std::size_t i = 0; i < past.events.size(); ++i) {
    const PastEvent& e = past.events[i];
    if (e.kind == Kind::Request) waiting[e.process] = i;
    if (e.kind == Kind::Crash) waiting.erase(e.process);
    if (e.kind != Kind::Indication || !waiting.contains(e.process)) continue;
    const Content content = past.content(i);
    if (!answers.empty() && !std::ranges::contains(answers, content.type, &Type::name)) continue;
    const std::size_t request = waiting.extract(e.process).mapped();
    all.push_back({request, i, unwrapped(past.content(request)), unwrapped(content)});
  }
  return all;
}

/// The last one that was answered before `later` was asked, and that fits.
template <class Fits>
const AnsweredRequest* find_last_before(const AnsweredRequests& all, const AnsweredRequest& later, const Fits& fits) {
  const auto found = std::find_if(all.rbegin(), all.rend(),
                                  [&](const AnsweredRequest& one) { return one.answer < later.request && fits(one); });
  return found == all.rend() ? nullptr : &*found;
}

/// "the convergent counter" for "ConvergentCounter::Read".
std::string owner_in_words(const std::string& type) {
  const std::size_t end = type.rfind("::");
  if (end == std::string::npos) return {};
  std::string words = "the";
  for (const unsigned char c : std::string(short_name(type.substr(0, end)))) {
    if (std::isupper(c) != 0) words += ' ';
    words += static_cast<char>(std::tolower(c));
  }
  return words;
}

/// Could the number only grow, as far as the run shows? Not if a client asks with a negative number, or writes a field
/// of that name, or if the answers to this request have fallen before.
bool has_only_grown(const Inquiry& q, const AnsweredRequests& all, const AnsweredRequest& last,
                    const std::string& name) {
  const auto may_lower = [&](const NamedNumber& number) { return number.value < 0 || number.name == name; };
  std::set<std::string> kinds;
  for (std::size_t i = 0; i < last.answer; ++i) {
    if (q.at(i).kind != Kind::Request) continue;
    const Content asked = unwrapped(q.run.past.content(i));
    if (asked == last.asked) continue;
    const auto numbers = numbers_in(asked);
    if (numbers.empty() || std::ranges::any_of(numbers, may_lower)) return false;
    kinds.insert(asked.type);
  }
  std::map<ProcessId, std::int64_t> seen;
  for (const AnsweredRequest& one : all) {
    if (one.answer >= std::min(last.answer, q.event) || one.asked != last.asked) continue;
    const auto numbers = numbers_in(one.answered);
    if (numbers.size() != 1) continue;
    const auto known = seen.try_emplace(q.at(one.answer).process, numbers.front().value).first;
    if (std::exchange(known->second, numbers.front().value) > numbers.front().value) return false;
  }
  return kinds.size() == 1;  // a second kind of update might subtract
}

std::string fall_in_words(const Inquiry& q, const AnsweredRequests& all, const AnsweredRequest& before,
                          const AnsweredRequest& after) {
  const auto high = numbers_in(before.answered), low = numbers_in(after.answered);
  if (high.size() != 1 || low.size() != 1 || before.answered.type != after.answered.type) return {};
  if (low.front().value >= high.front().value || !has_only_grown(q, all, after, low.front().name)) return {};
  const std::string owner = after.asked.json == "{}" ? owner_in_words(after.asked.type) : "";
  const std::string subject =
      owner.empty() ? "the response to " + message_in_words(after.asked) : "the " + low.front().name + " of " + owner;
  return subject + " fell from " + std::to_string(high.front().value) + " to " + std::to_string(low.front().value);
}

void add_values_of_one_side(Values& values, const Content& one, const Content& other) {
  for (const std::string& value : distinctive_values(one.json))
    if (!carries(other.json, {value})) values.insert(value);
}

/// `text` is a JSON string.
bool has_text_as_part(const Values& values, const std::string& text) {
  const std::string part = text.substr(1, text.size() - 2);
  return std::ranges::any_of(values, [&](const std::string& value) {
    return value.starts_with('"') && value != text && value.contains(part);
  });
}

void add_parts_of_one_side(Inquiry& q, const AnsweredRequest& earlier, const AnsweredRequest& later) {
  const Values before = distinctive_values(earlier.answered.json), after = distinctive_values(later.answered.json);
  q.compared = {earlier.answer, later.answer};
  for (std::size_t i = 0; i < later.answer; ++i) {
    if (q.at(i).kind != Kind::Request) continue;
    for (const std::string& text : distinctive_values(q.run.past.content(i).json)) {
      if (!text.starts_with('"') || before.contains(text) || after.contains(text)) continue;
      if (has_text_as_part(before, text) != has_text_as_part(after, text)) q.parts.insert(text);
    }
  }
}

Note note_about_answer(const Inquiry& q, const AnsweredRequest& one) {
  return {one.answer, q.name(q.at(one.answer).process) + " received " + message_in_words(one.answered) +
                          " in response to " + message_in_words(one.asked)};
}

/// If the wrong answer is not even of the usual type, the next answer of that type shows the state.
const AnsweredRequest* find_comparable(const AnsweredRequests& all, const AnsweredRequest& before,
                                       const AnsweredRequest& wrong) {
  const auto found = std::ranges::find_if(all, [&](const AnsweredRequest& one) {
    return one.answer >= wrong.answer && one.request > before.answer && one.asked == wrong.asked &&
           one.answered.type == before.answered.type;
  });
  return found == all.end() ? nullptr : &*found;
}

/// Some violations name an update and its acknowledgement, although only the end of the run shows that it is lost. Then
/// the losses after the acknowledgement count too.
bool is_about_lost_update(const Inquiry& q, const AnsweredRequest& one) {
  Values named;
  for (const Detail& detail : q.finding.violation->values) {
    const auto* text = std::get_if<std::string>(&detail);
    std::istringstream words(text != nullptr ? *text : "");
    for (std::string word; words >> word;)
      if (carries(one.asked.json, {json_string(word)})) named.insert(word);
  }
  return !q.finding.certain_at && named.size() >= 2;  // a key and a value
}

/// A request with a number, or with more than a key, is taken for an update. Its answers may differ for good reasons.
bool looks_like_read(const Content& asked) {
  return numbers_in(asked).empty() && distinctive_values(asked.json).size() <= 1;
}

void compare_with_earlier_requests(Inquiry& q, std::size_t answer, Notes& notes) {
  const AnsweredRequests all = find_answered_requests(q);
  const auto wrong = std::ranges::find(all, answer, &AnsweredRequest::answer);
  if (wrong == all.end()) return;
  if (is_about_lost_update(q, *wrong)) {
    q.event = wrong->request;
    q.end = q.run.past.events.size() - 1;
    q.is_about_end = true;
    q.witnesses.clear();
    return;
  }
  if (!looks_like_read(wrong->asked)) return;
  const auto* same = find_last_before(all, *wrong, [&](const auto& one) { return one.asked == wrong->asked; });
  if (same != nullptr && same->answered == wrong->answered) same = nullptr;
  const AnsweredRequest* next = same != nullptr ? find_comparable(all, *same, *wrong) : nullptr;
  if (next != nullptr) notes.summary = fall_in_words(q, all, *same, *next);

  // The last request of another type that names the same key; any, if this request has no arguments.
  const Values keys = distinctive_values(wrong->asked.json);
  const AnsweredRequest* update = find_last_before(all, *wrong, [&](const AnsweredRequest& one) {
    return one.asked.type != wrong->asked.type && (wrong->asked.json == "{}" || carries(one.asked.json, keys)) &&
           !distinctive_values(one.asked.json).empty() && one.asked.json != wrong->asked.json;
  });
  if (same == nullptr && update == nullptr) return;
  notes.values.push_back(note_about_answer(q, notes.summary.empty() ? *wrong : *next));
  if (same != nullptr) {
    notes.values.push_back(note_about_answer(q, *same));
    add_values_of_one_side(q.values, same->answered, wrong->answered);
    add_values_of_one_side(q.gained, wrong->answered, same->answered);
    add_parts_of_one_side(q, *same, *wrong);
  }
  if (update != nullptr) {
    notes.values.push_back(note_about_answer(q, *update));
    add_values_of_one_side(q.values, update->asked, {"", wrong->asked.json + wrong->answered.json});
  }
}

/// For a sentence that names two processes and nothing else: the last indication of the same type at the other one.
void compare_with_earlier_indication(Inquiry& q, std::size_t indication, Notes& notes) {
  const auto& details = q.finding.violation->values;
  const auto is_process = [](const Detail& detail) { return std::holds_alternative<ProcessId>(detail); };
  if (details.size() != 2 || !std::ranges::all_of(details, is_process)) return;
  const ProcessId own = q.at(indication).process;
  const ProcessId first = std::get<ProcessId>(details.front()), second = std::get<ProcessId>(details.back());
  if (own != first && own != second) return;
  const ProcessId other = own == first ? second : first;
  const Content now = q.run.past.content(indication);
  for (std::size_t i = indication; i-- > 0;) {
    if (q.at(i).kind != Kind::Indication || q.at(i).process != other) continue;
    const Content before = q.run.past.content(i);
    if (before.type != now.type || (other == own && before == now)) continue;
    notes.values.push_back({i, q.name(other) + " indicated " + message_in_words(before)});
    notes.values.push_back({indication, q.name(own) + " indicated " + message_in_words(now)});
    q.witnesses.push_back(i);
    add_values_of_one_side(q.values, before, now);
    add_values_of_one_side(q.values, now, before);
    return;
  }
}

}  // namespace

void compare_answers(Inquiry& q, Notes& notes) {
  if (q.at(q.event).kind == Kind::Request && q.is_about_end) return;
  const auto indication = q.run.past.indication_of(q.event);
  if (!indication) return;
  if (q.run.port.usage == Usage::Sequential) compare_with_earlier_requests(q, *indication, notes);
  if (notes.values.empty()) compare_with_earlier_indication(q, *indication, notes);
}

}  // namespace faultline::explain::violation
