// pty.cpp: the master and slave ends of a pseudo-terminal.
#include "kernel/files/open_file.hpp"
#include "kernel/files/parts.hpp"
#include "kernel/terminal/terminal.hpp"

namespace faultline::kernel {
namespace {

class PtyEnd : public OpenInode {
 public:
  PtyEnd(InodePtr device, std::shared_ptr<Terminal> shared, int open_flags)
      : OpenInode(std::move(device)),
        terminal(std::move(shared)),
        discipline(terminal->discipline) {
    flags = open_flags & ~O_NOCTTY;
  }

  std::size_t most_to_write() const override { return LineDiscipline::capacity; }

 protected:
  static constexpr unsigned readable = POLLIN | POLLRDNORM, writable = POLLOUT | POLLWRNORM;

  const std::shared_ptr<Terminal> terminal;
  LineDiscipline& discipline;
};

class PtyMaster final : public PtyEnd {
 public:
  using PtyEnd::PtyEnd;
  ~PtyMaster() override {
    terminal->hang_up();
    if (const InodePtr pts = terminal->inode->parent.lock()) FileTree::set_entry(pts, terminal->inode->name, nullptr);
  }

  unsigned events() const override {
    return (discipline.output.empty() ? 0 : readable) | (discipline.has_input_room() ? writable : 0) |
           (terminal->is_slave_closed ? POLLHUP : 0);
  }
  Edges edges(unsigned wanted) const override { return terminal->state_changes + terminal->master_edges.of(wanted); }
  long control(Call& call, unsigned long request, Address argument) override {
    return tty_ioctl(call, *terminal, true, request, argument);
  }

  long read(std::string& out, std::size_t most) override {
    if (discipline.output.empty()) return terminal->is_slave_closed ? -EIO : -EAGAIN;
    out = discipline.output.substr(0, most);
    discipline.output.erase(0, most);
    ++terminal->slave_edges.room;
    return std::ssize(out);
  }

  long write(std::string_view bytes) override {
    if (bytes.empty()) return 0;
    if (!discipline.has_input_room()) return terminal->is_slave_closed ? -EIO : -EAGAIN;
    const std::size_t old_output = discipline.output.size();
    const bool was_stopped = discipline.is_stopped;
    long count = 0;
    for (; count < std::ssize(bytes) && discipline.has_input_room(); ++count)
      if (const int signal = discipline.receive(bytes[count])) terminal->signal_foreground(signal);
    ++terminal->slave_edges.input;
    if (discipline.output.size() > old_output) ++terminal->master_edges.input;
    if (was_stopped && !discipline.is_stopped) ++terminal->slave_edges.room;
    return count;
  }
};

class PtySlave final : public PtyEnd {
 public:
  PtySlave(InodePtr device, std::shared_ptr<Terminal> shared, int open_flags)
      : PtyEnd(std::move(device), std::move(shared), open_flags) {
    ++terminal->open_slaves;
    terminal->is_slave_closed = false;
  }
  ~PtySlave() override {
    --terminal->open_slaves;
    if (terminal->open_slaves > 0) return;
    terminal->is_slave_closed = true;
    ++terminal->state_changes;
  }

  unsigned events() const override {
    if (terminal->is_hung_up) return readable | writable | POLLERR | POLLHUP;
    return (discipline.polls_readable() ? readable : 0) | (discipline.has_output_room() ? writable : 0);
  }
  Edges edges(unsigned wanted) const override { return terminal->state_changes + terminal->slave_edges.of(wanted); }
  long control(Call& call, unsigned long request, Address argument) override {
    if (terminal->is_hung_up) return request == TIOCSPGRP ? -ENOTTY : -EIO;
    return tty_ioctl(call, *terminal, false, request, argument);
  }

