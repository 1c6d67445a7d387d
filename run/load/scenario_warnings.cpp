#include "run/load/scenario_warnings.hpp"

#include "run/console/problems.hpp"
#include "run/load/literal_texts.hpp"
#include "run/trace/text.hpp"
#include "sim/core/words.hpp"
#include "sim/scenario/file/set.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline {
namespace {

/// The quoted keys of the object at the place of the shorthand, apart from the key for which the short form stands.
/// Nothing if there is no object.
std::optional<std::vector<std::string>> keys_beside(const Shorthand& shorthand, const std::string& text) {
  const auto parsed = json_text::parse(text);
  const auto* document = std::get_if<json_text::Document>(&parsed);
  if (document == nullptr) return std::nullopt;
  const json_text::Found found = json_text::resolve(*document, shorthand.pointer);
  if (!found.exact || !found.value.is(json_text::JsonType::Object)) return std::nullopt;
  std::vector<std::string> keys;
  for (const json_text::Value member : found.value.children())
    if (member.name() != shorthand.key) keys.push_back(json_text::quote(member.name()));
  return keys;
}

}  // namespace

std::vector<std::string> warnings_of_dropped_keys(std::string text, const std::vector<std::string>& sets,
                                                  const std::string& last) {
  std::vector<std::string> warnings;
  for (const std::string& set : sets) {
    const std::string before = text;
    if (apply_set(text, set)) break;
    for (const Shorthand& shorthand : shorthands) {
      if (shorthand.pointer == "/expect" || !is_set_by(set, shorthand.pointer)) continue;  // "expect" changes no run
      auto dropped = keys_beside(shorthand, before);
      if (!dropped || keys_beside(shorthand, text)) continue;
      for (const std::string& restored : keys_beside(shorthand, last).value_or(std::vector<std::string>{}))
        std::erase(*dropped, restored);
      if (dropped->empty()) continue;
      const std::string name(shorthand.pointer.substr(1));
      warnings.push_back("warning: setting " + name + " replaces the whole object, so the run omits " +
                         enumerate(*dropped) + ". To keep " + (dropped->size() == 1 ? "it" : "them") + ", set " + name +
                         "." + std::string(shorthand.key));
    }
  }
  return warnings;
}

void tell_note(const Loaded& loaded, const std::string& note, const Console& console) {
  complain(printable(loaded.file + ": " + note), console);
}

void warn_of_scenario(const Loaded& loaded, const Console& console) {
  warn_of_literal_texts(loaded, console);
  for (const std::string& note : loaded.notes) tell_note(loaded, note, console);
}

}  // namespace faultline
