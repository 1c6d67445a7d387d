#include "kernel/ptrace/syscall_patch.hpp"

#include <sys/mman.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cstddef>

#include "kernel/ptrace/regions.hpp"
#include "kernel/vdso/layout.hpp"

// The handler is data here, and runs only in programs. On entry, r11 is the address of the syscall instruction. Like
// that instruction, it changes rax, rcx and r11. Each result counts as a clock read, so that time passes and a loop
// stops.
asm(R"(
  .set .LSHARED, 0x7e9000002000
  .set .LCOST_OF_READ, 50
  .set .LREADS, 16
  .set .LFREE_READS, 24
  .set .LTID, 32
  .set .LPID, 40
  .set .LCALLS_BEFORE_SWITCH, 48
  .set .LIDLE_EPOLL, 56
  .set .LDRAINED_SOCKET, 64
  .set .LTHREAD_CPU_TIME, 72
  .set .LPROCESS_CPU_TIME, 80
  .set .LWAITER_COUNT, 88
  .set .LSAVED_RAX, 96
  .set .LSAVED_RDX, 104
  .set .LANSWERED, 112
  .set .LWAITERS, 120
  .set .LNEEDS_STOP, 1
  .set .LWOKEN, 2

  .pushsection .rodata
  .globl faultline_syscall_handler
  .hidden faultline_syscall_handler
faultline_syscall_handler:
  movabs $.LSHARED, %rcx
  cmpq $0, .LTID(%rcx)
  je .Lfast_return
  mov %rax, .LSAVED_RAX(%rcx)
  mov %rdx, .LSAVED_RDX(%rcx)
  mov .LREADS(%rcx), %rdx
  .byte 0x40                          # an empty REX prefix, because the addresses below enter the digest
  cmp .LFREE_READS(%rcx), %edx
  jge .Lfast_stop
  cmp $186, %rax
  je .Lfast_gettid
  cmp $39, %rax
  je .Lfast_getpid
  cmp $228, %rax
  je .Lfast_clock_gettime
  cmp $202, %rax
  je .Lfast_futex
  mov %edi, %edx                      # a descriptor, which never equals no_descriptor
  cmp $281, %rax
  je .Lfast_epoll_pwait
  cmp $232, %rax
  je .Lfast_epoll_wait
  test %rax, %rax
  je .Lfast_read
.Lfast_stop:
  mov .LSAVED_RAX(%rcx), %rax
  jmp .Lfast_restore
.Lfast_answer_unless_switch:
  decq .LCALLS_BEFORE_SWITCH(%rcx)
  js .Lfast_stop
.Lfast_answer:
  incq .LREADS(%rcx)
  incq .LANSWERED(%rcx)
  add $2, %r11
.Lfast_restore:
  mov .LSAVED_RDX(%rcx), %rdx
.Lfast_return:
  jmp *%r11

.Lfast_gettid:
  mov .LTID(%rcx), %rax
  jmp .Lfast_answer

.Lfast_getpid:
  mov .LPID(%rcx), %rax
  jmp .Lfast_answer

.Lfast_clock_gettime:                 # (clockid_t edi, timespec* rsi)
  mov .LPROCESS_CPU_TIME(%rcx), %rax
  cmp $2, %edi                        # CLOCK_PROCESS_CPUTIME_ID
  je 1f
  mov .LTHREAD_CPU_TIME(%rcx), %rax
  cmp $3, %edi                        # CLOCK_THREAD_CPUTIME_ID
  je 1f
  imul $-8, .LTID(%rcx), %edx
  sub $2, %edx                        # the same clock by pthread_getcpuclockid: ~tid << 3 | 6
  cmp %edx, %edi
  jne .Lfast_stop
1:
  test %rsi, %rsi
  jz .Lfast_stop
  imul $.LCOST_OF_READ, .LREADS(%rcx), %rdx
  lea .LCOST_OF_READ(%rax, %rdx), %rax
  xor %edx, %edx
  divq .Lfast_second(%rip)
  mov %rax, (%rsi)
  mov %rdx, 8(%rsi)
  xor %eax, %eax
  jmp .Lfast_answer

.Lfast_epoll_pwait:                   # (int edi, epoll_event* rsi, int edx, int timeout r10d, sigset_t* r8)
  test %r8, %r8
  jnz .Lfast_stop
.Lfast_epoll_wait:
  cmp .LIDLE_EPOLL(%rcx), %rdx
  jne .Lfast_stop
  test %r10d, %r10d
  jnz .Lfast_stop
  mov .LSAVED_RDX(%rcx), %edx
  dec %edx
  shr $20, %edx                       # the supervisor checks an unusual number of events
  jnz .Lfast_stop
  xor %eax, %eax
  jmp .Lfast_answer_unless_switch

.Lfast_read:                          # (int edi, void* rsi, size_t rdx)
  cmp .LDRAINED_SOCKET(%rcx), %rdx
  jne .Lfast_stop
  cmpq $0, .LSAVED_RDX(%rcx)
  jle .Lfast_stop
  mov $-11, %rax                      # EAGAIN
  jmp .Lfast_answer_unless_switch

.Lfast_futex:                         # (int* rdi, int esi, int edx)
  cmp $129, %esi                      # FUTEX_WAKE_PRIVATE
  jne .Lfast_stop
  test $3, %dil
  jnz .Lfast_stop
  mov .LWAITER_COUNT(%rcx), %rdx
1:
  xor %eax, %eax
  dec %rdx
  js .Lfast_answer_unless_switch      # nobody waits
  mov .LWAITERS(%rcx, %rdx, 8), %rax
  xor %rdi, %rax
  cmp $.LNEEDS_STOP, %rax
  ja 1b
  je .Lfast_stop
  cmpl $1, .LSAVED_RDX(%rcx)
  jne .Lfast_stop
  decq .LCALLS_BEFORE_SWITCH(%rcx)
  js .Lfast_stop
  orq $.LWOKEN, .LWAITERS(%rcx, %rdx, 8)
  inc %eax
  jmp .Lfast_answer

.Lfast_second:
  .quad 1000000000
  .org faultline_syscall_handler + 512, 0xcc
  .popsection
)");
extern "C" const std::array<char, 512> faultline_syscall_handler;

