// shared_memory.hpp: makes the memory of vdso/layout.hpp, and prepares each new program for the simulation.
#pragma once
#include "kernel/core/credentials.hpp"
#include "kernel/ptrace/tracee.hpp"
#include "kernel/vdso/layout.hpp"

namespace faultline::kernel {

/// The bytes of vdso/clock.cpp. cmake/vdso.cmake defines it.
std::string_view vdso_image();

class SharedMemory {
 public:
  /// Throws std::runtime_error.
  explicit SharedMemory(const std::string& store);
  ~SharedMemory();
  SharedMemory(const SharedMemory&) = delete;
  SharedMemory& operator=(const SharedMemory&) = delete;

  /// Continues with a copy in another store, without the scratch memory. Throws std::runtime_error.
  void move_to(const std::string& store);

  SharedLayout& layout() const { return *layout_; }
  /// Adds a null byte. Throws Errno{E2BIG}. When the memory is full, it overwrites the oldest bytes.
  Address copy_to_scratch(std::string_view bytes);
  void clear_scratch() { used_scratch_ = 0; }
  /// For a program before its first instruction: maps this memory and the vDSO, and replaces all in the auxiliary
  /// vector that comes from the host. Throws Errno.
  void prepare_program(Tracee&, Draws& random, const Credentials&) const;

 private:
  /// Allocates the file's blocks below this offset, because a store to a hole on a full disk raises SIGBUS.
  void reserve(std::size_t end);

  SharedLayout* layout_;
  std::size_t reserved_ = 0;
  std::size_t used_scratch_ = 0;
};

}  // namespace faultline::kernel
