// Sockets of the family AF_UNIX. A message lies in the inbox of its receiver, and takes the buffer of its sender.
#include <sys/un.h>

#include "kernel/calls/call.hpp"
#include "kernel/core/scheduler.hpp"
#include "kernel/files/file_system.hpp"
#include "kernel/net/parts.hpp"

namespace faultline::kernel {

ucred ucred_of(const Process& process) {
  return {process.id, process.credentials.user.effective, process.credentials.group.effective};
}

class LocalSocket : public Socket {
 public:
  LocalSocket(Network::Parts& network, int type) : Socket(network, AF_UNIX, type, 0) {
    network.local_sockets[inode] = this;
  }

  ~LocalSocket() override {
    network.local_sockets.erase(inode);
    network.local_names.erase(key_);
    if (const auto peer = peer_.lock(); peer && type != SOCK_DGRAM) {
      peer->is_read_shut_ = peer->is_write_shut_ = true;
      if (!inbox_.empty() || is_in_backlog_) peer->error = ECONNRESET;
      ++peer->wakes;
    }
    while (!inbox_.empty()) drop_first();
  }

  /// Connects both ways. Each side sees the process of the other as its peer.
  static void join(LocalSocket& one, ucred process, LocalSocket& other, ucred other_process) {
    one.aim_at(other);
    other.aim_at(one);
    one.peer_process_ = other_process;
    other.peer_process_ = process;
  }

  void bind(Process& process, std::string_view name) override {
    if (family_of(name) != AF_UNIX) throw Errno{EINVAL};
    if (name.size() == sizeof(sa_family_t) && !key_.empty()) return;
    const std::string path = name.size() == sizeof(sa_family_t) ? unused_abstract_path() : path_in(name);
    if (!key_.empty()) throw Errno{EINVAL};
    const bool is_abstract = path[0] == '\0';
    const std::string key =
        is_abstract ? abstract_key(path) : std::to_string(network.kernel.files->make_socket_file(process, path));
    if (!network.local_names.emplace(key, this).second) throw Errno{EADDRINUSE};
    key_ = key;
    path_ = is_abstract ? path : path + '\0';
  }

  void listen(Process& process, unsigned backlog) override {
    if (type == SOCK_DGRAM) throw Errno{EOPNOTSUPP};
    if (key_.empty() || is_connected_) throw Errno{EINVAL};
    backlog_ = backlog;
    peer_process_ = ucred_of(process);
  }

  std::shared_ptr<Socket> accept(std::string& name) override {
    if (type == SOCK_DGRAM) throw Errno{EOPNOTSUPP};
    if (!backlog_ || (ready_.empty() && is_read_shut_ && !is_nonblocking())) throw Errno{EINVAL};
    if (ready_.empty()) return nullptr;
    const std::shared_ptr<LocalSocket> socket = std::move(ready_.front());
    ready_.pop_front();
    socket->is_in_backlog_ = false;
    name = socket->peer_name();
    return socket;
  }

  long connect(Call& call, std::string_view name) override {
    if (type == SOCK_DGRAM && family_of(name) == AF_UNSPEC) {
      disconnect();
      return 0;
    }
    autobind();
    const std::shared_ptr<LocalSocket> other = find(call.process, name);
    if (type == SOCK_DGRAM) {
      if (!other->accepts_from(*this)) return -EPERM;
      aim_at(*other);
      return 0;
    }
    if (!other->backlog_ || other->is_read_shut_) return -ECONNREFUSED;
    if (other->is_backlog_full()) return wait_for_backlog(call, other);
    if (is_connected_ || backlog_) return is_connected_ ? -EISCONN : -EINVAL;
    const auto server = std::make_shared<LocalSocket>(network, type);
    server->path_ = other->path_;
    server->is_in_backlog_ = true;
    if (other->passes_credentials()) server->options->others[{SOL_SOCKET, SO_PASSCRED}] = 1;
    join(*this, ucred_of(call.process), *server, other->peer_process_);
    other->ready_.push_back(server);
    ++other->wakes;
    return 0;
  }

