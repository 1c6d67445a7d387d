#include "nodes/linux/ptrace/random_device.hpp"

#include <elf.h>

#include <cstring>
#include <fstream>
#include <vector>

namespace faultline::nodes::os {
namespace {

// endbr64; push rax; getrandom(rsp, 4, 0); pop rax; ret; two bytes that fill the last word
constexpr std::string_view code_for_getrandom{
    "\xf3\x0f\x1e\xfa\x50\x48\x89\xe7\x6a\x04\x5e\x31\xd2\xb8\x3e\x01\x00\x00\x0f\x05\x58\xc3\xcc\xcc", 24};

/// Empty if the file is too short.
template <class T> std::vector<T> read_part_of_elf(std::ifstream& file, std::uint64_t offset, std::uint64_t bytes) {
  file.clear();
  const auto size = static_cast<std::uint64_t>(file.seekg(0, std::ios::end).tellg());
  if (!file || offset > size || bytes > size - offset) return {};
  std::vector<T> part(bytes / sizeof(T));
  file.seekg(static_cast<std::streamoff>(offset)).read(reinterpret_cast<char*>(part.data()), part.size() * sizeof(T));
  return part;
}

std::optional<std::uint64_t> find_function_in_elf(std::ifstream& file, const std::vector<Elf64_Shdr>& sections,
                                                  const char* name) {
  for (const Elf64_Shdr& table : sections) {
    if ((table.sh_type != SHT_DYNSYM && table.sh_type != SHT_SYMTAB) || table.sh_link >= sections.size()) continue;
    auto names = read_part_of_elf<char>(file, sections[table.sh_link].sh_offset, sections[table.sh_link].sh_size);
    names.push_back(0);
    for (const Elf64_Sym& symbol : read_part_of_elf<Elf64_Sym>(file, table.sh_offset, table.sh_size)) {
      if (ELF64_ST_TYPE(symbol.st_info) != STT_FUNC || symbol.st_size < code_for_getrandom.size()) continue;
      if (symbol.st_shndx == SHN_UNDEF || symbol.st_shndx >= sections.size() || symbol.st_name >= names.size())
        continue;
      if (std::strcmp(&names[symbol.st_name], name) != 0) continue;
      return symbol.st_value - sections[symbol.st_shndx].sh_addr + sections[symbol.st_shndx].sh_offset;
    }
  }
  return std::nullopt;
}

}  // namespace

RandomDeviceInFile find_random_device(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  const auto header = read_part_of_elf<Elf64_Ehdr>(file, 0, sizeof(Elf64_Ehdr));
  if (header.empty() || std::memcmp(header[0].e_ident, ELFMAG "\2", SELFMAG + 1) != 0) return {};
  const auto sections = read_part_of_elf<Elf64_Shdr>(file, header[0].e_shoff, header[0].e_shnum * sizeof(Elf64_Shdr));
  if (const auto offset = find_function_in_elf(file, sections, "_ZNSt13random_device9_M_getvalEv")) return {offset};
  constexpr std::string_view message = "random_device: rdrand failed";
  for (const Elf64_Shdr& section : sections) {
    if (section.sh_type != SHT_PROGBITS || (section.sh_flags & (SHF_ALLOC | SHF_WRITE | SHF_EXECINSTR)) != SHF_ALLOC)
      continue;
    const auto bytes = read_part_of_elf<char>(file, section.sh_offset, section.sh_size);
    if (!bytes.empty() && memmem(bytes.data(), bytes.size(), message.data(), message.size()) != nullptr)
      return {.is_without_symbol = true};
  }
  return {};
}

bool replace_random_device(const Tracee& tracee, Address address) {
  return tracee.write_code(address, code_for_getrandom);
}

}  // namespace faultline::nodes::os
