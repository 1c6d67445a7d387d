#include "kernel/ptrace/random_device.hpp"

#include <cstring>
#include <fstream>

#include "kernel/elf/elf_file.hpp"

namespace faultline::kernel {
namespace {

// endbr64; push rax; getrandom(rsp, 4, 0); pop rax; ret; two bytes that fill the last word
constexpr std::string_view code_for_getrandom{
    "\xf3\x0f\x1e\xfa\x50\x48\x89\xe7\x6a\x04\x5e\x31\xd2\xb8\x3e\x01\x00\x00\x0f\x05\x58\xc3\xcc\xcc", 24};

}  // namespace

RandomDeviceInFile find_random_device(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  ElfFile elf(file);
  RandomDeviceInFile found;
  elf.for_each_symbol([&](std::string_view name, std::uint64_t offset, std::uint64_t size) {
    if (name == "_ZNSt13random_device9_M_getvalEv" && size >= code_for_getrandom.size()) found.offset = offset;
  });
  if (found.offset) return found;
  constexpr std::string_view message = "random_device: rdrand failed";
  for (const Elf64_Shdr& section : elf.sections()) {
    if (section.sh_type != SHT_PROGBITS || (section.sh_flags & (SHF_ALLOC | SHF_WRITE | SHF_EXECINSTR)) != SHF_ALLOC)
      continue;
    const std::string bytes = elf.content_of(section);
    if (memmem(bytes.data(), bytes.size(), message.data(), message.size()) != nullptr)
      return {.is_without_symbol = true};
  }
  return {};
}

bool replace_random_device(const Tracee& tracee, Address address) {
  return tracee.write_code(address, code_for_getrandom);
}

}  // namespace faultline::kernel
