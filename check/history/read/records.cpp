#include "check/history/read/records.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "check/history/models.hpp"
#include "sim/core/characters.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::history {
namespace {

/// A reader looks at most so far beyond the place where it stops.
constexpr std::size_t look_ahead = 16;

/// Makes a map of the list [process type f value].
edn::Form event_of_list(std::vector<edn::Form> parts, std::size_t offset) {
  constexpr const char* names[] = {"process", "type", "f", "value"};
  edn::Form map{.kind = edn::Kind::Map, .offset = offset};
  map.items.reserve(2 * std::size(names));
  for (std::size_t i = 0; i < std::min(parts.size(), std::size(names)); ++i) {
    map.items.push_back({.kind = edn::Kind::Keyword, .offset = offset, .text = names[i]});
    map.items.push_back(std::move(parts[i]));
  }
  return map;
}

/// The offset behind the comment that begins at `at`; `at` if none does, or if it does not end.
std::size_t behind_json_comment(std::string_view text, std::size_t at) {
  if (text[at] != '/') return at;
  if (text.substr(at, 2) == "//") return std::min(text.find('\n', at), text.size());
  const std::size_t end = text.substr(at, 2) == "/*" ? text.find("*/", at + 2) : text.npos;
  return end == text.npos ? at : end + 2;
}

/// The length of what json_text refuses at the start, or 0. Python writes NaN and Infinity, and etcd has keys with NUL.
std::size_t extension_length(std::string_view text) {
  if (text.starts_with("NaN")) return 3;
  if (text.starts_with("\\u0000")) return 6;
  return text.starts_with("Infinity") ? 8 : 0;
}

struct JsonExtent {
  std::size_t end;                        ///< of the object; of its first line if it has no end
  bool is_cut;                            ///< more text may give another end
  std::vector<std::size_t> extensions{};  ///< offsets
};

JsonExtent extent_of_json(std::string_view text, std::size_t begin) {
  const auto first_line = [&](bool is_cut) {
    const std::size_t end = text.find('\n', begin);
    return JsonExtent{std::min(end, text.size()), is_cut || end == text.npos};
  };
  if (begin == text.size() || text[begin] != '{') return first_line(text.substr(begin).starts_with("/*"));
  std::vector<std::size_t> extensions;
  std::size_t depth = 0;
  bool in_text = false;
  for (std::size_t at = begin; at < text.size(); ++at) {
    const char c = text[at];
    if (in_text) {
      if (c == '\n') return first_line(false);  // no text of JSON goes on in the next line
      if (c == '\\' && extension_length(text.substr(at)) > 0) extensions.push_back(at);
      if (c == '\\') ++at;
      in_text = c != '"';
    } else if (c == '/') {
      const std::size_t end = behind_json_comment(text, at);
      if (end == at && text.substr(at, 2) == "/*") break;
      at = std::max(at, end - 1);
    } else if (c == '"') in_text = true;
    else if (c == '{' || c == '[') ++depth;
    else if ((c == '}' || c == ']') && --depth == 0) return {at + 1, false, std::move(extensions)};
    else if ((c == 'N' || c == 'I') && extension_length(text.substr(at)) > 0) extensions.push_back(at);
  }
  return first_line(true);
}

/// `json` was parsed from the part of `text` that starts at `begin`.
edn::Form form_of_json(json_text::Value json, std::string_view text, std::size_t begin) {
  using json_text::JsonType;
  edn::Form form{.offset = begin + json.begin()};
  if (json.is(JsonType::Boolean)) {
    form.kind = edn::Kind::Boolean;
    form.number = json.truth();
  } else if (json.is(JsonType::String)) {
    form.kind = edn::Kind::Text;
    const std::string_view spelling = text.substr(form.offset, json.text().size());
    form.text = spelling == json.text() ? json.string() : edn::Reader(spelling).next().value().text;
  } else if (json.is(JsonType::Number)) {
    const std::string_view spelling = text.substr(form.offset, json.text().size());
    const auto [end, error] = std::from_chars(spelling.data(), spelling.data() + spelling.size(), form.number);
    form.kind = error == std::errc{} && end == spelling.data() + spelling.size() ? edn::Kind::Number : edn::Kind::Other;
    if (form.kind == edn::Kind::Other) form.text = spelling;
  } else if (!json.is(JsonType::Null)) {
    const bool is_object = json.is(JsonType::Object);
    form.kind = is_object ? edn::Kind::Map : edn::Kind::List;
    form.items.reserve(json.size() * (is_object ? 2 : 1));
    for (json_text::Value item : json.children()) {
      if (is_object) form.items.push_back(form_of_json(item.key(), text, begin));
      form.items.push_back(form_of_json(item, text, begin));
    }
  }
  return form;
}

/// Puts blanks in the place of the colour codes of a console, so that all offsets stay.
std::string without_colours(std::string_view line) {
  std::string plain(line);
  for (std::size_t at = plain.find("\x1b["); at != plain.npos; at = plain.find("\x1b[", at + 1)) {
    const std::size_t end = plain.find_first_not_of("0123456789;", at + 2);
    if (end != plain.npos && (plain[end] == 'm' || plain[end] == 'K'))
      plain.replace(at, end + 1 - at, end + 1 - at, ' ');
  }
  return plain;
}

/// Whether a line that is no event would be one with plain spaces in the place of commas and unusual characters.
bool hides_event(std::string_view line) {
  if ((line.find(":invoke") == line.npos && line.find(":ok") == line.npos) || line.find(":type") != line.npos)
    return false;
  std::string plain(line);
  std::ranges::replace_if(plain, [](unsigned char c) { return c == ',' || c >= 0x80; }, ' ');
  return find_log_event(plain).has_value();
}

/// The date and time in the prefix of a line, such as 2024-01-06 15:07:52,664. Empty if it has none.
std::string_view stamp_of(std::string_view prefix) {
  const std::size_t begin = std::min(prefix.find_first_of("0123456789"), prefix.size());
  const std::string_view stamp = prefix.substr(begin, prefix.find_first_not_of("0123456789-/:., T", begin) - begin);
  return std::ranges::count(stamp, ':') == 2 ? stamp.substr(0, stamp.find_last_of("0123456789") + 1) : "";
}

/// Whether the column behind the value of an ok may be the result. Jepsen writes only an error there.
bool may_be_result(std::string_view column, const edn::Form& value, bool has_prefix) {
  edn::Reader reader(column);
  const std::optional<edn::Form> form = reader.next();
  if (!form) return false;
  const bool is_alone = column.find_first_not_of(" \t", reader.offset()) == column.npos;
  if (form->kind == edn::Kind::Nil || form->kind == edn::Kind::Boolean || number_value(form->text) ||
      form->kind == edn::Kind::Number)
    return is_alone || !has_prefix;
  return is_alone && !has_prefix && (value.kind == edn::Kind::Keyword || form->kind != edn::Kind::Keyword);
}

constexpr std::string_view comment_skipped = "it is inside a comment";

/// Whether the */ at `close` ends its line, or is the first word of it.
bool is_clear_end_of_comment(std::string_view line, std::size_t close) {
  const std::size_t next = line.find_first_not_of(" \t", close + 2);
  return next == line.npos || (next > close + 2 && line.find_first_not_of(" \t") == close);
}

/// Whether a value is the start of a word that has a meaning of its own.
bool is_start_of_word(std::string_view spelling, bool has_failed) {
  const auto begins = [&](std::string_view word) { return word != spelling && word.starts_with(spelling); };
  return begins("nil") || begins("true") || begins("false") || begins("-1") || (has_failed && begins(":timed-out"));
}

}  // namespace

