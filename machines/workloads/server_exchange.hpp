// server_exchange.hpp: carries one operation at a time to a server. It connects, asks a Sentinel, greets and
// follows redirects as needed.
#pragma once
#include "kernel/machine.hpp"
#include "machines/workloads/workload_plan.hpp"

namespace faultline::workloads {

/// An answer that it returns is Ok, Failed or Unknown. It is Unknown only if the operation may have had an effect.
struct ServerExchange {
  enum class Stage : std::uint8_t { Closed, Idle, ConnectingToSentinel, AskingSentinel, Connecting, Greeting, Sent };

  Stage stage = Stage::Closed;
  std::int32_t connection = 0;
  std::uint32_t server = 0;  ///< the index in WorkloadPlan::servers
  WorkloadServer peer{};     ///< that server, or the master that it has named
  WireOperation operation{};
  std::string received{};
  // These tell of the last operation.
  bool is_connection_old = false;  ///< an earlier operation has made it
  bool is_server_alive = false;    ///< `server` has served or refused
  bool has_missed_server = false;  ///< there was no connection, or an old one was reset before any answer
  std::uint32_t follow_ups = 0;
  bool has_left_server = false;  ///< a redirect has led to another `peer`
  bool has_responded = false;    ///< if only with an error

  /// The last operation must have ended. Its connection is used again if it leads to the same server.
  void begin(kernel::Machine&, const WorkloadPlan&, std::uint32_t to_server, WireOperation);
  /// Returns the answer if the operation has ended.
  std::optional<WireAnswer> see(kernel::Machine&, const WorkloadPlan&, const kernel::MachineOutput::Transfer&);
  /// Ends the operation and the connection.
  WireAnswer time_out(kernel::Machine&);
  /// The next operation gets a new connection.
  void close(kernel::Machine&);

 private:
  /// Returns false if the follow-up names no known machine, or is one too many.
  bool follow(kernel::Machine&, const WorkloadPlan&, const WireFollowUp&);
  WireAnswer give_up(kernel::Machine&, std::string why);
  void connect(kernel::Machine&, const WorkloadServer&, Stage);
  void send(kernel::Machine&, const std::string& bytes, Stage);
  void send_operation(kernel::Machine&, const WorkloadPlan&);
  std::optional<WireAnswer> read(kernel::Machine&, const WorkloadPlan&, bool is_closed);
};

}  // namespace faultline::workloads
