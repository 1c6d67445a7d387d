// The target for the syntax of EDN.
#include "check/history/read/edn.hpp"
#include "check/history/read/events.hpp"
#include "sim/core/json.hpp"
#include "tests/fuzz/random_text.hpp"
#include "tests/fuzz/targets.hpp"

namespace faultline::fuzz {
namespace {

void read_all_forms(std::string_view text, bool unwraps) {
  edn::Reader reader(text, 0, unwraps);
  for (std::size_t forms = 1; const auto form = reader.next(); ++forms)
    expect(form->offset < text.size() && forms <= text.size(), "a form is outside of the text");
  if (const auto& trouble = reader.trouble())
    expect(trouble->offset <= text.size() && !trouble->message.empty(), "a problem has no place or no message");
}

Meaning read_edn(std::string_view text) {
  read_all_forms(text, false);
  read_all_forms(text, true);
  const auto value = history::value_from(text);
  if (!value) return {};
  std::string written = to_text(*value);
  const bool may_have_stray_bytes = written.find("\\u00") != std::string::npos;  // these come back as characters
  expect(may_have_stray_bytes || history::value_from(written) == value,
         "a value is written otherwise than it was read");
  return written;
}

std::string gap(Draws& draws) { return one_of(draws, {" ", " ", ", ", "\n", "\t", " ; a [note\n", " #_ {1 #_ 2 3} "}); }

Sample random_atom(Draws& draws) {
  std::string number = one_of(draws, {"", "-"});
  number += random_digits(draws, 25);
  std::string text;
  json::quote(text, random_line(draws, 9));
  const std::string word = one_of(draws, {"nil", "true", "false", "##NaN", "##Inf", "##-Inf", "1/3"});
  const Sample atoms[] = {{word, word},
                          {number, number},
                          {number + "N", number},
                          {number + ".50M", number + ".5"},
                          {number + "5e-1", number + ".5"},
                          {text, text},
                          {"#uuid " + text, text},
                          {":a/b-c?", "\"a/b-c?\""},
                          {R"("\ud83d\ude00\u00e9")", "\"\xf0\x9f\x98\x80\xc3\xa9\""}};
  return atoms[draws.below(std::size(atoms))];
}

/// The meaning is the text that to_text() makes of the value.
Sample random_form(Draws& draws, int depth) {
  if (depth == 0 || draws.below(4) == 0) return random_atom(draws);
  const std::string brackets = one_of(draws, {"[]", "()", "{}"});
  const bool is_map = brackets == "{}";
  std::string bytes, meaning;
  for (std::uint64_t i = 0, count = draws.below(5); i < count; ++i) {
    const Sample item = random_form(draws, depth - 1);
    const std::string key = is_map ? std::to_string(i) + " " : "";
    bytes.insert(is_map ? 0 : bytes.size(), key + item.bytes + gap(draws));  // a map has its keys in reverse order
    if (i > 0) meaning += is_map ? ", " : " ";
    meaning += key + item.meaning;
  }
  return {brackets.front() + bytes + brackets.back(), is_map ? "{" + meaning + "}" : "[" + meaning + "]"};
}

Sample sample_edn(Draws& draws) { return random_form(draws, 3); }

}  // namespace

Target edn_target() { return {"edn", read_edn, sample_edn}; }

}  // namespace faultline::fuzz
