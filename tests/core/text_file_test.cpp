#include "sim/core/text_file.hpp"

#include <catch2/catch.hpp>
#include <iterator>
#include <sstream>

#include "tests/support/saved_forms.hpp"

using namespace faultline;
using namespace std::string_literals;

namespace {

std::string with_place(const TextProblem& p) {
  return std::to_string(p.line) + ":" + std::to_string(p.column) + ": " + p.message;
}

/// The text or the problem. Checks that a stream gives the same.
std::string decoded_both_ways(const std::string& bytes, StrayBytes stray = StrayBytes::Refuse) {
  const auto whole = decode_text(bytes, stray);
  const auto* problem = std::get_if<TextProblem>(&whole);
  std::string result = problem ? with_place(*problem) : std::get<std::string>(whole);
  std::istringstream source(bytes);
  TextStream stream(source, stray);
  const std::string streamed(std::istreambuf_iterator<char>{stream}, {});
  const bool agree = result == (stream.problem() ? with_place(*stream.problem()) : streamed);
  CHECK(agree);
  return result;
}

}  // namespace

TEST_CASE("Each way to save a text gives that text") {
  for (const std::string text : {"", "5", "{}\n", "one\n\n\ttwo \u00e4\u4e2d\U0001f600\nthree\n\n"})
    for (const auto& form : testing::saved_forms(text)) {
      INFO(form.name);
      CHECK(decoded_both_ways(form.bytes) == text);
    }
  CHECK(decoded_both_ways("\xff\xfe\x41\0\x3d\xd8\0\xde"s) == "A\U0001f600");
  CHECK(decoded_both_ways("a\r\r\nb\rc\nd\r\n") == "a\nb\nc\nd\n");
  CHECK(decoded_both_ways("\ufeffone\r\n\ufefftwo\ufeff") == "one\ntwo\ufeff");
}

TEST_CASE("A character or the end of a line may lie across two pieces of a stream", "[slow]") {
  for (const std::size_t piece : {std::size_t{1} << 15, std::size_t{1} << 16})
    for (std::size_t before = piece - 7; before <= piece; ++before) {
      const std::string text = std::string(before, 'x') + "\U0001f600\n\ny";
      for (const auto& form : testing::saved_forms(text)) {
        INFO(form.name << ", after " << before);
        const bool is_same = decoded_both_ways(form.bytes) == text;
        REQUIRE(is_same);
      }
    }
}

TEST_CASE("Bytes that are no text are refused with the place and the cause") {
  const std::string advice = "; the file may be compressed, binary or in another encoding, so save it as UTF-8 text";
  CHECK(decoded_both_ways("a\r\n\u00e4b\xe9\n") == "2:3: found the byte 0xE9, which is not UTF-8" + advice);
  CHECK(decoded_both_ways("one\rtwo\r\0 three"s) == "3:1: found a NUL byte" + advice);
  CHECK(decoded_both_ways("\xff\xfex\0y"s).starts_with("1:2: found half a character"));
  CHECK(decoded_both_ways("\xff\xfex\0\x3d\xd8y\0"s).starts_with("1:2: found one half of a surrogate pair"));
  CHECK(decoded_both_ways("\x1f\x8b\x08\0"s) == "1:2: found the byte 0x8B, which is not UTF-8" + advice);  // gzip
  CHECK(decoded_both_ways("PK\x03\x04\x14\0"s) == "1:6: found a NUL byte" + advice);
  CHECK(decoded_both_ways("\xff\xfe\0\0{\0\0\0"s) == "1:1: found a NUL byte" + advice);  // UTF-32
}

TEST_CASE("A file that two shells have written in their encodings is refused") {
  const std::string line = "0 :invoke :write 1\r\n";
  const std::string parts[] = {line, testing::as_utf16(line, false), testing::as_utf16("\ufeff" + line, true)};
  for (const std::string& first : parts)
    for (const std::string& second : parts)
      for (const std::string& bytes : {first + second + second + second, first + first + first + second}) {
        const std::string read = decoded_both_ways(bytes, StrayBytes::Keep);
        CHECK(read.contains("mixes several encodings") == (first != second));
      }
}

TEST_CASE("A log keeps the bytes that it quotes") {
  CHECK(decoded_both_ways("caf\xe9 \x1b[0m\r\n\0\0\0\0 end\xc3"s, StrayBytes::Keep) ==
        "caf\xe9 \x1b[0m\n\0\0\0\0 end\xc3"s);
}

TEST_CASE("A stream remembers the first stray byte that it has kept") {
  std::istringstream source("one\r\ncaf\xe9 \xff");
  TextStream stream(source, StrayBytes::Keep);
  stream.ignore(100);
  CHECK_FALSE(stream.problem().has_value());
  CHECK(with_place(stream.first_stray().value()).starts_with("2:4: found the byte 0xE9"));
}

TEST_CASE("A stream gives the text before a problem first") {
  std::istringstream source("one\ntwo\n\xff");
  TextStream stream(source);
  std::string line;
  CHECK(std::getline(stream, line).good());
  CHECK_FALSE(stream.problem().has_value());
  CHECK(std::getline(stream, line).good());
  CHECK(line == "two");
  CHECK(std::getline(stream, line).fail());
  CHECK(stream.problem().value().line == 3);
}

TEST_CASE("a stream has the line of its problem, also if the encoding changes behind a CR") {
  std::istringstream bytes("a\r\xff\xfex\0y\0z\0x\0y\0z\0x\0y\0z\0"s + std::string(100'000, 'b'));
  TextStream text(bytes, StrayBytes::Refuse);
  CHECK(std::string(std::istreambuf_iterator<char>(text), {}) == "a\n");
  CHECK(text.problem().value_or(TextProblem{}).line == 2);
  CHECK_THAT(text.problem().value_or(TextProblem{}).message, Catch::Contains("several encodings"));
}
