// machine_activity.hpp: what a recipe records of the earlier runs of real programs (docs/guide/machines.md).
//
// A run of real programs takes seconds, so a campaign has few runs. Its first run has no random faults, and shows
// what the machines do, and when. The faults of all other runs aim at these moments.
#pragma once
#include "faults/fault_model.hpp"
#include "faults/plan/aim.hpp"
#include "faults/summary/tried_calls.hpp"

namespace faultline {

/// Events of servers that are alike, such as the syncs of one file, or lines that differ only in their digits.
struct KindOfMoment {
  TriggerEvent event{};       ///< Logs, or an event of machines
  std::string text{};         ///< that each of them has, for FaultTrigger::text
  std::vector<Time> times{};  ///< a sample, in their order
  std::uint64_t count = 0;    ///< at all servers, in the run that had it first
  bool needs_fault = false;   ///< the run without random faults had none after the clients began
};

struct KindOfCall {
  CallName name{};
  std::uint64_t count = 0;   ///< after the boot, in the run that had it first
  bool needs_fault = false;  ///< the run without random faults had none
};

/// One message between the ranks of an MPI job.
struct RankMessage {
  ProcessId from{}, to{};
  Time at{};
  std::uint64_t nth = 0;       ///< on its link, from 1
  std::uint64_t nth_send = 0;  ///< the same among point-to-point messages; 0 if it is none
  bool may_race = false;       ///< its receiver gets point-to-point messages from several ranks
};

/// When the servers worked in one run. Each list of times is a sample, in their order.
struct MachineActivity {
  std::vector<Time> answers{};  ///< a server sent data to a client
  std::vector<Time> packets{};  ///< to another server
  std::vector<KindOfMoment> kinds{};
  std::optional<Time> clients_begin{};  ///< when the last group of clients sent its first packet
  std::vector<RankMessage> messages{};
  Time job_end{};                   ///< of the last message or log line of an MPI job
  std::vector<KindOfCall> calls{};  ///< and connections between groups, in the order of their first occurrence
  Duration longest_lease{};         ///< that one of them has set
};

struct MachinePlanOptions {
  MachineActivity activity{};
  std::optional<CustomModel> custom{};  ///< nothing: all kinds of fault but those of disks, and each machine restarts
  bool has_bad_disk = false;            ///< each plan also has a fault of a disk
};

}  // namespace faultline
