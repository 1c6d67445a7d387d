// clock.cpp: the vDSO that a program gets in place of the kernel's. It reads the simulated clock without a stop.
//
// Static programs and Go find it as well, because its address is in the auxiliary vector. It must have no relocations.
// It is written in assembly, because its addresses and its use of the stack enter the digest, which must not depend on
// the compiler that built Faultline.
#include <sys/syscall.h>

#include <cstddef>
#include <ctime>

#include "kernel/vdso/layout.hpp"

using faultline::kernel::SharedLayout;

static_assert(SharedLayout::address == 0x7e90'0000'2000 && SharedLayout::cost_of_clock_read == 50);
static_assert(offsetof(SharedLayout, monotonic) == 0 && offsetof(SharedLayout, wall) == 8);
static_assert(offsetof(SharedLayout, clock_reads) == 16 && offsetof(SharedLayout, reads_before_stop) == 28);
static_assert(SharedLayout::size_of_clock_read == 99);
static_assert((1 << CLOCK_REALTIME | 1 << CLOCK_REALTIME_COARSE) == 0x21 && SYS_clock_gettime == 228);
static_assert((1 << CLOCK_MONOTONIC | 1 << CLOCK_MONOTONIC_RAW | 1 << CLOCK_MONOTONIC_COARSE | 1 << CLOCK_BOOTTIME) ==
              0xd2);

asm(R"(
  .set SHARED, 0x7e9000002000
  .set COST_OF_READ, 50
  .set MONOTONIC, 0
  .set WALL, 8
  .set READS, 16
  .set READS_BEFORE_STOP, 28
  .set SIZE_OF_CLOCK_READ, 99
  .set WALL_CLOCKS, 0x21
  .set MONOTONIC_CLOCKS, 0xd2
  .set SYS_CLOCK_GETTIME, 228

  .macro function name
    .globl \name
    .type \name, @function
  \name:
  .endm

  .text
  .balign 16

function __vdso_clock_gettime       # (clockid_t edi, timespec* rsi); preserves r9 and r10
.Lread_clock:
  movslq %edi, %rdi
  cmp $31, %rdi
  ja .Lsyscall
  movabs $SHARED, %r8
  mov WALL(%r8), %rax
  mov $WALL_CLOCKS, %ecx
  bt %edi, %ecx
  jc .Lcount_read
  mov MONOTONIC(%r8), %rax
  mov $MONOTONIC_CLOCKS, %ecx
  bt %edi, %ecx
  jnc .Lsyscall
.Lcount_read:
  mov READS(%r8), %rcx
  inc %rcx
  cmp READS_BEFORE_STOP(%r8), %ecx
  jg .Lsyscall
  imul $COST_OF_READ, %rcx, %rdx
  add %rdx, %rax
  js .Lsyscall                      # before 1970
  mov %rcx, READS(%r8)
  xor %edx, %edx
  mov $1000000000, %ecx
  div %rcx
  mov %rax, (%rsi)
  mov %rdx, 8(%rsi)
  xor %eax, %eax
  ret
.Lsyscall:
  mov $SYS_CLOCK_GETTIME, %eax
  syscall
  .org .Lread_clock + SIZE_OF_CLOCK_READ, 0xcc
  ret

.Lread_wall_clock:                  # returns seconds in rax and nanoseconds in rdx; moves rdi, rsi to r9, r10
  mov %rdi, %r9
  mov %rsi, %r10
  xor %edi, %edi                    # CLOCK_REALTIME
  push $0
  push $0
  mov %rsp, %rsi
  call .Lread_clock
  pop %rax
  pop %rdx
  ret

function __vdso_gettimeofday        # (timeval* rdi, timezone* rsi); each may be null
  call .Lread_wall_clock
  test %r9, %r9
  jz 1f
  mov %rax, (%r9)
  mov %edx, %eax
  xor %edx, %edx
  mov $1000, %ecx
  div %ecx
  mov %rax, 8(%r9)
1:
  test %r10, %r10
  jz 2f
  movq $0, (%r10)
2:
  xor %eax, %eax
  ret

function __vdso_time                # (time_t* rdi), which may be null
  call .Lread_wall_clock
  test %r9, %r9
  jz 1f
  mov %rax, (%r9)
1:
  ret
)");
