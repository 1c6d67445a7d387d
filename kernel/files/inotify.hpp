// inotify.hpp: an inotify instance, with its watches and its event queue (inotify(7)).
#pragma once
#include "kernel/files/fsnotify.hpp"

namespace faultline::kernel {

class Inotify final : public Description, public FileWatcher {
 public:
  static constexpr std::size_t max_queued_events = 16384;  ///< the default of Linux

  Inotify() { flags = O_RDONLY; }
  ~Inotify() override;
  Inotify(const Inotify&) = delete;
  Inotify& operator=(const Inotify&) = delete;

  /// These return the result of the syscall.
  long add_watch(const InodePtr&, std::uint32_t mask);
  long remove_watch(int wd);

  void handle(Inode& watched, const FileEvent&) override;
  unsigned events() const override { return queue_.empty() ? 0 : POLLIN | POLLRDNORM; }
  Edges edges(unsigned /*wanted*/) const override { return arrivals_; }
  long read(std::string& out, std::size_t most) override;
  long control(Call&, unsigned long request, Address argument) override;
  std::string name() const override { return "anon_inode:inotify"; }

 private:
  struct Watch {
    InodePtr inode;
    std::uint32_t mask;
  };

  void enqueue(int wd, const FileEvent&);

  std::map<int, Watch> watches_;
  std::map<std::uint64_t, int> wd_by_inode_;
  int last_wd_ = 0;
  std::deque<std::string> queue_;  ///< encoded as read() returns them
  Edges arrivals_;
};

}  // namespace faultline::kernel
