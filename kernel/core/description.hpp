// description.hpp: what a descriptor refers to. All descriptors are simulated, and the real process has none.
#pragma once
#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>

#include <map>
#include <memory>

#include "kernel/basics.hpp"
#include "kernel/core/edges.hpp"

namespace faultline::kernel {

struct Call;
class SigioSender;  // kernel/sigio.cpp

/// An open file, socket, pipe and so on. Its destructor closes it.
class Description {
 public:
  virtual ~Description() = default;
  /// POLLIN, POLLOUT and so on. epoll has the same numbers.
  virtual unsigned events() const = 0;
  /// Whether a blocked read (POLLIN) or write (POLLOUT) can proceed. For sockets this can differ from what poll
  /// reports.
  virtual bool ends_wait(unsigned wanted) const { return (events() & (wanted | POLLERR | POLLHUP)) != 0; }
  /// Grows whenever Linux would wake a waiter for these events: when something arrives, when there is room again, and
  /// at an error. An edge-triggered epoll reports the description again then.
  virtual Edges edges(unsigned /*wanted*/) const { return {}; }
  /// These never wait. They return the number of bytes, or a negative error number: -EAGAIN if the caller would have to
  /// wait. The caller has checked the access mode. read() sets `out`.
  virtual long read(std::string& /*out*/, std::size_t /*most*/) { return -EINVAL; }
  virtual long write(std::string_view /*bytes*/) { return -EINVAL; }
  /// write() would not take more than so many bytes now, so the caller need not fetch more from the program.
  virtual std::size_t most_to_write() const { return SIZE_MAX; }
  /// These run before each attempt of a call to read or write. A result ends the attempt, and may be that of a wait.
  virtual std::optional<long> before_read(Call& /*call*/, std::size_t /*wanted*/) { return std::nullopt; }
  virtual std::optional<long> before_write(Call& /*call*/) { return std::nullopt; }
  /// False if events() never changes, as for a regular file.
  virtual bool is_pollable() const { return true; }
  /// Finishes a call that has written so many bytes. A file with O_SYNC lets the call wait here.
  virtual long after_write(Call& /*call*/, long written) { return written; }
  virtual std::size_t unread() const { return 0; }  ///< for FIONREAD
  /// Answers ioctl, but for FIONBIO, FIOASYNC, FIOCLEX, FIONCLEX, and FIONREAD of a file, pipe or socket.
  virtual long control(Call& /*call*/, unsigned long /*request*/, Address /*argument*/) { return -ENOTTY; }
  /// For fstat. The caller has zeroed it, and has set the owner and the size of blocks.
  virtual void describe(struct stat& status) const { status.st_mode = 0600, status.st_nlink = 1; }
  virtual std::string name() const = 0;  ///< the target of its link in /proc/self/fd
  /// This process has closed one of its descriptors of it. A file then drops the locks of the process.
  virtual void closed_by(int /*process*/) {}

  bool is_nonblocking() const { return (flags & O_NONBLOCK) != 0; }
  bool is_readable() const { return (flags & O_PATH) == 0 && (flags & O_ACCMODE) != O_WRONLY; }
  bool is_writable() const { return (flags & O_PATH) == 0 && (flags & O_ACCMODE) != O_RDONLY; }

  int flags = O_RDWR;                                         ///< as F_GETFL returns them
  std::optional<Duration> receive_timeout{}, send_timeout{};  ///< a call that has waited so long fails with EAGAIN
  std::shared_ptr<SigioSender> sigio{};                       ///< null until its first use
};

/// As fstat gives it.
inline mode_t mode_of(const Description& description) {
  struct stat status{};
  description.describe(status);
  return status.st_mode;
}

/// The descriptors of a process. A copy is what fork gives to the child.
class Descriptors {
 public:
  static constexpr int most = 65536;
  struct Entry {
    std::shared_ptr<Description> description;
    bool closes_on_exec = false;
  };

  /// Null if the descriptor is not open.
  std::shared_ptr<Description> find(int descriptor) const {
    const auto found = entries.find(descriptor);
    return found == entries.end() ? nullptr : found->second.description;
  }
  /// Returns the lowest free descriptor from `least` on. Throws Errno{EMFILE}.
  int lowest_free(int least = 0) const {
    int descriptor = least;
    for (auto at = entries.lower_bound(least); at != entries.end() && at->first == descriptor; ++at) ++descriptor;
    if (descriptor >= limit) throw Errno{EMFILE};
    return descriptor;
  }
  /// Returns lowest_free(), which now has the entry.
  int add(Entry entry, int least = 0) {
    const int descriptor = lowest_free(least);
    entries[descriptor] = std::move(entry);
    return descriptor;
  }
  /// Returns false if it was not open. `process` is the id of the owner.
  bool close(int descriptor, int process) {
    const auto closed = entries.extract(descriptor);
    if (closed) closed.mapped().description->closed_by(process);
    return !closed.empty();
  }

  std::map<int, Entry> entries;
  int limit = most;  ///< RLIMIT_NOFILE
};

}  // namespace faultline::kernel
