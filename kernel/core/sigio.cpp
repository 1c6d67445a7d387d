#include "kernel/core/sigio.hpp"

#include <utility>

#include "kernel/core/signals.hpp"
#include "kernel/files/fsnotify.hpp"
#include "kernel/files/open_file.hpp"

namespace faultline::kernel {

/// Sends the signals of one description, which owns it. There are no wait queues, so O_ASYNC is an alarm that is due
/// whenever input has arrived or the description's writability has changed.
class SigioSender final : public Alarm, public FileWatcher {
 public:
  SigioSender(Kernel& kernel, const Description& description) : kernel_(kernel), description_(description) {}
  ~SigioSender() override { stop_watching(); }
  SigioSender(const SigioSender&) = delete;
  SigioSender& operator=(const SigioSender&) = delete;

  f_owner_ex owner{F_OWNER_PID, 0};
  int signal = 0;  ///< 0 is SIGIO without the descriptor and event in its siginfo

  void begin_async(int fd) {
    fd_ = fd;
    seen_ = readiness();
  }
  std::optional<Time> due() const override {
    if ((description_.flags & O_ASYNC) == 0 || readiness() == seen_) return std::nullopt;
    return kernel_.clocks.now;
  }
  void ring() override {
    const Readiness before = std::exchange(seen_, readiness());
    const bool has_input = (description_.events() & (POLLIN | POLLHUP | POLLERR)) != 0;
    if (seen_.inputs != before.inputs && has_input) send(POLL_IN, POLLIN | POLLRDNORM);
    if (seen_.is_writable && !before.is_writable) send(POLL_OUT, POLLOUT | POLLWRNORM | POLLWRBAND);
  }

  /// Adds the DN_* events in `mask` to those that are watched.
  void watch(int fd, const InodePtr& directory, unsigned mask) {
    if (!directory_) directory->watchers.push_back(this);
    directory_ = directory;
    fd_ = fd;
    mask_ |= mask;
  }
  void stop_watching() {
    if (directory_) std::erase(directory_->watchers, this);
    directory_.reset();
    mask_ = 0;
  }
  void handle(Inode& /*watched*/, const FileEvent& event) override {
    constexpr std::pair<unsigned, unsigned> equivalents[] = {{IN_ACCESS, DN_ACCESS},
                                                             {IN_MODIFY, DN_MODIFY},
                                                             {IN_ATTRIB, DN_ATTRIB},
                                                             {IN_CREATE | IN_MOVED_TO, DN_CREATE},
                                                             {IN_DELETE | IN_MOVED_FROM, DN_DELETE}};
    // Only a rename within the directory reports both of its halves here.
    unsigned happened = event.cookie != 0 && event.cookie == last_cookie_ ? DN_RENAME : 0;
    last_cookie_ = event.cookie;
    for (const auto& [inotify, dnotify] : equivalents)
      if ((event.mask & inotify) != 0) happened |= dnotify;
    if ((happened & mask_) == 0) return;
    send(POLL_MSG, POLLIN | POLLRDNORM | POLLMSG);
    if ((mask_ & DN_MULTISHOT) == 0) stop_watching();
  }

 private:
  struct Readiness {
    std::uint64_t inputs;
    bool is_writable;
    bool operator==(const Readiness&) const = default;
  };

  Readiness readiness() const { return {description_.edges(POLLIN).count, (description_.events() & POLLOUT) != 0}; }

  void send(int code, long band) {
    siginfo_t info = kernel_signal(signal == 0 ? SIGIO : signal);
    if (signal != 0) {
      info.si_code = code;
      info.si_band = band;
      info.si_fd = fd_;
    }
    if (owner.type == F_OWNER_PGRP) {
      signal_group(kernel_, owner.pid, info);
    } else if (owner.type == F_OWNER_TID) {
      if (Thread* const thread = kernel_.find_thread(owner.pid)) kernel_.send_signal(*thread, info);
    } else if (Process* const process = kernel_.find_process_of_thread(owner.pid)) {
      kernel_.send_signal(*process, info);
    }
  }

  Kernel& kernel_;
  const Description& description_;
  int fd_ = 0;
  Readiness seen_{};
  InodePtr directory_;
  unsigned mask_ = 0;
  std::uint32_t last_cookie_ = 0;
};

namespace {

SigioSender& sigio_sender_of(Kernel& kernel, Description& description) {
  if (!description.sigio) {
    description.sigio = std::make_shared<SigioSender>(kernel, description);
    kernel.add_alarm(description.sigio);
  }
  return *description.sigio;
}

long set_sigio_owner(Kernel& kernel, SigioSender& sender, int type, int id) {
  if (type != F_OWNER_TID && type != F_OWNER_PID && type != F_OWNER_PGRP) return -EINVAL;
  if (id != 0 && !kernel.find_process_of_thread(id) && !std::ranges::contains(kernel.processes, id, &Process::group))
    return -ESRCH;
  sender.owner = {static_cast<decltype(f_owner_ex::type)>(type), id};
  return 0;
}

long request_dnotify(Call& call, SigioSender& sender, unsigned mask) {
  if ((mask & ~DN_MULTISHOT) == 0) {
    sender.stop_watching();
    return 0;
  }
  const InodePtr inode = call.description_as<OpenInode>(call.integer(0), ENOTDIR)->inode;
  if (!inode->is_folder()) return -ENOTDIR;
  if (sender.owner.pid == 0) sender.owner = {F_OWNER_PID, call.process.id};
  sender.watch(call.integer(0), inode, mask);
  return 0;
}

}  // namespace

void set_async(Call& call, Description& description, bool is_async) {
  if (is_async == ((description.flags & O_ASYNC) != 0) || !description.is_pollable()) return;
  description.flags ^= O_ASYNC;
  if (!is_async) return;
  SigioSender& sender = sigio_sender_of(call.kernel, description);
  const bool is_terminal = S_ISCHR(mode_of(description));
  if (is_terminal && sender.owner.pid == 0) sender.owner = {F_OWNER_PID, call.process.id};
  sender.begin_async(call.integer(0));
}

long control_sigio(Call& call, Description& description) {
  SigioSender& sender = sigio_sender_of(call.kernel, description);
  const int value = call.integer(2);
  switch (call.integer(1)) {
    case F_GETOWN:
      return sender.owner.type == F_OWNER_PGRP ? -sender.owner.pid : sender.owner.pid;
    case F_SETOWN:
      if (value == INT_MIN) return -EINVAL;
      return set_sigio_owner(call.kernel, sender, value < 0 ? F_OWNER_PGRP : F_OWNER_PID, std::abs(value));
    case F_GETOWN_EX:
      call.tracee.put(call.args[2], sender.owner);
      return 0;
    case F_SETOWN_EX: {
      const auto [type, id] = call.tracee.get<std::array<int, 2>>(call.args[2]);
      return set_sigio_owner(call.kernel, sender, type, id);
    }
    case F_GETSIG:
      return sender.signal;
    case F_SETSIG:
      if (value < 0 || value > last_signal) return -EINVAL;
      sender.signal = value;
      return 0;
    default:
      return request_dnotify(call, sender, value);
  }
}

}  // namespace faultline::kernel
