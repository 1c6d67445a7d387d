// measurements.hpp: the measured values of a run: the operations of clients with their results and times, the leaders,
// and the number of messages. Functions calculate latencies, outages and time series from them, for reports.
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/types.hpp"

namespace faultline {

enum class OperationResult : std::uint8_t {
  Succeeded,
  Failed,   ///< it was answered but changed nothing: for example, a transaction was aborted
  Refused,  ///< it was never made, because the process of the client was down when it was due
  Unknown,  ///< the client gave up, or its process crashed; the operation may take effect or not
  Open,     ///< it had no answer when the run ended
};

/// A port may answer with this indication: the request has certainly had no effect. It counts as Failed.
struct RequestFailed {
  std::int64_t code;
};

/// A request of a client and its answer.
struct ClientOperation {
  ProcessId client{};
  std::uint32_t kind = 0;  ///< in Measurements::kinds
  OperationResult result = OperationResult::Open;
  Time due{};                 ///< the time at which the request was due
  bool is_awaited = false;    ///< the client makes no other request before this one is answered
  Duration waited{};          ///< the client made the request so much later, because it waited for an earlier answer
  Time ended = Time::max();   ///< Time::max() if it is open
  std::uint64_t request = 0;  ///< the number of its record in the trace
  std::uint64_t answer = 0;   ///< the number of the record of the answer; only if is_answered()
  std::string text{};         ///< the payload of a request without an answer, such as `Put {"key": "k1"}`
  bool is_abandoned = false;  ///< nobody waits for its answer, because its process has crashed or lies

