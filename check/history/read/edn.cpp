#include "check/history/read/edn.hpp"

#include <algorithm>
#include <charconv>

#include "sim/core/characters.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::edn {
namespace {

constexpr int max_depth = 64;
constexpr std::size_t max_parts = 1'100'000;  // the last read of a set has an element for each operation

bool blank(char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r' || c == '\f' || c == ','; }
bool ends_word(char c) {
  const bool is_bracket = c == '(' || c == ')' || c == '[' || c == ']' || c == '{' || c == '}';
  return blank(c) || static_cast<unsigned char>(c) < 0x20 || c == 0x7f || is_bracket || c == '"' || c == ';';
}

/// Makes {:a/b 1} of the map in #:a{:b 1}.
void qualify_keys(Form& map, std::string_view space) {
  for (std::size_t i = 0; i < map.items.size(); i += 2) {
    Form& key = map.items[i];
    if (key.kind != Kind::Keyword) continue;
    if (key.text.starts_with("_/")) key.text.erase(0, 2);
    else if (key.text.find('/') == std::string::npos) key.text.insert(0, std::string(space) + "/");
  }
}

}  // namespace

const Form* Form::find(std::string_view keyword) const {
  for (std::size_t i = 0; i + 1 < items.size(); i += 2)
    if (items[i].kind == Kind::Keyword && items[i].text == keyword) return &items[i + 1];
  return nullptr;
}

bool Reader::fail(std::size_t offset, std::string message) {
  if (!trouble_) trouble_ = {offset, std::move(message)};
  return false;
}

void Reader::skip_blanks(int depth) {
  for (; !done() && !trouble_; ++at_) {
    if (text_[at_] == ';')
      while (!done() && text_[at_] != '\n') ++at_;
    while (text_.substr(at_, 2) == "#_") {
      Form ignored;
      at_ += 2;
      if (!read(ignored, depth + 1)) return;
    }
    if (done() || !(blank(text_[at_]) || text_[at_] == ';')) return;
    if (text_[at_] == ';') --at_;  // a comment right behind what was ignored
  }
}

bool Reader::enter_wrapper() {
  if (!unwrap_ || wrapped_until_ || (text_[at_] != '[' && text_[at_] != '(')) return false;
  const std::size_t begin = at_++;
  skip_blanks(0);
  if (trouble_) return false;
  if (!done() && std::string_view("{[(#])").find(text_[at_]) == std::string_view::npos) {
    at_ = begin;
    return false;
  }
  wrapped_until_ = text_[begin] == '[' ? ']' : ')';
  return true;
}

std::optional<Form> Reader::next() {
  for (skip_blanks(0); !trouble_ && !done(); skip_blanks(0)) {
    if (wrapped_until_ && text_[at_] == wrapped_until_) ++at_, wrapped_until_ = 0;
    else if (!enter_wrapper()) break;
  }
  if (wrapped_until_ && done()) fail(at_, std::string("found the end of the input, expected ") + wrapped_until_);
  if (trouble_ || done()) return std::nullopt;
  parts_ = 0, begin_ = at_;
  Form form;
  if (!read(form, 0)) return std::nullopt;
  return form;
}

bool Reader::read(Form& form, int depth) {
  if (depth > max_depth) return fail(at_, "found more than 64 nested forms");
  skip_blanks(depth);
  if (trouble_) return false;
  form.offset = at_;
  if (done()) return fail(at_, "found the end of the input, expected a form");
  if (++parts_ > max_parts)
    return fail(begin_, "found a form of more than 1,100,000 parts; is its closing bracket missing?");
  switch (const char c = text_[at_]; c) {
    case '(':
    case '[':
      return form.kind = Kind::List, ++at_, read_items(form, c == '(' ? ')' : ']', depth);
    case '{':
      form.kind = Kind::Map, ++at_;
      if (depth == 0) form.items.reserve(16);  // enough for most events
      if (!read_items(form, '}', depth)) return false;
      return form.items.size() % 2 == 0 || fail(form.offset, "found a map with a key that has no value");
    case '"':
      return read_text(form);
    case '#':
      return read_hash(form, depth);
    case '^': {
      Form metadata;
      ++at_;
      return read(metadata, depth + 1) && read(form, depth + 1);
    }
    case ')':
    case ']':
    case '}':
      return fail(at_, std::string("found ") + c + ", which closes nothing");
    default:
      break;
  }
  if (static_cast<unsigned char>(text_[at_]) < 0x20 || text_[at_] == 0x7f)
    return fail(at_, "found a control character, code " + std::to_string(static_cast<int>(text_[at_])));
  return read_atom(form);
}

bool Reader::read_items(Form& form, char closing, int depth) {
  constexpr std::string_view closings = ")]}";
  const auto fail_unclosed = [&] {
    const char opening = closing == ')' ? '(' : closing == ']' ? '[' : '{';
    return fail(form.offset, std::string("found ") + opening + " without its " + closing);
  };
  for (skip_blanks(depth); !done() && !trouble_ && text_[at_] != closing; skip_blanks(depth))
    if (closings.find(text_[at_]) != closings.npos) return fail_unclosed();
    else if (!read(form.items.emplace_back(), depth + 1)) return false;
  if (trouble_) return false;
  if (done()) return fail_unclosed();
  ++at_;
  return true;
}

bool Reader::read_hash(Form& form, int depth) {
  const char kind = at_ + 1 < text_.size() ? text_[at_ + 1] : '\0';
  if (kind == '{') return form.kind = Kind::Set, at_ += 2, read_items(form, '}', depth);
  if (kind == '"') return read_enclosed(form, '"');  // a regular expression
  if (kind == '<') return read_enclosed(form, '>');  // a Java object, as Clojure printed it before 1.7
  Form tag;
  tag.offset = at_;
  read_word(tag);
  if (kind == '\'' || tag.text == "##NaN" || tag.text == "##Inf" || tag.text == "##-Inf") {
    form = std::move(tag);
    return true;
  }
  const bool is_letter = (kind >= 'a' && kind <= 'z') || (kind >= 'A' && kind <= 'Z');
  if (!is_letter && kind != ':' && kind != '=')
    return fail(tag.offset, "found " + json_text::shorten(tag.text, 40) +
                                ", expected a set #{1 2}, a tag such as #inst, ##NaN, ##Inf or ##-Inf");
  if (!read(form, depth + 1)) return false;
  // The members of an event count under any namespace.
  if (kind == ':' && form.kind == Kind::Map && (depth > 0 || !unwrap_))
    qualify_keys(form, std::string_view(tag.text).substr(2));
  return true;
}

bool Reader::read_enclosed(Form& form, char closing) {
  const std::size_t begin = at_;
  std::size_t open = 1;
  for (at_ += 2; !done() && open > 0; ++at_) {
    if (closing == '"' && text_[at_] == '\\') ++at_;
    else if (closing == '>' && text_.substr(at_, 2) == "#<") ++open;
    else if (text_[at_] == closing) --open;
  }
  at_ = std::min(at_, text_.size());
  if (open > 0) return fail(begin, "found " + std::string(text_.substr(begin, 2)) + " without its " + closing);
  form.kind = Kind::Other;
  form.text = text_.substr(begin, at_ - begin);
  return true;
}

bool Reader::read_text(Form& form) {
  form.kind = Kind::Text;
  const std::size_t begin = at_++;
  for (;;) {
    const std::size_t plain = at_;
    while (!done() && text_[at_] != '"' && text_[at_] != '\\') ++at_;
    form.text += text_.substr(plain, at_ - plain);
    if (done()) return fail(begin, "found an unterminated string");
    if (text_[at_] == '"') break;
    if (!read_escape(form.text)) return false;
  }
  ++at_;
  return true;
}

bool Reader::read_escape(std::string& text) {
  const std::string_view rest = text_.substr(at_);
  if (const auto plain = rest.size() > 1 ? std::string_view("tnrbf\"\\/").find(rest[1]) : rest.npos;
      plain != rest.npos) {
    text += "\t\n\r\b\f\"\\/"[plain];
    at_ += 2;
    return true;
  }
  const auto character = escaped_character(rest);
  if (!character)
    return fail(at_,
                "found a \\ that starts no valid escape, expected \\t \\n \\r \\b \\f \\\" \\\\ \\/ or \\u "
                "with four digits");
  append_character(text, character->code);  // Java lets a surrogate stand alone, so that is no mistake
  at_ += character->size;
  return true;
}

bool Reader::read_atom(Form& form) {
  const std::size_t begin = at_;
  read_word(form);
  const std::string_view word = text_.substr(begin, at_ - begin);
  if (word[0] == '\\') {
    if (const auto character = word.size() == 6 ? escaped_character(word) : std::nullopt) {
      form.text.resize(1);
      append_character(form.text, character->code);
    }
    return true;
  }
  if (std::ranges::all_of(word, [](unsigned char c) { return c < 0x80; })) return true;
  const auto odd = find_lookalike(word);
  return !odd || fail(begin + odd->offset, "found " + odd->name + "; " + odd->remedy);
}

void Reader::read_word(Form& form) {
  const std::size_t begin = at_;
  if (text_[at_] == '\\') at_ = std::min(at_ + 2, text_.size());  // a character, of whatever kind
  while (!done() && !ends_word(text_[at_])) ++at_;
  const std::string_view word = text_.substr(begin, at_ - begin);
  if (word == "nil") return;
  if (word == "true" || word == "false") return form.kind = Kind::Boolean, void(form.number = word == "true");
  if (word.size() > 1 && word[0] == ':') return form.kind = Kind::Keyword, void(form.text = word.substr(1));
  std::string_view digits = word.substr(word.size() > 1 && word[0] == '+' && word[1] != '-' ? 1 : 0);
  if (digits.ends_with('N')) digits.remove_suffix(1);
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), form.number);
  const bool whole = error == std::errc{} && end == digits.data() + digits.size();
  form.kind = whole ? Kind::Number : Kind::Other;
  if (!whole) form.text = word;
}

}  // namespace faultline::edn
