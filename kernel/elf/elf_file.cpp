#include "kernel/elf/elf_file.hpp"

#include <algorithm>
#include <optional>
#include <ranges>

namespace faultline::kernel {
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
  static constexpr std::uint64_t stride = 8;
  // The offsets of nameOff, pcfile, pcln and cuOffset in runtime._func.
  static constexpr std::uint64_t name_in_details = 4, files_in_details = 20, lines_in_details = 24,
                                 unit_in_details = 32;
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

/// Decodes a table of runtime.pcvalue: pairs of varints with the changes of the value and of the address.
std::int64_t go_value_at(std::string_view table, std::uint64_t at, std::uint64_t inside_function) {
  const auto varint = [&] {
    std::uint32_t number = 0;
    for (unsigned shift = 0, byte = 0x80; (byte & 0x80) != 0 && shift < 32; shift += 7) {
      byte = elf_value_at<std::uint8_t>(table, at++);
      number |= (byte & 0x7f) << shift;
    }
    return std::int64_t{number};
  };
  std::int64_t value = -1;
  for (std::uint64_t end = 0; end <= inside_function && at < table.size(); end += varint()) {
    const std::int64_t change = varint();
    if (change == 0 && end > 0) return -1;
    value += change % 2 == 1 ? ~(change / 2) : change / 2;
  }
  return value;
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

GoTable ElfFile::go_table() {
  for (const Elf64_Shdr& section : sections_) {
    if (section.sh_type != SHT_PROGBITS) continue;
    const auto header = elf_value_at<GoPcHeader>(read(section.sh_offset, sizeof(GoPcHeader)), 0);
    if (header.magic != GoPcHeader::magic_of_1_18 && header.magic != GoPcHeader::magic_of_1_20) continue;
    std::string table = content_of(section);
    if (const auto text = offset_of_go_text(header, table, sections_)) return {std::move(table), *text};
  }
  return {};
}

void ElfFile::for_each_go_function(const UseFunction& use) {
  const auto [table, text] = go_table();
  const auto header = elf_value_at<GoPcHeader>(table, 0);
  for (std::uint64_t i = 0; i < std::min(header.function_count, table.size() / GoFunctionEntry::stride); ++i) {
    const auto entry = elf_value_at<GoFunctionEntry>(table, header.functions + i * GoFunctionEntry::stride);
    const auto name =
        elf_value_at<std::uint32_t>(table, header.functions + entry.details + GoFunctionEntry::name_in_details);
    use(elf_string_at(table, header.names + name), text + entry.begin, entry.end - entry.begin);
  }
}

std::pair<std::string, std::uint32_t> GoTable::line_at(std::uint64_t offset) const {
  const auto header = elf_value_at<GoPcHeader>(bytes, 0);
  const auto word = [&](std::uint64_t at) { return elf_value_at<std::uint32_t>(bytes, at); };
  const auto entry_at = [&](std::uint64_t i) {
    return elf_value_at<GoFunctionEntry>(bytes, header.functions + i * GoFunctionEntry::stride);
  };
  const auto indexes =
      std::views::iota(std::uint64_t{0}, std::min(header.function_count, bytes.size() / GoFunctionEntry::stride));
  const auto found = std::ranges::partition_point(indexes, [&](auto i) { return entry_at(i).end <= offset - text; });
  if (found == indexes.end()) return {};
  const GoFunctionEntry entry = entry_at(*found);
  if (offset - text < entry.begin) return {};
  const std::uint64_t details = header.functions + entry.details;
  const auto value = [&](std::uint64_t field) {
    return go_value_at(bytes, header.pc_values + word(details + field), offset - text - entry.begin);
  };
  const std::int64_t file = value(GoFunctionEntry::files_in_details), line = value(GoFunctionEntry::lines_in_details);
  if (file < 0 || line < 0) return {};
  const std::uint64_t number = word(details + GoFunctionEntry::unit_in_details) + file;
  const std::uint32_t name = word(header.units + number * sizeof(std::uint32_t));
  return {std::string(elf_string_at(bytes, header.files + name)), static_cast<std::uint32_t>(line)};
}

}  // namespace faultline::kernel