  void shutdown(bool reading, bool writing) override {
    is_read_shut_ |= reading;
    is_write_shut_ |= writing;
    ++wakes;
    const auto peer = peer_.lock();
    if (!peer || type == SOCK_DGRAM) return;
    peer->is_read_shut_ |= writing;
    peer->is_write_shut_ |= reading;
    ++peer->wakes;
  }

  std::string own_name() const override { return std::string(bytes_of(sa_family_t{AF_UNIX})) + path_; }

  std::string peer_name() const override {
    if (!is_connected_) throw Errno{ENOTCONN};
    const auto peer = peer_.lock();
    return peer ? peer->own_name() : last_peer_name_;
  }

  long send(const SocketMessage& message, Process* process) override {
    if (type == SOCK_STREAM) return send_stream(message);
    if (error != 0) return -take_error();
    const bool has_name = type == SOCK_DGRAM && !message.name.empty();
    if (!has_name && !is_connected_) return -ENOTCONN;
    autobind();
    if (message.bytes.size() + 32 > std::min(buffer(), largest_datagram)) return -EMSGSIZE;
    if (is_write_shut_) return -EPIPE;
    if (used_ >= buffer()) return -EAGAIN;
    const std::shared_ptr<LocalSocket> other = has_name ? find(*process, message.name) : peer_.lock();
    if (!other) {
      disconnect();
      return -ECONNREFUSED;
    }
    if (!other->accepts_from(*this)) return -EPERM;
    if (other->is_read_shut_) return -EPIPE;
    full_receiver_.reset();
    if (other->is_full_for(*this)) {
      full_receiver_ = other;
      return -EAGAIN;
    }
    hand_to(*other, message);
    return static_cast<long>(message.bytes.size());
  }

  long receive(SocketMessage& message, std::size_t most, bool peeks) override {
    if (type == SOCK_STREAM) return receive_stream(message, most, peeks);
    if (type == SOCK_SEQPACKET && !is_connected_) return -ENOTCONN;
    if (error != 0) return -take_error();
    if (inbox_.empty()) return is_read_shut_ && (type == SOCK_SEQPACKET || !is_nonblocking()) ? 0 : -EAGAIN;
    message = inbox_.front().message;
    message.control = timestamp(inbox_.front().sent_at);
    if (passes_credentials()) message.control.push_back(credentials_of(inbox_.front()));
    const std::size_t size = message.bytes.size();
    message.bytes.resize(std::min(size, most));
    if (!peeks) drop_first();
    return static_cast<long>(size);
  }

  unsigned events() const override {
    unsigned events = error != 0 ? POLLERR : 0;
    if ((is_read_shut_ && is_write_shut_) || (type != SOCK_DGRAM && !is_connected_ && !backlog_)) events |= POLLHUP;
    if (is_read_shut_) events |= readable | POLLRDHUP;
    if (!inbox_.empty() || !ready_.empty()) events |= readable;
    if (!backlog_ && has_room() && !waits_for_receiver()) events |= writable | POLLWRBAND;
    return events;
  }

  std::size_t unread() const override {
    if (type == SOCK_DGRAM) return inbox_.empty() ? 0 : inbox_.front().message.bytes.size();
    std::size_t size = 0;
    for (const Letter& letter : inbox_) size += letter.message.bytes.size() - letter.read;
    return size;
  }

  ucred peer_credentials() const override {
    return peer_process_.pid == 0 ? Socket::peer_credentials() : peer_process_;
  }
  bool is_listening() const override { return backlog_.has_value(); }
  std::size_t unsent() const override { return used_; }

  void move_rights_to(std::vector<std::shared_ptr<Description>>& all) {
    for (Letter& letter : inbox_)
      for (auto& right : std::exchange(letter.message.rights, {})) all.push_back(std::move(right));
  }

 private:
  static constexpr std::size_t most_datagrams = 512;  ///< net.unix.max_dgram_qlen, as systemd sets it
  static constexpr std::size_t largest_part = 36544;  ///< of a stream
  static constexpr std::size_t largest_datagram = 256 << 10;

