// network.hpp: the sockets of one machine. No call of a socket reaches the real kernel.
//
// Packets for other machines go to Kernel::output. Those for this machine never leave it.
#pragma once
#include "kernel/core/kernel.hpp"

namespace faultline::kernel {

class Network {
 public:
  explicit Network(Kernel&);
  ~Network();

  void receive(const Packet&);
  /// Forgets all connections, also those that are closed and still send. All processes have ended before, and the
  /// caller drops the packets of Kernel::output.
  void lose_power();

  struct Parts;
  Parts& parts() { return *parts_; }

 private:
  std::unique_ptr<Parts> parts_;
};

}  // namespace faultline::kernel
