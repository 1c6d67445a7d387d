// The cache has a directory for each image, with "root" and "config.json", and a file in "references" for each name
// that was fetched. Both appear by a rename, so concurrent commands and interruptions leave nothing incomplete in use.
#include "machines/images/image.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <sys/file.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <fstream>
#include <iostream>
#include <sstream>

#include "machines/images/archive_reader.hpp"
#include "machines/images/image_layers.hpp"
#include "machines/images/sha256.hpp"
#include "nodes/wasm/wasmtime.hpp"

namespace faultline {
namespace {

using ImagePath = std::filesystem::path;

ImagePath image_cache() {
  const ImagePath cache = std::filesystem::absolute(nodes::cache_folder()) / "images";
  std::filesystem::create_directories(cache / "references");
  return std::filesystem::canonical(cache);
}

/// A temporary directory in the file system of the cache. Its owner holds a shared lock on the cache, so whoever gets
/// an exclusive one knows that all such directories are abandoned.
struct ImageScratch {
  explicit ImageScratch(const ImagePath& cache) : lock(open(cache.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)) {
    std::error_code ignored;
    if (flock(lock, LOCK_EX | LOCK_NB) == 0)
      for (const auto& entry : std::filesystem::directory_iterator(cache, ignored))
        if (entry.path().stem() == "incomplete") remove_all(entry.path(), ignored);
    flock(lock, LOCK_SH);
    std::string name = cache / "incomplete.XXXXXX";
    if (!mkdtemp(name.data())) {
      const std::string why = std::strerror(errno);
      close(lock);
      throw std::runtime_error("cannot write to " + cache.string() + ": " + why);
    }
    path = name;
  }
  ImageScratch(const ImageScratch&) = delete;
  ImageScratch& operator=(const ImageScratch&) = delete;
  ~ImageScratch() {
    std::error_code ignored;
    std::filesystem::remove_all(path, ignored);
    close(lock);
  }

