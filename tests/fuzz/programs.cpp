// The targets for programs of other languages: our reader of WebAssembly, and the lines and frames that they write.
// Wasmtime parses and checks the code itself. engine_test.cpp gives it changed programs.
#include "nodes/effect_frames.hpp"
#include "nodes/json_line.hpp"
#include "nodes/mark_line.hpp"
#include "nodes/wasm/go.hpp"
#include "tests/fuzz/random_text.hpp"
#include "tests/fuzz/targets.hpp"
#include "tests/fuzz/wasm_writer.hpp"

namespace faultline::fuzz {
namespace {

// ---- WebAssembly --------------------------------------------------------------------------------

/// Returns nothing if the loader finds no function to replace.
Meaning read_wasm(std::string_view bytes) {
  std::string changed = nodes::without_wait_for_signals(std::string(bytes));
  expect(changed.size() == bytes.size(), "the loader changes the size of a program");
  expect(nodes::without_wait_for_signals(changed) == changed, "the loader changes more than bodies of functions");
  if (changed == bytes) return {};
  return changed;
}

Sample sample_wasm(Draws& draws) {
  const std::string returns_at_once("\x00\x23\x00\x41\x08\x6a\x24\x00\x41\x00", 10);
  const std::size_t count = 1 + draws.below(6), waiting = draws.below(count);
  std::vector<std::string> names, bodies;
  std::string replacement;
  for (std::size_t i = 0; i < count; ++i) {
    const std::string code = std::string(returns_at_once.size(), '\0') + random_bytes(draws, 150);
    const std::string name = i == waiting ? one_of(draws, {"os_signal.loop", "os_signal.signalWaitUntilIdle"})
                                          : "main." + random_line(draws, 9);
    names.push_back(wasm::number(i) + wasm::with_length(name));
    bodies.push_back(wasm::with_length(code + '\x0b'));
    if (i == waiting) replacement = returns_at_once + std::string(code.size() - returns_at_once.size(), '\1') + '\x0b';
  }
  const std::string before = std::string(wasm::head) + wasm::section(wasm::Section::Types, random_bytes(draws, 9));
  const std::string after =
      wasm::section(wasm::Section::Custom, wasm::with_length("name") + '\1' + wasm::with_length(wasm::list(names)));
  const auto program = [&] { return before + wasm::section(wasm::Section::Code, wasm::list(bodies)) + after; };
  std::string original = program();
  bodies[waiting] = wasm::with_length(replacement);
  return {std::move(original), program()};
}

// ---- messages -----------------------------------------------------------------------------------

Meaning read_message(std::string_view line) {
  const auto members = parse_message(line);
  if (!members) return {};
  std::string text = to_json_text({*members});
  const auto again = parse_message(text);
  expect(again && to_json_text({*again}) == text, "a message changes if it is passed on");
  return text;
}

/// JSON as to_json_text() writes it.
std::string random_json(Draws& draws, int depth, bool is_object) {
  std::string text;
  const auto kind = is_object ? 4 : draws.below(depth > 0 ? 5 : 3);
  if (kind == 0) return one_of(draws, {"null", "true", "false", "0.5", "-1.0", "1e+100"});
  if (kind == 1) return quoted_json(random_line(draws, 9));
  if (kind == 2) {
    text = one_of(draws, {"", "-"});
    return text + random_digits(draws, 30);
  }
  for (char key = 'a', end = static_cast<char>('a' + draws.below(5)); key < end; ++key) {
    if (!text.empty()) text += ',';
    if (kind == 4) text += std::string{'"', key, '"', ':'};
    text += random_json(draws, depth - 1, false);
  }
  return kind == 4 ? "{" + text + "}" : "[" + text + "]";
}

Sample sample_message(Draws& draws) {
  const std::string text = random_json(draws, 3, true);
  return {text, text};
}

// ---- marks --------------------------------------------------------------------------------------

Meaning read_mark(std::string_view line) {
  for (const MarkSite& site : nodes::find_marks_in_program(line))
    expect(line.find('[' + std::string(site.name) + ']') != std::string_view::npos, "a mark is not in the program");
  if (!nodes::is_mark_line(line)) return {};
  const auto mark = nodes::read_mark_line(line);
  if (!mark) return {};
  expect(!mark->site.name.empty(), "a mark has no name");
  return std::string(name_of(mark->site.kind)) + std::string(mark->site.name) +
         (mark->outcome == MarkOutcome::True ? "true" : "false");
}

Sample sample_mark(Draws& draws) {
  const std::string kind = draws.below(2) == 0 ? "always" : "sometimes";
  const std::string name = "the log has " + std::to_string(draws.next()) + " entries";
  const std::string value = draws.below(2) == 0 ? "true" : "false";
  return {"faultline-mark " + kind + " [" + name + "] " + value, kind + name + value};
}

// ---- frames -------------------------------------------------------------------------------------

std::string meaning_of_frame(const fl_frame& head, std::string_view bytes) {
  return std::to_string(head.kind) + ' ' + std::to_string(head.process) + ' ' + std::to_string(head.number) + ' ' +
         std::string(bytes) + '\n';
}

Meaning read_frames(std::string_view output) {
  using Is = nodes::EffectFrame::Is;
  std::string frames;
  while (true) {
    const nodes::EffectFrame frame = nodes::first_effect_frame(output);
    if (frame.is == Is::Garbage) return {};
    if (frame.is == Is::Unfinished) return frames;
    expect(frame.bytes.size() == frame.head.size && frame.size() <= output.size(), "a frame has a wrong size");
    expect(nodes::first_effect_frame(output.substr(0, frame.size() - 1)).is == Is::Unfinished,
           "a frame does not wait for its last byte");
    frames += meaning_of_frame(frame.head, frame.bytes);
    output.remove_prefix(frame.size());
  }
}

Sample sample_frames(Draws& draws) {
  Sample sample;
  for (auto left = 1 + draws.below(4); left > 0; --left) {
    const std::string bytes = random_bytes(draws, 40);
    const fl_frame head{static_cast<std::uint32_t>(FL_SEND + draws.below(FL_LEADER - FL_SEND + 1)),
                        static_cast<std::int32_t>(draws.below(7)) - 1, draws.next(), bytes.size()};
    sample.bytes.append(reinterpret_cast<const char*>(&head), sizeof head).append(bytes);
    sample.meaning += meaning_of_frame(head, bytes);
  }
  return sample;
}

}  // namespace

Target frames_target() { return {"frames", read_frames, sample_frames}; }
Target mark_target() { return {"mark", read_mark, sample_mark}; }
Target wasm_target() { return {"wasm", read_wasm, sample_wasm}; }
Target message_target() { return {"message", read_message, sample_message}; }

}  // namespace faultline::fuzz