  std::optional<long> before_read(Call& call, std::size_t wanted) override {
    if (terminal->is_hung_up) return call.has_waited() ? -EIO : 0;
    if (const auto result = terminal->check_foreground(call, SIGTTIN)) return result;
    if (wanted == 0) return 0;
    return discipline.has_lflag(ICANON) ? std::nullopt : wait_for_minimum(call, wanted);
  }

  long read(std::string& out, std::size_t most) override {
    std::optional<std::string> input = discipline.read_input(most);
    if (!input) return terminal->is_hung_up ? 0 : -EAGAIN;
    out = std::move(*input);
    ++terminal->master_edges.room;
    return std::ssize(out);
  }

  std::optional<long> before_write(Call& call) override {
    if (!discipline.has_lflag(TOSTOP) || call.thread.progress > 0) return std::nullopt;
    return terminal->check_foreground(call, SIGTTOU);
  }

  long write(std::string_view bytes) override {
    if (terminal->is_hung_up) return -EIO;
    if (bytes.empty()) return 0;
    if (!discipline.has_output_room()) return -EAGAIN;
    long count = 0;
    for (; count < std::ssize(bytes) && discipline.has_output_room(); ++count) discipline.transmit(bytes[count]);
    ++terminal->master_edges.input;
    return count;
  }

 private:
  /// Applies VMIN and VTIME. With both, the timer starts anew at each byte; Thread::progress counts the bytes seen.
  std::optional<long> wait_for_minimum(Call& call, std::size_t wanted) {
    const std::size_t minimum = discipline.settings().cc[VMIN];
    const Duration timeout = discipline.settings().cc[VTIME] * 100ms;
    const std::size_t available = discipline.readable_bytes();
    if (available >= std::clamp<std::size_t>(minimum, 1, wanted)) return std::nullopt;
    if (minimum == 0 && timeout == 0ms) return 0;
    if (is_nonblocking()) return std::nullopt;

    if (call.thread.wait && call.thread.progress != available) call.thread.wait->deadline.reset();
    call.thread.progress = available;
    const long result = call.wait_or_repeat([shared = terminal, available] {
      return shared->is_hung_up || shared->discipline.readable_bytes() != available;
    });
    if (result != Call::waits && available > 0) return std::nullopt;
    std::optional<Deadline>& deadline = call.thread.wait->deadline;
    if (!deadline && timeout > 0ms && (minimum == 0 || available > 0)) deadline = call.kernel.clocks.after(timeout);
    return result;
  }
};

std::shared_ptr<Description> open_pty_master(Kernel& kernel, const InodePtr& ptmx, int flags) {
  constexpr int pty_max = 4096;  // the default of kernel.pty.max
  FileTree& tree = kernel.files->parts().tree;
  const InodePtr pts = tree.find(tree.parent_of(ptmx), "pts", nullptr);
  int number = 0;
  while (pts->entries.contains(std::to_string(number))) ++number;
  if (number == pty_max) throw Errno{ENOSPC};
  const auto terminal = std::make_shared<Terminal>(kernel, tree.make(S_IFCHR | 0620, Volume::MadeUp));
  terminal->inode->device = Device::Pts;
  terminal->inode->terminal = terminal;
  FileTree::set_entry(pts, std::to_string(number), terminal->inode);
  return std::make_shared<PtyMaster>(ptmx, terminal, flags);
}

}  // namespace

std::shared_ptr<Description> open_terminal(Kernel& kernel, Process& process, const InodePtr& device, int flags) {
  if (device->device == Device::Ptmx) return open_pty_master(kernel, device, flags);
  const auto terminal = (device->device == Device::Tty ? process.terminal : device->terminal).lock();
  if (!terminal) throw Errno{ENXIO};
  if (terminal->is_locked || terminal->is_hung_up) throw Errno{EIO};
  if (terminal->is_exclusive) throw Errno{EBUSY};
  auto slave = std::make_shared<PtySlave>(device, terminal, flags);
  if ((flags & O_NOCTTY) == 0 && slave->is_readable()) terminal->attach(process);
  return slave;
}

}  // namespace faultline::kernel
