// A socket of TCP. It has a connection, or a backlog, or neither.
#include <netinet/tcp.h>

#include "kernel/calls/call.hpp"
#include "kernel/net/connection.hpp"
#include "kernel/net/inet_socket.hpp"

namespace faultline::kernel {
namespace {

class TcpSocket : public InetSocket {
 public:
  TcpSocket(Network::Parts& network, int family) : InetSocket(network, family, SOCK_STREAM) {
    options->send_buffer = 16384;
    options->receive_buffer = 131072;
  }

  ~TcpSocket() override {
    leave_port();
    stop_listening();
    if (connection_) connection_->close();
    network.deliver_local();
  }

  void listen(Process&, unsigned backlog) override {
    if (connection_) throw Errno{EINVAL};
    if (!backlog_) {
      if (!has_port()) take_port(own);
      else if (is_in_use(own, true)) throw Errno{EADDRINUSE};
      backlog_ = std::make_shared<Backlog>();
    }
    backlog_->most = backlog;
  }

  std::shared_ptr<Connection> take_ready_connection() {
    if (backlog_->ready.empty()) return nullptr;
    std::shared_ptr<Connection> first = std::move(backlog_->ready.front());
    backlog_->ready.pop_front();
    ++accepted_;
    return first;
  }

  std::shared_ptr<Socket> accept(std::string& name) override {
    if (!backlog_) throw Errno{EINVAL};
    if (backlog_->ready.empty()) return nullptr;
    const auto socket = std::make_shared<TcpSocket>(network, family);
    socket->connection_ = take_ready_connection();
    const ConnectionKey& key = socket->connection_->key;
    socket->options = socket->connection_->options;
    socket->own = Endpoint::at(key.address, key.port);
    socket->receive_timeout = receive_timeout;
    socket->send_timeout = send_timeout;
    name = name_of(Endpoint::at(key.peer_address, key.peer_port), family);
    return socket;
  }

  long connect(Call& call, std::string_view name) override {
    if (family_of(name) == AF_UNSPEC) {
      disconnect();
      return 0;
    }
    if (backlog_ || (connection_ && !is_connecting_)) return -EISCONN;
    const bool begins = !connection_;
    if (begins) begin_connection(route_to(name));
    if (begins && is_nonblocking()) return -EINPROGRESS;
    if (connection_->is_opening()) {
      const int unfinished = begins || call.has_waited() ? EINPROGRESS : EALREADY;
      const long result = call.wait_for(shared_from_this(), POLLOUT);
      return result == -EAGAIN ? -unfinished : result;
    }
    is_connecting_ = false;
    if (!connection_->is_over()) return 0;
    const int failure = take_error();
    disconnect();
    return failure != 0 ? -failure : -ECONNABORTED;
  }

  void shutdown(bool reading, bool writing) override {
    if (backlog_ && !reading) return;
    if (backlog_ || (connection_ && connection_->state == Connection::State::SynSent)) return disconnect();
    if (!connection_ || connection_->is_over()) throw Errno{ENOTCONN};
    is_connecting_ = false;
    connection_->shutdown(reading, writing);
    network.deliver_local();
  }

  std::string peer_name() const override {
    if (!connection_ || connection_->is_opening() || connection_->is_over()) throw Errno{ENOTCONN};
    return name_of(Endpoint::at(connection_->key.peer_address, connection_->key.peer_port), family);
  }

  long send(const SocketMessage& message, Process*) override { return write(message.bytes); }

  long write(std::string_view bytes) override {
    if (!connection_) return error != 0 ? -take_error() : -EPIPE;
    const long result = connection_->write(bytes);
    network.deliver_local();
    return result;
  }

  long receive(SocketMessage& message, std::size_t most, bool peeks) override {
    if (!connection_) return error != 0 ? -take_error() : -ENOTCONN;
    const long result = connection_->read(message.bytes, most, peeks);
    if (result > 0) message.control = timestamp(connection_->data_arrived_at);
    network.deliver_local();
    return result;
  }

  unsigned events() const override {
    if (connection_) return connection_->events();
    if (backlog_) return backlog_->ready.empty() ? 0 : readable;
    return writable | POLLHUP | (error != 0 ? POLLERR : 0);
  }

  /// A blocked read collects bytes even while SO_RCVLOWAT keeps poll waiting.
  bool ends_wait(unsigned wanted) const override {
    return ((wanted & POLLIN) != 0 && unread() != 0) || Socket::ends_wait(wanted);
  }

