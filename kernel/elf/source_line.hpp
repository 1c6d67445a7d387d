// source_line.hpp: finds the source line of an instruction in DWARF debug information, with libdw.
#pragma once
#include <cstdint>
#include <string>

namespace faultline::nodes::os {

/// Such as "race.c:11", for the instruction at this offset in the file. Empty without debug information or libdw.
std::string source_line_at(const std::string& path, std::uint64_t offset);

}  // namespace faultline::nodes::os
