// stub.hpp: the code through which snapshots inject syscalls. It is written to the end of a program's private vDSO.
#pragma once
#include "kernel/basics.hpp"
#include "kernel/vdso/layout.hpp"

namespace faultline::kernel::injection_stub {

using std::string_view_literals::operator""sv;

constexpr std::string_view code =
    "\x0f\x05"        // call:       syscall
    "\x48\x89\xc7"    // stop:       mov rdi, rax
    "\xb8\x27\0\0\0"  //             mov eax, SYS_getpid
    "\x0f\x05"        //             syscall, at which the seccomp filter stops the thread
    "\x0f\x05"        // park:       syscall, with SYS_flock
    "\xb8\xe7\0\0\0"  // after_park: mov eax, SYS_exit_group
    "\x0f\x05"sv;     //             syscall

constexpr Address end = SharedLayout::vdso_address + SharedLayout::vdso_size;
constexpr Address call = end - code.size(), stop = call + 2, park = call + 12, after_park = park + 2;

}  // namespace faultline::kernel::injection_stub
