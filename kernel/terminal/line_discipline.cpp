#include "kernel/terminal/line_discipline.hpp"

#include <csignal>
#include <utility>

namespace faultline::kernel {
namespace {

constexpr std::size_t tty_tab_width = 8;
constexpr std::size_t longest_canonical_line = 4095;  // without its delimiter (termios(3))

bool is_tty_control(cc_t byte) { return byte < ' ' || byte == 0x7f; }

bool is_tty_word_byte(cc_t byte) {
  const int lower = byte | 0x20;
  return (lower >= 'a' && lower <= 'z') || (byte >= '0' && byte <= '9') || byte == '_' || byte >= 0x80;
}

}  // namespace

void LineDiscipline::change_settings(const Termios& wanted) {
  const Termios old = std::exchange(settings_, wanted);
  settings_.cflag = (settings_.cflag & ~(CSIZE | PARENB)) | CS8 | CREAD;  // a pty always carries 8 bits
  if ((old.iflag & IXON) != 0 && !has_iflag(IXON)) is_stopped = false;
  if (((old.lflag ^ wanted.lflag) & ICANON) == 0) return;
  std::string input;
  for (const std::string& line : lines_) input += line;
  input += pending_;
  flush_input();
  pending_ = std::move(input);
  if (has_lflag(ICANON) && !pending_.empty()) end_line();
}

// ---- input

int LineDiscipline::receive(cc_t byte) {
  if (has_iflag(ISTRIP)) byte &= 0x7f;
  if (std::exchange(is_next_literal_, false)) {
    append(byte);
    return 0;
  }
  if (has_iflag(IXON) && (is_special(byte, VSTART) || is_special(byte, VSTOP))) {
    is_stopped = !is_special(byte, VSTART);
    return 0;
  }
  const int signal = signal_for(byte);
  if (has_iflag(IXON) && (signal != 0 || has_iflag(IXANY))) is_stopped = false;
  if (signal != 0) {
    if (!has_lflag(NOFLSH)) flush_input();
    echo(byte);
    return signal;
  }
  if (byte == '\r' && has_iflag(IGNCR)) return 0;
  const bool becomes_newline = byte == '\r' && has_iflag(ICRNL);
  if (becomes_newline) byte = '\n';
  else if (byte == '\n' && has_iflag(INLCR)) byte = '\r';

  if (has_lflag(ICANON)) {
    receive_canonical(byte);
  } else if (becomes_newline) {
    echo_verbatim("\n");
    pending_ += '\n';
  } else {
    append(byte);
  }
  return 0;
}

int LineDiscipline::signal_for(cc_t byte) const {
  if (!has_lflag(ISIG)) return 0;
  if (is_special(byte, VINTR)) return SIGINT;
  if (is_special(byte, VQUIT)) return SIGQUIT;
  return is_special(byte, VSUSP) ? SIGTSTP : 0;
}

void LineDiscipline::receive_canonical(cc_t byte) {
  const auto is_extended = [&](int index) { return has_lflag(IEXTEN) && is_special(byte, index); };
  if (is_special(byte, VERASE)) {
    erase_character(has_lflag(ECHOE));
  } else if (is_special(byte, VKILL)) {
    erase_line();
  } else if (is_extended(VWERASE)) {
    erase_word();
  } else if (is_extended(VLNEXT)) {
    is_next_literal_ = true;
    if (has_lflag(ECHOCTL)) echo_verbatim("^\b");
  } else if (is_extended(VREPRINT) && has_lflag(ECHO)) {
    echo(byte);
    echo_verbatim("\n");
    for (const cc_t typed : pending_) echo(typed);
  } else if (byte == '\n') {
    if (has_lflag(ECHO | ECHONL) && output.size() < capacity) transmit(byte);
    pending_ += '\n';
    end_line();
  } else if (is_special(byte, VEOF)) {
    end_line();
  } else {
    append(byte);
    if (is_special(byte, VEOL) || is_extended(VEOL2)) end_line();
  }
}

void LineDiscipline::append(cc_t byte) {
  if (pending_.empty()) line_start_column_ = column_;
  echo(byte);
  if (has_lflag(ICANON) && pending_.size() >= longest_canonical_line) return;
  pending_.append(byte == 0xff && has_iflag(PARMRK) ? 2 : 1, static_cast<char>(byte));
}

void LineDiscipline::end_line() {
  line_bytes_ += pending_.size();
  lines_.push_back(std::exchange(pending_, {}));
}

bool LineDiscipline::polls_readable() const {
  if (has_lflag(ICANON)) return !lines_.empty();
  return !pending_.empty() && (settings_.cc[VTIME] != 0 || pending_.size() >= settings_.cc[VMIN]);
}

std::optional<std::string> LineDiscipline::read_input(std::size_t most) {
  const bool is_canonical = has_lflag(ICANON);
  if (is_canonical ? lines_.empty() : pending_.empty()) return std::nullopt;
  std::string& source = is_canonical ? lines_.front() : pending_;
  std::string bytes = source.substr(0, most);
  source.erase(0, most);
  if (is_canonical) {
    line_bytes_ -= bytes.size();
    if (source.empty()) lines_.pop_front();
  }
  return bytes;
}

void LineDiscipline::flush_input() {
  lines_.clear();
  line_bytes_ = 0;
  pending_.clear();
  is_next_literal_ = false;
}

// ---- editing

/// The column at which the echo of the pending line ends.
std::size_t LineDiscipline::echoed_columns() const {
  std::size_t column = line_start_column_;
  for (const cc_t byte : pending_) {
    if (byte == '\t') column += tty_tab_width - column % tty_tab_width;
    else if (is_tty_control(byte)) column += has_lflag(ECHOCTL) ? 2 : 0;
    else if (!is_continuation(byte)) ++column;
  }
  return column;
}

void LineDiscipline::erase_character(bool is_visual) {
  if (pending_.empty()) return;
  const std::size_t end = echoed_columns();
  while (pending_.size() > 1 && is_continuation(pending_.back())) pending_.pop_back();
  const bool is_tab = pending_.back() == '\t';
  pending_.pop_back();
  if (!is_visual) return echo(settings_.cc[VERASE]);
  for (std::size_t column = echoed_columns(); column < end; ++column) echo_verbatim(is_tab ? "\b" : "\b \b");
}

void LineDiscipline::erase_word() {
  while (!pending_.empty() && !is_tty_word_byte(pending_.back())) erase_character(true);
  while (!pending_.empty() && is_tty_word_byte(pending_.back())) erase_character(true);
}

void LineDiscipline::erase_line() {
  if (has_lflag(ECHOK) && has_lflag(ECHOKE) && has_lflag(ECHOE)) {
    while (!pending_.empty()) erase_character(true);
  } else if (!pending_.empty()) {
    pending_.clear();
    echo(settings_.cc[VKILL]);
    if (has_lflag(ECHOK)) echo_verbatim("\n");
  }
}

// ---- output

void LineDiscipline::echo(cc_t byte) {
  const bool needs_caret = has_lflag(ECHOCTL) && is_tty_control(byte) && byte != '\t';
  if (needs_caret) echo_verbatim("^");
  echo_verbatim(bytes_of(static_cast<cc_t>(needs_caret ? byte ^ 0x40 : byte)));
}

/// As on Linux, the echo is dropped when the master does not read it.
void LineDiscipline::echo_verbatim(std::string_view bytes) {
  if (!has_lflag(ECHO) || output.size() >= capacity) return;
  for (const cc_t byte : bytes) transmit(byte);
}

void LineDiscipline::transmit(cc_t byte) {
  if (!has_oflag(OPOST)) {
    output += static_cast<char>(byte);
    return;
  }
  if (byte == '\n') {
    if (has_oflag(ONLCR)) output += '\r';
    if (has_oflag(ONLCR | ONLRET)) column_ = 0;
    line_start_column_ = column_;
  } else if (byte == '\r') {
    if (has_oflag(ONOCR) && column_ == 0) return;
    if (has_oflag(OCRNL)) byte = '\n';
    if (!has_oflag(OCRNL) || has_oflag(ONLRET)) line_start_column_ = column_ = 0;
  } else if (byte == '\t') {
    const std::size_t spaces = tty_tab_width - column_ % tty_tab_width;
    column_ += spaces;
    if ((settings_.oflag & TABDLY) == XTABS) {
      output.append(spaces, ' ');
      return;
    }
  } else if (byte == '\b') {
    if (column_ > 0) --column_;
  } else if (!is_tty_control(byte) && !is_continuation(byte)) {
    ++column_;
  }
  output += static_cast<char>(byte);
}

}  // namespace faultline::kernel
