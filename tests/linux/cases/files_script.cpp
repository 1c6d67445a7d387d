// A program whose arguments are steps with files, such as "write a text" and "fsync a". It prints each failure.
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/uio.h>

#include <cstdlib>

#include "tests/linux/cases/case.hpp"

namespace {

long print_whole_file(const char* path) {
  const int file = open(path, O_RDONLY);
  char bytes[4096];
  const long count = file < 0 ? -1 : read(file, bytes, sizeof bytes);
  if (count >= 0) std::printf("%s=%.*s\n", path, static_cast<int>(count), bytes);
  return count;
}

long write_through_mapping(const char* path, const char* text, bool syncs) {
  void* const mapped = mmap(nullptr, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, open(path, O_RDWR), 0);
  if (mapped == MAP_FAILED) return -1;
  std::memcpy(mapped, text, std::strlen(text));
  return syncs ? msync(mapped, 4096, MS_SYNC) : 0;
}

/// Writes a 2 into the first page of the file and into the second one, and syncs only the second one.
long sync_second_page(const char* path, const char* how) {
  const auto is = [&](const char* name) { return std::strcmp(how, name) == 0; };
  char two = '2';
  const iovec piece{&two, 1};
  const int file = open(path, O_RDWR);
  if (pwrite(file, &two, 1, 0) < 0) return -1;
  if (is("O_DSYNC")) return pwrite(open(path, O_WRONLY | O_DSYNC), &two, 1, 4096);
  if (is("RWF_DSYNC") || is("RWF_SYNC")) return pwritev2(file, &piece, 1, 4096, is("RWF_SYNC") ? RWF_SYNC : RWF_DSYNC);
  void* const mapped = mmap(nullptr, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, file, 4096);
  std::memcpy(mapped, &two, 1);
  return msync(mapped, 4096, MS_SYNC);
}

long print_two_pages(const char* path) {
  char bytes[4097] = {};
  if (read(open(path, O_RDONLY), bytes, sizeof bytes) < 0) return -1;
  return std::printf("%c%c\n", bytes[0], bytes[4096]);
}

long remove_mapped_page(const char* path) {
  return madvise(mmap(nullptr, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, open(path, O_RDWR), 0), 4096, MADV_REMOVE);
}

long take_file_step(const char* step, const char* path, const char* other) {
  const auto is = [&](const char* name) { return std::strcmp(step, name) == 0; };
  const auto write_with = [&](int flags) {
    const int file = open(path, O_WRONLY | O_CREAT | flags, 0755);
    return file < 0 ? -1 : write(file, other, std::strlen(other));
  };
  if (is("write")) return write_with(0);
  if (is("append")) return write_with(O_APPEND);
  if (is("replace")) return write_with(O_TRUNC);
  if (is("write_sync")) return write_with(O_SYNC);
  if (is("map") || is("msync")) return write_through_mapping(path, other, is("msync"));
  if (is("fsync")) return fsync(open(path, O_RDONLY));
  if (is("fdatasync")) return fdatasync(open(path, O_RDONLY));
  if (is("sync_page")) return sync_second_page(path, other);
  if (is("print_pages")) return print_two_pages(path);
  if (is("remove_page")) return remove_mapped_page(path);
  if (is("truncate")) return truncate(path, std::strtol(other, nullptr, 10));
  if (is("zero")) return fallocate(open(path, O_RDWR), FALLOC_FL_ZERO_RANGE, 0, std::strtol(other, nullptr, 10));
  if (is("write_out")) return sync_file_range(open(path, O_RDONLY), 0, 0, 7);
  if (is("sync")) return syncfs(open(".", O_RDONLY));
  if (is("allocate")) return fallocate(open(path, O_RDWR | O_CREAT, 0600), 0, 0, 64 << 20);
  if (is("fchmod")) return fchmod(open(path, O_RDONLY), 0777);
  if (is("mkdir")) return mkdir(path, 0755);
  if (is("enter")) return chdir(path);
  if (is("rename")) return rename(path, other);
  if (is("link")) return link(path, other);
  if (is("symlink")) return symlink(path, other);
  if (is("remove")) return remove(path);
  if (is("print")) return print_whole_file(path);
  if (is("sleep")) return usleep(1000 * std::strtol(path, nullptr, 10));
  if (is("say")) return std::puts(path);
  std::abort();
}

}  // namespace

SIMULATED(files_script) {
  for (; *linux_cases::arguments; ++linux_cases::arguments) {
    char step[16] = {}, path[256] = {}, other[256] = {};
    std::sscanf(*linux_cases::arguments, "%15s %255s %255s", step, path, other);
    if (take_file_step(step, path, other) < 0) std::printf("%s %s: %s\n", step, path, strerrorname_np(errno));
  }
}
