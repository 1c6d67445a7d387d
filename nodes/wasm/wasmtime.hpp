// wasmtime.hpp: the functions of Wasmtime's C interface that we use. They are found when the first program is loaded,
// so Faultline builds, tests and starts without Wasmtime.
//
// These declarations are for version 51.0.0 alone, because structs of the interface change between versions. `version`
// is a part of the file name, so no other version is ever loaded.
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>

namespace faultline::nodes {

inline constexpr const char* wasmtime_version = "51.0.0";

/// Types that only Wasmtime knows.
struct wasm_config_t;
struct wasm_engine_t;
struct wasm_functype_t;
struct wasm_memorytype_t;
struct wasm_trap_t;
struct wasm_valtype_t;
struct wasmtime_call_future_t;
struct wasmtime_caller_t;
struct wasmtime_context_t;
struct wasmtime_error_t;
struct wasmtime_instance_pre_t;
struct wasmtime_linker_t;
struct wasmtime_module_t;
struct wasmtime_store_t;

struct wasm_byte_vec_t {
  std::size_t size;
  char* data;
};
struct wasm_valtype_vec_t {
  std::size_t size;
  wasm_valtype_t** data;
};
struct wasmtime_instance_t {
  std::uint64_t store_id;
  std::size_t index;
};
struct wasmtime_func_t {
  std::uint64_t store_id;
  void* function;
};
struct wasmtime_memory_t {
  struct {
    std::uint64_t store_id;
    std::uint32_t first;
  } place;
  std::uint32_t second;
};
struct wasmtime_extern_t {
  static constexpr std::uint8_t function_kind = 0, memory_kind = 3;
  std::uint8_t kind;
  union {
    wasmtime_func_t function;
    wasmtime_memory_t memory;
    std::uint64_t room[4];
  };
};
struct wasmtime_val_t {
  std::uint8_t kind;
  union {
    std::int32_t i32;
    std::int64_t i64;
    std::uint64_t room[3];
  };
};
union wasmtime_val_raw_t {
  std::int32_t i32;
  std::int64_t i64;
  std::uint64_t room[2];
};
struct wasmtime_async_continuation_t {
  bool (*callback)(void* env);
  void* env;
  void (*finalizer)(void*);
};
struct wasmtime_linear_memory_t {
  void* env;
  std::uint8_t* (*get_memory)(void* env, std::size_t* size, std::size_t* capacity);
  wasmtime_error_t* (*grow_memory)(void* env, std::size_t size);
  void (*finalizer)(void*);
};
struct wasmtime_memory_request_t {
  const wasm_memorytype_t* type;
  std::size_t minimum, maximum, reserved_size_in_bytes, guard_size_in_bytes;
  std::uint8_t kind;
};
struct wasmtime_memory_creator_t {
  void* env;
  wasmtime_error_t* (*new_memory)(void* env, const wasmtime_memory_request_t*, wasmtime_linear_memory_t*);
  void (*finalizer)(void*);
};
using wasmtime_unchecked_callback_t = wasm_trap_t* (*)(void* env, wasmtime_caller_t*, wasmtime_val_raw_t* values,
                                                       std::size_t count);
using wasmtime_async_callback_t = void (*)(void* env, wasmtime_caller_t*, const wasmtime_val_t* arguments,
                                           std::size_t count, wasmtime_val_t* results, std::size_t result_count,
                                           wasm_trap_t** trap, wasmtime_async_continuation_t*);

// clang-format off
#define FAULTLINE_WASMTIME(F) \
  F(wasm_config_t*, wasm_config_new, ()) \
  F(wasm_engine_t*, wasm_engine_new_with_config, (wasm_config_t*)) \
  F(wasm_valtype_t*, wasm_valtype_new, (std::uint8_t kind)) \
  F(void, wasm_valtype_vec_new, (wasm_valtype_vec_t*, std::size_t, wasm_valtype_t* const*)) \
  F(wasm_functype_t*, wasm_functype_new, (wasm_valtype_vec_t* parameters, wasm_valtype_vec_t* results)) \
  F(void, wasm_functype_delete, (wasm_functype_t*)) \
  F(void, wasm_byte_vec_delete, (wasm_byte_vec_t*)) \
  F(void, wasm_trap_message, (const wasm_trap_t*, wasm_byte_vec_t*)) \
  F(void, wasm_trap_delete, (wasm_trap_t*)) \
  F(wasm_trap_t*, wasmtime_trap_new, (const char*, std::size_t)) \
  F(bool, wasmtime_trap_code, (const wasm_trap_t*, std::uint8_t*)) \
  F(wasmtime_error_t*, wasmtime_error_new, (const char*)) \
  F(void, wasmtime_error_message, (const wasmtime_error_t*, wasm_byte_vec_t*)) \
  F(void, wasmtime_error_delete, (wasmtime_error_t*)) \
  F(void, wasmtime_config_consume_fuel_set, (wasm_config_t*, bool)) \
  F(void, wasmtime_config_wasm_threads_set, (wasm_config_t*, bool)) \
  F(void, wasmtime_config_wasm_relaxed_simd_set, (wasm_config_t*, bool)) \
  F(void, wasmtime_config_cranelift_nan_canonicalization_set, (wasm_config_t*, bool)) \
  F(void, wasmtime_config_parallel_compilation_set, (wasm_config_t*, bool)) \
  F(void, wasmtime_config_memory_init_cow_set, (wasm_config_t*, bool)) \
  F(void, wasmtime_config_host_memory_creator_set, (wasm_config_t*, wasmtime_memory_creator_t*)) \
  F(wasmtime_error_t*, wasmtime_module_new, (wasm_engine_t*, const std::uint8_t*, std::size_t, wasmtime_module_t**)) \
  F(wasmtime_error_t*, wasmtime_module_serialize, (const wasmtime_module_t*, wasm_byte_vec_t*)) \
  F(wasmtime_error_t*, wasmtime_module_deserialize_file, (wasm_engine_t*, const char*, wasmtime_module_t**)) \
  F(wasmtime_store_t*, wasmtime_store_new, (wasm_engine_t*, void* data, void (*finalizer)(void*))) \
  F(wasmtime_context_t*, wasmtime_store_context, (wasmtime_store_t*)) \
  F(void, wasmtime_store_delete, (wasmtime_store_t*)) \
  F(void*, wasmtime_context_get_data, (const wasmtime_context_t*)) \
  F(wasmtime_error_t*, wasmtime_context_set_fuel, (wasmtime_context_t*, std::uint64_t)) \
  F(wasmtime_context_t*, wasmtime_caller_context, (wasmtime_caller_t*)) \
  F(bool, wasmtime_caller_export_get, (wasmtime_caller_t*, const char*, std::size_t, wasmtime_extern_t*)) \
  F(wasmtime_linker_t*, wasmtime_linker_new, (wasm_engine_t*)) \
  F(wasmtime_error_t*, wasmtime_linker_define_func_unchecked, \
    (wasmtime_linker_t*, const char*, std::size_t, const char*, std::size_t, const wasm_functype_t*, \
     wasmtime_unchecked_callback_t, void* env, void (*finalizer)(void*))) \
  F(wasmtime_error_t*, wasmtime_linker_define_async_func, \
    (wasmtime_linker_t*, const char*, std::size_t, const char*, std::size_t, const wasm_functype_t*, \
     wasmtime_async_callback_t, void* env, void (*finalizer)(void*))) \
  F(wasmtime_error_t*, wasmtime_linker_instantiate_pre, \
    (const wasmtime_linker_t*, const wasmtime_module_t*, wasmtime_instance_pre_t**)) \
  F(wasmtime_call_future_t*, wasmtime_instance_pre_instantiate_async, \
    (const wasmtime_instance_pre_t*, wasmtime_context_t*, wasmtime_instance_t*, wasm_trap_t**, wasmtime_error_t**)) \
  F(bool, wasmtime_instance_export_get, \
    (wasmtime_context_t*, const wasmtime_instance_t*, const char*, std::size_t, wasmtime_extern_t*)) \
  F(wasmtime_call_future_t*, wasmtime_func_call_async, \
    (wasmtime_context_t*, const wasmtime_func_t*, const wasmtime_val_t*, std::size_t, wasmtime_val_t*, std::size_t, \
     wasm_trap_t**, wasmtime_error_t**)) \
  F(bool, wasmtime_call_future_poll, (wasmtime_call_future_t*)) \
  F(void, wasmtime_call_future_delete, (wasmtime_call_future_t*)) \
  F(std::uint8_t*, wasmtime_memory_data, (const wasmtime_context_t*, const wasmtime_memory_t*)) \
  F(std::size_t, wasmtime_memory_data_size, (const wasmtime_context_t*, const wasmtime_memory_t*))
// clang-format on

/// The functions by their names.
struct Wasmtime {
#define FAULTLINE_FUNCTION(Result, name, Parameters) Result(*name) Parameters = nullptr;
  FAULTLINE_WASMTIME(FAULTLINE_FUNCTION)
#undef FAULTLINE_FUNCTION
};

/// The folder for the engine and for compiled programs: $XDG_CACHE_HOME/faultline, or ~/.cache/faultline.
std::string cache_folder();
/// Loads Wasmtime at the first call. Throws std::runtime_error, with the command that fetches it, if it is not there.
const Wasmtime& wasmtime();

}  // namespace faultline::nodes
