#include "check/history/events.hpp"

#include <algorithm>
#include <charconv>
#include <variant>

#include "check/history/edn.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::history {
namespace {

constexpr std::size_t max_complaints = 20;
constexpr std::string_view members[] = {"process", "type", "f", "key", "value", "time"};
constexpr std::string_view values_allowed =
    "allowed are nil, true, false, whole numbers from -2^63 to 2^63-1, texts, "
    "and lists of those";

std::variant<Value, Complaint> value_of(const edn::Form& form) {
  using edn::Kind;
  switch (form.kind) {
    case Kind::Nil:
      return Value();
    case Kind::Boolean:
      return Value(form.number != 0);
    case Kind::Number:
      return Value(form.number);
    case Kind::Text:
    case Kind::Keyword:
      return Value(form.text);
    case Kind::List:
    case Kind::Set:
      break;
    case Kind::Map:
      return Complaint{form.offset, "found a map; " + std::string(values_allowed)};
    case Kind::Other:
      return Complaint{form.offset, "found " + json_text::shorten(form.text, 40) + "; " + std::string(values_allowed)};
  }
  Value::List list;
  list.reserve(form.items.size());
  for (const edn::Form& item : form.items) {
    auto value = value_of(item);
    if (auto* wrong = std::get_if<Complaint>(&value)) return std::move(*wrong);
    list.push_back(std::get<Value>(std::move(value)));
  }
  if (form.kind == Kind::Set) std::sort(list.begin(), list.end());
  return Value(std::move(list));
}

std::variant<Value, Complaint> value_of(json_text::Value json) {
  using json_text::JsonType;
  switch (json.type()) {
    case JsonType::Null:
      return Value();
    case JsonType::Boolean:
      return Value(json.truth());
    case JsonType::String:
      return Value(json.string());
    case JsonType::Number: {
      std::int64_t number = 0;
      const auto text = json.text();
      const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
      if (error == std::errc{} && end == text.data() + text.size()) return Value(number);
      return Complaint{json.begin(), "found " + json_text::shorten(text, 40) + "; " + std::string(values_allowed)};
    }
    case JsonType::Object:
      return Complaint{json.begin(), "found an object; " + std::string(values_allowed)};
    case JsonType::Array:
      break;
  }
  Value::List list;
  for (json_text::Value item : json.children()) {
    auto value = value_of(item);
    if (auto* wrong = std::get_if<Complaint>(&value)) return std::move(*wrong);
    list.push_back(std::get<Value>(std::move(value)));
  }
  return Value(std::move(list));
}

/// Makes one event of its members, which may come in any order.
class Maker {
 public:
  Maker(Events& events, std::size_t offset) : events_(events) { event_.offset = offset; }

  /// `offset` is that of the text in which `form` counts its own from 0.
  template <class Form> void set(std::string_view name, std::size_t offset, std::size_t at, const Form& form) {
    auto read = value_of(form);
    if (auto* wrong = std::get_if<Complaint>(&read)) {
      wrong->offset += offset;
      if (name == "value" || name == "key") event_.unreadable = std::move(*wrong);
      else complain(wrong->offset, std::move(wrong->message));
      return;
    }
    Value& value = std::get<Value>(read);
    if (name == "process") return process(offset + at, value);
    if (name == "time") return time(offset + at, value);
    if (name == "key") return void(event_.key = std::move(value));
    if (name == "value") return void(event_.value = std::move(value));
    const auto* word = value.template as<std::string>();
    if (!word && !value.nil())
      return complain(offset + at, std::string(name) + " is a word, found " + json_text::shorten(to_text(value), 40));
    if (word) (name == "type" ? event_.type : event_.function) = *word;
  }
  void finish() {
    if (!other_.empty()) return void(events_.others += other_ != "nemesis");
    if (complaint_) return events_.complaints.push_back(std::move(*complaint_));
    if (event_.type.empty())
      return events_.complaints.push_back({event_.offset, "found an event without type (invoke, ok, fail or info)"});
    events_.clients.push_back(std::move(event_));
  }

