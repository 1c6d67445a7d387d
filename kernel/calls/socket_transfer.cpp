// The calls that send and receive through sockets. read() and write() are in transfer.cpp.
#include <cstddef>

#include "kernel/calls/call.hpp"
#include "kernel/core/constant_names.hpp"
#include "kernel/core/signals.hpp"
#include "kernel/net/socket.hpp"

namespace faultline::kernel {
namespace {

constexpr std::size_t most_messages = 1024, most_rights = 253, most_control_bytes = 20480;
/// So much is read from the program at once. No datagram can be as large.
constexpr std::size_t socket_portion = 256 << 10;

/// msghdr, with addresses in the program.
struct MessageHeader {
  Address name = 0;
  int name_size = 0;
  Address pieces = 0;
  std::size_t piece_count = 0;
  Address control = 0;
  std::size_t control_size = 0;
  int flags = 0;
};
static_assert(sizeof(MessageHeader) == sizeof(msghdr));

struct ControlHeader {
  std::size_t size;
  int level, type;
};

/// One call that sends or receives. Thread::progress keeps how far it is while it waits.
class SocketTransfer {
 public:
  SocketTransfer(Call& call, int flags)
      : flags(flags),
        messages(call.thread.progress >> 32),
        call_(call),
        socket_(socket_of(call)),
        done_(call.thread.progress & UINT32_MAX) {}

  long send(const MessageHeader& header, const Pieces& pieces) {
    if ((flags & MSG_OOB) != 0) return socket_->type == SOCK_STREAM ? lacks("MSG_OOB") : -EOPNOTSUPP;
    if ((flags & MSG_FASTOPEN) != 0 && socket_->protocol == IPPROTO_TCP) return -EOPNOTSUPP;  // as if switched off
    if ((flags & MSG_MORE) != 0 && socket_->protocol == IPPROTO_UDP) return lacks("MSG_MORE for UDP");
    SocketMessage message;
    if (header.name != 0) message.name = read_socket_name(call_, header.name, header.name_size);
    if (done_ == 0 && header.control_size != 0) read_control(header, message);
    const std::size_t size = std::min<std::size_t>(size_of(pieces), INT_MAX);
    do {
      const std::size_t portion = std::clamp<std::size_t>(socket_->most_to_write(), 1, socket_portion);
      message.bytes = gather(call_, pieces, done_, std::min(size - done_, portion));
      const long sent = socket_->send(message, &call_.process);
      if (sent == -EAGAIN) return wait(POLLOUT);
      if (sent == -EPIPE && done_ == 0) raise_broken_pipe();
      if (sent < 0) return done_or(sent);
      done_ += sent;
      message.rights.clear();
      if (done_ < size && has_error()) break;
    } while (done_ < size);
    return done_or(0);
  }

  /// `message` gets the name and the descriptors.
  long receive(const Pieces& pieces, SocketMessage& message) {
    const bool is_stream = socket_->type == SOCK_STREAM, peeks = (flags & MSG_PEEK) != 0;
    if ((flags & MSG_OOB) != 0 && socket_->protocol != IPPROTO_UDP) return is_stream ? -EINVAL : -EOPNOTSUPP;
    if ((flags & MSG_ERRQUEUE) != 0) return receive_error(pieces, message);
    const std::size_t size = std::min<std::size_t>(size_of(pieces), INT_MAX);
    const std::size_t lowat = std::min<std::size_t>(size, socket_->options->receive_lowat);
    const std::size_t target = (flags & MSG_WAITALL) != 0 ? size : lowat;
    if (target > 1 && peeks && socket_->protocol == IPPROTO_TCP && lacks_bytes(target)) return wait_for_bytes(target);
    const bool discards = (flags & MSG_TRUNC) != 0 && socket_->protocol == IPPROTO_TCP;
    for (;;) {
      if (done_ != 0 && has_error() && socket_->unread() == 0) return done_or(0);
      message.bytes.clear();
      const long got = socket_->receive(message, size - done_, peeks);
      if (got == -EAGAIN) return wait(POLLIN);
      if (got < 0) return done_or(got);
      if (!discards) scatter(call_, pieces, message.bytes, done_);
      is_cut_ = static_cast<std::size_t>(got) > message.bytes.size();
      done_ += (flags & MSG_TRUNC) != 0 ? got : message.bytes.size();
      if (!is_stream || peeks || got == 0 || done_ >= target || !message.rights.empty()) return done_or(0);
    }
  }

  long send_message(Address address) {
    MessageHeader header = header_at(address);
    header.name_size = std::min<int>(header.name_size, sizeof(sockaddr_storage));
    return send(header, pieces_at(call_, header.pieces, header.piece_count));
  }

