// Extended attributes.
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/xattr.h>

#include "tests/linux/cases/case.hpp"

// The host's file system may lack user attributes, so this compares only what Linux decides before it asks one.
COMPARED(xattr_errors) {
  static char value[65537];
  const int file = creat("a", 0600);
  SHOW(symlink("a", "link"));
  SHOW(setxattr("a", "", value, 1, 0));
  SHOW(setxattr("a", "user.x", value, 1, 4));
  SHOW(fsetxattr(file, "user.x", value, sizeof value, 0));
  SHOW(lsetxattr("link", "user.x", value, 1, 0));
  SHOW(lgetxattr("link", "user.x", value, 1));
  SHOW(lremovexattr("link", "user.x"));
}

// The test has the results of ext4.
SIMULATED(xattr_values) {
  const auto print = [](long result) {
    if (result < 0) std::printf("%s ", strerrorname_np(errno));
    else std::printf("%ld ", result);
  };
  char value[5000] = {};
  const int file = creat("a", 0600);
  print(setxattr("a", "user.x", "one", 3, XATTR_REPLACE));
  print(setxattr("a", "user.x", "one", 3, XATTR_CREATE));
  print(fsetxattr(file, "user.x", "two", 3, XATTR_CREATE));
  print(fsetxattr(file, "user.x", "three", 5, 0));
  print(setxattr("a", "user.empty", "", 0, 0));
  print(setxattr("a", "user.large", value, sizeof value, 0));
  print(setxattr("a", "other.x", "", 0, 0));
  print(getxattr("a", "user.x", nullptr, 0));
  print(getxattr("a", "user.x", value, 4));
  print(listxattr("a", nullptr, 0));
  print(flistxattr(file, value, 3));
  print(removexattr("a", "user.empty"));
  print(fremovexattr(file, "user.empty"));
  print(fgetxattr(file, "user.x", value, sizeof value));
  std::puts(value);
}
