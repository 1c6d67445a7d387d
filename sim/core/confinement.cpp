#include "sim/core/confinement.hpp"

#include <algorithm>
#include <filesystem>

namespace faultline {
namespace {

struct ConfiningFolder {
  std::string name;            // as the user wrote it
  std::filesystem::path real;  // without links; empty if the folder is gone

  bool has(const std::filesystem::path& file) const {
    return !real.empty() && std::mismatch(real.begin(), real.end(), file.begin(), file.end()).first == real.end();
  }
};

std::optional<ConfiningFolder> confining_folder;

}  // namespace

Confinement::Confinement(const std::string& folder) {
  std::error_code none;
  confining_folder = ConfiningFolder{folder, std::filesystem::canonical(folder, none)};
}

Confinement::~Confinement() { confining_folder.reset(); }

bool is_confined() { return confining_folder.has_value(); }

std::optional<std::string> why_forbidden(const std::string& file) {
  namespace fs = std::filesystem;
  if (!confining_folder) return {};
  if (file.contains('\0')) return "its name contains a NUL byte";  // the system would cut the name there
  std::error_code none;
  const fs::path real = fs::weakly_canonical(fs::absolute(file, none), none);  // empty after an error
  const bool is_dangling_link = fs::is_symlink(real, none);
  if (!confining_folder->has(real) || is_dangling_link)
    return "it is outside the directory " + confining_folder->name + ", and only files in this directory are read";
  if (fs::exists(real, none) && !fs::is_regular_file(real, none)) return "it is not a regular file";
  return {};
}

}  // namespace faultline
