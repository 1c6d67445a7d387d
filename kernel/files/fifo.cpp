#include "kernel/files/fifo.hpp"

#include <climits>

namespace faultline::kernel {

struct FifoBuffer {
  static constexpr std::size_t capacity = 65536;
  struct Side {
    std::uint64_t opened = 0, closed = 0;
    bool is_open() const { return opened > closed; }
  };
  std::string bytes;
  Side readers, writers;
  Edges closings;
  DirectedEdges transfers;
};

OpenFifo::OpenFifo(InodePtr opened, int open_flags) : OpenInode(std::move(opened)), buffer_(inode->fifo.lock()) {
  flags = open_flags;
  if (!buffer_) buffer_ = std::make_shared<FifoBuffer>();
  inode->fifo = buffer_;
  if (!is_readable() && is_nonblocking() && !buffer_->readers.is_open()) throw Errno{ENXIO};
  gone_readers_ = buffer_->readers.closed;
  gone_writers_ = buffer_->writers.closed;
  if (is_readable()) ++buffer_->readers.opened;
  if (is_writable()) ++buffer_->writers.opened;
}

OpenFifo::~OpenFifo() {
  if (is_readable()) ++buffer_->readers.closed;
  if (is_writable()) ++buffer_->writers.closed;
  ++buffer_->closings;
}

bool OpenFifo::has_met_other_end() const {
  return buffer_->readers.opened > gone_readers_ && buffer_->writers.opened > gone_writers_;
}

unsigned OpenFifo::events() const {
  unsigned events = 0;
  if (is_readable() && !buffer_->bytes.empty()) events |= POLLIN | POLLRDNORM;
  if (is_readable() && !buffer_->writers.is_open() && has_met_other_end()) events |= POLLHUP;
  if (is_writable() && buffer_->bytes.size() + PIPE_BUF <= FifoBuffer::capacity) events |= POLLOUT | POLLWRNORM;
  if (is_writable() && !buffer_->readers.is_open()) events |= POLLERR;
  return events;
}

Edges OpenFifo::edges(unsigned wanted) const { return buffer_->closings + buffer_->transfers.of(wanted); }

std::size_t OpenFifo::unread() const { return buffer_->bytes.size(); }

long OpenFifo::read(std::string& out, std::size_t most) {
  if (most > 0 && buffer_->bytes.empty() && buffer_->writers.is_open()) return -EAGAIN;
  out = buffer_->bytes.substr(0, most);
  if (!out.empty() && buffer_->bytes.size() + PIPE_BUF > FifoBuffer::capacity) ++buffer_->transfers.room;
  buffer_->bytes.erase(0, most);
  return static_cast<long>(out.size());
}

long OpenFifo::write(std::string_view bytes) {
  if (bytes.empty()) return 0;
  if (!buffer_->readers.is_open()) return -EPIPE;
  const std::size_t count = std::min(bytes.size(), FifoBuffer::capacity - buffer_->bytes.size());
  if (count == 0 || (count < bytes.size() && bytes.size() <= PIPE_BUF)) return -EAGAIN;
  buffer_->bytes += bytes.substr(0, count);
  ++buffer_->transfers.input;
  return static_cast<long>(count);
}

}  // namespace faultline::kernel
