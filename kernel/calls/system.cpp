// system.cpp: what a program can ask about its machine.
#include <linux/membarrier.h>
#include <sys/personality.h>
#include <sys/random.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>

#include "kernel/calls/settings.hpp"
#include "kernel/core/system_profile.hpp"

namespace faultline::kernel {
namespace {

long get_random_bytes(Call& call) {
  constexpr std::size_t chunk = 65536;
  const int flags = call.integer(2);
  if (flags & ~(GRND_NONBLOCK | GRND_RANDOM | GRND_INSECURE)) return -EINVAL;
  if ((flags & GRND_RANDOM) && (flags & GRND_INSECURE)) return -EINVAL;
  const std::size_t size = size_of({{call.args[0], call.args[1]}});
  for (std::size_t done = 0; done < size; done += chunk)
    call.tracee.write(call.args[0] + done, random_bytes(call.kernel.random, std::min(chunk, size - done)));
  return static_cast<long>(size);
}

long get_system_names(Call& call) {
  utsname names{"Linux", "", "", "", "x86_64", "(none)"};
  std::string_view(kernel_release).copy(names.release, sizeof names.release - 1);
  std::string_view(kernel_version).copy(names.version, sizeof names.version - 1);
  call.kernel.setup.name.copy(names.nodename, sizeof names.nodename - 1);
  call.tracee.put(call.args[0], names);
  return 0;
}

long get_system_figures(Call& call) {
  struct sysinfo figures;
  std::fill_n(reinterpret_cast<char*>(&figures), sizeof figures, 0);  // also the padding
  figures.uptime = call.kernel.clocks.read(CLOCK_BOOTTIME) / 1s;
  figures.totalram = total_memory_kb * 1024;
  figures.freeram = free_memory_kb * 1024;
  figures.mem_unit = 1;
  figures.procs = static_cast<unsigned short>(call.kernel.threads.size());
  call.tracee.put(call.args[0], figures);
  return 0;
}

long exchange_personality(Call& call) {
  const unsigned old = settings_of(call.process).personality, wanted = static_cast<unsigned>(call.args[0]);
  if (wanted == UINT_MAX) return old;
  // The addresses in a machine are never random.
  if (wanted != PER_LINUX && wanted != ADDR_NO_RANDOMIZE) return call.lacks("for another kind of system", EINVAL);
  change_settings(call.process).personality = wanted;
  return old;
}

// Only one thread runs at a time, and each stop is a barrier. So nothing is left to do.
long make_memory_barrier(Call& call) {
  constexpr unsigned known = MEMBARRIER_CMD_GLOBAL | MEMBARRIER_CMD_GLOBAL_EXPEDITED |
                             MEMBARRIER_CMD_REGISTER_GLOBAL_EXPEDITED | MEMBARRIER_CMD_PRIVATE_EXPEDITED |
                             MEMBARRIER_CMD_REGISTER_PRIVATE_EXPEDITED;
  const auto command = static_cast<unsigned>(call.args[0]);
  if (call.integer(1) != 0 || (command & ~known) || (command & (command - 1))) return -EINVAL;
  return command == MEMBARRIER_CMD_QUERY ? known : 0;
}

}  // namespace

Handlers system_calls() {
  return {{SYS_getrandom, get_random_bytes},
          {SYS_uname, get_system_names},
          {SYS_sysinfo, get_system_figures},
          {SYS_personality, exchange_personality},
          {SYS_membarrier, make_memory_barrier}};
}

}  // namespace faultline::kernel