  Edges edges(unsigned wanted) const override {
    if (connection_) return wakes + connection_->wakes + connection_->transfers.of(wanted);
    return backlog_ ? wakes + backlog_->wakes : wakes;
  }

  void describe_tcp(tcp_info& info) const override {
    if (connection_) return connection_->describe(info);
    info.tcpi_state = backlog_ ? TCP_LISTEN : TCP_CLOSE;
    if (!backlog_) return;
    info.tcpi_unacked = backlog_->ready.size();
    info.tcpi_sacked = backlog_->most;
  }

  void options_changed() override {
    // As in Linux, the receive buffer must hold twice the low-water mark.
    const int limit = options->is_receive_buffer_fixed ? options->receive_buffer : Connection::most_receive_buffer;
    options->receive_lowat = std::min(options->receive_lowat, limit / 2);
    options->receive_buffer = std::max(options->receive_buffer, 2 * options->receive_lowat);
    if (connection_) connection_->options_changed();
  }

  void push() override {
    if (!connection_) return;
    connection_->push();
    network.deliver_local();
  }

  std::function<bool()> end_of_lingering() const override {
    if (!connection_ || options->lingers.l_onoff == 0) return {};
    return [connection = connection_] { return connection->is_over() || connection->is_fin_acknowledged(); };
  }

  std::size_t most_to_write() const override { return connection_ ? connection_->most_to_write() : 0; }
  int take_error() override { return std::exchange(connection_ ? connection_->error : error, 0); }
  bool is_listening() const override { return backlog_ != nullptr; }
  ListenerLoad load() const override { return {accepted_, backlog_ && !backlog_->ready.empty()}; }
  bool has_port() const override { return connection_ || InetSocket::has_port(); }
  std::size_t unread() const override { return connection_ ? connection_->unread() : 0; }
  std::size_t unsent() const override { return connection_ ? connection_->unacknowledged() : 0; }

  void take(const Packet& syn) override {
    if (backlog_->is_full()) return;  // the peer tries again
    const ConnectionKey key{syn.to_port, syn.from_port, syn.to, syn.from};
    std::make_shared<Connection>(network, key, std::make_shared<SocketOptions>(*options))->answer(syn, backlog_);
  }

 private:
  bool wants(const Packet&) const override { return is_listening(); }

  void begin_connection(const Route& route) {
    const auto key_with = [&](std::uint16_t port) {
      return ConnectionKey{port, route.to.port, route.from, route.to.address};
    };
    const bool is_local = network.is_own(route.to.address), is_bound = has_port();
    const auto is_free = [&](std::uint16_t port) {
      const auto found = network.connections.find(key_with(port));
      if (found != network.connections.end()) return (is_local || is_bound) && found->second->is_over();
      return is_bound || !is_local || port != route.to.port;
    };
    if (is_bound && !is_free(own.port)) throw Errno{EADDRNOTAVAIL};
    own = Endpoint::at(route.from, is_bound ? own.port : pick_port(is_free, EADDRNOTAVAIL));
    if (const auto old = network.connections.find(key_with(own.port)); old != network.connections.end())
      std::shared_ptr(old->second)->abort(0);
    error = 0;
    is_connecting_ = true;
    connection_ = std::make_shared<Connection>(network, key_with(own.port), options);
    connection_->connect();
    network.deliver_local();
  }

  void stop_listening() {
    if (!backlog_) return;
    for (const auto& connection : backlog_->ready) connection->abort(0);
    backlog_.reset();
  }

  void disconnect() {
    if (!backlog_ && !connection_) return;
    wakes = edges(readable | writable);
    ++wakes;
    stop_listening();
    if (connection_ && !connection_->is_over()) {
      connection_->abort(0);
      error = ECONNRESET;
    }
    connection_.reset();
    forget_chosen_address();
    network.deliver_local();
  }

  std::shared_ptr<Connection> connection_;
  std::shared_ptr<Backlog> backlog_;
  std::uint64_t accepted_ = 0;
  bool is_connecting_ = false;  ///< connect() has not yet returned how it ended
};

}  // namespace

std::shared_ptr<Socket> make_tcp_socket(Network::Parts& network, int family) {
  return std::make_shared<TcpSocket>(network, family);
}

std::shared_ptr<Connection> accept_bare_connection(Socket& listener) {
  return dynamic_cast<TcpSocket&>(listener).take_ready_connection();
}

}  // namespace faultline::kernel
