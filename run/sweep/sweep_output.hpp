// sweep_output.hpp: the file of --out, which a sweep reads and then appends to.
#pragma once
#include <fstream>

#include "run/sweep/sweep_columns.hpp"
#include "run/sweep/sweep_file.hpp"

namespace faultline {

/// Each function throws Misuse if the file cannot be read or written.
class SweepOutput {
 public:
  /// Gives the results that the file has to `take`. A file that is refused stays as it was. The sweep must outlive
  /// this.
  SweepOutput(const Sweep&, std::string path, const std::function<void(SweepRow)>& take);

  /// Gives `take` also the results of the last other program that has written to the file. Call it before append().
  void trust(const std::function<void(SweepRow)>& take);

  /// What the file had.
  const SweepFile& before() const { return before_; }
  /// A file with old columns cannot tell two lines of one run apart. So it gets only the runs that it lacks.
  void append(const SweepRow&);

 private:
  SweepFile read(const std::function<void(SweepRow)>& take, const std::optional<std::string>& trusted) const;
  /// Makes a comment of SweepFile::doubtful_end.
  void keep_doubtful_end();
  /// Writes all of the text or nothing.
  void write(std::string_view text);

  const Sweep& sweep_;
  const SweepColumns columns_;
  const std::string path_;
  SweepFile before_;
  std::ofstream out_;
  std::uint64_t whole_bytes_ = 0;
  bool needs_line_break_ = false, is_new_ = false;
};

}  // namespace faultline
