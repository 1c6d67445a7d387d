// elf_file.hpp: reads the sections and function symbols of a 64-bit ELF file. A damaged part reads as absent.
#pragma once
#include <elf.h>

#include <cstdint>
#include <functional>
#include <istream>
#include <string>
#include <string_view>
#include <vector>

namespace faultline::kernel {

/// The table of functions and lines that Go 1.18 and later keep even in a stripped binary.
struct GoTable {
  std::string bytes{};     ///< empty if the file has none
  std::uint64_t text = 0;  ///< the position of the first function in the file

  /// The path and line of the instruction at this offset in the file. Empty outside of Go's functions.
  std::pair<std::string, std::uint32_t> line_at(std::uint64_t offset) const;
};

class ElfFile {
 public:
  /// `offset` is the position of the function in the file.
  using UseFunction = std::function<void(std::string_view name, std::uint64_t offset, std::uint64_t size)>;

  explicit ElfFile(std::istream&);

  const std::vector<Elf64_Shdr>& sections() const { return sections_; }
  std::string content_of(const Elf64_Shdr& section) { return read(section.sh_offset, section.sh_size); }
  /// Lists the functions of the static and dynamic symbol tables.
  void for_each_symbol(const UseFunction&);
  GoTable go_table();
  void for_each_go_function(const UseFunction&);

 private:
  std::string read(std::uint64_t offset, std::uint64_t size);

  std::istream& file_;
  std::vector<Elf64_Shdr> sections_;
};

}  // namespace faultline::kernel
