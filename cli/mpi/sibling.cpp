#include "cli/mpi/sibling.hpp"

#include <filesystem>
#include <fstream>
#include <string>

#include "sim/core/build_id.hpp"
#include "sim/core/safe_text.hpp"

namespace faultline::cli {
namespace {

/// The linker puts its ID on the first page of a program. `strip` and `cmake --install` leave it there.
bool has_link_id(const std::string& file, std::string_view id) {
  std::string page(4096, '\0');
  std::ifstream(file, std::ios::binary).read(page.data(), static_cast<std::streamsize>(page.size()));
  return !id.empty() && hex_text(page).contains(id);
}

}  // namespace

[[gnu::weak]] const char* link_id_of_sibling() { return ""; }

std::uint64_t build_id_of_sibling() {
  constexpr std::string_view ending = "-mpi";
  std::error_code none;
  const std::string own = std::filesystem::read_symlink("/proc/self/exe", none).string();
  if (!own.ends_with(ending)) return build_id();
  const std::string sibling = own.substr(0, own.size() - ending.size());
  if (!has_link_id(sibling, link_id_of_sibling())) return build_id();
  const std::uint64_t hash = hash_of_file(sibling);
  const bool was_replaced = !has_link_id(sibling, link_id_of_sibling());
  return was_replaced ? build_id() : hash;
}

}  // namespace faultline::cli
