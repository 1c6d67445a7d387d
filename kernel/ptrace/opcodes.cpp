#include "kernel/ptrace/opcodes.hpp"

#include <algorithm>

#include "kernel/ptrace/regions.hpp"

namespace faultline::kernel {
namespace {

constexpr std::size_t longest_instruction = 15;

/// Bytes that are not mapped read as int3.
std::string code_at_rip(const Tracee& tracee) {
  constexpr std::size_t size = longest_instruction + 3;  // so that an opcode, ModRM and SIB follow any prefixes
  const Address rip = tracee.registers.rip;
  std::string code;
  try {
    code = tracee.read(rip, std::min(size, MemoryRegion::page - rip % MemoryRegion::page));
    code += tracee.read(rip + code.size(), size - code.size());
  } catch (const Errno&) {
    code.resize(size, '\xcc');
  }
  return code;
}

bool is_byte_among(char byte, std::string_view bytes) { return bytes.contains(byte); }
bool is_rex_prefix(char byte) { return (byte & 0xf0) == 0x40; }
bool has_memory_operand(char modrm) { return (modrm & 0xc0) != 0xc0; }

enum class BaseRegister : std::uint8_t { Rsp, Rbp, Other };

BaseRegister base_of_operand(std::string_view prefixes, char modrm, char sib) {
  constexpr int rsp = 4, rbp = 5, sib_follows = 4, rex_b = 1;
  if (!prefixes.empty() && is_rex_prefix(prefixes.back()) && (prefixes.back() & rex_b) != 0) return BaseRegister::Other;
  const int base = (modrm & 7) == sib_follows ? sib & 7 : modrm & 7;
  if (base == rsp) return BaseRegister::Rsp;
  return base == rbp && (modrm & 0xc0) != 0 ? BaseRegister::Rbp : BaseRegister::Other;
}

}  // namespace

Opcode next_opcode(const Tracee& tracee) {
  using Kind = Opcode::Kind;
  constexpr std::string_view legacy_prefixes = "\x26\x2e\x36\x3e\x64\x65\x66\x67\xf0\xf2\xf3";
  constexpr std::string_view pushf_and_popf = "\x9c\x9d", xchg = "\x86\x87", mov_to_operand = "\x88\x89\xc6\xc7";
  constexpr std::string_view string_instructions = "\xa4\xa5\xa6\xa7\xaa\xab\xac\xad\xae\xaf";
  constexpr std::string_view system_instructions = "\x8e\xcc\xcd\xcf\xf1";  // mov to ss, int3, int, iret, int1
  constexpr std::string_view syscall = "\x0f\x05", sysenter = "\x0f\x34", cpuid = "\x0f\xa2", pause = "\xf3\x90";
  constexpr char lock = '\xf0', escape = '\x0f';

  const std::string code = code_at_rip(tracee);
  std::size_t at = 0;
  while (at < longest_instruction && (is_rex_prefix(code[at]) || is_byte_among(code[at], legacy_prefixes))) ++at;
  const std::string_view prefixes = std::string_view(code).substr(0, at), rest = std::string_view(code).substr(at);
  const char opcode = rest[0], modrm = rest[1], sib = rest[2];

  if (is_byte_among(opcode, system_instructions) || rest.starts_with(sysenter)) return {Kind::Unsteppable};
  if (is_byte_among(opcode, pushf_and_popf)) return {Kind::Unsteppable, at + 1};
  if (rest.starts_with(syscall)) return {Kind::Unsteppable, at + syscall.size()};
  if (is_byte_among(opcode, string_instructions)) return {Kind::Uncountable, at + 1};
  if (rest.starts_with(cpuid)) return {Kind::Uncountable, at + cpuid.size()};
  if (code.starts_with(pause)) return {.kind = Kind::Plain, .is_pause = true};
  const BaseRegister base = base_of_operand(prefixes, modrm, sib);
  if (opcode != escape && base == BaseRegister::Rsp) return {Kind::Plain};  // with a lock prefix, it is only a fence
  if (is_byte_among(lock, prefixes) || (is_byte_among(opcode, xchg) && has_memory_operand(modrm)))
    return {Kind::Atomic};
  const bool is_store = is_byte_among(opcode, mov_to_operand) && has_memory_operand(modrm);
  return {is_store && base != BaseRegister::Rbp ? Kind::Store : Kind::Plain};
}

}  // namespace faultline::kernel
