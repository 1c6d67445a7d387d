// Paths, folders, the content of files, and locks.
#include <dirent.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <utime.h>

#include <initializer_list>
#include <string>

#include "tests/linux/cases/case.hpp"

namespace {

void show_file_status(const char* path) {
  struct stat status{};
  if (syscall(SYS_lstat, path, &status) != 0) std::printf("%s: %s\n", path, strerrorname_np(errno));
  else if (S_ISDIR(status.st_mode)) std::printf("%s: mode %o\n", path, status.st_mode);
  else std::printf("%s: mode %o, %ld bytes, %lu links\n", path, status.st_mode, status.st_size, status.st_nlink);
}

void show_file_bytes(int file) {
  char bytes[64];
  const long count = pread(file, bytes, sizeof bytes, 0);
  for (long i = 0; i < count; ++i) std::putchar(bytes[i] == 0 ? '.' : bytes[i]);
  std::puts("|");
}

int lock_file_range(int file, int command, short type, long start, long size) {
  struct flock lock{type, SEEK_SET, start, size, 0};
  const int result = fcntl(file, command, &lock);
  if (command == F_GETLK || command == F_OFD_GETLK) std::printf("%d %ld %ld\n", lock.l_type, lock.l_start, lock.l_len);
  return result;
}

}  // namespace

COMPARED(files_removed_names) {
  const int start = open(".", O_RDONLY);
  SHOW(mkdir("d", 0755) + chdir("d") + unlinkat(start, "d", AT_REMOVEDIR) + mkdirat(start, "d", 0755));
  SHOW(creat("new", 0600));
  char path[4096] = {};
  SHOW(syscall(SYS_getcwd, path, sizeof path));
  SHOW(chdir(".."));
  SHOW(dup2(creat("first", 0600), 50) + link("first", "other") + unlink("other"));
  SHOW(readlink("/proc/self/fd/50", path, sizeof path - 1) > 0);
  std::puts(std::strrchr(path, '/'));
}

COMPARED(files_deeper_than_path_max) {
  const std::string name(200, 'd');
  int depth = 0;
  for (; depth < 30 && mkdir(name.c_str(), 0755) == 0 && chdir(name.c_str()) == 0;) ++depth;
  SHOW(depth);
  SHOW(write(creat("first", 0600), "text", 4) + rename("first", "second"));
  show_file_status("second");
  char path[2 * 4096] = {};
  SHOW(syscall(SYS_getcwd, path, sizeof path));
  SHOW(readlink("/proc/self/cwd", path, sizeof path));
  SHOW(unlink("second"));
  while (depth > 0 && chdir("..") == 0 && rmdir(name.c_str()) == 0) --depth;
  SHOW(depth);
}

SIMULATED(files_direct) {
  alignas(4096) static char bytes[1024];
  const int file = open("a", O_RDWR | O_CREAT | O_DIRECT, 0600);
  SHOW(write(file, bytes, 7));
  SHOW(pwrite(file, bytes, 512, 7));
  SHOW(write(file, bytes, 512));
  SHOW(pread(file, bytes, 7, 0));
  SHOW(ftruncate(file, 7) + pread(file, bytes, 512, 0));
  SHOW(pread(file, bytes, 512, 7));
}

SIMULATED(files_pipe_again) {
  int ends[2];
  SHOW(pipe(ends) + dup2(ends[0], 50));
  SHOW(open("/dev/stdout", O_WRONLY | O_NONBLOCK) > 0);
  SHOW(open("/proc/self/fd/50", *linux_cases::arguments ? O_NONBLOCK : 0) > 0);
}

