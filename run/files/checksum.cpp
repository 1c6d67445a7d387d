#include "run/files/checksum.hpp"

#include <spdlog/fmt/fmt.h>

#include "sim/core/hash.hpp"

namespace faultline {
namespace {

/// The quoted checksum of all that precedes it.
std::string checksum_after(std::string_view text, Writes kind) {
  const std::string_view name_of_kind = kind == Writes::Scenario ? "scenario" : "history";
  return fmt::format(R"("{:016x}")", hash_of(text) ^ hash_of(name_of_kind));
}

}  // namespace

std::string with_checksum(std::string_view text, Writes kind) {
  if (text.empty()) return {};
  const bool is_log = !text.starts_with('{');
  const std::size_t end = is_log ? text.size() : text.find_last_not_of('\n', text.rfind('}') - 1) + 1;
  std::string marked(text.substr(0, end));
  if (is_log) marked += "INFO  faultline - checksum ";
  else if (text.starts_with("{:")) marked += ", :checksum ";
  else marked += text.starts_with("{\n") ? ",\n  \"checksum\": " : ", \"checksum\": ";
  return marked + checksum_after(marked, kind) + std::string(is_log ? "\n" : text.substr(end));
}

bool has_checksum(std::string_view text, Writes kind) {
  const std::size_t size = checksum_after("", kind).size(), end = text.find_last_not_of("}\n") + 1;
  return end >= size && text.substr(end - size, size) == checksum_after(text.substr(0, end - size), kind);
}

}  // namespace faultline
