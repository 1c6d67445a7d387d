#include "kernel/elf/source_line.hpp"

#include <dwarf.h>
#include <elfutils/libdw.h>
#include <fcntl.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <map>

#include "kernel/elf/elf_file.hpp"

namespace faultline::kernel {
namespace {

/// Appends the inlined calls at the address, the outermost first. dwarf_getscopes() would skip Rust's namespaces.
// NOLINTNEXTLINE(misc-no-recursion)
bool find_inlined_calls(Dwarf_Die parent, Dwarf_Addr address, std::vector<Dwarf_Die>& calls) {
  Dwarf_Die child{};
  for (int ended = dwarf_child(&parent, &child); ended == 0; ended = dwarf_siblingof(&child, &child)) {
    const int tag = dwarf_tag(&child);
    if (dwarf_haspc(&child, address) == 1) {
      if (tag == DW_TAG_inlined_subroutine) calls.push_back(child);
      find_inlined_calls(child, address, calls);
      return true;
    }
    if ((tag == DW_TAG_namespace || tag == DW_TAG_structure_type) && find_inlined_calls(child, address, calls))
      return true;
  }
  return false;
}

Dwarf_Word number_in(Dwarf_Die& entry, unsigned name) {
  Dwarf_Attribute attribute{};
  Dwarf_Word number = 0;
  dwarf_formudata(dwarf_attr(&entry, name, &attribute), &number);
  return number;
}

std::string symbol_of(Dwarf_Die& call) {
  Dwarf_Attribute attribute{};
  for (const unsigned name : {DW_AT_linkage_name, DW_AT_name})
    if (const char* text = dwarf_formstring(dwarf_attr_integrate(&call, name, &attribute))) return text;
  return {};
}

}  // namespace

struct SourceLines::Units {
  /// clang writes no table of address ranges, so this asks each compilation unit.
  explicit Units(const std::string& path)
      : descriptor(open(path.c_str(), O_RDONLY | O_CLOEXEC)),
        dwarf(dwarf_begin(descriptor, DWARF_C_READ)) {
    if (!dwarf) return;
    std::ifstream file(path, std::ios::binary);
    sections = ElfFile(file).sections();
    Dwarf_Die unit{};
    for (Dwarf_CU* cu = nullptr; dwarf_get_units(dwarf, cu, &cu, nullptr, nullptr, &unit, nullptr) == 0;) {
      Dwarf_Addr base = 0, begin = 0, end = 0;
      for (std::ptrdiff_t next = dwarf_ranges(&unit, 0, &base, &begin, &end); next > 0;
           next = dwarf_ranges(&unit, next, &base, &begin, &end))
        by_end.try_emplace(end, unit);
    }
  }
  Units(const Units&) = delete;
  Units& operator=(const Units&) = delete;
  ~Units() {
    dwarf_end(dwarf);
    if (descriptor >= 0) close(descriptor);
  }

  std::uint64_t linked_address_of(std::uint64_t offset) const {
    for (const Elf64_Shdr& section : sections)
      if ((section.sh_flags & SHF_EXECINSTR) != 0 && offset - section.sh_offset < section.sh_size)
        return section.sh_addr + offset - section.sh_offset;
    return 0;
  }

  int descriptor;
  Dwarf* dwarf;
  std::vector<Elf64_Shdr> sections;
  std::map<Dwarf_Addr, Dwarf_Die> by_end;  ///< of each of their address ranges
};

SourceLines::SourceLines(const std::string& path) : units_(std::make_shared<Units>(path)) {}

std::pair<std::string, std::uint32_t> SourceLines::at(std::uint64_t offset) const {
  const Dwarf_Addr address = units_->linked_address_of(offset);
  const auto unit = units_->by_end.upper_bound(address);
  if (unit == units_->by_end.end()) return {};
  Dwarf_Line* const line = dwarf_getsrc_die(&unit->second, address);
  const char* const file = line ? dwarf_linesrc(line, nullptr, nullptr) : nullptr;
  if (int number = 0; file && dwarf_lineno(line, &number) == 0) return {file, number};
  return {};
}

std::vector<StackFrame> SourceLines::frames_at(std::uint64_t offset) const {
  const auto [file, line] = at(offset);
  std::vector<StackFrame> frames{{.file = file, .line = line}};
  if (file.empty()) return frames;
  const Dwarf_Addr address = units_->linked_address_of(offset);
  Dwarf_Die& unit = units_->by_end.upper_bound(address)->second;
  std::vector<Dwarf_Die> calls;
  find_inlined_calls(unit, address, calls);
  Dwarf_Files* files = nullptr;
  dwarf_getsrcfiles(&unit, &files, nullptr);
  for (auto call = calls.rbegin(); call != calls.rend(); ++call) {
    frames.back().function = symbol_of(*call);
    const char* const caller = dwarf_filesrc(files, number_in(*call, DW_AT_call_file), nullptr, nullptr);
    frames.push_back(
        {.file = caller ? caller : "", .line = static_cast<std::uint32_t>(number_in(*call, DW_AT_call_line))});
  }
  return frames;
}

std::string source_line_at(const std::string& path, std::uint64_t offset) {
  const auto [file, line] = SourceLines(path).at(offset);
  return file.empty() ? "" : std::filesystem::path(file).filename().string() + ":" + std::to_string(line);
}

}  // namespace faultline::kernel
