#include "kernel/elf/source_line.hpp"

#include <filesystem>

#if __has_include(<elfutils/libdw.h>)
#include <dlfcn.h>
#include <elfutils/libdw.h>
#include <fcntl.h>
#include <unistd.h>

#include <fstream>
#include <map>

#include "kernel/elf/elf_file.hpp"

namespace faultline::nodes::os {
namespace {

/// It is loaded on first use, because most commands never need it.
void* libdw_handle() {
  static void* const library = dlopen("libdw.so.1", RTLD_NOW | RTLD_LOCAL);
  return library;
}
#define LIBDW(function) reinterpret_cast<decltype(&(function))>(dlsym(libdw_handle(), #function))

}  // namespace

struct SourceLines::Units {
  /// clang writes no table of address ranges, so this asks each compilation unit.
  explicit Units(const std::string& path)
      : descriptor(open(path.c_str(), O_RDONLY | O_CLOEXEC)),
        dwarf(LIBDW(dwarf_begin)(descriptor, DWARF_C_READ)) {
    if (!dwarf) return;
    std::ifstream file(path, std::ios::binary);
    sections = ElfFile(file).sections();
    Dwarf_Die unit{};
    for (Dwarf_CU* cu = nullptr; LIBDW(dwarf_get_units)(dwarf, cu, &cu, nullptr, nullptr, &unit, nullptr) == 0;) {
      Dwarf_Addr base = 0, begin = 0, end = 0;
      for (std::ptrdiff_t next = LIBDW(dwarf_ranges)(&unit, 0, &base, &begin, &end); next > 0;
           next = LIBDW(dwarf_ranges)(&unit, next, &base, &begin, &end))
        by_end.try_emplace(end, unit);
    }
  }
  Units(const Units&) = delete;
  Units& operator=(const Units&) = delete;
  ~Units() {
    LIBDW(dwarf_end)(dwarf);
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

SourceLines::SourceLines(const std::string& path) : units_(libdw_handle() ? std::make_shared<Units>(path) : nullptr) {}

std::pair<std::string, std::uint32_t> SourceLines::at(std::uint64_t offset) const {
  if (!units_) return {};
  const Dwarf_Addr address = units_->linked_address_of(offset);
  const auto unit = units_->by_end.upper_bound(address);
  if (unit == units_->by_end.end()) return {};
  Dwarf_Line* const line = LIBDW(dwarf_getsrc_die)(&unit->second, address);
  const char* const file = line ? LIBDW(dwarf_linesrc)(line, nullptr, nullptr) : nullptr;
  if (int number = 0; file && LIBDW(dwarf_lineno)(line, &number) == 0) return {file, number};
  return {};
}

}  // namespace faultline::nodes::os
#else
faultline::nodes::os::SourceLines::SourceLines(const std::string&) {}
std::pair<std::string, std::uint32_t> faultline::nodes::os::SourceLines::at(std::uint64_t) const { return {}; }
#endif

std::string faultline::nodes::os::source_line_at(const std::string& path, std::uint64_t offset) {
  const auto [file, line] = SourceLines(path).at(offset);
  return file.empty() ? "" : std::filesystem::path(file).filename().string() + ":" + std::to_string(line);
}
