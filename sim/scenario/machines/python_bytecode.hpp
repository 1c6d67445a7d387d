// python_bytecode.hpp: keeps the bytecode caches of Python valid without real file times.
//
// Python accepts a .pyc file only if the *stamp* in its header is the time of its source. A machine sees a valid cache
// with the fixed time of all host files as its stamp. In a snapshot, which may be copied without its times, the stamp
// is a hash of the stored source instead.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

namespace faultline {

/// Returns the source's path relative to the cache's directory, or "" unless this is a bytecode cache.
std::string source_of_bytecode(const std::string& path);

/// Returns nothing if the header is truncated, or if Python validates this cache by content.
std::optional<std::uint32_t> bytecode_stamp(std::string_view bytecode);
/// Does nothing if the bytecode has no stamp.
void set_bytecode_stamp(std::string& bytecode, std::uint32_t stamp);
std::uint32_t snapshot_stamp_of(std::string_view source);

}  // namespace faultline