void Findings::complain(TextPlace place, std::string message) {
  complaints.push_back({place.offset, std::move(message), place.line, place.column});
}

void Findings::skip(std::string_view why) {
  if (const auto known = remarks.skipped.find(why); known != remarks.skipped.end()) ++known->second;
  else remarks.skipped.emplace(why, 1);
}

void Findings::note(std::string_view text) {
  if (!std::ranges::contains(remarks.notes, text)) remarks.notes.emplace_back(text);
}

std::size_t behind_json_blanks(std::string_view text, std::size_t at) {
  for (;;) {
    at = std::min(text.find_first_not_of(" \t\r\n,", at), text.size());
    const std::size_t end = at < text.size() ? behind_json_comment(text, at) : at;
    if (end == at) return at;
    at = end;
  }
}

std::optional<Record> RecordReader::next() {
  while (!has_ended_ && !findings_.is_full()) {
    window_.pass(std::exchange(used_, 0));
    const std::size_t complaints = findings_.complaints.size();
    auto record = format_ == Format::Edn ? read_edn() : format_ == Format::Jsonl ? read_json() : read_log_line();
    if (window_.has_overflowed()) {
      findings_.complaints.resize(complaints);  // they are about the cut
      has_ended_ = true;
      return complain(behind_json_blanks(window_.rest(), 0),
                      "found an event or a line of more than 64 MiB, which is the limit; is a closing bracket or "
                      "quote missing?");
    }
    if (record) return record;
  }
  return std::nullopt;
}

std::nullopt_t RecordReader::complain(std::size_t offset, std::string message) {
  findings_.complain(window_.place(offset), std::move(message));
  return std::nullopt;
}