 private:
  void complain(std::size_t offset, std::string message) {
    if (!complaint_) complaint_ = {offset, std::move(message)};
  }
  void process(std::size_t offset, const Value& value) {
    const auto* number = value.as<std::int64_t>();
    if (const auto* name = value.as<std::string>()) other_ = *name;
    if (number && *number >= 0) event_.client = static_cast<std::uint64_t>(*number);
    else if (other_.empty() && !value.nil())
      complain(offset, "process is a whole number from 0, found " + json_text::shorten(to_text(value), 40));
  }
  void time(std::size_t offset, const Value& value) {
    const auto* number = value.as<std::int64_t>();
    if (number && *number >= 0) event_.at = Time(Duration(*number));
    else if (!value.nil() && !(number && *number == -1))  // -1 of a history without times
      complain(offset, "time is a whole number of nanoseconds from 0, found " + json_text::shorten(to_text(value), 40));
  }

  Events& events_;
  Event event_;
  std::optional<Complaint> complaint_;
  std::string other_;  // the name of a process that is no client
};

class Text {
 public:
  Text(std::string_view text, Events& events) : text_(text), events_(events) {}

  void read(Format format) {
    if (format == Format::EtcdLog) return read_log();
    if (format == Format::Jsonl) return read_json();
    read_edn();
  }

 private:
  void complain(std::size_t offset, std::string message) { events_.complaints.push_back({offset, std::move(message)}); }
  bool is_full() const { return events_.complaints.size() >= max_complaints; }

  /// Complains of bytes that no text has. True if there were any.
  bool has_bad_bytes(std::string_view part, std::size_t begin) {
    const auto bad = json_text::malformed_utf8(part);
    const auto nul = part.find('\0');
    if (nul != part.npos && (!bad || nul < *bad)) complain(begin + nul, "found a NUL byte");
    else if (bad) complain(begin + *bad, "found bytes that are no UTF-8");
    else return false;
    return true;
  }

  /// Skips all that is no event; but a text of nothing else is no log.
  void read_log() {
    const std::size_t before = events_.clients.size();
    bool any = false;
    for (std::size_t begin = 0; begin < text_.size() && !is_full();) {
      const std::size_t end = std::min(text_.find('\n', begin), text_.size());
      any = read_log_line(begin, text_.substr(begin, end - begin)) || any;
      begin = end + 1;
    }
    if (!text_.empty() && !any && events_.clients.size() == before)
      complain(0, "no line is an event of such a log; one looks like \"INFO  jepsen.util - 0 :invoke :write 1\"");
  }
  bool read_log_line(std::size_t begin, std::string_view line) {
    const std::size_t after = behind_log_marker(line);
    if (after == line.npos) return false;
    edn::Reader reader(line, after);
    const auto process = reader.next();
    if (!process || process->kind != edn::Kind::Number) return false;
    if (has_bad_bytes(line, begin)) return true;
    Maker maker(events_, begin + process->offset);
    maker.set("process", begin, process->offset, *process);
    std::size_t parts = 1;
    for (std::string_view name : {"type", "f", "value"}) {
      const auto form = reader.next();
      if (reader.trouble()) {
        complain(begin + reader.trouble()->offset, reader.trouble()->message);
        return true;
      }
      if (form) maker.set(name, begin, form->offset, *form), ++parts;
    }
    if (parts < 3) {
      complain(begin + process->offset, "found an event without f, its function");
      return true;
    }
    maker.finish();
    return true;
  }