  long receive_message(Address address) {
    MessageHeader header = header_at(address);
    SocketMessage message;
    const long result = receive(pieces_at(call_, header.pieces, header.piece_count), message);
    if (result < 0) return result;
    if (header.name != 0) write_socket_name(call_, message.name, header.name, address + offsetof(msghdr, msg_namelen));
    header.flags = (is_cut_ ? MSG_TRUNC : 0) | (flags & (MSG_CMSG_CLOEXEC | MSG_ERRQUEUE));
    write_control(message, header);
    call_.tracee.write(address + offsetof(msghdr, msg_controllen),
                       std::string(bytes_of(header.control_size)).append(bytes_of(header.flags)));
    return result;
  }

  /// Notes the result of one message of sendmmsg or recvmmsg. Returns the result of the call if this ends it.
  std::optional<long> count_message(long result) {
    if (result == Call::waits) return result;
    if (result < 0) return messages != 0 ? static_cast<long>(messages) : result;
    call_.tracee.put(next_header() + offsetof(mmsghdr, msg_len), static_cast<unsigned>(result));
    ++messages;
    return is_unfinished_ || has_error() ? std::optional<long>(messages) : std::nullopt;
  }
  Address next_header() const { return call_.args[1] + messages * sizeof(mmsghdr); }
  bool never_waits() const { return (flags & MSG_DONTWAIT) != 0 || socket_->is_nonblocking(); }

  int flags;
  std::size_t messages;  ///< that are done

 private:
  long lacks(const std::string& what) { return call_.lacks("with " + what, EOPNOTSUPP); }
  /// A call that has done something returns that, and leaves the error for the next one.
  bool has_error() const { return (socket_->events() & POLLERR) != 0; }
  long done_or(long result) { return done_ != 0 ? static_cast<long>(std::exchange(done_, 0)) : result; }

  long receive_error(const Pieces& pieces, SocketMessage& message) {
    const long size = socket_->receive_error(message, size_of(pieces));
    if (size < 0) return size;
    scatter(call_, pieces, message.bytes);
    is_cut_ = size > std::ssize(message.bytes);
    return std::ssize(message.bytes);
  }

  long wait(unsigned events) {
    call_.thread.progress = messages << 32 | done_;
    const long result = call_.wait_for(socket_, events, never_waits());
    is_unfinished_ = true;
    return result == Call::waits ? result : done_or(result);
  }

  bool lacks_bytes(std::size_t size) const { return !never_waits() && !can_peek(*socket_, size) && !has_timed_out(); }
  static bool can_peek(const Socket& socket, std::size_t size) {
    return socket.unread() >= size || (socket.events() & (POLLRDHUP | POLLHUP | POLLERR)) != 0;
  }
  bool has_timed_out() const {
    const std::optional<Wait>& wait = call_.thread.wait;
    return wait && socket_->unread() != 0 &&
           (wait->is_interrupted || (wait->deadline && call_.kernel.clocks.is_over(*wait->deadline)));
  }
  long wait_for_bytes(std::size_t size) {
    const auto is_over = [socket = socket_, size] { return can_peek(*socket, size); };
    if (!socket_->receive_timeout) return call_.wait_or_repeat(is_over);
    return call_.wait(is_over, call_.kernel.clocks.after(*socket_->receive_timeout), -EAGAIN);
  }

  void raise_broken_pipe() const {
    if ((flags & MSG_NOSIGNAL) != 0 || socket_->type != SOCK_STREAM) return;
    call_.kernel.send_signal(call_.thread, signal_from(call_.process, SIGPIPE, SI_USER));
  }

  MessageHeader header_at(Address address) const {
    const auto header = call_.tracee.get<MessageHeader>(address);
    if (header.name != 0 && header.name_size < 0) throw Errno{EINVAL};
    if (header.piece_count > most_messages) throw Errno{EMSGSIZE};
    return header;
  }

  void read_control(const MessageHeader& header, SocketMessage& message) {
    if (header.control_size > most_control_bytes) throw Errno{ENOBUFS};
    const std::string bytes = call_.tracee.read(header.control, header.control_size);
    for (std::string_view rest = bytes; rest.size() >= sizeof(ControlHeader);) {
      const auto part = value_in<ControlHeader>(rest);
      if (part.size < sizeof part || part.size > rest.size()) throw Errno{EINVAL};
      add_control({part.level, part.type, std::string(rest.substr(sizeof part, part.size - sizeof part))}, message);
      rest.remove_prefix(std::min(CMSG_ALIGN(part.size), rest.size()));
    }
    if (message.rights.size() > most_rights) throw Errno{EINVAL};
  }

  /// Validates the level SOL_SOCKET. The socket interprets or ignores the other levels.
  void add_control(ControlMessage part, SocketMessage& message) {
    if (part.level != SOL_SOCKET) return message.control.push_back(std::move(part));
    if (part.type != SCM_RIGHTS && part.type != SCM_CREDENTIALS) {
      if (socket_->family != AF_UNIX) lacks("the control message " + name_of_control_message(part.level, part.type));
      throw Errno{EINVAL};
    }
    if (socket_->family != AF_UNIX) return;
    if (part.type == SCM_CREDENTIALS) {
      if (part.data.size() != sizeof(ucred)) throw Errno{EINVAL};
      const auto [pid, uid, gid] = value_in<ucred>(part.data);
      const Credentials& own = call_.process.credentials;
      if (pid != call_.process.id || !own.user.contains(uid) || !own.group.contains(gid)) throw Errno{EPERM};
      return message.control.push_back(std::move(part));
    }
    for (std::string_view rest = part.data; rest.size() >= sizeof(int); rest.remove_prefix(sizeof(int)))
      message.rights.push_back(call_.description(value_in<int>(rest)));
  }

