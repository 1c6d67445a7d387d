#include "run/sweep/sweep_output.hpp"

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "run/console/usage.hpp"
#include "sim/core/output_file.hpp"

namespace faultline {

SweepOutput::SweepOutput(const Sweep& sweep, std::string path, const std::function<void(SweepRow)>& take)
    : sweep_(sweep),
      columns_(sweep),
      path_(std::move(path)) {
  std::error_code error;
  is_new_ = !std::filesystem::exists(path_, error);
  if (!is_new_ && place_of_output(path_)) {
    before_ = read(take, {});
    whole_bytes_ = before_.whole_bytes;
    needs_line_break_ = before_.whole_bytes > before_.end.whole_bytes;
    if (!before_.doubtful_end.empty()) keep_doubtful_end();
    if (whole_bytes_ < before_.end.size) std::filesystem::resize_file(path_, whole_bytes_, error);
    require(!error, path_ + " cannot be written: " + error.message());
  }
  out_.open(path_, std::ios::binary | std::ios::app);
  if (!out_) throw Misuse{path_ + " cannot be written: " + std::strerror(errno)};
  if (before_.columns > 0) return;
  before_.end = {};
  before_.columns = columns_.size();
  write(csv_line_of(columns_.header()));
}

SweepFile SweepOutput::read(const std::function<void(SweepRow)>& take,
                            const std::optional<std::string>& trusted) const {
  std::ifstream in(path_, std::ios::binary);
  if (!in) throw Misuse{path_ + " cannot be read: " + std::strerror(errno)};
  auto file = read_sweep_file(sweep_, in, take, trusted);
  if (!file) throw Misuse{"--out " + path_ + " cannot be resumed: " + file.error() + ". Write to another file"};
  return *std::move(file);
}

void SweepOutput::keep_doubtful_end() {
  const std::string& line = before_.doubtful_end;
  const std::string bytes = before_.end.encode((line.starts_with('#') ? "" : "# ") + line + "\n");
  std::fstream file(path_, std::ios::binary | std::ios::in | std::ios::out);
  if (!(file.seekp(static_cast<std::streamoff>(whole_bytes_)) << bytes << std::flush))
    throw Misuse{path_ + " cannot be written: " + std::strerror(errno) + ". Its last line was \"" + line + '"'};
  whole_bytes_ += bytes.size();
}

void SweepOutput::trust(const std::function<void(SweepRow)>& take) {
  if (before_.unproven.size() > 0 || before_.of_other_text > 0) read(take, before_.other_program);
}

void SweepOutput::append(const SweepRow& row) {
  if (before_.has_old_columns && before_.unproven.contains(sweep_.number_of(row.combination, row.seed))) return;
  SweepColumns::Cells cells = columns_.cells_of(row);
  if (before_.has_old_columns) cells.resize(before_.columns);
  if (const auto lacking = static_cast<std::ptrdiff_t>(cells.size() - before_.columns); lacking > 0) {
    const auto at_least = cells.begin() + static_cast<std::ptrdiff_t>(columns_.place_of(SweepColumns::Has::AtLeast));
    cells.erase(at_least - lacking, at_least);
    cells.back() = columns_.checksum_of(cells);
  }
  write((needs_line_break_ ? "\n" : "") + csv_line_of(cells));
  needs_line_break_ = false;
}

void SweepOutput::write(std::string_view text) {
  const std::string bytes = before_.end.encode(text);
  if (out_ << bytes << std::flush) {
    whole_bytes_ += bytes.size();
    return;
  }
  const std::string why = std::strerror(errno);
  out_.close();
  if (const auto place = place_of_output(path_)) {
    std::error_code ignored;  // the next call drops a line that is cut off
    if (is_new_ && whole_bytes_ == 0) std::filesystem::remove(*place, ignored);
    else std::filesystem::resize_file(*place, whole_bytes_, ignored);
  }
  throw Misuse{path_ + " cannot be written: " + why + ". The same command resumes the sweep"};
}

}  // namespace faultline
