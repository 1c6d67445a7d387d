#include "kernel/elf/elf_file.hpp"

#include <algorithm>
#include <optional>

namespace faultline::nodes::os {
namespace {

/// runtime.pcHeader of Go. The last five fields are offsets from the header.
struct GoPcHeader {
  static constexpr std::uint32_t magic_of_1_18 = 0xffff'fff0, magic_of_1_20 = 0xffff'fff1;
  std::uint32_t magic, architecture;
  std::uint64_t function_count, file_count, text_start;
  std::uint64_t names, units, files, pc_values, functions;
};
/// runtime.functab, with the first field of its successor.
struct GoFunctionEntry {
  static constexpr std::uint64_t stride = 8, name_in_details = 4;
  std::uint32_t begin, details, end;
};

/// Bytes beyond the end read as zero.
template <class T> T elf_value_at(std::string_view bytes, std::uint64_t offset) {
  T value{};
  if (offset < bytes.size()) bytes.copy(reinterpret_cast<char*>(&value), sizeof value, offset);
  return value;
}

std::string_view elf_string_at(const std::string& bytes, std::uint64_t offset) {
  return offset < bytes.size() ? bytes.c_str() + offset : "";
}

/// Go 1.26 leaves `text_start` zero. The start is then known only if the functions fill a section, as without cgo.
std::optional<std::uint64_t> offset_of_go_text(const GoPcHeader& header, std::string_view table,
                                               const std::vector<Elf64_Shdr>& sections) {
  constexpr std::uint64_t most_padding = 64;  // less than the startup code of a C library
  const auto size =
      elf_value_at<std::uint32_t>(table, header.functions + header.function_count * GoFunctionEntry::stride);
  for (const Elf64_Shdr& text : sections) {
    if ((text.sh_flags & SHF_EXECINSTR) == 0) continue;
    if (header.text_start - text.sh_addr < text.sh_size) return header.text_start - text.sh_addr + text.sh_offset;
    if (header.text_start == 0 && text.sh_size - size <= most_padding) return text.sh_offset;
  }
  return {};
}

}  // namespace

ElfFile::ElfFile(std::istream& file) : file_(file) {
  const std::string start = read(0, sizeof(Elf64_Ehdr));
  if (!start.starts_with(ELFMAG) || start[EI_CLASS] != ELFCLASS64) return;
  const auto header = elf_value_at<Elf64_Ehdr>(start, 0);
  const std::string table = read(header.e_shoff, header.e_shnum * sizeof(Elf64_Shdr));
  for (std::size_t at = 0; at < table.size(); at += sizeof(Elf64_Shdr))
    sections_.push_back(elf_value_at<Elf64_Shdr>(table, at));
}

/// Returns nothing if the file is too short.
std::string ElfFile::read(std::uint64_t offset, std::uint64_t size) {
  file_.clear();
  const auto end = static_cast<std::uint64_t>(file_.seekg(0, std::ios::end).tellg());
  if (!file_ || offset > end || size > end - offset) return {};
  std::string bytes(size, 0);
  file_.seekg(static_cast<std::streamoff>(offset)).read(bytes.data(), std::ssize(bytes));
  return bytes;
}

void ElfFile::for_each_symbol(const UseFunction& use) {
  for (const Elf64_Shdr& table : sections_) {
    if ((table.sh_type != SHT_DYNSYM && table.sh_type != SHT_SYMTAB) || table.sh_link >= sections_.size()) continue;
    const std::string names = content_of(sections_[table.sh_link]), symbols = content_of(table);
    for (std::size_t at = 0; at < symbols.size(); at += sizeof(Elf64_Sym)) {
      const auto symbol = elf_value_at<Elf64_Sym>(symbols, at);
      const bool is_defined = symbol.st_shndx != SHN_UNDEF && symbol.st_shndx < sections_.size();
      if (ELF64_ST_TYPE(symbol.st_info) != STT_FUNC || !is_defined) continue;
      const Elf64_Shdr& text = sections_[symbol.st_shndx];
      use(elf_string_at(names, symbol.st_name), symbol.st_value - text.sh_addr + text.sh_offset, symbol.st_size);
    }
  }
}

void ElfFile::for_each_go_function(const UseFunction& use) {
  for (const Elf64_Shdr& section : sections_) {
    if (section.sh_type != SHT_PROGBITS) continue;
    const auto header = elf_value_at<GoPcHeader>(read(section.sh_offset, sizeof(GoPcHeader)), 0);
    if (header.magic != GoPcHeader::magic_of_1_18 && header.magic != GoPcHeader::magic_of_1_20) continue;
    const std::string table = content_of(section);
    const std::optional<std::uint64_t> text = offset_of_go_text(header, table, sections_);
    if (!text) continue;
    for (std::uint64_t i = 0; i < std::min(header.function_count, table.size() / GoFunctionEntry::stride); ++i) {
      const auto entry = elf_value_at<GoFunctionEntry>(table, header.functions + i * GoFunctionEntry::stride);
      const auto name =
          elf_value_at<std::uint32_t>(table, header.functions + entry.details + GoFunctionEntry::name_in_details);
      use(elf_string_at(table, header.names + name), *text + entry.begin, entry.end - entry.begin);
    }
  }
}

}  // namespace faultline::nodes::os
