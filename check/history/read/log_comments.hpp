// log_comments.hpp: removes the comments between /* and */ from the lines of a log.
//
// Other lines of a log may have these signs too, as in "rm /tmp/*". So a comment that goes on in the next line must
// begin at the start of a line.
#pragma once
#include <cstddef>
#include <optional>
#include <string>

namespace faultline::history {

class LogComments {
 public:
  /// Takes the lines in their order, and puts blanks in the place of comments, so that all offsets stay.
  void blank_out(std::string& line);
  bool is_open() const { return is_open_; }
  /// The offset of the /* in the last line, if it has begun the comment that is open.
  std::optional<std::size_t> opened_at() const { return opened_at_; }
  /// Whether the last line ends in */, after a /* that was not taken for the start of a comment.
  bool has_stray_end() const { return has_stray_end_; }

 private:
  std::size_t find_start(const std::string& line, std::size_t from);

  bool is_open_ = false, has_stray_start_ = false, has_stray_end_ = false;
  std::optional<std::size_t> opened_at_;
};

}  // namespace faultline::history
