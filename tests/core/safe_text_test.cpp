#include "sim/core/safe_text.hpp"

#include <catch2/catch.hpp>

namespace faultline {

TEST_CASE("a terminal gets no control character, and all other text as it is") {
  CHECK(terminal_text("a\tb\n é € 😀 \\") == "a\tb\n é € 😀 \\");
  CHECK(terminal_text("\033[2J\r\a\x7f") == "\\u001b[2J\\u000d\\u0007\\u007f");
  CHECK(terminal_text(std::string_view("\0", 1)) == "\\u0000");
  CHECK(terminal_text("\xc2\x9b \xd8\x9c \xe2\x80\x8f \xe2\x81\xa9") == "\\u009b \\u061c \\u200f \\u2069");
  CHECK(terminal_text("caf\xe9 \x9b") == "caf\ufffd \ufffd");
  CHECK(terminal_text("\xc0\x9b") == "\ufffd\ufffd");  // a longer form of ESC
}

TEST_CASE("XML gets only characters that it allows") {
  CHECK(xml_text("é\xef\xbf\xbf\xef\xbf\xbe") == "é\ufffd\ufffd");
  CHECK(xml_text("\xed\xa0\x80") == "\ufffd\ufffd\ufffd");  // a surrogate
  CHECK(xml_text("cut \xc3<") == "cut \ufffd&lt;");
  CHECK(xml_text("\033\xc2\x9b]]>") == "  ]]&gt;");
}

TEST_CASE("a cell of a CSV file is never a formula, and a number stays a number") {
  for (const std::string formula : {"=cmd()", "@sum", "+a", "-1+2", " =1"}) CHECK(csv_cell(formula) == "'" + formula);
  for (const std::string plain : {"", "-", "-1.5", "+3", "5%", "a=b"}) CHECK(csv_cell(plain) == plain);
  CHECK(csv_cell("=a,\"b\"") == "\"'=a,\"\"b\"\"\"");
  CHECK(csv_cell("a;=b") == "\"a;=b\"");
  CHECK(csv_cell("\t=1") == "\"'\t=1\"");
  CHECK(csv_cell("\r=1") == "\\u000d=1");
}

TEST_CASE("a text is cut between two characters") {
  const std::string text = "aé€😀";
  const std::size_t sizes[] = {0, 1, 1, 3, 3, 3, 6, 6, 6, 6, 10, 10};
  for (std::size_t most = 0; most < std::size(sizes); ++most)
    CHECK(cut_at_character(text, most) == text.substr(0, sizes[most]));
  CHECK(cut_at_character("\x80\x80\x80\x80\x80", 4).size() == 4);
}

}  // namespace faultline
