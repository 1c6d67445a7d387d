// workload_progress.hpp: the state of a workload's client (workload_client.cpp).
#pragma once
#include "machines/group/machine_packets.hpp"
#include "machines/workloads/adapter_process.hpp"
#include "machines/workloads/final_reads.hpp"
#include "machines/workloads/random_requests.hpp"
#include "machines/workloads/recovery_probes.hpp"
#include "machines/workloads/server_exchange.hpp"

namespace faultline {

struct WorkloadAlarm {
  Time at;
};

struct WorkloadProgress {
  static constexpr bool runs_program = true;  ///< see Algorithm::runs_program
  /// What the client does at `due`.
  enum class Next : std::uint8_t { Start, Request, FinalRead, TimeOut, Nothing, Retry };

  Next next = Next::Start;
  Time due{};
  Time succeeded_at{};
  std::optional<ProcessId> awaited;  ///< for may_start()
  std::set<Time> alarms;             ///< that have not fired
  std::uint32_t server = 0;          ///< that gets the next request
  std::uint32_t failures = 0;        ///< since the last success
  bool is_hurried = false;           ///< the open request has less than the "timeout" of the workload
  std::uint32_t retries = 0;         ///< of the open request
  bool may_have_effect = false;      ///< an earlier attempt of the open request
  Time prompt_until{};               ///< an adapter's later error for the open request may be its own timeout
  workloads::SeenValues seen;
  std::vector<workloads::FinalReads> final_reads;  ///< by server; empty before the first final read
  std::optional<Time> idle_from;                   ///< between its last request and its first final read
  workloads::RecoveryProbes probes;
  workloads::ServerExchange exchange;  ///< with an adapter, it only describes the operation
  workloads::AdapterProcess adapter;
  PacketSender sender;
};

}  // namespace faultline
