// targets.hpp: each parser that we wrote, with valid inputs for it. The quick tests (parsers_test.cpp) and libFuzzer
// (main.cpp) both use this list.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/random.hpp"
#include "sim/scenario/problem.hpp"

namespace faultline::fuzz {

/// What a parser has found in an input, as a text that is equal for equal values. Nothing if it refuses the input.
using Meaning = std::optional<std::string>;

/// A valid input, and the random value of which it was made.
struct Sample {
  std::string bytes, meaning;
};

struct Target {
  std::string_view name;
  /// Takes any bytes. Throws if the parser breaks a promise, such as that a refusal names its place.
  Meaning (*read)(std::string_view bytes);
  Sample (*sample)(Draws&);
  /// Makes the checksums of a changed input right again. Null if the format has none.
  void (*seal)(std::string& bytes) = nullptr;
  /// How many changed inputs the quick tests try.
  std::uint64_t mutations = 3000;
  /// Each line has its own checksum. So a damaged input may lose lines of its meaning, but not gain any.
  bool is_checked_by_line = false;
};

const std::vector<Target>& targets();
/// The same seed gives the same sample.
Sample sample_of(const Target&, std::uint64_t seed);

// ---- for the targets ----------------------------------------------------------------------------

Target wire_target();
Target process_target();
Target text_target();
Target scenario_target();
Target assignment_target();
Target model_target();
Target patch_target();
Target edn_target();
Target edn_history_target();
Target json_history_target();
Target log_target();
Target operations_target();
Target trace_target();
Target recording_target();
Target search_target();
Target old_search_target();
Target sweep_target();
Target wasm_target();
Target message_target();
Target frames_target();
Target mark_target();
Target machines_target();
Target command_target();
Target placeholders_target();
Target templates_target();
Target resp_target();
Target http_target();
Target adapter_target();
Target elf_target();
Target pickle_target();
Target detected_calls_target();
Target http1_calls_target();
Target http2_calls_target();
Target resp_calls_target();
Target postgres_calls_target();
Target env_file_target();

/// The name that the targets give to their input, and that a refusal must mention.
inline constexpr const char* input_name = "input";

/// Throws std::logic_error with the message `what`, unless `ok`.
void expect(bool ok, std::string_view what);
/// Expects a line and a column that the text has, or the place after the end of a line.
void expect_place(std::string_view text, std::size_t line, std::size_t column);
/// Expects at least one problem, and that each has a message and a place in the text.
void expect_located(std::string_view text, const std::vector<Problem>&);

/// Removes the first byte, and returns it as a number below `count`. Targets choose with it, for example a model.
std::size_t take_choice(std::string_view& bytes, std::size_t count);

/// The path of a file that does not exist, for parsers and writers that take only files. Each call empties its folder.
std::string fresh_file();
/// The same path, with these bytes in the file.
std::string file_with(std::string_view bytes);

}  // namespace faultline::fuzz
