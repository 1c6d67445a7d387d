#include "nodes/wasm/program_memory.hpp"

#include <sys/mman.h>

#include <algorithm>
#include <new>
#include <utility>

namespace faultline::nodes {
namespace {

thread_local MemoryRefusal last_memory_refusal = MemoryRefusal::None;

wasmtime_error_t* refuse_memory(MemoryRefusal why) {
  last_memory_refusal = why;
  return wasmtime().wasmtime_error_new("the memory was refused");
}

/// Compiled code does not check addresses. So all that it can reach is reserved, and only `size` bytes are accessible.
struct ReservedMemory {
  std::size_t limit = 0, capacity = 0, guard = 0, size = 0;
  std::uint8_t* mapping = nullptr;

  std::size_t mapped_bytes() const { return guard + capacity + guard; }
  std::uint8_t* begin() const { return mapping + guard; }

  static std::uint8_t* get(void* env, std::size_t* size, std::size_t* capacity) {
    const auto& self = *static_cast<ReservedMemory*>(env);
    *size = self.size;
    *capacity = self.capacity;
    return self.begin();
  }
  static wasmtime_error_t* grow(void* env, std::size_t size) {
    auto& self = *static_cast<ReservedMemory*>(env);
    if (size > self.limit) return refuse_memory(MemoryRefusal::OverLimit);
    if (mprotect(self.begin(), size, PROT_READ | PROT_WRITE) != 0) return refuse_memory(MemoryRefusal::BySystem);
    self.size = size;
    return nullptr;
  }
  static void release(void* env) {
    const auto* const self = static_cast<ReservedMemory*>(env);
    munmap(self->mapping, self->mapped_bytes());
    delete self;
  }
};

wasmtime_error_t* make_program_memory(void* limit, const wasmtime_memory_request_t* request,
                                      wasmtime_linear_memory_t* made) {
  const std::size_t most = *static_cast<const std::size_t*>(limit);
  const std::size_t capacity = std::max(request->reserved_size_in_bytes, most);
  ReservedMemory wanted{.limit = most, .capacity = capacity, .guard = request->guard_size_in_bytes};
  void* const mapping =
      mmap(nullptr, wanted.mapped_bytes(), PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (mapping == MAP_FAILED) return refuse_memory(MemoryRefusal::NoAddresses);
  wanted.mapping = static_cast<std::uint8_t*>(mapping);
  wasmtime_error_t* const error = ReservedMemory::grow(&wanted, request->minimum);
  auto* const memory = error ? nullptr : new (std::nothrow) ReservedMemory(wanted);
  if (!memory) {
    munmap(mapping, wanted.mapped_bytes());
    return error ? error : refuse_memory(MemoryRefusal::BySystem);
  }
  *made = {memory, ReservedMemory::get, ReservedMemory::grow, ReservedMemory::release};
  return nullptr;
}

}  // namespace

void provide_memories(wasm_config_t* config, std::size_t most_bytes) {
  static std::size_t limit = most_bytes;
  wasmtime_memory_creator_t creator{&limit, make_program_memory, nullptr};
  wasmtime().wasmtime_config_host_memory_creator_set(config, &creator);
  wasmtime().wasmtime_config_memory_init_cow_set(config, false);  // the engine can map data only into its own memories
}

MemoryRefusal take_memory_refusal() { return std::exchange(last_memory_refusal, MemoryRefusal::None); }

}  // namespace faultline::nodes