namespace faultline::kernel {
namespace {

// vdso/clock.cpp checks the other constants of the handler.
static_assert(offsetof(SharedLayout, free_clock_reads) == 24);
static_assert(offsetof(SharedLayout, prepared) == 32 && offsetof(SharedLayout, prepared.waiters) == 120);

constexpr Address address_of_syscall_handler = SharedLayout::vdso_address + MemoryRegion::page;
constexpr std::size_t size_of_syscall = 2, size_of_jump = 5;

/// Returns the position-independent code at the end of `code` that a jump can replace, or "". x86 cannot be decoded
/// backwards, so only exact sequences count.
std::string movable_code_before_syscall(std::string_view code, std::int32_t number) {
  std::vector<std::string> known{"\x4c\x8b\x4c\x24\x08",       // mov 8(%rsp), %r9: syscall() of the C library
                                 "\x48\x89\xce\x48\x89\xdf"};  // mov %rcx, %rsi; mov %rbx, %rdi: Go's Syscall6
  // mov $number, %eax. With 0, these bytes also end common longer instructions. After a REX.B prefix, they
  // set %r8d.
  const bool may_have_prefix = (code[code.size() - size_of_jump - 1] & 0xf1) == 0x41;
  if (number != 0 && !may_have_prefix) known.emplace_back("\xb8").append(bytes_of(number));
  const auto found = std::ranges::find_if(known, [&](const std::string& one) { return code.ends_with(one); });
  return found == known.end() ? std::string() : *found;
}

/// Maps the nearest free page below patchable code, and returns its address.
std::optional<Address> map_trampoline_for(Tracee& tracee, Address site) {
  constexpr Address lowest_mapping = 1 << 16;  // the usual vm.mmap_min_addr
  const std::vector<MemoryRegion> regions = regions_of(tracee);
  auto region = std::ranges::find_if(regions, [&](const MemoryRegion& one) { return site < one.to; });
  if (region == regions.end()) return {};
  const bool is_fixed_code = region->has_file() && !region->is_writable && !region->is_shared;
  if (!is_fixed_code && region->from != SharedLayout::vdso_address) return {};
  while (region != regions.begin() && std::prev(region)->to == region->from) --region;
  const Address page = region->from - MemoryRegion::page;
  if (region->from <= lowest_mapping || site + size_of_syscall_site - page > INT32_MAX) return {};
  constexpr std::uint64_t flags = MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED_NOREPLACE;
  if (tracee.run(SYS_mmap, {page, MemoryRegion::page, PROT_READ | PROT_EXEC, flags, ~0UL}) < 0) return {};
  return page;
}

}  // namespace

void patch_syscall_site(Tracee& tracee) {
  using namespace std::literals;
  const Address site = tracee.registers.rip - size_of_syscall_site, syscall = tracee.registers.rip - size_of_syscall;
  std::string code;
  try {
    code = tracee.read(site, size_of_syscall_site);
  } catch (const Errno&) {
    return;
  }
  const std::string moved =
      movable_code_before_syscall(code.substr(0, syscall - site), static_cast<std::int32_t>(tracee.registers.orig_rax));
  const std::optional<Address> page = moved.empty() ? std::nullopt : map_trampoline_for(tracee, site);
  if (!page) return;

  std::string trampoline = moved;
  trampoline.append("\x49\xbb").append(bytes_of(syscall));                               // movabs $syscall, %r11
  trampoline.append("\xff\x25\0\0\0\0"sv).append(bytes_of(address_of_syscall_handler));  // jmp *0(%rip)
  const Address jump = syscall - moved.size();
  const auto distance = static_cast<std::int32_t>(*page - (jump + size_of_jump));
  code[jump - site] = '\xe9';
  bytes_of(distance).copy(&code[jump - site + 1], sizeof distance);
  if (tracee.write_code(address_of_syscall_handler, bytes_of(faultline_syscall_handler)) &&
      tracee.write_code(*page, trampoline))
    tracee.write_code(site, code);
}

}  // namespace faultline::kernel
