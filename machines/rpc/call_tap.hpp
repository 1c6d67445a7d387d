// call_tap.hpp: follows the calls that one machine makes to others, and applies faults to them.
//
// The tap sits at the caller, between its program and its TCP, so it sees both streams in order and exactly once. Every
// call goes to the run's observer. Only if a trigger awaits the call does the machine stop and note it in the trace.
// The connection is then held until the machine's next step: the request has not left, or the program cannot read the
// response yet. A fault that begins in between therefore acts exactly before or after the call.
#pragma once
#include <map>
#include <utility>

#include "kernel/machine.hpp"
#include "machines/rpc/call_errors.hpp"
#include "machines/rpc/decoder.hpp"
#include "sim/engine/equipment.hpp"
#include "sim/fault/fault.hpp"

namespace faultline::rpc {

class CallTap {
 public:
  /// Watches the machine, which must not run after the tap is destroyed.
  CallTap(kernel::Machine&, EquipmentOfRun&, ProcessId self);

  /// Releases the connections that earlier steps have held. Call it before the machine runs.
  void begin_step();
  /// Applies the fault to the call at which the machine has just stopped. Returns false if there is none.
  bool begin_fault(const CallFault&, std::size_t line);
  void end_fault(std::size_t line);
  /// Discards held requests, because the programs that wrote them are being killed.
  void kill();
  void lose_power();

  bool has_open_call() const;
  /// What has gone wrong with the calls of a test suite, since this was last called.
  CallErrors take_errors() { return std::exchange(errors_, {}); }

 private:
  struct OpenCall {
    std::uint64_t id;
    std::string summary, pattern;
  };
  struct Stream {
    std::unique_ptr<Decoder> decoder;
    std::map<std::uint64_t, OpenCall> open{};  // by Message::call
  };

  std::vector<kernel::MachineOutput::Event> see(const kernel::StreamData&);
  std::optional<kernel::MachineOutput::Event> report(const Message&, Stream&, ProcessId callee);
  bool follows_any_protocol(ProcessId callee) const;

  kernel::Machine& machine_;
  EquipmentOfRun& run_;
  const ProcessId self_;
  const MachineGroup& group_;
  CallErrors errors_;
  std::map<int, Stream> streams_;  // by connection
  std::uint64_t calls_ = 0;
  std::vector<int> held_;               // until the next step; the last one is that of the latest event
  std::uint64_t held_at_ = 0;           // the position of that step in the trace
  std::map<std::size_t, int> delayed_;  // connections, by the line of their fault
};

}  // namespace faultline::rpc
