#include "kernel/elf/source_line.hpp"

#if __has_include(<elfutils/libdw.h>)
#include <dlfcn.h>
#include <elfutils/libdw.h>
#include <fcntl.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "kernel/elf/elf_file.hpp"

namespace faultline::nodes::os {
namespace {

/// It is loaded on first use, because most commands never need it.
void* libdw_handle() {
  static void* const library = dlopen("libdw.so.1", RTLD_NOW | RTLD_LOCAL);
  return library;
}
#define LIBDW(function) reinterpret_cast<decltype(&(function))>(dlsym(libdw_handle(), #function))

std::uint64_t linked_address_of(const std::string& path, std::uint64_t offset) {
  std::ifstream file(path, std::ios::binary);
  const ElfFile elf(file);
  for (const Elf64_Shdr& section : elf.sections())
    if ((section.sh_flags & SHF_EXECINSTR) != 0 && offset - section.sh_offset < section.sh_size)
      return section.sh_addr + offset - section.sh_offset;
  return 0;
}

/// clang writes no table of address ranges, so this asks each compilation unit.
std::string find_source_line(Dwarf* dwarf, Dwarf_Addr address) {
  Dwarf_Die unit{};
  for (Dwarf_CU* cu = nullptr; LIBDW(dwarf_get_units)(dwarf, cu, &cu, nullptr, nullptr, &unit, nullptr) == 0;) {
    if (LIBDW(dwarf_haspc)(&unit, address) <= 0) continue;
    Dwarf_Line* const line = LIBDW(dwarf_getsrc_die)(&unit, address);
    const char* const file = line ? LIBDW(dwarf_linesrc)(line, nullptr, nullptr) : nullptr;
    if (int number = 0; file && LIBDW(dwarf_lineno)(line, &number) == 0)
      return std::filesystem::path(file).filename().string() + ":" + std::to_string(number);
  }
  return {};
}

}  // namespace

std::string source_line_at(const std::string& path, std::uint64_t offset) {
  const int descriptor = libdw_handle() ? open(path.c_str(), O_RDONLY | O_CLOEXEC) : -1;
  if (descriptor < 0) return {};
  Dwarf* const dwarf = LIBDW(dwarf_begin)(descriptor, DWARF_C_READ);
  std::string line = dwarf ? find_source_line(dwarf, linked_address_of(path, offset)) : "";
  LIBDW(dwarf_end)(dwarf);
  close(descriptor);
  return line;
}

}  // namespace faultline::nodes::os
#else
std::string faultline::nodes::os::source_line_at(const std::string&, std::uint64_t) { return {}; }
#endif
