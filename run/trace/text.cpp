#include "run/trace/text.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <regex>

#include "run/trace/live_names.hpp"
#include "sim/core/json.hpp"
#include "sim/core/safe_text.hpp"
#include "sim/core/vocabulary.hpp"
#include "sim/fault/fault.hpp"
#include "sim/process/item.hpp"

namespace faultline {
namespace {

/// JSON that is easier to read: keys without quotes, a blank after each comma.
std::string jotted(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '"') {
      out += text[i];
      if (text[i] == ',') out += ' ';
      continue;
    }
    std::size_t end = i + 1;
    while (end < text.size() && text[end] != '"') end += text[end] == '\\' ? 2 : 1;
    end = std::min(end, text.size() - 1);
    const bool is_key = end + 1 < text.size() && text[end + 1] == ':';
    out += is_key ? text.substr(i + 1, end - i - 1) : text.substr(i, end - i + 1);
    i = end;
  }
  return out;
}

bool is_utf8(std::string_view text) {
  try {
    nlohmann::json(text).dump();
    return true;
  } catch (const nlohmann::json::type_error&) {
    return false;
  }
}

/// The content of a record without a type: a text, JSON, or nothing.
std::string untyped_json(const Record& r) {
  if (r.body.empty()) return "null";
  if (r.kind == Kind::Fault && is_json(r.body)) return nlohmann::ordered_json::parse(r.body).dump();
  return is_utf8(r.body) ? json_string(r.body) : hex_json(r.body);
}

/// A path that people can read. Where it has the number of a field, the name of the algorithm stands instead.
std::string place_text(const std::string& module, std::string_view path) {
  const bool readable = std::all_of(path.begin(), path.end(), [](char c) { return c > ' ' && c < 127; });
  if (readable) return std::string(path);
  return module.empty() ? "an unknown module" : module;
}

std::string labelled(const std::string& type, const std::string& body_json, std::size_t width) {
  const std::string body = jotted(body_json);
  if (type.empty()) return shortened(body, width);
  return shortened(type + (body.starts_with('{') ? body : '(' + body + ')'), width);
}

std::string labelled(const std::string& type, const Packet& packet, std::size_t width) {
  return shortened(std::string(short_name(type)) + ", " + packet_text(packet), width);
}

}  // namespace

std::string shortened(std::string text, std::size_t width) {
  if (text.size() <= width || width < 3) return text;
  return std::string(cut_at_character(text, width - 3)) + "...";
}

std::string readable(const std::string& text) {
  static const std::regex port("\\b[A-Z]\\w*::"),
      item(R"(\{"?Item"?: ?\{"?origin"?: ?(\d+), ?"?number"?: ?(\d+), ?"?text"?: ?""\}\})");
  return std::regex_replace(std::regex_replace(text, port, ""), item, "item $1.$2");
}

std::string capitalized(std::string text) {
  if (!text.empty()) text[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(text[0])));
  return text;
}

namespace {
/// "item 0.3", or its text, for {"Item": {"origin": 0, "number": 3, "text": ""}}.
std::optional<std::string> item_name(const json::Value& v) {
  const auto* object = std::get_if<json::Object>(&v.is);
  if (!object || object->size() != 1 || short_name(object->begin()->first) != "Item") return {};
  Item item;
  std::string allowed;
  if (!json::get(object->begin()->second, item, allowed)) return {};
  if (!item.text.empty()) return "\"" + item.text + "\"";
  return "item " + std::to_string(index(item.origin)) + "." + std::to_string(item.number);
}
}  // namespace