  /// Events are maps, or lists such as [0 :invoke :write 1]; there may be a list around them all.
  void read_edn() {
    if (has_bad_bytes(text_, 0)) return;
    edn::Reader reader(text_, 0, true);
    for (auto form = reader.next(); form && !is_full(); form = reader.next()) {
      Maker maker(events_, form->offset);
      if (form->kind == edn::Kind::Map) {
        for (std::string_view name : members)
          if (const edn::Form* member = form->find(name)) maker.set(name, 0, member->offset, *member);
      } else if (form->kind == edn::Kind::List && form->items.size() >= 3) {
        for (std::size_t i = 0; i < std::min<std::size_t>(form->items.size(), 4); ++i)
          maker.set(i < 3 ? members[i] : "value", 0, form->items[i].offset, form->items[i]);
      } else {
        complain(form->offset,
                 "found no event; allowed are maps such as {:process 0, :type :invoke, :f :read} and "
                 "lists such as [0 :invoke :read nil]");
        continue;
      }
      maker.finish();
    }
    if (reader.trouble()) complain(reader.trouble()->offset, reader.trouble()->message);
  }

  /// Objects, one after the other or in one array, on a line each or not.
  void read_json() {
    constexpr std::string_view blanks = " \t\r\n,";
    std::size_t at = std::min(text_.find_first_not_of(blanks), text_.size());
    const std::size_t array = at < text_.size() && text_[at] == '[' ? at++ : text_.npos;
    bool is_open = array != text_.npos;
    for (at = text_.find_first_not_of(blanks, at); at < text_.size() && !is_full();
         at = text_.find_first_not_of(blanks, at)) {
      if (is_open && text_[at] == ']') {
        is_open = false, ++at;
        continue;
      }
      const std::size_t end = end_of_object(at);
      read_json_object(at, text_.substr(at, end - at));
      at = end;
    }
    if (is_open && !is_full()) complain(text_.size(), "found the end, allowed is the ] of the array");
  }
  /// Where the object ends that begins at `begin`; the end of the line if none does.
  std::size_t end_of_object(std::size_t begin) const {
    const std::size_t line = std::min(text_.find('\n', begin), text_.size());
    std::size_t depth = 0;
    bool in_text = false;
    if (text_[begin] != '{') return line;
    for (std::size_t at = begin; at < text_.size(); ++at) {
      const char c = text_[at];
      if (in_text) {
        if (c == '\n') return line;  // no text of JSON goes on in the next line
        if (c == '\\') ++at;
        in_text = c != '"';
      } else if (c == '"') in_text = true;
      else if (c == '{' || c == '[') ++depth;
      else if ((c == '}' || c == ']') && --depth == 0) return at + 1;
    }
    return line;
  }
  void read_json_object(std::size_t begin, std::string_view part) {
    const auto parsed = json_text::parse(part);
    if (const auto* troubles = std::get_if<1>(&parsed)) {
      for (const auto& t : *troubles) complain(begin + t.offset, t.message);
      return;
    }
    const json_text::Value root = std::get<0>(parsed).root();
    if (!root.is(json_text::JsonType::Object))
      return complain(begin + root.begin(),
                      "found no object; allowed are events such as "
                      R"({"process": 0, "type": "invoke", "f": "read"})");
    Maker maker(events_, begin + root.begin());
    for (std::string_view name : members)
      if (const auto member = root.find(name)) maker.set(name, begin, member->begin(), *member);
    maker.finish();
  }

  std::string_view text_;
  Events& events_;
};

}  // namespace

std::size_t behind_log_marker(std::string_view text) {
  for (std::string_view marker : {"jepsen.util - ", "jepsen.util: "})
    if (const auto at = text.find(marker); at != text.npos) return at + marker.size();
  return text.npos;
}

Events read_events(std::string_view text, Format format) {
  Events events;
  Text(text, events).read(format);
  return events;
}

std::optional<Value> value_from(std::string_view text) {
  edn::Reader reader(text);
  const auto form = reader.next();
  if (!form || reader.next() || reader.trouble()) return std::nullopt;
  auto value = value_of(*form);
  if (value.index() != 0) return std::nullopt;
  return std::get<Value>(std::move(value));
}

}  // namespace faultline::history