bool RecordReader::has_stray_bytes(std::string_view start) {
  const std::size_t bad = json_text::malformed_utf8(start).value_or(start.npos), nul = start.find('\0');
  if (nul < bad) complain(nul, "found a NUL byte");
  else if (bad != start.npos) complain(bad, "found bytes that are not valid UTF-8; save the file as UTF-8");
  return std::min(nul, bad) != start.npos;
}

/// Events are maps, or lists such as [0 :invoke :write 1]; there may be lists around them.
std::optional<Record> RecordReader::read_edn() {
  const edn::Reader before = edn_;
  std::optional<edn::Form> form;
  do {
    edn_ = before;
    edn_.go_on_with(window_.rest());
    form = edn_.next();
  } while (edn_.offset() + look_ahead > window_.rest().size() && window_.grow());
  used_ = edn_.offset();
  const bool stops_at_nul = window_.rest().substr(used_).starts_with('\0');
  if (has_stray_bytes(window_.rest().substr(0, used_ + stops_at_nul))) form.reset();
  else if (edn_.trouble()) complain(edn_.trouble()->offset, edn_.trouble()->message);
  has_ended_ = !form;
  if (!form) return std::nullopt;
  if (form->kind == edn::Kind::Map) return Record{std::move(*form)};
  if (form->kind == edn::Kind::List && form->items.size() >= 3)
    return Record{event_of_list(std::move(form->items), form->offset)};
  return complain(form->offset,
                  "found no event, expected a map such as {:process 0, :type :invoke, :f :read} or a list such as "
                  "[0 :invoke :read nil]");
}

/// Objects, one after the other or in arrays, on a line each or not.
std::optional<Record> RecordReader::read_json() {
  const std::string_view text = window_.rest();
  const std::size_t begin = behind_json_blanks(text, 0);
  const char first = begin < text.size() ? text[begin] : '\0';
  if (first == (is_in_array_ ? ']' : '[')) {
    const std::size_t inside = behind_json_blanks(text, begin + 1);
    const bool has_object = text.substr(inside).starts_with('{');
    const bool is_cut = inside + look_ahead > text.size() || text[inside] == '/';
    if (!is_in_array_ && is_cut && window_.grow()) return std::nullopt;
    if (is_in_array_ || has_object || window_.place(0).offset == 0) {
      is_in_array_ = !is_in_array_;
      used_ = begin + 1;
      return std::nullopt;
    }
  }
  const JsonExtent extent = extent_of_json(text, begin);
  if (extent.is_cut && window_.grow()) return std::nullopt;
  used_ = extent.end;
  if (begin < text.size()) return read_json_object(begin, extent.extensions);
  has_ended_ = true;
  if (is_in_array_) complain(begin, "found the end of the input, expected the ] of the array");
  return std::nullopt;
}

std::optional<Record> RecordReader::read_json_object(std::size_t begin, const std::vector<std::size_t>& extensions) {
  const std::string_view text = window_.rest();
  std::string json(text.substr(begin, used_ - begin));
  for (const std::size_t at : extensions) {  // digits of the same length keep the places, and `text` keeps the word
    const std::size_t length = extension_length(text.substr(at));
    json.replace(at - begin, length, length, '1');
  }
  const auto parsed = json_text::parse(json);
  if (const auto* troubles = std::get_if<1>(&parsed)) {
    for (const auto& trouble : *troubles) complain(begin + trouble.offset, trouble.message);
    return std::nullopt;
  }
  const json_text::Value root = std::get<0>(parsed).root();
  if (root.is(json_text::JsonType::Object)) return Record{form_of_json(root, text, begin)};
  return complain(begin + root.begin(),
                  R"(found no object, expected an event such as {"process": 0, "type": "invoke", "f": "read"})");
}

/// Skips all that is no event; but a text of nothing else is no log.
std::optional<Record> RecordReader::read_log_line() {
  const std::size_t end = window_.rest().find('\n');
  if (end == std::string_view::npos && window_.grow()) return std::nullopt;
  has_ended_ = window_.rest().empty();
  if (has_ended_ && !has_log_event_ && window_.place(0).offset > 0)
    findings_.complain({},
                       "no line is a Jepsen log event; an event looks like \"INFO  jepsen.util - 0 :invoke :write 1\"");
  std::string line = without_colours(window_.rest().substr(0, end));
  used_ = line.size() + 1;
  const bool is_blank = line.find_first_not_of(" \t") == line.npos;
  const std::size_t close = comments_.is_open() ? line.find("*/") : 0;
  const bool is_hidden = find_log_event(std::string_view(line).substr(0, close)).has_value();
  if (is_hidden) findings_.skip(comment_skipped);
  if (comments_.is_open() && close != line.npos && findings_.remarks.skipped.contains(comment_skipped) &&
      (is_hidden || !is_clear_end_of_comment(line, close)))
    complain(close, "found */ inside a line, which may end a comment with events that begins in line " +
                        std::to_string(comment_place_.line) + "; put it on its own line, or remove the /*");
  remove_comments(line);
  const std::optional<LogEvent> event = find_log_event(line);
  if (!event) {
    if (hides_event(line))
      return complain(0, "found an event whose parts are not separated by spaces or tabs" + lookalike_hint(line));
    if (has_log_event_ && !is_logger_ && line.starts_with("{:") && line.find(":type :") != line.npos)
      return complain(0, "found an EDN event among the lines of a history.txt; use one format for all events");
    findings_.remarks.skipped_lines += !is_blank && !is_hidden;
    return std::nullopt;
  }
  if (!std::exchange(has_log_event_, true)) is_logger_ = event->has_prefix;
  follow_stamp(std::string_view(line).substr(0, event->begin));
  if (event->has_prefix || !is_logger_) return read_log_event(line, *event);
  findings_.skip("it lacks the prefix of this log, as the events that Jepsen's analysis repeats do");
  return std::nullopt;
}

