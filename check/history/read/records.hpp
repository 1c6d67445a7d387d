// records.hpp: cuts a stream into its records, one for each event or operation. Every format gives maps of EDN.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "check/history/read/edn.hpp"
#include "check/history/read/events.hpp"
#include "check/history/read/log_comments.hpp"
#include "check/history/read/log_lines.hpp"
#include "check/history/read/read_history.hpp"
#include "check/history/read/text_window.hpp"

namespace faultline::history {

inline constexpr std::size_t max_complaints = 20;

/// What the stages of reading have to tell.
struct Findings {
  std::vector<Complaint> complaints;
  Remarks remarks;

  void complain(TextPlace, std::string message);
  bool is_full() const { return complaints.size() >= max_complaints; }
  void skip(std::string_view why);
  /// Adds a note unless it is there.
  void note(std::string_view);
};

/// A value of a log behind which the file ends, so that it may be only the start of one.
struct CutValue {
  TextPlace place;
  std::string spelling;
};

struct Record {
  edn::Form map;  ///< its offsets count in the rest of the window, until the next record is read
  Fail fail = Fail::Absent;
};

class RecordReader {
 public:
  RecordReader(TextWindow& window, Format format, Findings& findings)
      : window_(window),
        format_(format),
        findings_(findings) {}

  /// Nothing at the end, and when the reader gives up. It complains of what is no record, and goes on if it can.
  std::optional<Record> next();
  const std::optional<CutValue>& cut_value() const { return cut_value_; }

 private:
  // Each of these reads one piece of the text, which may be no record.
  std::optional<Record> read_edn();
  std::optional<Record> read_json();
  std::optional<Record> read_json_object(std::size_t begin, const std::vector<std::size_t>& extensions);
  std::optional<Record> read_log_line();
  std::optional<Record> read_log_event(std::string_view line, const LogEvent&);

  void remove_comments(std::string& line);
  void follow_stamp(std::string_view prefix);

  std::nullopt_t complain(std::size_t offset, std::string message);
  /// Complains of the first byte that no text has.
  bool has_stray_bytes(std::string_view start);

  TextWindow& window_;
  Format format_;
  Findings& findings_;
  std::size_t used_ = 0;  // bytes of the last piece
  bool has_ended_ = false;
  edn::Reader edn_{{}, 0, true};
  bool is_in_array_ = false;  // of JSON
  std::string stamp_;         // the time in the prefix of the last event of a log
  bool does_stamp_go_back_ = false;
  bool has_log_event_ = false, is_logger_ = false;  // the second: the first event had the prefix of a logger
  LogComments comments_;
  TextPlace comment_place_;  // of the comment that is open
  std::optional<CutValue> cut_value_;
};

/// The offset behind the blanks, commas and comments of JSON that begin at `at`.
std::size_t behind_json_blanks(std::string_view text, std::size_t at);

}  // namespace faultline::history
