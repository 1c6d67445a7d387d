#include "sim/scenario/machines/python_bytecode.hpp"

#include <cstring>
#include <filesystem>

#include "sim/core/hash.hpp"
#include "sim/scenario/machines/host_view.hpp"

namespace faultline {
namespace {

std::uint32_t bytecode_word_at(std::string_view bytecode, std::size_t offset) {
  std::uint32_t word = 0;
  std::memcpy(&word, &bytecode[offset], sizeof word);
  return word;
}

/// The magic number is followed by flags and then the stamp, or before Python 3.7 directly by the stamp.
std::optional<std::size_t> bytecode_stamp_offset(std::string_view bytecode) {
  constexpr std::uint32_t unchecked_hash = 1, checked_hash = 3;
  if (bytecode.size() < 12) return {};
  const std::uint32_t flags = bytecode_word_at(bytecode, 4);
  if (flags == unchecked_hash || flags == checked_hash) return {};
  return flags == 0 ? 8 : 4;
}

}  // namespace

std::string source_of_bytecode(const std::string& path) {
  if (!path.ends_with(".pyc")) return {};
  const std::filesystem::path file = path;
  const bool is_in_cache = file.parent_path().filename() == python_cache_directory;
  if (!is_in_cache && !is_in_python_library(path)) return {};
  const std::string name = file.filename();
  return (is_in_cache ? "../" : "") + name.substr(0, name.find('.')) + ".py";
}

std::optional<std::uint32_t> bytecode_stamp(std::string_view bytecode) {
  const auto offset = bytecode_stamp_offset(bytecode);
  if (!offset) return {};
  return bytecode_word_at(bytecode, *offset);
}

void set_bytecode_stamp(std::string& bytecode, std::uint32_t stamp) {
  if (const auto offset = bytecode_stamp_offset(bytecode)) std::memcpy(&bytecode[*offset], &stamp, sizeof stamp);
}

std::uint32_t snapshot_stamp_of(std::string_view source) { return static_cast<std::uint32_t>(hash_of(source)); }

}  // namespace faultline