std::string value_in_words(const std::string& text) {
  const auto value = json::parse(text);
  if (!value) return text;
  const auto say = [](const auto& self, const json::Value& v) -> std::string {
    if (const auto* word = std::get_if<std::string>(&v.is)) return word->empty() ? "\"\"" : *word;
    if (const auto* flag = std::get_if<bool>(&v.is)) return *flag ? "true" : "false";
    if (const auto* number = std::get_if<std::int64_t>(&v.is)) return std::to_string(*number);
    if (const auto* number = std::get_if<std::uint64_t>(&v.is)) return std::to_string(*number);
    if (const auto item = item_name(v)) return *item;
    std::string words;
    if (const auto* list = std::get_if<json::Array>(&v.is))
      for (const json::Value& one : *list) words += (words.empty() ? "" : ", ") + self(self, one);
    if (const auto* object = std::get_if<json::Object>(&v.is))
      for (const auto& [name, inside] : *object) {
        const std::string value = self(self, inside);
        const std::string name_in_words(short_name(name));
        const bool is_needed = !value.empty() && value != "true" && capitalized(value) != name_in_words;
        words += (words.empty() ? "" : ", ") + name_in_words + (is_needed ? " " + value : "");
      }
    return words;
  };
  const std::string words = say(say, *value);
  return words.empty() ? text : words;
}

std::string time_text(Duration span) {
  const std::string& before_unit = Vocabulary::current().before_unit;
  return span == Duration{} ? "0" + before_unit + "ns" : json::to_text(span, before_unit);  // exports have "0ns"
}

std::string time_text(Time at) { return time_text(at.time_since_epoch()); }

std::string printable(const std::string& text) {
  std::string out;
  for (unsigned char c : text) {
    if (c >= ' ' && c != 127) out += static_cast<char>(c);
    else out += fmt::format("\\x{:02x}", c);
  }
  return out;
}

/// $'a\xe9', which a shell reads as the bytes that a terminal could not show.
static std::string quoted_by_bytes(const std::string& word) {
  std::string text = "$'";
  for (const unsigned char c : word) {
    if (c >= ' ' && c <= '~' && c != '\'' && c != '\\') text += static_cast<char>(c);
    else text += fmt::format("\\x{:02x}", c);
  }
  return text + "'";
}

std::string quoted(const std::string& word) {
  const auto plain = [](unsigned char c) {
    return std::isalnum(c) || std::string_view("_-./=:,+@%").find(static_cast<char>(c)) != std::string_view::npos;
  };
  if (!word.empty() && std::all_of(word.begin(), word.end(), plain)) return word;
  if (terminal_text(word) != word) return quoted_by_bytes(word);
  std::string text = "'";
  for (char c : word) text += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return text + "'";
}

std::string process_in_words(const Processes& all, ProcessId p) {
  const std::uint32_t id = index(p), members = all.members();
  if (id < members) return "process " + std::to_string(id);
  if (id < all.count - all.clients) return "the copy of process " + std::to_string(index(all.twins[id - members]));
  return "client " + std::to_string(id);
}

std::string process_text(ProcessId process) {
  return process == nobody ? "nobody" : 'p' + std::to_string(index(process));
}

std::string digest_text(std::uint64_t digest) { return fmt::format("{:016x}", digest); }

