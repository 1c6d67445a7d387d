// The symbol tables of the binaries that machines run.
#include <spdlog/fmt/fmt.h>

#include <array>
#include <sstream>

#include "kernel/elf/elf_file.hpp"
#include "tests/fuzz/targets.hpp"

namespace faultline::fuzz {
namespace {

Meaning read_elf_functions(std::string_view bytes) {
  std::istringstream file{std::string(bytes)};
  kernel::ElfFile elf(file);
  if (elf.sections().empty()) return {};
  std::string functions;
  const auto add = [&](std::string_view name, std::uint64_t offset, std::uint64_t size) {
    functions += fmt::format("{} {} {}\n", name, offset, size);
  };
  elf.for_each_symbol(add);
  elf.for_each_go_function(add);
  return functions;
}

/// A file that lists one function in both kinds of table.
Sample sample_elf_file(Draws& draws) {
  struct Image {
    Elf64_Ehdr header;
    std::array<Elf64_Shdr, 5> sections;
    Elf64_Sym symbol;
    std::array<std::uint64_t, 9> go_header;
    std::array<std::uint32_t, 6> go_functions;
    std::array<char, 16> names;
  } image{};
  constexpr std::uint64_t text_address = 0x40'1000, text_offset = 0x1000, go = offsetof(Image, go_header);
  const auto begin = static_cast<std::uint32_t>(draws.below(1000));
  const auto size = static_cast<std::uint32_t>(draws.below(1000));
  const std::string name = fmt::format("f{}", draws.below(1000));

  std::string_view(ELFMAG "\2").copy(reinterpret_cast<char*>(image.header.e_ident), EI_NIDENT);
  image.header.e_shoff = offsetof(Image, sections);
  image.header.e_shnum = image.sections.size();
  image.sections[1] = {0, SHT_PROGBITS, SHF_EXECINSTR, text_address, text_offset, 2000, 0, 0, 0, 0};
  image.sections[2] = {0, SHT_STRTAB, 0, 0, offsetof(Image, names), sizeof image.names, 0, 0, 0, 0};
  image.sections[3] = {0, SHT_SYMTAB, 0, 0, offsetof(Image, symbol), sizeof image.symbol, 2, 0, 0, 0};
  image.sections[4] = {0, SHT_PROGBITS, 0, 0, go, sizeof image - go, 0, 0, 0, 0};
  image.symbol = {1, STT_FUNC, 0, 1, text_address + begin, size};
  image.go_header = {0xffff'fff1, 1, 0, text_address, offsetof(Image, names) - go, 0, 0, 0, sizeof image.go_header};
  image.go_functions = {begin, 16, begin + size, 0, begin, 1};
  name.copy(&image.names[1], name.size());

  const std::string line = fmt::format("{} {} {}\n", name, text_offset + begin, size);
  return {std::string(reinterpret_cast<const char*>(&image), sizeof image), line + line};
}

}  // namespace

Target elf_target() { return {"elf", read_elf_functions, sample_elf_file}; }

}  // namespace faultline::fuzz
