// absent.cpp: calls that always fail, and that are no gaps because they can fail in the same way on Linux.
#include "nodes/linux/calls/call.hpp"

namespace faultline::nodes::os {

Handlers absent_calls() {
  Handlers handlers;
  // Programs have a way without these, because older kernels and containers lack them.
  for (const long number : {SYS_futex_waitv, SYS_io_uring_setup, SYS_copy_file_range, SYS_inotify_init,
                            SYS_inotify_init1, SYS_sched_getattr, SYS_sched_setattr, SYS_perf_event_open, SYS_bpf,
                            SYS_userfaultfd, SYS_landlock_create_ruleset, SYS_keyctl, SYS_clone3, SYS_rseq,
                            SYS_pidfd_open, SYS_pidfd_send_signal, SYS_pidfd_getfd})
    handlers.push_back({number, refuse_as_old_kernel});
  // As in a kernel without NUMA and without protection keys.
  for (const long number : {SYS_mbind, SYS_get_mempolicy, SYS_set_mempolicy, SYS_migrate_pages, SYS_move_pages,
                            SYS_pkey_alloc, SYS_pkey_free, SYS_pkey_mprotect})
    handlers.push_back({number, refuse_as_old_kernel});
  // An ordinary user may not make these.
  for (const long number :
       {SYS_mount, SYS_umount2, SYS_chroot, SYS_sethostname, SYS_setdomainname, SYS_setgroups, SYS_settimeofday})
    handlers.push_back({number, [](Call&) -> long { return -EPERM; }});
  return handlers;
}

}  // namespace faultline::nodes::os
