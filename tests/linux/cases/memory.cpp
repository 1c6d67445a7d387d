// Mappings of files, advice, locks, and the shared memory of System V.
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/shm.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <initializer_list>

#include "tests/linux/cases/case.hpp"

namespace {

constexpr int read_write = PROT_READ | PROT_WRITE;

char* map_pages(int pages, int protection, int flags, int file, off_t offset = 0) {
  return static_cast<char*>(mmap(nullptr, pages * 4096UL, protection, flags, file, offset));
}

char byte_of_file(int file, off_t at) {
  char byte = 0;
  return pread(file, &byte, 1, at) == 1 ? byte : '?';
}

}  // namespace

COMPARED(memory_files) {
  const int file = open("file", O_RDWR | O_CREAT, 0600);
  SHOW(ftruncate(file, 3 * 4096));
  char* const shared = map_pages(2, read_write, MAP_SHARED, file, 4096);
  char* const copy = map_pages(3, read_write, MAP_PRIVATE, file);
  shared[1] = 'a', copy[0] = 'b';
  SHOW(byte_of_file(file, 4097));
  SHOW(byte_of_file(file, 0));
  SHOW(pwrite(file, "c", 1, 8192));
  SHOW(shared[4096]);
  if (fork() == 0) shared[2] = 'd', copy[0] = 'e', _exit(msync(shared, 4096, MS_SYNC));
  int status = -1;
  wait(&status);
  std::printf("%d %c %c\n", status, shared[2], copy[0]);
  SHOW(msync(shared, 8192, MS_SYNC));
  SHOW(msync(copy, 8192, MS_SYNC));
  SHOW(msync(shared + 1, 1, MS_SYNC));
  SHOW(msync(shared, 1, MS_SYNC | MS_ASYNC));
  SHOW(munmap(copy, 4096));
  SHOW(msync(copy, 8192, MS_ASYNC));

  const int reading = open("file", O_RDONLY), writing = open("file", O_WRONLY);
  SHOW(unlink("file"));
  SHOW(map_pages(1, PROT_READ, MAP_SHARED, reading, 4096)[1]);
  SHOW(mprotect(map_pages(1, PROT_READ, MAP_SHARED, reading), 4096, read_write));
  SHOW(syscall(SYS_mmap, 0, 4096, read_write, MAP_SHARED, reading, 0L));
  SHOW(syscall(SYS_mmap, 0, 4096, PROT_READ, MAP_PRIVATE, writing, 0L));
  SHOW(syscall(SYS_mmap, 0, 4096, PROT_READ, MAP_PRIVATE, 99, 0L));
  SHOW(syscall(SYS_mmap, 0, 4096, PROT_READ, MAP_PRIVATE, file, 1L));
  SHOW(syscall(SYS_mmap, 0, 0, PROT_READ, MAP_PRIVATE, file, 0L));
  SHOW(syscall(SYS_mmap, 0, 4096, PROT_READ, 0, file, 0L));
  SHOW(syscall(SYS_mmap, 0, 4096, PROT_READ, MAP_PRIVATE, open(".", O_RDONLY), 0L));
  SHOW(map_pages(1, read_write, MAP_SHARED, open("/dev/zero", O_RDWR))[7]);
}

COMPARED(memory_advice_and_locks) {
  char* const pages = map_pages(3, read_write, MAP_PRIVATE | MAP_ANONYMOUS, -1);
  pages[0] = pages[4096] = 1;
  unsigned char resident[3] = {};
  SHOW(mincore(pages, 4097, resident));
  std::printf("%d %d %d\n", resident[0], resident[1], resident[2]);
  SHOW(mincore(pages + 1, 1, resident));
  SHOW(syscall(SYS_mincore, pages, 1, nullptr));
  SHOW(madvise(pages, 4096, MADV_FREE));
  SHOW(madvise(pages + 1, 4096, MADV_FREE));
  SHOW(madvise(pages, 4096, 77));
  SHOW(madvise(pages + 4096, 4096, MADV_DONTNEED));
  SHOW(pages[4096]);
  SHOW(syscall(SYS_mlock, pages + 1, 10));
  SHOW(syscall(SYS_mlock2, pages, 10, MLOCK_ONFAULT));
  SHOW(syscall(SYS_mlock2, pages, 10, 8));
  SHOW(syscall(SYS_munlock, pages, 10));
  SHOW(munmap(pages + 8192, 4096));
  SHOW(syscall(SYS_mlock, pages + 8190, 10));
  SHOW(mincore(pages, 3 * 4096, resident));
  SHOW(syscall(SYS_mlockall, MCL_ONFAULT));
  SHOW(syscall(SYS_mlockall, MCL_FUTURE));
  SHOW(syscall(SYS_munlockall));
  // The error depends on whether the kernel has NUMA and protection keys.
  for (const long number : {SYS_mbind, SYS_get_mempolicy, SYS_set_mempolicy, SYS_migrate_pages, SYS_move_pages,
                            SYS_pkey_alloc, SYS_pkey_free, SYS_pkey_mprotect})
    SHOW(syscall(number, -1L, -1L, -1L, -1L, -1L, -1L) < 0);
}

COMPARED(memory_segments) {
  SHOW(shmget(IPC_PRIVATE, 0, 0600));
  const int id = shmget(IPC_PRIVATE, 5000, 0600);
  const auto show = [id] {
    shmid_ds status{};
    if (SHOW(shmctl(id, IPC_STAT, &status)) != 0) return;
    std::printf("%zu %lu %o %d\n", status.shm_segsz, status.shm_nattch, status.shm_perm.mode,
                status.shm_cpid == getpid());
  };
  show();
  char* const first = static_cast<char*>(shmat(id, nullptr, 0));
  char* const second = static_cast<char*>(shmat(id, nullptr, SHM_RDONLY));
  SHOW(shmctl(id, IPC_RMID, nullptr));
  SHOW(syscall(SYS_shmat, id, first, 0));
  SHOW(syscall(SYS_shmat, id, first + 1, 0));
  if (fork() == 0) first[4999] = 'x', show(), _exit(0);
  wait(nullptr);
  SHOW(second[4999]);
  show();
  SHOW(shmdt(first + 4096));
  SHOW(shmdt(first));
  SHOW(shmdt(second));
  show();
}

SIMULATED(memory_segment_with_key) {
  SHOW(shmget(5, 10, 0));
  SHOW(shmget(5, 10, IPC_CREAT | IPC_EXCL | 0600) > 0);
  SHOW(shmget(5, 11, 0));
}
