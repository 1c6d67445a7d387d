#include "run/files/read_text.hpp"

#include "run/files/files.hpp"

namespace faultline {

std::variant<std::string, Problem> read_text_file(const std::string& file, StrayBytes stray) {
  auto bytes = read_file(file);
  if (std::holds_alternative<Problem>(bytes)) return bytes;
  return text_of_file(std::get<std::string>(bytes), file_name(file), stray);
}

std::variant<std::string, Problem> text_of_file(std::string_view bytes, const std::string& file, StrayBytes stray) {
  auto text = decode_text(bytes, stray);
  if (auto* wrong = std::get_if<TextProblem>(&text))
    return Problem{file, wrong->line, wrong->column, {}, std::move(wrong->message)};
  return std::get<std::string>(std::move(text));
}

}  // namespace faultline
