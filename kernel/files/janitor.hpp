// janitor.hpp: a child process that removes temporary directories if their owner dies, even by SIGKILL.
#pragma once
#include <sys/types.h>

#include <string>
#include <vector>

namespace faultline::kernel {

class Janitor {
 public:
  using CleanUp = void (*)(const std::vector<std::string>& paths);

  /// The janitor calls `clean_up` once this process and all its later forks have ended. It holds none of this
  /// process's descriptors when the constructor returns. Throws std::system_error.
  explicit Janitor(CleanUp clean_up);
  ~Janitor();  ///< in the owner, it ends the janitor without a cleanup
  Janitor(const Janitor&) = delete;
  Janitor& operator=(const Janitor&) = delete;

  void watch(const std::string& path) const;
  pid_t owner() const { return owner_; }

 private:
  pid_t owner_;
  pid_t process_ = 0;
  int socket_ = -1;
};

}  // namespace faultline::kernel
