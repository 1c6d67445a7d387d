#include "check/history/error_words.hpp"

#include <algorithm>

#include "check/history/timed_operations.hpp"

namespace faultline::history {
namespace {

/// Keeps only the letters and digits, so that "No error." is "noerror".
std::string bare_letters(std::string_view text) {
  std::string bare;
  for (const char c : text) {
    if (c >= 'A' && c <= 'Z') bare += static_cast<char>(c - 'A' + 'a');
    else if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || (c & 0x80) != 0) bare += c;
  }
  return bare;
}

bool says_no_error(std::string_view text) {
  constexpr std::string_view words[] = {
      "ok",      "okay",  "200ok", "statusok", "errok",    "nil",        "null",      "none", "errnone", "0",
      "success", "false", "noerr", "noerror",  "noerrors", "successful", "succeeded", "done", "na",      "undefined"};
  return text.empty() || text == "-" || std::ranges::find(words, bare_letters(text)) != std::end(words);
}

}  // namespace

bool is_error_value(const edn::Form& error) {
  if (error.kind == edn::Kind::Boolean) return error.number != 0;
  if (const auto number = whole_number(error)) return *number != 0;
  if (error.kind != edn::Kind::Map) return !error.items.empty() || !says_no_error(error.text);
  bool has_error = error.items.empty();  // Go's encoding/json writes most errors as {}
  for (std::size_t i = 1; i < error.items.size(); i += 2) has_error = has_error || is_error_value(error.items[i]);
  for (std::size_t i = 0; has_error && i < error.items.size(); i += 2) {
    const edn::Form& code = error.items[i + 1];
    if (is_spelling_of("code", error.items[i].text) && code.kind != edn::Kind::Nil && !is_error_value(code))
      throw UnfitRecord(code, "found the code " + shown(code) +
                                  ", which means no error, beside members that tell of one; write null for no error, "
                                  "and a text for an error");
  }
  return has_error;
}

bool is_unset_value(const edn::Form& form) {
  if (form.kind != edn::Kind::Map) return form.number == 0 && form.text.empty() && form.items.empty();
  for (std::size_t i = 1; i < form.items.size(); i += 2)
    if (!is_unset_value(form.items[i])) return false;
  return true;
}

bool is_timeout_text(const edn::Form& form) {
  const std::string bare = bare_letters(form.text);
  return bare == "timeout" || bare == "timedout";
}

std::string_view error_word_in(const edn::Form& form) {
  constexpr std::string_view parts[] = {"timeout", "timedout", "deadline",    "error",         "exception",
                                        "fail",    "unknown",  "unavailable", "unreachable",   "refused",
                                        "cancel",  "abort",    "connection",  "indeterminate", "notfound",
                                        "nokey",   "leader",   "noresponse",  "noreply"};
  if (form.text.empty() || says_no_error(form.text)) return {};
  const std::string bare = bare_letters(form.text);
  for (const std::string_view part : parts)
    if (bare.find(part) != bare.npos) return part;
  if (bare.starts_with("err")) return "err";
  return bare == "eof" ? "eof" : "";
}

}  // namespace faultline::history
