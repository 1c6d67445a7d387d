#include "kernel/net/own_connections.hpp"

#include <cstring>

#include "kernel/net/endpoint.hpp"

namespace faultline::kernel {

int OwnConnections::connect(std::uint32_t address, std::uint16_t port) {
  constexpr unsigned first_port = 32768, ports = 28232;
  if (network_.is_own(address) || !network_.is_machine(address))
    throw std::logic_error("Machine::connect() needs the address of another machine");
  network_.add_socket();
  const int number = next_number_++;
  const std::uint64_t start = network_.draws.below(ports);
  for (unsigned i = 0; i < ports; ++i) {
    const auto own_port = static_cast<std::uint16_t>(first_port + (start + i) % ports);
    const ConnectionKey key{own_port, port, network_.kernel.setup.address, address};
    if (network_.tcp_ports.contains(own_port) || network_.connections.contains(key)) continue;
    const auto connection = std::make_shared<Connection>(network_, key, std::make_shared<SocketOptions>());
    connection->connect();
    open_.emplace(number, Open{connection});
    return number;
  }
  network_.kernel.output.transfers.push_back({number, MachineOutput::Transfer::Kind::Refused});
  return number;
}

void OwnConnections::listen(std::uint16_t port) {
  if (port == 0) return close_all();
  listener_ = make_tcp_socket(network_, AF_INET);
  listener_->options->reuses_address = 1;
  try {
    listener_->bind(network_.kernel.init, name_of(Endpoint::at(INADDR_ANY, port), AF_INET));
    listener_->listen(network_.kernel.init, Socket::most_backlog);
  } catch (const Errno& error) {
    listener_.reset();
    throw CannotStart("cannot listen on port " + std::to_string(port) + ": " + std::strerror(error.number));
  }
}

void OwnConnections::send(int number, std::string_view bytes) {
  if (const auto found = open_.find(number); found != open_.end()) found->second.unsent.add(bytes);
}

void OwnConnections::close(int number) {
  if (const auto closed = open_.extract(number)) closed.mapped().connection->close();
}

void OwnConnections::close_all() {
  listener_.reset();
  while (!open_.empty()) close(open_.begin()->first);
}

void OwnConnections::transfer() {
  while (const auto accepted = listener_ ? accept_bare_connection(*listener_) : nullptr)
    open_.emplace(next_number_++, Open{accepted});
  for (auto at = open_.begin(); at != open_.end();) {
    auto& [number, open] = *at++;
    if (!transfer(number, open)) close(number);
  }
}

bool OwnConnections::transfer(int number, Open& open) {
  using Kind = MachineOutput::Transfer::Kind;
  std::vector<MachineOutput::Transfer>& news = network_.kernel.output.transfers;
  Connection& connection = *open.connection;
  if (connection.is_opening()) return true;
  if (!std::exchange(open.is_connected, true)) {
    news.push_back({number, connection.is_over() ? Kind::Refused : Kind::Connected});
    if (connection.is_over()) return false;
  }
  while (open.unsent.size() != 0 && !connection.is_over()) {
    const long written = connection.write(open.unsent.view());
    if (written <= 0) break;
    open.unsent.drop(static_cast<std::size_t>(written));
  }
  for (;;) {
    std::string bytes;
    const long result = connection.read(bytes, SIZE_MAX, false);
    if (result == -EAGAIN) return true;
    if (result <= 0) {
      news.push_back({number, Kind::Closed, {}, result < 0});
      return false;
    }
    news.push_back({number, Kind::Received, std::move(bytes)});
  }
}

}  // namespace faultline::kernel
