#include "kernel/ptrace/shared_memory.hpp"

#include <elf.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cstddef>
#include <cstring>
#include <stdexcept>

#include "kernel/ptrace/cpu_profile.hpp"

namespace faultline::kernel {
namespace {

// A process in a user namespace cannot open /proc/PID/fd of the supervisor. So it is a file in the store.
constexpr std::string_view name_of_shared_memory = "shared-memory";

long run_or_throw(Tracee& tracee, long number, const Arguments& arguments) {
  const long result = tracee.run(number, arguments);
  if (result < 0) throw Errno{static_cast<int>(-result)};
  return result;
}

void replace_auxiliary_vector(const Tracee& tracee, Draws& random, const Credentials& credentials) {
  // The stack has the number of arguments, the arguments, the environment and this vector. Each list ends with 0.
  const Address stack = tracee.registers.rsp;
  Address at = stack + 8 * (tracee.get<std::uint64_t>(stack) + 2);
  while (tracee.get<Address>(at) != 0) at += 8;
  for (at += 8;; at += sizeof(Elf64_auxv_t)) {
    const auto entry = tracee.get<Elf64_auxv_t>(at);
    const auto set = [&](std::uint64_t value) { tracee.put(at + 8, value); };
    switch (entry.a_type) {
      case AT_NULL:
        return;
      case AT_RANDOM:
        tracee.write(entry.a_un.a_val, random_bytes(random, 16));
        break;
      case AT_SYSINFO_EHDR:
        set(SharedLayout::vdso_address);
        break;
      case AT_HWCAP:
        set(cpuid_of_profile(1, 0).edx);
        break;
      case AT_HWCAP2:
        set(0);
        break;
      case AT_MINSIGSTKSZ:  // the largest signal frame, that of a CPU with AMX
        set(11952);
        break;
      case AT_UID:
        set(credentials.user.real);
        break;
      case AT_EUID:
        set(credentials.user.effective);
        break;
      case AT_GID:
        set(credentials.group.real);
        break;
      case AT_EGID:
        set(credentials.group.effective);
        break;
      default:
        break;
    }
  }
}

/// Returns the descriptor, or a negative error number.
int make_file_of_zeros(const std::string& path, std::uint64_t size) {
  const int file = open(path.c_str(), O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  if (file < 0) return -errno;
  if (ftruncate(file, static_cast<off_t>(size)) == 0) return file;
  const int error = errno;
  close(file);
  return -error;
}

}  // namespace

SharedMemory::SharedMemory(const std::string& store) {
  const std::string path = store + "/" + std::string(name_of_shared_memory);
  const int file = make_file_of_zeros(path, sizeof *layout_);
  if (file < 0) throw std::runtime_error("cannot make " + path + ": " + std::strerror(-file));
  void* const memory = mmap(nullptr, sizeof *layout_, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  const int error = errno;
  close(file);
  if (memory == MAP_FAILED) throw std::runtime_error("cannot map " + path + ": " + std::strerror(error));
  madvise(memory, sizeof *layout_, MADV_RANDOM);  // else the first access reads megabytes of zeros ahead
  layout_ = static_cast<SharedLayout*>(memory);
  try {
    reserve(offsetof(SharedLayout, scratch));
  } catch (const std::runtime_error&) {
    munmap(memory, sizeof *layout_);
    throw;
  }
}

void SharedMemory::reserve(std::size_t end) {
  constexpr std::size_t page = 4096;
  if (end <= reserved_) return;
  end = (end + page - 1) / page * page;
  // Linux before 5.14 returns EINVAL.
  if (madvise(reinterpret_cast<char*>(layout_) + reserved_, end - reserved_, MADV_POPULATE_WRITE) != 0 &&
      errno == EFAULT)
    throw std::runtime_error(
        "Faultline cannot write a file of a machine: No space left on device. TMPDIR names the directory for the files "
        "of machines.");
  reserved_ = end;
}

SharedMemory::~SharedMemory() { munmap(layout_, sizeof *layout_); }

void SharedMemory::move_to(const std::string& store) {
  SharedMemory moved(store);
  std::memcpy(moved.layout_, layout_, offsetof(SharedLayout, scratch));
  std::swap(layout_, moved.layout_);
  reserved_ = moved.reserved_;
}

Address SharedMemory::copy_to_scratch(std::string_view bytes) {
  if (bytes.size() >= sizeof layout_->scratch) throw Errno{E2BIG};
  if (used_scratch_ + bytes.size() >= sizeof layout_->scratch) used_scratch_ = 0;
  const Address address = SharedLayout::address + offsetof(SharedLayout, scratch) + used_scratch_;
  reserve(offsetof(SharedLayout, scratch) + used_scratch_ + bytes.size() + 1);
  bytes.copy(layout_->scratch + used_scratch_, bytes.size());
  layout_->scratch[used_scratch_ + bytes.size()] = 0;
  used_scratch_ += (bytes.size() + 16) / 16 * 16;
  return address;
}

void SharedMemory::prepare_program(Tracee& tracee, Draws& random, const Credentials& credentials) const {
  // The vDSO is not in the file, because the store may be on a file system that forbids to run code.
  constexpr std::uint64_t fixed = MAP_FIXED_NOREPLACE;
  run_or_throw(tracee, SYS_mmap,
               {SharedLayout::vdso_address, SharedLayout::vdso_size, PROT_READ | PROT_WRITE | PROT_EXEC,
                MAP_PRIVATE | MAP_ANONYMOUS | fixed, ~0UL});
  if (vdso_image().size() + name_of_shared_memory.size() >= SharedLayout::vdso_size)
    throw std::logic_error("the vDSO is too large");
  tracee.write(SharedLayout::vdso_address, std::string(vdso_image()) += name_of_shared_memory);
  const std::uint64_t file = run_or_throw(tracee, SYS_open, {SharedLayout::vdso_address + vdso_image().size(), O_RDWR});
  run_or_throw(tracee, SYS_mmap,
               {SharedLayout::address, sizeof(SharedLayout), PROT_READ | PROT_WRITE, MAP_SHARED | fixed, file});
  run_or_throw(tracee, SYS_close, {file});
  replace_auxiliary_vector(tracee, random, credentials);
}

}  // namespace faultline::kernel
