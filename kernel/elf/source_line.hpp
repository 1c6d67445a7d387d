// source_line.hpp: finds the source line of an instruction in DWARF debug information, with libdw.
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include "sim/machines/stack_event.hpp"

namespace faultline::kernel {

class SourceLines {
 public:
  explicit SourceLines(const std::string& path);
  /// The path and line of the instruction at this offset in the file. Empty without debug information.
  std::pair<std::string, std::uint32_t> at(std::uint64_t offset) const;
  /// The inlined functions at the offset, the innermost first and with mangled names. The last frame, that of the
  /// enclosing function, has no name.
  std::vector<StackFrame> frames_at(std::uint64_t offset) const;

 private:
  struct Units;
  std::shared_ptr<Units> units_;
};

/// Such as "race.c:11", or empty.
std::string source_line_at(const std::string& path, std::uint64_t offset);

}  // namespace faultline::kernel
