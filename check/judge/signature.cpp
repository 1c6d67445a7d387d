#include "check/judge/signature.hpp"

#include <algorithm>
#include <ranges>
#include <sstream>

#include "check/judge/module_place.hpp"

namespace faultline {
namespace {

std::string path_with_module(std::string_view module, std::string_view check) {
  return (module.empty() ? "" : place_without_keys(module) + ".") + std::string(check);
}

/// Returns the text after `begin`, up to `end` or else to its own end. Empty without `begin`.
std::string_view text_between(std::string_view text, std::string_view begin, std::string_view end) {
  const std::size_t at = text.find(begin);
  if (at == std::string_view::npos) return {};
  text.remove_prefix(at + begin.size());
  return text.substr(0, text.find(end));
}

/// The first quote of a LastWords::clause(). The second depends on what the program had time to write.
std::string_view first_quote_in(std::string_view text) {
  return text_between(text.substr(0, text.rfind('"')), "after it wrote \"", "\" and later \"");
}

/// The line from a type such as "KeyError" on. Empty if it names no type, or only one that every error has.
std::string_view from_exception_type(std::string_view line) {
  for (const auto part : line | std::views::split(' ')) {
    std::string_view word(part);
    if (word.ends_with(':')) word.remove_suffix(1);
    if (word != "Error" && word != "Exception" && (word.ends_with("Error") || word.ends_with("Exception")))
      return {word.begin(), line.end()};
  }
  return {};
}

}  // namespace

std::string path_of_property(const Finding& f) { return path_with_module(f.module, f.check); }

std::string make_signature(std::string_view module, std::string_view check, std::string_view code,
                           std::string_view cause) {
  cause = cause.substr(0, cause.find('\n'));
  cause = cause.substr(0, cause.find_last_not_of(' ') + 1);
  return path_with_module(module, check) + ": " + std::string(code) + (cause.empty() ? "" : ", ") + std::string(cause);
}

std::vector<std::string> signatures_of(const Finding& f) {
  if (!f.mark.empty()) return {make_signature(f.module, f.check, f.mark, "")};
  if (!f.violation) return {make_signature(f.module, f.check, f.cause, cause_of_end(f.text))};
  std::vector<std::string> all{make_signature(f.module, f.check, f.violation->code, f.violation->cause)};
  for (const LaterViolation& later : f.later)
    all.push_back(make_signature(f.module, f.check, later.violation.code, later.violation.cause));
  return all;
}

std::vector<std::string> signatures_of(std::span<const Finding> findings) {
  std::vector<std::string> all;
  for (const Finding& f : findings) {
    if (f.verdict != Verdict::Violated) continue;
    for (const std::string& signature : signatures_of(f))
      if (!std::ranges::contains(all, signature)) all.push_back(signature);
  }
  return all;
}

bool is_signature_of(std::string_view signature, const Finding& f) {
  return signature.starts_with(path_of_property(f) + ": ");
}

std::string lasting_words(std::string_view output) {
  constexpr int most_words = 12;  // a quote is cut after 200 bytes, so its end depends on the length of paths
  std::istringstream words{std::string(output)};
  std::string lasting;
  int count = 0;
  for (std::string word; count < most_words && words >> word;) {
    if (word.find_first_of("0123456789/") != std::string::npos) continue;
    lasting += (count == 0 ? "" : " ") + word;
    ++count;
  }
  return lasting;
}

std::string cause_of_end(std::string_view text, std::string_view frames) {
  for (const std::string_view assertion : {text_between(text, "Assertion `", "' failed"),    // glibc
                                           text_between(text, "Assertion failed: ", " (")})  // musl
    if (!assertion.empty()) return "assert " + std::string(assertion);
  const std::string_view quote = first_quote_in(text);
  const std::string_view exception = from_exception_type(quote);
  const std::string_view type = exception.substr(0, exception.find_first_of(": "));
  if (!type.empty() && !type.contains("Assertion")) {  // what its message quotes is data
    const std::string_view message = exception.substr(std::min(type.size() + 1, exception.size()));
    const std::string words = lasting_words(message.substr(0, std::min(message.find(" '"), message.find('"'))));
    return std::string(type) + (words.empty() ? "" : ": " + words);
  }
  const std::string_view statement = text_between(frames, "    assert ", "  File ");  // Python
  return statement.empty() ? lasting_words(quote) : "assert " + std::string(statement);
}

}  // namespace faultline
