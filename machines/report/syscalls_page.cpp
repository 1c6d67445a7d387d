// Generates docs/reference/syscalls.md from the table of the simulated kernel.
#include <algorithm>
#include <array>
#include <ostream>
#include <vector>

#include "cli/describe/reference_pages.hpp"
#include "kernel/syscalls.hpp"

namespace faultline::tools {
namespace {

struct SupportLevel {
  nodes::SyscallSupport support;
  std::string_view name, meaning;
};

constexpr auto support_levels = std::to_array<SupportLevel>({
    {nodes::SyscallSupport::Full, "full", "Simulated, within the general [limits](linux.md#limits)."},
    {nodes::SyscallSupport::Partial, "partial", "Simulated, with the caveat shown."},
    {nodes::SyscallSupport::Host, "host", "Executed by the host, because it affects only the calling process."},
    {nodes::SyscallSupport::Denied, "denied", "Fails with EPERM, as for any unprivileged user."},
    {nodes::SyscallSupport::Absent, "absent", "Fails with ENOSYS, as on an older kernel. Violations still count."},
    {nodes::SyscallSupport::Unsupported, "unsupported",
     "Fails with ENOSYS. Later violations [may be inconclusive](linux.md#unsupported-syscalls)."},
});

}  // namespace

void print_syscalls_page(std::ostream& out) {
  std::vector<nodes::Syscall> all(nodes::all_syscalls().begin(), nodes::all_syscalls().end());
  std::ranges::sort(all, {}, &nodes::Syscall::name);
  out << "# Syscalls\n\nThis page lists each x86-64 syscall and its support in the [simulated Linux "
         "system](linux.md).\n"
         "`faultline describe --page syscalls` generates it.\n\n| support | syscalls | meaning |\n|---|--:|---|\n";
  for (const SupportLevel& level : support_levels)
    out << "| " << level.name << " | " << std::ranges::count(all, level.support, &nodes::Syscall::support) << " | "
        << level.meaning << " |\n";
  out << "\n| syscall | support | caveat |\n|---|---|---|\n";
  for (const nodes::Syscall& call : all)
    out << "| `" << call.name << "` | " << std::ranges::find(support_levels, call.support, &SupportLevel::support)->name
        << " | " << markdown_text(call.caveat) << " |\n";
}

}  // namespace faultline::tools