COMPARED(files_open) {
  SHOW(syscall(SYS_creat, "a", 0666));
  SHOW(syscall(SYS_mkdir, "d", 0777));
  SHOW(symlink("missing", "dangling") + symlink("loop", "loop") + symlink("d", "to_d"));
  for (const char* path :
       {"a", "a/", "a/x", "a/..", "d", "d/", "d/../a", "", "no/x", "loop", "to_d", "to_d/", "dangling"}) {
    for (const int flags :
         {O_RDONLY, O_RDWR, O_DIRECTORY, O_NOFOLLOW, O_PATH | O_NOFOLLOW, O_CREAT | O_EXCL, O_CREAT}) {
      if (std::strcmp(path, "a/") == 0 && (flags & O_CREAT) != 0) continue;  // versions of Linux differ
      const long file = syscall(SYS_open, path, flags, 0600);
      std::printf("'%s' %o: %s\n", path, flags, file < 0 ? strerrorname_np(errno) : "opened");
      close(static_cast<int>(file));
    }
  }
  show_file_status("missing");
  SHOW(syscall(SYS_open, 1, O_RDONLY));
  SHOW(syscall(SYS_openat2, AT_FDCWD, "a", nullptr, 0) < 0);
  SHOW(openat(3, "x", O_RDONLY));
  SHOW(openat(99, "x", O_RDONLY));
  SHOW(fcntl(open("a", O_WRONLY | O_APPEND | O_CREAT | O_TRUNC | O_CLOEXEC, 0), F_GETFL));
  char bytes[4];
  SHOW(read(open("d", O_RDONLY), bytes, 1));
  SHOW(read(open("/dev/null", O_RDONLY), bytes, 4));
  SHOW(read(open("/dev/zero", O_RDONLY), bytes, 4));
  SHOW(read(open("/dev/urandom", O_RDONLY), bytes, 4));
  SHOW(write(open("/dev/full", O_WRONLY), bytes, 4));
  SHOW(write(open("/dev/stdout", O_WRONLY | O_APPEND), "out\n", 4));
}

COMPARED(files_names) {
  const int file = creat("a", 0644);
  SHOW(mkdirat(AT_FDCWD, "d", 0700) + mkdir("d/e/", 0777) + mkdir("f", 0777));
  SHOW(mkdir("a", 0777));
  SHOW(link("a", "b") + linkat(AT_FDCWD, "a", AT_FDCWD, "d/c", 0));
  SHOW(link("d", "g"));
  SHOW(link("a", "b"));
  SHOW(symlinkat("a", AT_FDCWD, "s") + linkat(AT_FDCWD, "s", AT_FDCWD, "t", AT_SYMLINK_FOLLOW));
  char text[300] = {};
  SHOW(readlink("s", text, 9) + readlinkat(AT_FDCWD, "s", text + 1, 9));
  std::puts(text);
  SHOW(readlink("a", text, 9));
  for (const char* path : {"d", "a/", ".", "no"}) SHOW(unlink(path));
  for (const char* path : {"d", "a", "f/.", "no"}) SHOW(rmdir(path));
  SHOW(rename("a", "b"));
  SHOW(rename("a", "f"));
  SHOW(rename("f", "a"));
  SHOW(rename("f", "d"));
  SHOW(rename("d", "d/e/x"));
  SHOW(rename("no", "x"));
  SHOW(renameat2(AT_FDCWD, "s", AT_FDCWD, "a", RENAME_NOREPLACE));
  SHOW(renameat2(AT_FDCWD, "s", AT_FDCWD, "f", RENAME_EXCHANGE));
  SHOW(renameat(AT_FDCWD, "f", AT_FDCWD, "b"));
  SHOW(unlink("t") + unlinkat(AT_FDCWD, "s", AT_REMOVEDIR));
  for (const char* path : {"a", "b", "d", "d/c", "f", "s", "t"}) show_file_status(path);
  SHOW(unlink("a") + unlink("d/c") + write(file, "x", 1));

  const int top = open(".", O_RDONLY);
  SHOW(chdir("d/e") + renameat(top, "d", top, "moved"));
  std::puts(std::strstr(getcwd(text, sizeof text), "/moved"));
  SHOW(syscall(SYS_getcwd, text, 2));
  SHOW(rmdir("../e"));
  SHOW(syscall(SYS_getcwd, text, sizeof text));
  SHOW(creat("x", 0600));
  SHOW(fchdir(file));
  SHOW(fchdir(top) + access("moved", F_OK));
}