  bool is_answered() const { return result == OperationResult::Succeeded || result == OperationResult::Failed; }
  Duration latency() const { return ended - due; }
};

/// A time in which a process took itself for the leader. Two such times can overlap, because a process that is cut off
/// does not know that another one has been elected.
struct Leadership {
  ProcessId leader{};
  std::optional<std::uint64_t> term{};  ///< or ballot, if the protocol counts them
  Time from{}, to{};
  /// From when to when it could not lead, because it was paused, or cut off from half of the members or more.
  std::vector<std::pair<Time, Time>> hindered{};
};

/// How far the payload of a request has spread that is meant for all processes, such as a broadcast.
struct PayloadSpread {
  std::uint32_t reached = 0;  ///< the number of processes that have indicated it
  Time last{};                ///< when the last of them did so
};

/// A time in which the failure detector of one process took another process for crashed.
struct SuspectedSpan {
  ProcessId by{}, of{};
  Time from{}, to = Time::max();  ///< Time::max() if it lasts to the end
};

/// A time in which a process was down.
struct DownSpan {
  ProcessId process{};
  Time from{}, to = Time::max();  ///< Time::max() if it lasts to the end
};

/// Outages count as downtime if they are longer than a multiple of this, which depends on the network, unless the user
/// sets another time. It does not depend on the run, because a slow run would then excuse its own outages.
inline constexpr Duration default_downtime_above = std::chrono::milliseconds(100);

struct Measurements {
  Time end{};
  std::vector<std::string> kinds;           ///< of operations: "Put", "Propose"
  std::vector<ClientOperation> operations;  ///< in the order of their records
  std::vector<Leadership> leaderships;      ///< in the order in which they began
  bool knows_leaders = false;               ///< a process has named a leader
  std::vector<ProcessId> down;              ///< the processes that were down at the end
  /// How long each message was on its way that a client sent to another process with a request such as `Send`.
  std::vector<Duration> deliveries;
  /// When each process made its first indication to its client. For a broadcast, this is when the message reached it.
  std::map<ProcessId, Time> first_indications;
  /// For each get of a key-value store: the number of puts that it has missed (check/measure/staleness.hpp).
  std::vector<std::uint64_t> missed_puts;
  /// When each fault began that took effect, and its line in the plan.
  std::vector<std::pair<Time, std::size_t>> faults;
  std::map<std::size_t, Time> healed;  ///< when each fault ended, by its line
  std::map<ProcessId, Time> last_crash;
  std::optional<Time> last_request, last_indication;
  Duration interval{};                  ///< of the time series
  std::vector<std::uint64_t> messages;  ///< sent in each interval
  /// The number of messages that were sent from one region of the network to another one. Nothing if it has no regions.
  std::optional<std::uint64_t> between_regions;
  std::uint64_t shared_between_regions = 0;  ///< those of shared modules, such as heartbeats
  /// For each message of a request such as `Send` that has not arrived: how long ago it was due at the end.
  std::vector<Duration> undelivered;
  std::vector<PayloadSpread> spreads;  ///< one for each request that is meant for all processes
  std::uint64_t never_made = 0;        ///< requests that were due, and still waited behind an earlier one at the end
  /// For replicas: the mean part of all updates that one of them lacked at the end. Nothing for other protocols.
  std::optional<double> lacking_updates;
  std::vector<ProcessId> detectors;       ///< the processes that have a failure detector
  std::vector<SuspectedSpan> suspicions;  ///< in the order in which they began
  std::vector<DownSpan> down_spans;       ///< in the order in which they began
  std::map<std::string, std::vector<ProcessId>> regions;
  std::vector<std::size_t> idle_faults;  ///< the lines of the faults that began, but changed nothing
  Duration downtime_above = default_downtime_above;
  /// Why requests were made that are not among `operations`, and what the port lacks for it. Empty if there are none.
  std::string unmeasured;
  std::map<std::string, std::vector<double>> metrics{};  ///< the samples of those that the protocol defines
};

/// Exact quantiles: `p99` is the smallest latency that at least 99 % of the operations did not exceed.
struct Latencies {
  Duration p50{}, p90{}, p99{}, p999{}, max{};
};
/// Returns zeros if there are no values.
Latencies latencies_of(std::vector<Duration> values);

/// The operations of one kind. Latencies are those of answered operations; waits.hpp counts the others too.
struct OperationSummary {
  std::string kind;
  std::uint64_t succeeded = 0, failed = 0, refused = 0, unknown = 0, open = 0;
  Latencies latency;
  std::uint64_t answered() const { return succeeded + failed; }
};
std::vector<OperationSummary> summarize(const Measurements&);
/// The operations of all kinds together. It has no name.
OperationSummary summarize_all(const Measurements&);
/// The time from the first request until no client waits any more. Answers divided by it are the throughput.
Duration time_of_load(const Measurements&);

/// A time in which clients waited and none was answered; or one client, if `client` is set. It lasts from the last
/// answer, or from the first request that was due after it, to the next answer. If there is none, it lasts until the
/// clients no longer wait. A request is no sign of an outage if a later one has been answered before it, because then
/// only its own client is cut off. An outage goes on while requests are refused or given up one after the other. If the
/// clients have given up their last request, it lasts as long as the fault that caused it.
struct Outage {
  std::optional<ProcessId> client;
  Time from{}, to{};
  bool ended = false;  ///< by an answer
  /// The line of the plan that began last before it and had an effect. None if the outage is not unusual for the run.
  std::optional<std::size_t> fault;
  Duration length() const { return to - from; }
};
/// The lines of all faults that began at the same time as that of `line`, which must have begun.
std::vector<std::size_t> faults_at_once(const Measurements&, std::size_t line);
/// The longest outages of all clients together, the longest first.
std::vector<Outage> longest_outages(const Measurements&, std::size_t most);
/// All outages of all clients together that last longer than Measurements::downtime_above.
struct Downtime {
  Duration total{}, longer_than{};
  std::uint64_t outages = 0;
};
Downtime downtime(const Measurements&);
/// The longest outage of each client, the longest first.
std::vector<Outage> longest_outage_of_each_client(const Measurements&);

/// The longest time without a leader after the first leadership. A leader does not count while it is hindered.
/// Nothing if there was no leader.
std::optional<Duration> longest_time_without_leader(const Measurements&);

/// One row of the time series.
struct SeriesRow {
  Time from{};
  std::uint64_t requests = 0, answers = 0, failures = 0, messages = 0;
  Latencies latency;  ///< of the answers in this interval
};
std::vector<SeriesRow> time_series(const Measurements&);
/// The time series with a header, and times in milliseconds.
std::string to_csv(const std::vector<SeriesRow>&);
/// "12.345": a number of milliseconds, exact.
std::string milliseconds(Duration);

}  // namespace faultline
