// long_lines.hpp: joins the parts in which a machine hands over a line of more than 64 KiB.
#pragma once
#include <map>
#include <optional>
#include <string>

#include "kernel/machine.hpp"

namespace faultline {

inline std::int32_t stream_of_line(const kernel::MachineOutput::Text& line) {
  return 2 * line.command + (line.is_error ? 1 : 0);
}

struct LongLines {
  using Text = kernel::MachineOutput::Text;
  std::map<std::int32_t, std::string> beginnings{};  ///< by stream

  /// Takes one of MachineOutput::texts. Returns the line if it has ended, or its beginning if that has over 16 MiB.
  std::optional<Text> join(const Text& part);

  /// What has come before a part that join() has not taken yet, or before one of MachineOutput::unfinished.
  std::string_view before(const Text& part) const;
  /// The part behind the last 64 KiB of that, so that a search finds a text across the cut.
  Text with_overlap(const Text& part) const;
};

}  // namespace faultline
