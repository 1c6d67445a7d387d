#include "run/files/output_lock.hpp"

#include <fcntl.h>
#include <unistd.h>

#include "sim/core/hash.hpp"

namespace faultline {

/// A directory takes only shared locks. So each command takes one, and then asks whether there is another.
OutputLock::OutputLock(const std::filesystem::path& place)
    : directory_(open(place.parent_path().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)),
      byte_(static_cast<off_t>(hash_of(place.filename().string()) >> 2)) {
  constexpr int attempts = 20;
  constexpr useconds_t least_pause = 10'000, step_of_pause = 1'000;  // commands that start together then take turns
  for (int attempt = 0; attempt < attempts; ++attempt) {
    control(F_OFD_SETLK, F_RDLCK);
    is_held_by_another_ = control(F_OFD_GETLK, F_WRLCK) != F_UNLCK;
    if (!is_held_by_another_) return;
    control(F_OFD_SETLK, F_UNLCK);
    usleep(least_pause + step_of_pause * static_cast<useconds_t>(getpid() % attempts));
  }
}

OutputLock::~OutputLock() {
  control(F_OFD_SETLK, F_UNLCK);  // a fork may still have the descriptor
  if (directory_ >= 0) close(directory_);
}

short OutputLock::control(int command, short type) const {
  struct flock lock{};
  lock.l_type = type;
  lock.l_start = byte_;
  lock.l_len = 1;
  return fcntl(directory_, command, &lock) == 0 ? lock.l_type : short{F_UNLCK};
}

}  // namespace faultline
