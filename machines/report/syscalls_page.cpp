// Generates docs/reference/syscalls.md from the table of the simulated kernel.
#include <algorithm>
#include <array>
#include <ostream>
#include <vector>

#include "cli/describe/reference_pages.hpp"
#include "kernel/syscalls.hpp"
#include "machines/report/machines_report.hpp"

namespace faultline {
namespace {

struct SupportLevel {
  kernel::SyscallSupport support;
  std::string_view name, meaning;
};

constexpr auto support_levels = std::to_array<SupportLevel>({
    {kernel::SyscallSupport::Full, "full", "Simulated, within the general [limits](linux.md#limits)."},
    {kernel::SyscallSupport::Partial, "partial", "Simulated, with the caveat shown."},
    {kernel::SyscallSupport::Host, "host", "Executed by the host, because it affects only the calling process."},
    {kernel::SyscallSupport::Denied, "denied", "Fails with EPERM, as for any unprivileged user."},
    {kernel::SyscallSupport::Absent, "absent", "Fails with ENOSYS, as on an older kernel. Violations still count."},
    {kernel::SyscallSupport::Unsupported, "unsupported",
     "Fails with ENOSYS. Later violations [may be inconclusive](linux.md#unsupported-syscalls)."},
});

}  // namespace

void print_syscalls_page(std::ostream& out) {
  std::vector<kernel::Syscall> all(kernel::all_syscalls().begin(), kernel::all_syscalls().end());
  std::ranges::sort(all, {}, &kernel::Syscall::name);
  out << "# Syscalls\n\nThis page lists each x86-64 syscall and its support in the [simulated Linux "
         "system](linux.md).\n"
         "`faultline describe --page syscalls` generates it.\n\n| support | syscalls | meaning |\n|---|--:|---|\n";
  for (const SupportLevel& level : support_levels)
    out << "| " << level.name << " | " << std::ranges::count(all, level.support, &kernel::Syscall::support) << " | "
        << level.meaning << " |\n";
  out << "\n| syscall | support | caveat |\n|---|---|---|\n";
  for (const kernel::Syscall& call : all)
    out << "| `" << call.name << "` | " << std::ranges::find(support_levels, call.support, &SupportLevel::support)->name
        << " | " << cli::markdown_text(call.caveat) << " |\n";
}

}  // namespace faultline
