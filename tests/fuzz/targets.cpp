#include "tests/fuzz/targets.hpp"

#include <stdexcept>

#include "tests/support/folder.hpp"

namespace faultline::fuzz {
namespace {

const testing::Folder& folder_of_inputs() {
  static const testing::Folder folder;
  return folder;
}

}  // namespace

const std::vector<Target>& targets() {
  static const std::vector<Target> all = {
      wire_target(),        process_target(),    text_target(),           scenario_target(),
      assignment_target(),  edn_target(),        edn_history_target(),    json_history_target(),
      log_target(),         operations_target(), trace_target(),          recording_target(),
      search_target(),      old_search_target(), sweep_target(),          wasm_target(),
      message_target(),     frames_target(),     model_target(),          patch_target(),
      mark_target(),        machines_target(),   command_target(),        placeholders_target(),
      templates_target(),   resp_target(),       http_target(),           adapter_target(),
      elf_target(),         pickle_target(),     detected_calls_target(), http1_calls_target(),
      http2_calls_target(), resp_calls_target(), postgres_calls_target(), env_file_target()};
  return all;
}

Sample sample_of(const Target& target, std::uint64_t seed) {
  Draws draws(Key(seed, stream("sample")));
  return target.sample(draws);
}

void expect(bool ok, std::string_view what) {
  if (!ok) throw std::logic_error(std::string(what));
}

void expect_place(std::string_view text, std::size_t line, std::size_t column) {
  const std::string place = std::to_string(line) + ":" + std::to_string(column);
  for (std::size_t before = 1; before < line; ++before) {
    const std::size_t end = text.find('\n');
    expect(end != std::string_view::npos, "the text does not have the line of the problem at " + place);
    text.remove_prefix(end + 1);
  }
  const std::size_t length = text.substr(0, text.find('\n')).size();
  expect(line >= 1 && column >= 1 && column <= length + 1, "the text does not have the place " + place);
}

void expect_located(std::string_view text, const std::vector<Problem>& problems) {
  expect(!problems.empty(), "a refusal has no problem");
  for (const Problem& problem : problems) {
    expect(!problem.message.empty(), "a problem has no message");
    expect(problem.file == input_name, "a problem does not name its file: " + problem.message);
    expect_place(text, problem.line, problem.column);
  }
}

std::size_t take_choice(std::string_view& bytes, std::size_t count) {
  if (bytes.empty()) return 0;
  const auto first = static_cast<unsigned char>(bytes.front());
  bytes.remove_prefix(1);
  return first % count;
}

std::string fresh_file() {
  std::string file = folder_of_inputs() / input_name;
  // A search keeps its old files, and tries all their names to find a free one.
  for (const auto& entry : std::filesystem::directory_iterator(std::filesystem::path(file).parent_path()))
    std::filesystem::remove(entry);
  return file;
}

std::string file_with(std::string_view bytes) {
  fresh_file();
  return folder_of_inputs().write(input_name, std::string(bytes));
}

}  // namespace faultline::fuzz
