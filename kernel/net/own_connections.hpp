// own_connections.hpp: the connections of Machine::connect(), which belong to no process.
#pragma once
#include "kernel/net/connection.hpp"
#include "kernel/net/socket.hpp"

namespace faultline::kernel {

/// The functions are those of Machine. A number that means nothing any more is ignored.
class OwnConnections {
 public:
  explicit OwnConnections(Network::Parts& network) : network_(network) {}

  int connect(std::uint32_t address, std::uint16_t port);
  void listen(std::uint16_t port);
  void send(int number, std::string_view bytes);
  void close(int number);
  void close_all();
  /// Writes the bytes that wait, reads those that have arrived, and adds the news to Kernel::output.
  void transfer();

 private:
  struct Open {
    std::shared_ptr<Connection> connection;
    ByteQueue unsent{};
    bool is_connected = false;
  };
  /// Returns false if the connection has ended.
  bool transfer(int number, Open&);

  Network::Parts& network_;
  std::map<int, Open> open_;
  std::shared_ptr<Socket> listener_;
  int next_number_ = 0;
};

}  // namespace faultline::kernel
