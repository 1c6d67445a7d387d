#include "check/history/error_words.hpp"

#include <algorithm>

#include "sim/core/hash.hpp"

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

/// In lower case. Each other sign than a letter or a digit ends a word.
std::vector<std::string> words_in_error(std::string_view text) {
  std::vector<std::string> words(1);
  for (const char& c : text) {
    const std::string letter = bare_letters({&c, 1});
    if (letter.empty()) words.emplace_back();
    words.back() += letter;
  }
  std::erase(words, "");
  return words;
}

bool says_no_error(std::string_view text) {
  constexpr std::string_view words[] = {"ok",         "okay",      "200ok", "http200", "http200ok", "0x0",
                                        "statusok",   "errok",     "nil",   "null",    "none",      "errnone",
                                        "0",          "success",   "false", "noerr",   "noerror",   "noerrors",
                                        "successful", "succeeded", "done",  "na",      "undefined"};
  return text.empty() || text == "-" || std::ranges::find(words, bare_letters(text)) != std::end(words);
}

/// The word for which a text may be the message of an error, such as "refused". Empty if it has none.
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

/// Whether it is, or contains, what a protocol answers to a success: 201, "204 No Content", "code = OK", "errno 0".
bool may_tell_of_success(const edn::Form& form) {
  for (std::size_t i = 0; form.kind == edn::Kind::Map && i + 1 < form.items.size(); i += 2)
    if (form.items[i + 1].kind == edn::Kind::Boolean && form.items[i + 1].number != 0 &&
        says_no_error(form.items[i].text))
      return true;
  if (const auto number = whole_number(form)) return *number / 100 == 2;
  if (says_no_error(form.text)) return false;
  const std::vector<std::string> words = words_in_error(form.text);
  const auto has = [&](std::initializer_list<std::string_view> some) {
    return std::ranges::find_first_of(words, some) != words.end();
  };
  const std::string_view error_word = error_word_in(form);
  // "error" says little, because gRPC writes "rpc error: code = OK".
  if (words.empty() || has({"not"}) || (!error_word.empty() && !error_word.starts_with("err"))) return false;
  const auto is_status = [](const std::string& word) {
    return word.size() == 3 && word[0] == '2' && word.find_first_not_of("0123456789") == word.npos;
  };
  if (is_status(words[0]) || (has({"http", "status", "code", "statuscode"}) && std::ranges::any_of(words, is_status)))
    return true;
  if (words.size() <= 2 && (words.back().find_first_not_of('0') == std::string::npos || words.back() == "nil"))
    return true;
  return has({"ok", "zok", "success", "succeeded", "successful", "successfully"}) ||
         (words.size() == 1 && has({"stored", "created", "written", "committed", "deleted", "accepted", "applied"}));
}

}  // namespace

bool is_error_value(const edn::Form& error) {
  if (error.kind == edn::Kind::Boolean) return error.number != 0;
  if (may_tell_of_success(error))
    throw UnfitRecord(error, "found the error " + shown(error) +
                                 ", which may be the status of a success; write null for no error, "
                                 "and a text for an error");
  if (const auto number = whole_number(error)) return *number != 0;
  if (error.kind != edn::Kind::Map)
    return std::ranges::any_of(error.items, is_error_value) || !says_no_error(error.text);
  bool has_error = error.items.empty();  // Go's encoding/json writes most errors as {}
  for (std::size_t i = 1; i < error.items.size(); i += 2) has_error = has_error || is_error_value(error.items[i]);
  for (std::size_t i = 0; has_error && i < error.items.size(); i += 2) {
    const edn::Form& code = error.items[i + 1];
    const bool is_code = is_spelling_of("code", error.items[i].text) || is_spelling_of("status", error.items[i].text);
    if (is_code && code.kind != edn::Kind::Nil && !is_error_value(code))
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

void ErrorOutputs::add_written(const edn::Form& form) {
  for (const edn::Form& item : form.items) add_written(item);
  if (form.text.empty()) return;
  written_.insert(hash_of(form.text));
  written_.insert(hash_of(error_word_in(form)));
}

void ErrorOutputs::add_output(const TimedOperation& operation, const Model& model, const TextWindow& window) {
  if (!operation.result || !operation.has_bare_text || says_no_error(operation.result->text)) return;
  // A write may return the value before it. That of an append is a text that no single operation has written.
  const bool is_write = model.find(operation.function)->returns == Returns::Nothing && operation.function != "append";
  const std::string_view sign = is_write ? std::string_view(operation.result->text) : error_word_in(*operation.result);
  const std::uint64_t hash = hash_of(sign);
  if (sign.empty() || written_.contains(hash) || outputs_.contains(hash)) return;
  const TextPlace place = window.place(operation.result->offset);
  const std::string message = "found the Output " + shown(*operation.result) +
                              R"(, which may be a value or an error; write {"Value": ...} or {"Error": ...})";
  outputs_[hash] = {place.offset, message, place.line, place.column};
}

void ErrorOutputs::complain(Findings& findings) const {
  std::vector<Complaint> all;
  for (const auto& [hash, complaint] : outputs_)
    if (!written_.contains(hash)) all.push_back(complaint);
  std::ranges::sort(all, {}, &Complaint::offset);
  for (std::size_t i = 0; i < all.size() && !findings.is_full(); ++i) findings.complaints.push_back(all[i]);
}

}  // namespace faultline::history