  /// Like put_cmsg() in Linux, it truncates a control message that does not fit.
  void write_control(const SocketMessage& message, MessageHeader& header) {
    std::size_t room = header.control == 0 ? 0 : header.control_size;
    header.control_size = 0;
    const auto put = [&](const ControlMessage& part) {
      if (room < CMSG_LEN(part.data.size())) header.flags |= MSG_CTRUNC;
      if (room < sizeof(ControlHeader)) return;
      const ControlHeader start{std::min(CMSG_LEN(part.data.size()), room), part.level, part.type};
      call_.tracee.write(header.control + header.control_size,
                         std::string(bytes_of(start)).append(part.data, 0, start.size - sizeof start));
      const std::size_t used = std::min(CMSG_SPACE(part.data.size()), room);
      header.control_size += used;
      room -= used;
    };
    for (const ControlMessage& part : message.control) put(part);
    const std::string numbers = install_rights(message, room, header);
    if (!numbers.empty()) put({SOL_SOCKET, SCM_RIGHTS, numbers});
  }

  /// Returns the bytes of the new descriptors. Descriptions that find no room are closed.
  std::string install_rights(const SocketMessage& message, std::size_t room, MessageHeader& header) {
    Descriptors& descriptors = call_.process.descriptors;
    std::string numbers;
    try {
      for (const auto& right : message.rights) {
        if (CMSG_LEN(numbers.size() + sizeof(int)) > room) throw Errno{EMFILE};
        numbers += bytes_of(descriptors.add({right, (flags & MSG_CMSG_CLOEXEC) != 0}));
      }
    } catch (const Errno&) {
      header.flags |= MSG_CTRUNC;
    }
    return numbers;
  }

  Call& call_;
  const std::shared_ptr<Socket> socket_;
  std::size_t done_;  ///< bytes of the current message
  bool is_cut_ = false, is_unfinished_ = false;
};

long send_to_socket(Call& call) {
  SocketTransfer transfer(call, call.integer(3));
  return transfer.send({.name = call.args[4], .name_size = call.integer(5)}, {{call.args[1], call.args[2]}});
}

long receive_from_socket(Call& call) {
  SocketMessage message;
  const long result = SocketTransfer(call, call.integer(3)).receive({{call.args[1], call.args[2]}}, message);
  if (result >= 0 && call.args[4] != 0) write_socket_name(call, message.name, call.args[4], call.args[5]);
  return result;
}

long send_socket_message(Call& call) { return SocketTransfer(call, call.integer(2)).send_message(call.args[1]); }
long receive_socket_message(Call& call) { return SocketTransfer(call, call.integer(2)).receive_message(call.args[1]); }

long transfer_socket_messages(Call& call) {
  SocketTransfer transfer(call, call.integer(3));
  const bool sends = call.number == SYS_sendmmsg;
  std::size_t count = std::min<std::size_t>(static_cast<unsigned>(call.args[2]), most_messages);
  const bool waits_for_one = !sends && (transfer.flags & MSG_WAITFORONE) != 0;
  if (!sends && call.args[4] != 0) {  // Linux looks at the time-out only after a message
    if (to_duration(call.tracee.get<timespec>(call.args[4])) == 0s) count = std::min<std::size_t>(count, 1);
    if (count > 1 && !waits_for_one && !transfer.never_waits()) return call.lacks("with a time-out");
  }
  while (transfer.messages < count) {
    long result = 0;
    try {
      result = sends ? transfer.send_message(transfer.next_header()) : transfer.receive_message(transfer.next_header());
    } catch (const Errno& error) {
      result = -error.number;
    }
    if (const std::optional<long> end = transfer.count_message(result)) return *end;
    if (waits_for_one) transfer.flags |= MSG_DONTWAIT;
  }
  return static_cast<long>(count);
}

}  // namespace

std::optional<long> read_to_low_water_mark(Call& call, const Description& source, const Pieces& pieces) {
  const auto* socket = dynamic_cast<const Socket*>(&source);
  if (!socket || socket->options->receive_lowat == 1 || size_of(pieces) == 0) return std::nullopt;
  SocketMessage message;
  return SocketTransfer(call, 0).receive(pieces, message);
}

Handlers socket_transfer_calls() {
  return {{SYS_sendto, send_to_socket},
          {SYS_recvfrom, receive_from_socket},
          {SYS_sendmsg, send_socket_message},
          {SYS_recvmsg, receive_socket_message},
          {SYS_sendmmsg, transfer_socket_messages},
          {SYS_recvmmsg, transfer_socket_messages}};
}

}  // namespace faultline::kernel
