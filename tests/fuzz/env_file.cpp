// The target for Compose's env files, whose values use the same interpolation as a Compose file.
#include "machines/compose/variables.hpp"
#include "tests/fuzz/random_text.hpp"
#include "tests/fuzz/targets.hpp"

namespace faultline::fuzz {
namespace {

std::string text_of_variables(const compose::Variables& variables) {
  std::string text;
  for (const auto& [name, value] : variables) text.append(name).append("=").append(value).append(";");
  return text;
}

Meaning read_variables(std::string_view bytes) {
  const std::string file = file_with(bytes);
  const auto empty_shell = [](const std::string&) { return std::optional<std::string>(); };
  compose::Variables variables;
  compose::Expansions expansions;
  try {
    compose::read_env_file(file, false, empty_shell, variables, expansions);
  } catch (const compose::Error& error) {
    expect(error.file == file && !error.message.empty(), "an error lacks its file or its message");
    return {};
  }
  return text_of_variables(variables);
}

Sample sample_variables(Draws& draws) {
  const std::string value = random_digits(draws, 9);
  const std::string reference = one_of(draws, {"$A", "${A}", "${A:?missing}", "${NONE:-${A}}", "${A:+$A}"});
  const std::string text =
      "export A=" + value + " # a comment\nB=\"" + reference + "\\t$$\n\"\nC='" + reference + "'\n";
  const compose::Variables expected{{"A", value}, {"B", value + "\t$\n"}, {"C", reference}};
  return {saved_by_editor(draws, text), text_of_variables(expected)};
}

}  // namespace

Target env_file_target() { return {"env_file", read_variables, sample_variables}; }

}  // namespace faultline::fuzz