std::string json_string(std::string_view text) {
  return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

bool is_json(std::string_view text) {
  int depth = 0;
  bool in_string = false;
  for (std::size_t i = 0; i < text.size() && depth <= 200; ++i) {
    if (text[i] == '"') in_string = !in_string;
    if (in_string && text[i] == '\\') ++i;
    if (!in_string && (text[i] == '[' || text[i] == '{')) ++depth;
    if (!in_string && (text[i] == ']' || text[i] == '}')) --depth;
  }
  return depth <= 200 && nlohmann::json::accept(text);
}

std::string label_text(const Names& names, const Record& r, std::size_t width) {
  if (r.type == 0 && r.body.empty()) return {};
  if (r.type == 0) return labelled("", untyped_json(r), width);
  const std::string name = names.type_name(r.type);
  if (const auto packet = packet_of(r)) return labelled(name, *packet, width);
  if (const auto text = text_of_mpi_frame(r)) return shortened(printable(*text), width);
  return labelled(name.empty() ? "type " + std::to_string(r.type) : name, names.json(r.type, r.body), width);
}

std::string event_text(const Record& r, const std::string& about) { return event_text(r, about, process_text(r.peer)); }

std::string event_text(const Record& r, const std::string& about, const std::string& peer) {
  const std::string colon = about.empty() ? "" : ": " + about;
  switch (r.kind) {
    case Kind::Start:
      return "start";
    case Kind::Request:
      return "request " + about;
    case Kind::Indication:
      return "indication " + about;
    case Kind::Send:
      return "send #" + std::to_string(r.number) + " to " + peer + colon;
    case Kind::Deliver:
      return (r.body.empty() ? "deliver from "
              : r.number     ? "deliver, Byzantine, from "
                             : "deliver, corrupted, from ") +
             peer + colon;
    case Kind::Drop:
      return "drop (" + drop_reason_name(r.number) + (sender_of(r) == r.process ? ") to " : ") from ") + peer + colon;
    case Kind::SetTimer:
      return "set timer for " + time_text(Duration{static_cast<std::int64_t>(r.number)}) + colon;
    case Kind::Fire:
      return "timer" + colon;
    case Kind::Crash:
      return is_kill_record(r) ? "kill" : "crash";
    case Kind::Restart:
      return "restart";
    case Kind::Pause:
      return "pause";
    case Kind::Resume:
      return "resume";
    case Kind::Fault:
      return "fault " + std::to_string(r.number) + colon;
    case Kind::Heal:
      return "fault " + std::to_string(r.number) + " ends";
    case Kind::Store:
      return "store" + colon;
    case Kind::Unreadable:
      return "unreadable" + colon;
    case Kind::Failure:
      return "failure" + colon;
    case Kind::Note:
      return "note" + colon;
    case Kind::Duplicate:
      return "duplicate to " + peer + colon;
    case Kind::Skipped:
      return "skipped request" + colon;
    case Kind::End:
      return "end (" + end_reason_name(r.number) + ')';
  }
  return kind_name(r.kind);
}

TraceText::TraceText(const Trace& trace, const Names& live)
    : trace_(trace),
      live_(live),
      machines_(MachineNames::in_text(trace.header.scenario)) {}

std::string TraceText::type(std::uint32_t type) const {
  if (type == 0) return {};
  const auto found = trace_.types.find(type);
  if (found != trace_.types.end() && !found->second.empty()) return found->second;
  return "type " + std::to_string(type);
}

std::string TraceText::module(std::string_view path) const {
  const auto found = trace_.modules.find(path);
  return found == trace_.modules.end() ? std::string{} : found->second;
}

std::string TraceText::body_json(const Record& r) const {
  if (r.type != 0) {
    // The trace may come from another build, in which the ids differ; the names are the same.
    return live_.type_name(r.type) == type(r.type) ? live_.json(r.type, r.body) : hex_json(r.body);
  }
  return untyped_json(r);
}

const Record& TraceText::content(const Record& record) const {
  const Record* r = &record;
  const auto refers = [](Kind kind) {
    return kind == Kind::Deliver || kind == Kind::Drop || kind == Kind::Duplicate || kind == Kind::Fire;
  };
  while (refers(r->kind) && r->body.empty()) {
    const auto cause = trace_.cause_of(*r);
    if (!cause) break;
    r = &trace_.records[*cause];
  }
  return *r;
}

std::string TraceText::label(const Record& record, std::size_t width) const {
  const Record& r = content(record);
  if (r.type == 0 && r.body.empty()) return {};
  if (const auto packet = packet_of(r)) return labelled(type(r.type), *packet, width);
  if (const auto text = text_of_mpi_frame(r)) return shortened(printable(*text), width);
  return labelled(type(r.type), body_json(r), width);
}

std::string TraceText::event(const Record& r, std::size_t width) const {
  return event_text(r, label(r, width), machines_.of(r.peer));
}

std::string TraceText::line(std::size_t number) const {
  const Record& r = trace_.records[number];
  std::string text = "#" + std::to_string(number) + " " + time_text(r.at) + " ";
  text += machines_.of(r.process) + " " + event(r);
  std::string where;
  if (!r.path.empty()) where = "in " + place_text(module(r.path), r.path);
  if (const auto cause = trace_.cause_of(r))
    where += (where.empty() ? "after #" : ", after #") + std::to_string(*cause);
  return where.empty() ? text : text + " (" + where + ')';
}

}  // namespace faultline