COMPARED(files_status) {
  SHOW(umask(027));
  const int file = creat("a", 0666);
  show_file_status("a");
  SHOW(chmod("a", 0600) + fchmod(file, 0640) + syscall(SYS_fchmodat, AT_FDCWD, "a", 0604));
  SHOW(syscall(452, AT_FDCWD, "missing", 0600, 0) < 0);
  SHOW(chown("a", getuid(), -1) + lchown("a", -1, getgid()) + fchown(file, -1, -1) +
       fchownat(file, "", -1, -1, AT_EMPTY_PATH));
  SHOW(access("a", R_OK | W_OK));
  SHOW(syscall(SYS_faccessat, AT_FDCWD, "a", X_OK));
  SHOW(syscall(SYS_faccessat2, AT_FDCWD, "a", 8, 0));
  struct stat status{};
  const utimbuf seconds{1, 2};
  const timeval micro[] = {{3, 4}, {5, 6}};
  const timespec nano[] = {{7, 8}, {0, UTIME_OMIT}}, wrong[] = {{0, -5}, {0, 0}};
  SHOW(syscall(SYS_utime, "a", &seconds) + syscall(SYS_stat, "a", &status) + status.st_mtime);
  SHOW(syscall(SYS_utimes, "a", nullptr) + syscall(SYS_futimesat, AT_FDCWD, "a", micro) + futimens(file, nano));
  SHOW(futimens(file, wrong));
  SHOW(syscall(SYS_fstat, file, &status) + status.st_atim.tv_nsec + status.st_mtim.tv_nsec);
  SHOW(write(file, "abc", 3) + fstatat(AT_FDCWD, "a", &status, 0) + (status.st_mtime > 5));
  struct statx extended{};
  SHOW(statx(file, "", AT_EMPTY_PATH, STATX_BASIC_STATS, &extended) + extended.stx_size + extended.stx_mode);
  SHOW(extended.stx_ino == status.st_ino);
  SHOW(syscall(SYS_stat, "a", 1));
  struct statfs volume{};
  SHOW(statfs(".", &volume) + fstatfs(file, &volume) + volume.f_namelen);
  for (long number = SYS_setxattr; number <= SYS_fremovexattr; number += 3) {
    const long size = number == SYS_listxattr ? 0 : 1;
    SHOW(syscall(number, "missing", "user.x", &volume, size, 0));
    SHOW(syscall(number + 1, "missing", "user.x", &volume, size, 0));
    SHOW(syscall(number + 2, 99, "user.x", &volume, size, 0));
  }
}

COMPARED(files_content) {
  const int file = open("a", O_RDWR | O_CREAT | O_DSYNC, 0600);
  char bytes[8] = "abcdefg";
  const iovec pieces[] = {{bytes, 2}, {bytes + 4, 3}};
  SHOW(pwrite(file, "xy", 2, 3) + pwritev(file, pieces, 2, 8) + lseek(file, 0, SEEK_CUR));
  SHOW(pwritev2(file, pieces, 2, -1, RWF_APPEND) + lseek(file, -4, SEEK_CUR));
  SHOW(preadv2(file, pieces, 2, -1, 0) + preadv(file, pieces, 2, 16));
  std::puts(bytes);
  SHOW(pwrite(open("a", O_WRONLY | O_APPEND), "z", 1, 0));
  show_file_bytes(file);
  SHOW(ftruncate(file, 4) + truncate("a", 6));
  show_file_bytes(file);
  SHOW(pread(file, bytes, 1, -1));
  SHOW(pread(1, bytes, 1, 0));
  SHOW(lseek(1, 0, SEEK_CUR));
  SHOW(lseek(file, -7, SEEK_END));
  SHOW(lseek(file, 0, SEEK_HOLE));
  SHOW(lseek(file, 6, SEEK_DATA));
  SHOW(ftruncate(open("a", O_RDONLY), 0));
  SHOW(truncate(".", 0));
  SHOW(fallocate(file, 0, 0, 0));
  SHOW(fallocate(file, 0, 0, 10) + fallocate(file, FALLOC_FL_KEEP_SIZE, 0, 9000) + write(file, "w", 1));
  SHOW(fallocate(file, FALLOC_FL_KEEP_SIZE | FALLOC_FL_PUNCH_HOLE, 2, 5));
  show_file_bytes(file);
  SHOW(posix_fadvise(file, 0, 0, POSIX_FADV_DONTNEED) + posix_fadvise(file, 0, 0, 77) + readahead(file, 0, 1));
  SHOW(fsync(file) + fdatasync(file) + sync_file_range(file, 0, 0, 7) + fsync(open(".", O_RDONLY)));
  SHOW(fsync(1));
  SHOW(syncfs(99));
  char* const mapped = static_cast<char*>(mmap(nullptr, 10, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0));
  mapped[0] = 'm';
  SHOW(pwrite(file, "p", 1, 1) + mapped[1] + msync(mapped, 10, MS_SYNC));
  show_file_bytes(file);

  const int memory = memfd_create("name", MFD_ALLOW_SEALING);
  SHOW(write(memory, "abc", 3) + fcntl(memory, F_ADD_SEALS, F_SEAL_GROW) + fcntl(memory, F_GET_SEALS));
  SHOW(write(memory, "d", 1));
  SHOW(syncfs(memory));
  char link[32] = {};
  std::snprintf(link, sizeof link, "/proc/self/fd/%d", memory);
  show_file_bytes(open(link, O_RDONLY));
}