  int lock;
  ImagePath path;
};

void write_image_file(const ImagePath& path, const std::string& text) {
  if (!(std::ofstream(path) << text << std::flush)) throw ImageWriteError(path);
}

Image cached_image(const ImagePath& directory) {
  Image image = read_image_configuration(read_image_file(directory / "config.json"));
  image.root = directory / "root";
  return image;
}

/// Returns the directory of the image in the cache.
ImagePath unpack_image(const ImagePath& cache, const std::string& reference, const ImagePath& from) {
  const ImageSource source(from);
  const ImageManifest manifest = select_image(source, reference);
  ImagePath directory = cache / sha256_of(manifest.configuration);
  if (exists(directory)) return directory;
  const ImageScratch scratch(cache);
  const ImagePath made = scratch.path / "image";
  create_directory(made);
  permissions(made, std::filesystem::perms::owner_all);  // the root contains directories that anyone can write
  apply_image_layers(source, manifest, made / "root", scratch.path);
  write_image_file(made / "config.json", manifest.configuration);
  if (rename(made.c_str(), directory.c_str()) != 0 && !exists(directory))
    throw std::runtime_error("cannot create " + directory.string() + ": " + std::strerror(errno));
  return directory;
}

/// The commands that write an image to `target`, in the order in which they are tried.
std::vector<std::vector<std::string>> commands_to_fetch_image(const std::string& reference, const std::string& target) {
  std::string remote = reference;
  const std::size_t at = reference.find('@'), tag = reference.find(':', reference.rfind('/') + 1);
  if (at != std::string::npos && tag < at) remote.erase(tag, at - tag);  // skopeo rejects a tag beside a digest
  return {{"docker", "save", "-o", target, reference},
          {"skopeo", "copy", "--override-os", "linux", "--override-arch", "amd64", "docker://" + remote,
           "oci-archive:" + target}};
}

std::string image_command_text(const std::vector<std::string>& command) {
  std::string text;
  for (const std::string& word : command) text += (text.empty() ? "`" : " ") + word;
  return text + "`";
}

/// Returns the last line of its output, or throws it as a std::runtime_error if the command fails.
std::string run_image_tool(std::vector<std::string> command, const std::string& announcement, const ImagePath& log) {
  std::vector<char*> arguments;
  arguments.reserve(command.size() + 1);
  for (std::string& word : command) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
  posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, log.c_str(), O_WRONLY | O_CREAT | O_TRUNC, 0600);
  posix_spawn_file_actions_adddup2(&actions, STDOUT_FILENO, STDERR_FILENO);
  pid_t child = 0;
  const int error = posix_spawnp(&child, arguments[0], &actions, nullptr, arguments.data(), environ);
  posix_spawn_file_actions_destroy(&actions);
  if (error != 0) throw std::runtime_error(error == ENOENT ? "not installed" : std::strerror(error));
  std::cerr << announcement;
  int status = -1;
  while (waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
  std::string last;
  std::istringstream output(read_image_file(log));
  for (std::string line; std::getline(output, line);)
    if (!line.empty()) last = line;
  if (status != 0) throw std::runtime_error(last.empty() ? "failed without a message" : last);
  return last;
}

/// Empty if Docker lacks the image or cannot be asked.
std::string id_of_image_in_docker(const std::string& reference, const ImagePath& log) {
  try {
    return run_image_tool({"docker", "image", "inspect", "--format", "{{.Id}}", reference}, "", log);
  } catch (const std::runtime_error&) {
    return {};
  }
}

/// It becomes an argument and a file name.
bool is_image_reference(const std::string& text) {
  constexpr std::size_t longest_file_name = 255;
  const auto is_allowed = [](unsigned char c) {
    return std::isalnum(c) != 0 || std::string_view("._-/:@").find(static_cast<char>(c)) != std::string_view::npos;
  };
  return text.size() <= longest_file_name && std::isalnum(static_cast<unsigned char>(text[0])) != 0 &&
         std::ranges::all_of(text, is_allowed);
}

std::expected<Image, std::string> fetch_image(const ImagePath& cache, const std::string& reference, bool is_built,
                                              bool may_download) {
  std::string name = reference;
  std::ranges::replace(name, '/', '+');
  const ImagePath record = cache / "references" / name;
  const ImageScratch scratch(cache);
  const std::string in_docker = is_built ? "" : id_of_image_in_docker(reference, scratch.path / "log");
  std::string id, fetched_as;  // the second is Docker's ID, which need not be the digest of the configuration
  if (!is_built) std::ifstream(record) >> id >> fetched_as;
  if (is_sha256(id) && exists(cache / id) && (in_docker.empty() || in_docker == fetched_as))
    return cached_image(cache / id);
  std::string failures;
  const ImagePath archive = scratch.path / "image.tar";
  for (const auto& command : commands_to_fetch_image(reference, archive)) {
    try {
      if (!may_download && command[0] != "docker") continue;
      remove(archive);
      run_image_tool(command, "fetching the image " + reference + " with `" + command[0] + " " + command[1] + "`\n",
                     scratch.path / "log");
      const ImagePath directory = unpack_image(cache, reference, archive);
      if (is_built) return cached_image(directory);
      write_image_file(scratch.path / "reference",
                       directory.filename().string() + (in_docker.empty() ? "" : "\n" + in_docker));
      rename(scratch.path / "reference", record);
      std::cerr << "cached the image " << reference << "; to fetch it again, delete " << record.string() << "\n";
      return cached_image(directory);
    } catch (const ImageWriteError&) {
      throw;
    } catch (const std::exception& error) {
      failures += (failures.empty() ? "" : "; ") + command[0] + ": " + error.what();
    }
  }
  const auto commands = commands_to_fetch_image(reference, "image.tar");
  return std::unexpected(
      "cannot obtain the image " + reference + " (" + failures + "); run `docker pull --platform linux/amd64 " +
      reference + "` and " + image_command_text(commands[0]) + ", or " + image_command_text(commands[1]) +
      ", and add `x-faultline: {image: ./image.tar}` to the service; or run a program of this host instead, with "
      "`x-faultline: {command: ...}`");
}

std::string blame_image_cache(const std::exception& error) {
  return std::string("cannot use the image cache: ") + error.what() + "; set XDG_CACHE_HOME to another directory";
}

}  // namespace

std::expected<Image, std::string> obtain_image(const std::string& reference, const std::string& source, bool is_built,
                                               bool may_download) {
  if (source.empty() && !is_image_reference(with_default_tag(reference)))
    return std::unexpected("\"" + reference + R"(" is not an image name; expected one such as "redis:7")");
  ImagePath cache;
  try {
    cache = image_cache();
    if (source.empty()) return fetch_image(cache, with_default_tag(reference), is_built, may_download);
  } catch (const std::exception& error) {
    return std::unexpected(blame_image_cache(error));
  }
  try {
    return cached_image(unpack_image(cache, reference, source));
  } catch (const ImageWriteError& error) {
    return std::unexpected(blame_image_cache(error));
  } catch (const std::exception& error) {
    return std::unexpected("cannot read the image " + (reference.empty() ? "" : reference + " ") + "from " + source +
                           ": " + error.what() + "; write it with `docker save` or `skopeo copy`, for linux/amd64");
  }
}

}  // namespace faultline
