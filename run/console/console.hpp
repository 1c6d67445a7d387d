// console.hpp: the output and error streams of a command, with colours, numbers and tables for people.
#pragma once
#include <chrono>
#include <cstdint>
#include <iosfwd>
#include <string>
#include <string_view>
#include <vector>

namespace faultline {

enum class Style : std::uint8_t { Plain, Bold, Dim, Good, Bad, Doubt };

struct Console {
  using Clock = std::chrono::steady_clock;
  /// Between progress lines without a terminal. Some CI services cancel a job after ten silent minutes.
  static constexpr std::chrono::minutes log_interval{5};

  std::ostream& out;
  std::ostream& err;
  bool colours = false;               ///< a terminal reads `out`, and NO_COLOR is not set
  bool progress = false;              ///< a terminal reads `err`
  std::size_t width = 100;            ///< columns to write in
  std::string program = "faultline";  ///< how the user started the program
  std::string pass = {};              ///< the streams let a control character through if it follows this text
  mutable Clock::time_point next_log = Clock::now() + log_interval;

  /// The command line that runs the scenario `file`.
  std::string command_for(const std::string& file) const;
  /// `text`, with escape codes if `colours` is true.
  std::string paint(Style, std::string_view text) const;
  /// Prints an empty line and `text` in bold.
  void heading(std::string_view text) const;
  /// Whether show_progress() would print a line now.
  bool wants_progress() const { return progress || Clock::now() >= next_log; }
  /// On a terminal, shows a line on `err` in the place of the previous one, and an empty text removes the line.
  /// Otherwise it logs at most one line per `log_interval`.
  void show_progress(std::string_view text) const;
};

/// The standard streams, on which all text is shown as terminal_text(). Asks the terminal for its width.
Console standard_console();

/// "1,234,567"
std::string grouped(std::uint64_t number);
/// "1 request", "2,000 requests"
std::string counted(std::uint64_t number, const std::string& noun);
/// How many columns a terminal needs for the text: its characters, not its bytes.
std::size_t columns(std::string_view utf8);
/// Breaks the text at blanks into lines of at most `width` columns. A longer word has a line of its own.
std::vector<std::string> wrapped(std::string_view text, std::size_t width);

/// A table with aligned columns. The last cell of a row is wrapped to the width of the console.
class ConsoleTable {
 public:
  struct Cell {
    std::string text;
    Style style = Style::Plain;
    bool right = false;  ///< aligned to the right
  };
  void row(std::vector<Cell> cells) { rows_.push_back(std::move(cells)); }
  bool empty() const { return rows_.empty(); }
  void print(const Console&, std::size_t indent = 2) const;

 private:
  std::vector<std::vector<Cell>> rows_;
};

}  // namespace faultline
