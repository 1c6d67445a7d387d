#include "machines/images/image_source.hpp"

#include <cerrno>
#include <cstring>
#include <fstream>
#include <sstream>
#include <utility>

#include "machines/images/archive_reader.hpp"
#include "machines/images/sha256.hpp"

namespace faultline {
namespace {

constexpr std::int64_t largest_image_document = 4 << 20;  // the limit of registries for a manifest

std::string normal_member_name(const std::filesystem::path& name) { return name.lexically_normal().string(); }

std::string json_of_member(ArchiveReader& tar) {
  std::string text = tar.read();
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  if (first == std::string::npos || (text[first] != '{' && text[first] != '[')) return {};
  for (std::string part = tar.read(); !part.empty(); part = tar.read()) text += part;
  return text;
}

}  // namespace

std::string read_image_file(const std::filesystem::path& path) {
  const std::ifstream in(path);
  if (!in) throw std::runtime_error("cannot read " + path.string() + ": " + std::strerror(errno));
  std::ostringstream text;
  text << in.rdbuf();
  return text.str();
}

ImageSource::ImageSource(std::filesystem::path path)
    : path_(std::move(path)),
      is_directory_(std::filesystem::is_directory(path_)) {
  if (is_directory_) return;
  if (!std::filesystem::is_regular_file(path_)) throw std::runtime_error("there is no such file or directory");
  ArchiveReader tar(path_, ArchiveReader::Format::Tar);
  while (const auto entry = tar.next()) {
    const std::filesystem::path name = normal_member_name(entry->path);
    if (!entry->symlink.empty()) links_[name] = normal_member_name(name.parent_path() / entry->symlink);
    else if (!entry->hardlink.empty()) links_[name] = normal_member_name(entry->hardlink);
    else members_[name] = entry->size <= largest_image_document ? json_of_member(tar) : "";
  }
}

std::string ImageSource::member_behind(const std::string& name) const {
  const auto link = links_.find(normal_member_name(name));
  return link == links_.end() ? normal_member_name(name) : link->second;
}

bool ImageSource::has(const std::string& name) const {
  if (name.starts_with('/') || normal_member_name(name).starts_with("..")) return false;
  return is_directory_ ? std::filesystem::is_regular_file(path_ / name) : members_.contains(member_behind(name));
}

std::string ImageSource::document(const std::string& name) const {
  if (!has(name)) throw std::runtime_error(name + " is missing");
  std::string text = is_directory_ ? read_image_file(path_ / name) : members_.at(member_behind(name));
  const std::string digest = std::filesystem::path(name).stem();
  if (is_sha256(digest) && sha256_of(text) != digest) throw std::runtime_error(name + " does not match its digest");
  return text;
}

std::filesystem::path ImageSource::file(const std::string& name, const std::filesystem::path& spare) const {
  if (has(name) && is_directory_) return path_ / name;
  if (has(name)) {
    ArchiveReader tar(path_, ArchiveReader::Format::Tar);
    while (const auto entry = tar.next()) {
      if (normal_member_name(entry->path) != member_behind(name)) continue;
      std::filesystem::remove(spare);
      tar.save(spare);
      return spare;
    }
  }
  throw std::runtime_error("it is missing");
}

}  // namespace faultline
