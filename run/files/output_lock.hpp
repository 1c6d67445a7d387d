// output_lock.hpp: keeps two commands from resuming one file at the same time.
//
// A checkpoint is replaced by renaming, so a lock on the file itself would not last, and a lock file would stay after a
// kill. The lock is therefore on one byte of the file's directory, at the hash of the file's name.
#pragma once
#include <filesystem>

namespace faultline {

class OutputLock {
 public:
  /// Takes a result of place_of_output(). Waits a moment for the workers of a killed command, which share its lock.
  explicit OutputLock(const std::filesystem::path& place);
  ~OutputLock();
  OutputLock(const OutputLock&) = delete;
  OutputLock& operator=(const OutputLock&) = delete;

  /// False also if the file system has no locks.
  bool is_held_by_another() const { return is_held_by_another_; }

 private:
  /// Executes the fcntl() command, and returns the type that it leaves. Returns F_UNLCK after an error.
  short control(int command, short type) const;

  const int directory_;
  const off_t byte_;
  bool is_held_by_another_ = true;
};

}  // namespace faultline