  struct Letter {
    SocketMessage message;
    std::weak_ptr<LocalSocket> sender;
    std::optional<ucred> process;  ///< of the sender, if credentials were requested or sent
    Duration sent_at;
    std::size_t read = 0;
  };

  static ControlMessage credentials_of(const Letter& letter) {
    constexpr uid_t overflow_id = 65534;  // kernel.overflowuid
    return control_message(SOL_SOCKET, SCM_CREDENTIALS, letter.process.value_or(ucred{0, overflow_id, overflow_id}));
  }

  bool passes_credentials() const { return options->get(SOL_SOCKET, SO_PASSCRED) != 0; }

  /// With SO_PASSCRED, a socket without a name gets an abstract one; see unix(7).
  void autobind() {
    if (!passes_credentials() || !path_.empty()) return;
    path_ = unused_abstract_path();
    key_ = abstract_key(path_);
    network.local_names.emplace(key_, this);
  }

  /// An abstract path begins with a zero byte.
  static std::string path_in(std::string_view name) {
    if (family_of(name) != AF_UNIX || name.size() == sizeof(sa_family_t) || name.size() > sizeof(sockaddr_un))
      throw Errno{EINVAL};
    name.remove_prefix(sizeof(sa_family_t));
    return std::string(name[0] == '\0' ? name : name.substr(0, name.find('\0')));
  }

  std::string abstract_key(const std::string& path) const { return path + static_cast<char>(type); }

  std::string unused_abstract_path() const {
    for (;;) {
      std::string path(1, '\0');
      while (path.size() < 6) path += "0123456789abcdef"[network.draws.below(16)];
      if (!network.local_names.contains(abstract_key(path))) return path;
    }
  }

  std::shared_ptr<LocalSocket> find(Process& process, std::string_view name) const {
    const std::string path = path_in(name);
    const auto found = network.local_names.find(
        path[0] == '\0' ? abstract_key(path) : std::to_string(network.kernel.files->find_socket_file(process, path)));
    if (found == network.local_names.end()) throw Errno{ECONNREFUSED};
    if (found->second->type != type) throw Errno{EPROTOTYPE};
    return found->second->self();
  }

  std::shared_ptr<LocalSocket> self() { return std::static_pointer_cast<LocalSocket>(shared_from_this()); }
  std::size_t buffer() const { return options->send_buffer; }
  bool has_room() const { return 4 * used_ <= buffer(); }
  bool is_backlog_full() const { return ready_.size() > *backlog_; }
  bool accepts_from(const LocalSocket& sender) const { return !is_connected_ || peer_.lock().get() == &sender; }
  bool is_full_for(const LocalSocket& sender) const {
    return inbox_.size() > most_datagrams && peer_.lock().get() != &sender;
  }
  bool waits_for_receiver() const {
    const auto receiver = full_receiver_.lock();
    return receiver && receiver->is_full_for(*this);
  }

  void aim_at(LocalSocket& other) {
    is_connected_ = true;
    peer_ = other.self();
    last_peer_name_ = other.own_name();
  }

  void disconnect() {
    is_connected_ = false;
    peer_.reset();
  }

  long wait_for_backlog(Call& call, const std::shared_ptr<LocalSocket>& listener) const {
    if (is_nonblocking()) return -EAGAIN;
    const auto is_over = [weak = std::weak_ptr(listener)] {
      const auto other = weak.lock();
      return !other || !other->is_backlog_full() || other->is_read_shut_;
    };
    if (send_timeout) return call.wait(is_over, call.kernel.clocks.after(*send_timeout), -EAGAIN);
    return call.wait_or_repeat(is_over);
  }

  void hand_to(LocalSocket& other, SocketMessage message) {
    const bool has_credentials = std::ranges::contains(message.control, SOL_SOCKET, &ControlMessage::level) ||
                                 passes_credentials() || other.passes_credentials() || other.is_in_backlog_;
    const Thread* const sender = network.kernel.scheduler->caller();
    used_ += cost_of(message.bytes.size());
    message.name = path_.empty() ? "" : own_name();
    const auto process = has_credentials && sender ? std::optional(ucred_of(sender->process)) : std::nullopt;
    other.inbox_.push_back({std::move(message), self(), process, network.wall_time()});
    ++other.transfers.input;
  }

