// adapter_process.hpp: the program that performs the requests of a workload with the system's own client library.
//
// It runs on the client's machine, and gets one request at a time. A library call cannot be cancelled, so the client
// restarts the adapter at a timeout. An adapter that exits or breaks the protocol is bad input and no violation, so
// these functions throw MachineCannotStart.
#pragma once
#include "machines/computer/computer.hpp"
#include "machines/workloads/workload_plan.hpp"
#include "nodes/last_words.hpp"

namespace faultline::workloads {

struct AdapterProcess {
  enum class Stage : std::uint8_t { Absent, Starting, Idle, Busy };

  /// Kills the previous process, if there is one.
  void start(Context&, Computer&, const WorkloadPlan&);
  void send(kernel::Machine&, const WireOperation&, const WorkloadServer&, Duration timeout);
  /// Takes the machine's output, and returns the response to `operation` if it has arrived.
  std::optional<WireAnswer> see(Context&, const WorkloadPlan&, const WireOperation& operation,
                                const kernel::MachineOutput&);
  /// `what` continues "the adapter of client0".
  [[noreturn]] static void fail(const Context&, const WorkloadPlan&, const std::string& what);

  Stage stage = Stage::Absent;
  std::int32_t command = 0;  ///< the number of Machine::start()
  std::string unread{};      ///< of stdout
  nodes::LastWords last_words{};
  Time started_at{};
  bool routes = false;  ///< as in AdapterGreeting

 private:
  std::optional<WireAnswer> see_line(const Context&, const WorkloadPlan&, const WireOperation&,
                                     const std::string& line);
};

}  // namespace faultline::workloads
