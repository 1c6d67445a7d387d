#include "sim/core/output_file.hpp"

#include <fcntl.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <cstring>
#include <functional>
#include <ostream>
#include <tuple>

#include "sim/core/safe_text.hpp"

namespace faultline {
namespace {

constexpr mode_t mode_of_new_output = 0666;  // the umask takes from it

/// Follows symbolic links, also to a file that does not exist yet. Stops at a descriptor such as /proc/7/fd/1.
std::filesystem::path end_of_links(const std::string& target) {
  namespace fs = std::filesystem;
  constexpr int most_links = 40;
  std::error_code none;
  fs::path path = fs::absolute(target, none);
  for (int links = 0; links < most_links; ++links) {
    const fs::path folder = fs::weakly_canonical(path.parent_path(), none);
    if (none) break;
    path = folder / path.filename();
    if (folder.string().starts_with("/proc/") || !fs::is_symlink(path, none)) break;
    path = folder / fs::read_symlink(path, none);
  }
  return path;
}

/// A descriptor of this process is copied, because opening its file again would write over what is in it.
int open_directly(const std::string& target) {
  const std::filesystem::path path = end_of_links(target);
  const std::string name = path.filename().string();
  int descriptor = -1;
  if (path.parent_path() == "/proc/" + std::to_string(getpid()) + "/fd")
    std::from_chars(name.data(), name.data() + name.size(), descriptor);
  return descriptor >= 0 ? fcntl(descriptor, F_DUPFD_CLOEXEC, 0) : open(target.c_str(), O_WRONLY | O_CLOEXEC);
}

/// Calls `create` with NAME.partial, NAME.partial-2 and so on, while it fails with EEXIST. Returns the name that it
/// has taken, or "".
std::string take_partial_name(const std::filesystem::path& place, const std::function<bool(const char*)>& create) {
  constexpr std::size_t longest_stem = 230;  // a name has at most 255 bytes
  const std::string name = place.filename().string();
  const std::string stem = (place.parent_path() / cut_at_character(name, longest_stem)).string() + ".partial";
  for (unsigned n = 1;; ++n) {
    std::string partial = n == 1 ? stem : stem + "-" + std::to_string(n);
    if (create(partial.c_str())) return partial;
    if (errno != EEXIST) return {};
  }
}

/// The folder is read-only or another user's, or the target is a mount point, as a single file in a container is.
bool forbids_new_name(int error) {
  return error == EACCES || error == EPERM || error == EROFS || error == EBUSY || error == EXDEV;
}

/// Copies the open file into the target. Reserves the room first, so that a full disk leaves the target as it was.
bool copy_into(const std::filesystem::path& target, int from) {
  const int to = open(target.c_str(), O_WRONLY | O_CLOEXEC);
  if (to < 0) return false;
  const off_t size = lseek(from, 0, SEEK_END);
  bool is_good = size == 0 || fallocate(to, FALLOC_FL_KEEP_SIZE, 0, size) == 0 || errno == EOPNOTSUPP;
  for (off_t done = 0; is_good && done < size;)
    is_good = sendfile(to, from, &done, static_cast<std::size_t>(size - done)) > 0;
  is_good = is_good && ftruncate(to, size) == 0;
  return close(to) == 0 && is_good;
}

}  // namespace

std::optional<std::filesystem::path> place_of_output(const std::string& target) {
  struct stat about{};
  if (stat(target.c_str(), &about) == 0 ? !S_ISREG(about.st_mode) : errno == ELOOP) return {};
  std::filesystem::path place = end_of_links(target);
  if (place.string().starts_with("/proc/")) return {};
  return place;
}

struct OutputFile::State final : std::streambuf {
  State(const std::string& target, Unfinished unfinished)
      : target(target),
        unfinished(unfinished),
        place(place_of_output(target)),
        path(target) {
    setp(buffer, buffer + sizeof buffer);
    if (place) open_beside();
    else file = open_directly(target);
    if (file < 0) fail();
  }

  void open_beside() {
    struct stat old{};
    const bool has_old = stat(place->c_str(), &old) == 0;
    if (has_old && access(place->c_str(), W_OK) != 0) return;  // a rename would not ask
    const auto create = [&](const char* name) {
      file = open(name, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, has_old ? S_IRUSR | S_IWUSR : mode_of_new_output);
      return file >= 0;
    };
    if (unfinished == Unfinished::Keep && !has_old && create(place->c_str())) own_name = place->string();
    if (unfinished == Unfinished::Remove) open_without_name();
    if (file < 0) own_name = take_partial_name(*place, create);
    is_elsewhere = file < 0 && has_old && forbids_new_name(errno);
    if (is_elsewhere) {
      std::error_code none;
      own_name = take_partial_name(std::filesystem::temp_directory_path(none) / place->filename(), create);
    }
    if (!own_name.empty()) path = own_name;
    if (file < 0 || !has_old || is_elsewhere) return;
    // Only root may give a file away, and some file systems have neither owners nor modes.
    if (fchown(file, old.st_uid, old.st_gid) != 0) std::ignore = fchown(file, geteuid(), old.st_gid);
    fchmod(file, old.st_mode & (S_IRWXU | S_IRWXG | S_IRWXO));
  }

