// image_source.hpp: the files of an OCI layout or of `docker save`, in a directory or a tar file. Errors throw
// std::runtime_error.
#pragma once
#include <filesystem>
#include <map>
#include <string>

namespace faultline {

class ImageSource {
 public:
  explicit ImageSource(std::filesystem::path);

  bool has(const std::string& name) const;
  /// Returns a JSON file. If it is named after a digest, that is verified.
  std::string document(const std::string& name) const;
  /// Returns a path at which the file can be read. That is `spare` if the file must be extracted.
  std::filesystem::path file(const std::string& name, const std::filesystem::path& spare) const;

 private:
  /// Follows a link inside the tar file, which `docker save` writes for a repeated layer.
  std::string member_behind(const std::string& name) const;

  std::filesystem::path path_;
  bool is_directory_;
  std::map<std::string, std::string> members_;  // with the content of those that look like JSON
  std::map<std::string, std::string> links_;
};

std::string read_image_file(const std::filesystem::path&);

}  // namespace faultline