  void drop_first() {
    const Letter letter = std::move(inbox_.front());
    inbox_.pop_front();
    const auto sender = letter.sender.lock();
    if (!sender) return;
    sender->used_ -= cost_of(letter.message.bytes.size());
    if (sender->has_room()) ++sender->transfers.room;
  }

  long send_stream(const SocketMessage& message) {
    if (!message.name.empty()) return is_connected_ ? -EISCONN : -EOPNOTSUPP;
    if (!is_connected_) return -ENOTCONN;
    const auto peer = peer_.lock();
    if (is_write_shut_ || !peer) return -EPIPE;
    std::size_t sent = 0;
    while (sent < message.bytes.size() && used_ < buffer()) {
      const std::size_t size = std::min({message.bytes.size() - sent, largest_part, buffer() / 2 - 64});
      hand_to(*peer, {.bytes = message.bytes.substr(sent, size),
                      .rights = sent == 0 ? message.rights : decltype(message.rights){},
                      .control = message.control});
      sent += size;
    }
    return sent == 0 && !message.bytes.empty() ? -EAGAIN : static_cast<long>(sent);
  }

  /// A read ends after a part that has descriptors. With SO_PASSCRED, it also ends before a part from another process.
  long receive_stream(SocketMessage& message, std::size_t most, bool peeks) {
    if (!is_connected_) return -EINVAL;
    if (inbox_.empty() && error != 0) return -take_error();
    if (inbox_.empty()) return is_read_shut_ ? 0 : -EAGAIN;
    message.name = inbox_.front().message.name;
    for (std::size_t i = 0; i < inbox_.size() && message.bytes.size() < most && message.rights.empty();) {
      Letter& letter = inbox_[i];
      if (passes_credentials()) {
        if (message.control.empty()) message.control = {credentials_of(letter)};
        if (message.control.front().data != credentials_of(letter).data) break;
      }
      const std::size_t size = std::min(letter.message.bytes.size() - letter.read, most - message.bytes.size());
      message.bytes.append(letter.message.bytes, letter.read, size);
      message.rights = letter.message.rights;
      if (peeks) {
        ++i;
        continue;
      }
      letter.message.rights.clear();
      letter.read += size;
      if (letter.read == letter.message.bytes.size()) drop_first();
    }
    return static_cast<long>(message.bytes.size());
  }

  std::string path_;  ///< as getsockname shows it
  std::string key_;   ///< in Network::Parts::local_names
  std::weak_ptr<LocalSocket> peer_;
  std::weak_ptr<LocalSocket> full_receiver_;  ///< that has refused the last datagram
  std::string last_peer_name_;
  ucred peer_process_{};  ///< of a listener: the one that has called listen()
  bool is_connected_ = false, is_read_shut_ = false, is_write_shut_ = false, is_in_backlog_ = false;
  std::deque<Letter> inbox_;
  std::size_t used_ = 0;  ///< of the send buffer
  std::optional<unsigned> backlog_;
  std::deque<std::shared_ptr<LocalSocket>> ready_;
};

std::shared_ptr<Socket> make_local_socket(Network::Parts& network, int type) {
  return std::make_shared<LocalSocket>(network, type);
}

std::array<std::shared_ptr<Socket>, 2> make_local_pair(Network::Parts& network, int type, const Process& process) {
  const auto one = std::make_shared<LocalSocket>(network, type);
  const auto other = std::make_shared<LocalSocket>(network, type);
  LocalSocket::join(*one, ucred_of(process), *other, ucred_of(process));
  return {one, other};
}

void drop_rights(Network::Parts& network) {
  std::vector<std::shared_ptr<Description>> rights;
  for (const auto& [inode, socket] : network.local_sockets) socket->move_rights_to(rights);
}

}  // namespace faultline::kernel