// The real sync() writes all disks of the host, so the case does not wait for it.
COMPARED(files_sync) {
  const pid_t child = fork();
  if (child == 0) {
    close(1);
    close(2);
    sync();
    _exit(0);
  }
  SHOW(usleep(2000));
}

COMPARED(files_folders) {
  char name[32];
  for (int i = 0; i < 60; ++i) {
    std::snprintf(name, sizeof name, "file_%d", i);
    close(creat(name, 0600));
  }
  const int folder = open(".", O_RDONLY);
  alignas(dirent64) char records[200];
  SHOW(syscall(SYS_getdents64, folder, records, 8));
  SHOW(syscall(SYS_getdents, folder, records, 40) > 0);
  SHOW(syscall(SYS_getdents64, 1, records, 200));
  SHOW(lseek(folder, 0, SEEK_SET));
  int removed = 0;
  for (long size = 0; (size = getdents64(folder, records, sizeof records)) > 0;) {
    for (long at = 0; at < size;) {
      const auto* const entry = reinterpret_cast<dirent64*>(records + at);
      if (entry->d_type == DT_REG && unlink(entry->d_name) == 0) ++removed;
      at += entry->d_reclen;
    }
  }
  SHOW(removed);
  SHOW(lseek(folder, 0, SEEK_SET) + getdents64(folder, records, sizeof records));
}

COMPARED(files_fifo) {
  SHOW(syscall(SYS_mknod, "plain", 0600, 0) + mkfifo("fifo", 0600));
  show_file_status("fifo");
  SHOW(open("fifo", O_WRONLY | O_NONBLOCK));
  if (fork() == 0) _exit(static_cast<int>(write(open("fifo", O_WRONLY), "abc", 3)));
  const int reading = open("fifo", O_RDONLY);
  char bytes[8];
  SHOW(read(reading, bytes, 8));
  SHOW(read(reading, bytes, 8));
  SHOW(wait(nullptr) > 0);
}

COMPARED(files_locks) {
  const int one = open("a", O_RDWR | O_CREAT, 0600), other = open("a", O_RDWR);
  SHOW(flock(one, LOCK_SH) + flock(other, LOCK_SH));
  SHOW(flock(other, LOCK_EX | LOCK_NB));
  SHOW(flock(one, LOCK_EX | LOCK_NB));
  SHOW(lock_file_range(one, F_SETLK, F_WRLCK, 0, 10) + lock_file_range(one, F_SETLK, F_WRLCK, 10, 10));
  SHOW(lock_file_range(one, F_SETLK, F_UNLCK, 2, 3));
  SHOW(lock_file_range(other, F_GETLK, F_WRLCK, 0, 0));
  SHOW(lock_file_range(other, F_OFD_GETLK, F_RDLCK, 3, 0));
  SHOW(lock_file_range(other, F_OFD_SETLK, F_RDLCK, 1, 1));
  SHOW(lock_file_range(other, F_SETLK, F_RDLCK, -1, 1));
  if (fork() == 0) {
    SHOW(lock_file_range(one, F_SETLKW, F_WRLCK, 0, 0));
    SHOW(flock(other, LOCK_EX));
    _exit(0);
  }
  usleep(2000);
  std::puts("any close drops the locks of a process");
  close(dup(other));
  flock(one, LOCK_UN);
  SHOW(wait(nullptr) > 0);
  SHOW(lock_file_range(one, F_SETLK, F_WRLCK, 0, 0));
}
