// The functions of files.hpp that are about writing.
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "run/files/files.hpp"
#include "run/files/output_guard.hpp"
#include "sim/core/output_file.hpp"

namespace faultline {
namespace {
bool may_write(const std::filesystem::path& place) { return access(place.c_str(), W_OK) == 0; }
}  // namespace

std::optional<std::string> why_not_writable(const std::string& file, const std::vector<std::string>& read) {
  if (file.empty()) return {};
  namespace fs = std::filesystem;
  std::error_code none;
  for (const std::string& input : read)
    if (fs::equivalent(file, input, none)) return file + " is an input, and would be lost: write to another file";
  const std::string refused = file + " cannot be written: ";
  if (fs::is_directory(file, none)) return refused + "it is a directory";
  const auto place = place_of_output(file);
  if (may_write(file)) return {};
  if (errno != ENOENT || !place) return refused + std::strerror(errno);
  const fs::path folder = fs::is_symlink(file, none) ? place->parent_path() : fs::path(file).parent_path();
  if (!folder.empty() && !fs::is_directory(folder, none)) return refused + "there is no directory " + folder.string();
  if (!may_write(place->parent_path())) return refused + std::strerror(errno);
  return {};
}

std::optional<std::string> why_not_writable_folder(const std::string& folder) {
  namespace fs = std::filesystem;
  std::error_code none;
  fs::path there = fs::absolute(folder, none);
  while (!fs::exists(there, none) && there.has_relative_path()) there = there.parent_path();
  if (!fs::is_directory(there, none)) return folder + " cannot be created: " + there.string() + " is not a directory";
  return may_write(there) ? std::nullopt : std::optional(folder + " cannot be created: " + std::strerror(errno));
}

std::optional<std::string> write_file(const std::string& file, std::string_view bytes) {
  if (auto why = why_not_replaceable(file)) return why;
  OutputFile output(file);
  output.write(bytes);
  return output.commit();
}

}  // namespace faultline
