// output_file.hpp: a file that is written beside its target, and takes the name of the target when it is whole.
//
// The new file has the mode of the old one. If the target is a symbolic link, the file that it names is replaced.
// Devices, pipes and descriptors such as /dev/stdout have nothing to replace, so they are written directly.
#pragma once
#include <cstdint>
#include <filesystem>
#include <iosfwd>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace faultline {

class OutputFile {
 public:
  /// What becomes of a file that is never committed, also if the program is killed.
  enum class Unfinished : std::uint8_t {
    Remove,
    Keep,  ///< for a format that shows where it was cut. It stays as the target, or as TARGET.partial if there is one
  };

  explicit OutputFile(const std::string& target, Unfinished = Unfinished::Remove);
  ~OutputFile();
  OutputFile(const OutputFile&) = delete;
  OutputFile& operator=(const OutputFile&) = delete;

  /// A sentence such as "a.html cannot be written: No space left on device". After a problem, writing does nothing.
  const std::optional<std::string>& problem() const;

  void write(std::string_view bytes);
  std::ostream& stream();
  /// Where the bytes are until commit(), for a writer that opens the file itself. It must close it before commit().
  const std::string& path() const;
  /// Is it neither committed nor discarded?
  bool is_open() const;

  /// Puts the file in the place of the target. Returns the problem, and the target is then as it was.
  [[nodiscard]] std::optional<std::string> commit();
  /// Gives the file the name `name`, in the folder of the target, unless something has that name. Returns false if
  /// something has, or if there is a problem.
  [[nodiscard]] bool commit_as_new(const std::string& name);
  /// Removes what was written. The target is as it was.
  void discard();

 private:
  struct State;
  std::unique_ptr<State> state_;
};

/// The absolute path of the file that writing to `target` creates or replaces, without symbolic links. Returns nothing
/// if the target is written directly.
std::optional<std::filesystem::path> place_of_output(const std::string& target);

}  // namespace faultline