void RecordReader::remove_comments(std::string& line) {
  comments_.blank_out(line);
  if (const auto start = comments_.opened_at()) comment_place_ = window_.place(*start);
  if (has_ended_ && comments_.is_open()) findings_.complain(comment_place_, "found /* without its */");
  if (comments_.has_stray_end())
    complain(line.rfind("*/"), "found */ of a comment that begins inside another line; begin a line with its /*");
}

/// The stamps of a log are too coarse to sort by, and threads print them a moment late.
void RecordReader::follow_stamp(std::string_view prefix) {
  const std::string_view stamp = stamp_of(prefix);
  if (stamp.empty() || does_stamp_go_back_) return;
  does_stamp_go_back_ = stamp < stamp_;
  stamp_ = stamp;
  if (does_stamp_go_back_)
    findings_.note("the timestamp goes back in line " + std::to_string(window_.place(0).line) +
                   ", but the lines of a log define the order; if several logs were joined, sort their lines first");
}

std::optional<Record> RecordReader::read_log_event(std::string_view line, const LogEvent& event) {
  // The value of the nemesis may be anything that Java prints.
  const bool is_nemesis = line.substr(event.begin, event.end - event.begin) == ":nemesis";
  edn::Reader reader(line, event.begin);
  std::vector<edn::Form> parts;
  while (parts.size() < (is_nemesis ? 1U : 4U)) {
    auto form = reader.next();
    if (!form) break;
    parts.push_back(std::move(*form));
  }
  if (is_nemesis) return Record{event_of_list(std::move(parts), event.begin)};
  // The error behind the value may be in any encoding. But NUL shows that a crash has cut the line.
  if (has_stray_bytes(line.find('\0') == line.npos ? line.substr(0, reader.offset()) : line)) return std::nullopt;
  if (reader.trouble()) return complain(reader.trouble()->offset, reader.trouble()->message);
  if (parts.size() < 3) return complain(event.begin, "found an event without f, its function");
  const Function* f = parts.size() == 3 && parts[1].text == "ok" ? find_function(parts[2].text) : nullptr;
  if (f && f->returns == Returns::Value && line.size() == window_.rest().size())
    return complain(line.size(), "found the end of the file before the value; is the last line truncated?");
  if (parts.size() == 4 && reader.offset() == window_.rest().size()) {
    const std::string_view spelling = line.substr(parts[3].offset);
    if (is_start_of_word(spelling, parts[1].text == "fail"))
      return complain(parts[3].offset, "found the end of the file inside the value; is the last line truncated?");
    cut_value_ = {window_.place(parts[3].offset), std::string(spelling)};
  }
  const std::size_t error = line.find_first_not_of(" \t", reader.offset());
  const std::string_view column = line.substr(std::min(error, line.size()));
  const bool is_comment =
      column.starts_with(';') || column.starts_with("//") || (column.starts_with('#') && !column.starts_with("#{"));
  const bool has_error = !column.empty() && !is_comment;
  const bool has_tab = line.find('\t', reader.offset()) < error;
  if (has_error && (parts[1].text == "invoke" || (parts[1].text == "ok" && !has_tab)))
    return complain(error, "found extra text after the value; a value is one EDN form, such as 1.5, \"a b\" or [:x 1]");
  if (has_error && parts[1].text == "ok" && may_be_result(column, parts.back(), event.has_prefix)) {
    const Function* answered = find_function(parts[2].text);
    if (!answered || answered->returns != Returns::Nothing)
      return complain(error,
                      "found a fifth column after an ok, which may be the result, a key or a time; remove the column, "
                      "and write a key with its value as [:x 1]");
  }
  return Record{event_of_list(std::move(parts), event.begin),
                event.has_prefix && !has_error ? usual_fail(Format::EtcdLog) : Fail::Absent};
}

}  // namespace faultline::history
