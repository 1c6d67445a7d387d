#include "explain/html/story/values.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "run/console/console.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain::families {
namespace {

std::string without_type_names(const nlohmann::ordered_json& value) {
  if (value.is_null()) return "nothing";
  if (!value.is_structured()) return value.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
  if (value.is_object() && value.size() == 1) {
    if (value.contains("Item")) return value_in_words(value.dump());
    return without_type_names(value.front());
  }
  std::string text;
  for (const auto& field : value.items()) {
    if (!text.empty()) text += ", ";
    text += (value.is_object() ? field.key() + " " : "") + without_type_names(field.value());
  }
  return value.is_object() && !value.empty() ? text : "{" + text + "}";
}

/// Long values often begin alike, and would look equal if only their ends were cut off.
void shorten_around_difference(std::vector<Holders>& groups) {
  constexpr std::size_t context = 8;
  const std::string first = groups.front().value;
  std::size_t common = groups.size() > 1 ? first.size() : 0, longest = 0;
  for (const Holders& group : groups) {
    common = std::min(common, static_cast<std::size_t>(std::ranges::mismatch(first, group.value).in1 - first.begin()));
    longest = std::max(longest, group.value.size());
  }
  std::size_t skipped = longest > longest_story_value && common > 2 * context ? common - context : 0;
  while (skipped > 0 && (static_cast<unsigned char>(first[skipped]) & 0xc0U) == 0x80U) --skipped;  // in a character
  for (Holders& group : groups)
    group.value = shortened((skipped > 0 ? "..." : "") + group.value.substr(skipped), longest_story_value);
}

}  // namespace

std::string_view last_field(std::string_view object) {
  if (!object.starts_with('{')) return object;
  std::size_t begin = 0;
  int depth = 0;
  bool is_in_text = false;
  for (std::size_t i = 0; i < object.size(); ++i) {
    const char c = object[i];
    if (c == '\\') ++i;
    else if (c == '"') is_in_text = !is_in_text;
    else if (is_in_text) continue;
    else if (c == '{' || c == '[') ++depth;
    else if (c == '}' || c == ']') --depth;
    else if (c == ':' && depth == 1) begin = i + 1;
  }
  return begin == 0 ? object : object.substr(begin, object.size() - 1 - begin);
}

std::string bare_value(std::string_view json) {
  return is_json(json) ? without_type_names(nlohmann::ordered_json::parse(json)) : std::string(json);
}

std::string short_value(std::string_view json) { return shortened(bare_value(json), longest_story_value); }

std::string bare_value(const ToldRun& run, std::size_t event, std::string_view (*part)(std::string_view)) {
  if (run.event(event).is_abridged) return "a very long value";
  return bare_value(part ? part(run.body(event)) : run.body(event));
}

std::vector<Holders> group_by_value(const ToldRun& run, const std::map<ProcessId, std::size_t>& events,
                                    std::string_view (*part)(std::string_view)) {
  std::vector<Holders> groups;
  std::map<std::string_view, std::size_t> places;
  for (const auto& [p, event] : events) {
    const std::string_view json = part ? part(run.body(event)) : run.body(event);
    const auto [place, is_new] = places.try_emplace(json, groups.size());
    if (is_new) groups.push_back({bare_value(run, event, part), {}, event});
    groups[place->second].processes.push_back(p);
    groups[place->second].event = std::max(groups[place->second].event, event);
  }
  std::ranges::stable_sort(groups, std::greater(), [](const Holders& group) { return group.processes.size(); });
  if (!groups.empty()) shorten_around_difference(groups);
  return groups;
}

std::vector<StoryRow> rows_of(const ToldRun& run, const std::vector<Holders>& groups) {
  const std::size_t shown = groups.size() <= 5 ? groups.size() : 4;
  std::vector<StoryRow> rows;
  rows.reserve(shown + 1);
  for (std::size_t i = 0; i < shown; ++i)
    rows.push_back({run.names(groups[i].processes), groups[i].value, groups[i].event});
  if (shown < groups.size()) rows.push_back({"the others", counted(groups.size() - shown, "other value")});
  return rows;
}

}  // namespace faultline::explain::families
