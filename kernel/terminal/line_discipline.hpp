// line_discipline.hpp: the input editing, echo and output processing of termios(3), as Linux's N_TTY performs them.
#pragma once
#include <termios.h>

#include <deque>

#include "kernel/basics.hpp"

namespace faultline::kernel {

/// The kernel's struct termios2, which differs from the C library's termios. The defaults are those of a new pty.
struct Termios {
  static constexpr tcflag_t baud_38400 = 017;

  tcflag_t iflag = ICRNL | IXON;
  tcflag_t oflag = OPOST | ONLCR;
  tcflag_t cflag = baud_38400 | CS8 | CREAD;
  tcflag_t lflag = ISIG | ICANON | ECHO | ECHOE | ECHOK | ECHOCTL | ECHOKE | IEXTEN;
  cc_t line = 0;
  std::array<cc_t, 19> cc{CINTR,  CQUIT, CERASE, CKILL, CEOF,     0,        1,       0,
                          CSTART, CSTOP, CSUSP,  0,     CREPRINT, CDISCARD, CWERASE, CLNEXT};
  speed_t ispeed = 38400, ospeed = 38400;  ///< only TCGETS2 and TCSETS2 transfer these
};

/// *Input* flows from the master to the slave, and *output* from the slave to the master.
class LineDiscipline {
 public:
  /// Of each direction. Linux buffers between 4 and 68 KiB, depending on its version and on the size of the writes.
  static constexpr std::size_t capacity = 16 << 10;

  const Termios& settings() const { return settings_; }
  void change_settings(const Termios&);
  bool has_lflag(tcflag_t flag) const { return (settings_.lflag & flag) != 0; }

  /// Processes one byte of input. Returns the signal that it generates for the foreground group, or 0.
  int receive(cc_t);
  bool has_input_room() const { return line_bytes_ + lines_.size() + pending_.size() < capacity; }
  std::size_t readable_bytes() const { return has_lflag(ICANON) ? line_bytes_ : pending_.size(); }
  bool polls_readable() const;
  /// Returns at most one line in canonical mode, an empty string for EOF, and nothing if there is no input.
  std::optional<std::string> read_input(std::size_t most);
  void flush_input();

  /// Processes one byte of output.
  void transmit(cc_t);
  bool has_output_room() const { return !is_stopped && output.size() < capacity; }

  std::string output;
  bool is_stopped = false;  ///< by flow control

 private:
  bool has_iflag(tcflag_t flag) const { return (settings_.iflag & flag) != 0; }
  bool has_oflag(tcflag_t flag) const { return (settings_.oflag & flag) != 0; }
  bool is_special(cc_t byte, int index) const { return byte != 0 && settings_.cc[index] == byte; }
  bool is_continuation(cc_t byte) const { return has_iflag(IUTF8) && (byte & 0xc0) == 0x80; }

  int signal_for(cc_t) const;
  void receive_canonical(cc_t);
  void append(cc_t);
  void end_line();
  void erase_character(bool is_visual);
  void erase_word();
  void erase_line();
  std::size_t echoed_columns() const;
  void echo(cc_t);
  void echo_verbatim(std::string_view);

  Termios settings_;
  std::deque<std::string> lines_;  ///< the complete lines of canonical mode
  std::size_t line_bytes_ = 0;
  std::string pending_;  ///< the line being edited, or all input of noncanonical mode
  bool is_next_literal_ = false;
  std::size_t column_ = 0, line_start_column_ = 0;
};

}  // namespace faultline::kernel