  /// Such a file vanishes with the program, however that ends. Not every file system has them.
  void open_without_name() {
    if (access("/proc/self/fd", X_OK) != 0) return;
    file = open(place->parent_path().c_str(), O_RDWR | O_TMPFILE | O_CLOEXEC, mode_of_new_output);
    if (file >= 0) path = "/proc/self/fd/" + std::to_string(file);
  }

  bool link_as(const char* name) const {
    return linkat(AT_FDCWD, path.c_str(), AT_FDCWD, name, AT_SYMLINK_FOLLOW) == 0;
  }

  void fail() {
    if (!problem) problem = target + " cannot be written: " + std::strerror(errno);
  }

  int sync() override {
    for (const char* at = pbase(); !problem && at < pptr();) {
      const ssize_t written = ::write(file, at, static_cast<std::size_t>(pptr() - at));
      if (written >= 0) at += written;
      else if (errno != EINTR) fail();
    }
    setp(buffer, buffer + sizeof buffer);
    return problem ? -1 : 0;
  }

  int_type overflow(int_type c) override {
    if (sync() != 0) return traits_type::eof();
    return traits_type::eq_int_type(c, traits_type::eof()) ? 0 : sputc(traits_type::to_char_type(c));
  }

  /// Returns whether all bytes are on the disk. Otherwise a loss of power after the rename could leave an empty file.
  bool is_whole() {
    if (sync() == 0 && place && fdatasync(file) != 0 && errno != EINVAL) fail();
    return !problem;
  }

  bool take_place() {
    if (is_elsewhere) return copy_into(*place, file);
    if (own_name.empty()) own_name = take_partial_name(*place, [&](const char* name) { return link_as(name); });
    if (own_name.empty() || std::rename(own_name.c_str(), place->c_str()) != 0)
      return forbids_new_name(errno) && copy_into(*place, file);
    own_name.clear();
    return true;
  }

  void close_file() {
    if (file >= 0) close(file);
    file = -1;
    own_name.clear();
  }

  const std::string target;
  const Unfinished unfinished;
  const std::optional<std::filesystem::path> place;  // nothing: the target is written directly
  std::string path;
  std::string own_name;  // of the unfinished file, if it has one
  int file = -1;
  bool is_elsewhere = false;  // in the temporary folder, because that of the target takes no file
  std::optional<std::string> problem;
  char buffer[1 << 16];
  std::ostream stream{this};
};

OutputFile::OutputFile(const std::string& target, Unfinished unfinished)
    : state_(std::make_unique<State>(target, unfinished)) {}

OutputFile::~OutputFile() {
  if (is_open() && state_->unfinished == Unfinished::Keep && state_->sync() == 0) state_->close_file();
  discard();
}

const std::optional<std::string>& OutputFile::problem() const { return state_->problem; }
void OutputFile::write(std::string_view bytes) { state_->stream << bytes; }
std::ostream& OutputFile::stream() { return state_->stream; }
const std::string& OutputFile::path() const { return state_->path; }
bool OutputFile::is_open() const { return state_->file >= 0; }

std::optional<std::string> OutputFile::commit() {
  State& s = *state_;
  if (s.is_whole() && s.place && !s.take_place()) s.fail();
  discard();
  return s.problem;
}

bool OutputFile::commit_as_new(const std::string& name) {
  State& s = *state_;
  if (!s.is_whole()) return false;
  if (s.link_as(name.c_str())) {
    discard();
    return true;
  }
  if (errno == EEXIST) return false;
  // A file system without hard links. An empty file takes the name first.
  const int holder = open(name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode_of_new_output);
  if (holder < 0 && errno == EEXIST) return false;
  if (holder < 0 || close(holder) != 0 || std::rename(s.path.c_str(), name.c_str()) != 0) {
    s.fail();
    if (holder >= 0) unlink(name.c_str());
    return false;
  }
  s.close_file();
  return true;
}

void OutputFile::discard() {
  if (!state_->own_name.empty()) unlink(state_->own_name.c_str());
  state_->close_file();
}

}  // namespace faultline
