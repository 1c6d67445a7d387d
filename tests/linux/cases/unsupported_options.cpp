// Six options that Linux supports and a machine does not, and two that Linux rejects too.
#include <fcntl.h>
#include <linux/fs.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/sendfile.h>

#include "tests/linux/cases/case.hpp"

SIMULATED(unsupported_options) {
  const int file = creat("a", 0600);
  long value = 1;
  SHOW(fallocate(file, FALLOC_FL_COLLAPSE_RANGE, 0, 4096));
  SHOW(renameat2(AT_FDCWD, "a", AT_FDCWD, "b", RENAME_WHITEOUT));
  SHOW(ioctl(file, FS_IOC_GETVERSION, &value));
  SHOW(ioctl(open("/dev/ptmx", O_RDWR), TIOCPKT, &value));
  SHOW(sendfile(file, open("/dev/zero", O_RDONLY), nullptr, 1));
  SHOW(prctl(PR_GET_TID_ADDRESS, &value));

  SHOW(isatty(file));
  SHOW(prctl(-5));
}
