// recorder.hpp: measures a run from its records while it goes on.
#pragma once
#include <map>
#include <set>
#include <unordered_map>

#include "check/measure/detection.hpp"
#include "check/measure/measurements.hpp"
#include "check/measure/message_names.hpp"
#include "check/measure/spread.hpp"
#include "check/measure/staleness.hpp"
#include "sim/engine/observer.hpp"
#include "sim/engine/simulator.hpp"

namespace faultline {

/// Finds the answer to each request of a client. It depends on the port which indication is the answer. If a client
/// makes one request at a time, or only one, its next indication is the answer. In other ports, such as broadcasts and
/// logs, the answer is the indication at the same process that has the payload of the request. Requests without a
/// payload are then not measured. A request that names a process, such as `Send`, is no operation: it has no answer,
/// but a delivery at that process.
class OperationRecorder {
 public:
  explicit OperationRecorder(Deployment);
  void add(const Record&);
  /// Adds a request that has no record (Simulator::each_held_request).
  void add_held(const Record& r) { request(r, OperationResult::Open); }
  /// Moves the operations to the result.
  void finish(Measurements&);
  /// Adds the messages that have not arrived, with the time for which they are missing at `end`. Call this first.
  void add_undelivered(Measurements&, Time end) const;
  /// What became of the request that this indication answers.
  static OperationResult result_of(const Record&);

 private:
  enum class Match : std::uint8_t { None, Next, Payload, Delivery };
  using PayloadKey = std::pair<std::uint32_t, std::string>;  // type and bytes
  struct Client {
    std::vector<std::size_t> open;  // operations without an answer, if matched by Next
    std::multimap<PayloadKey, std::size_t> by_payload;
    bool was_told = false;     // an indication came before the request
    std::int64_t balance = 0;  // requests minus indications
  };

  Match match_of(ProcessId, std::uint32_t request) const;
  std::uint32_t kind_of(const Record&, const std::optional<PayloadView>&);
  void request(const Record&, OperationResult);
  void indication(const Record&);
  void crash(const Record&);
  void end(std::size_t operation, Time, OperationResult);
  bool has_other_answers() const;
  std::string missing_usage() const;

  const Deployment deployment_;
  std::uint64_t records_ = 0;  // before the current one
  std::map<ProcessId, Client> clients_;
  std::map<std::string, std::uint32_t, std::less<>> kinds_;
  std::vector<ClientOperation> operations_;
  std::unordered_map<std::size_t, Payload> unanswered_;  // what operations without an answer asked for
  std::multimap<PayloadKey, Time> on_their_way_;         // when the messages were due that were not delivered yet
  std::vector<Time> unsent_;                             // when those were due whose senders were down
  std::vector<Duration> deliveries_;
  std::set<std::uint32_t> requested_;  // the types of the requests, if the port does not say how it is used
  bool has_indication_ = false;
  bool has_unasked_indication_ = false;  // a client had more indications than requests
  bool has_payload_arrived_ = false;
};

/// Records which processes take themselves for the leader, and when. It checks a process at each of its events, because
/// the state of a process changes only then.
class LeaderRecorder {
 public:
  explicit LeaderRecorder(Deployment);
  void watch(const Simulator& run) { runs_.push_back(&run); }
  void add(const Record&);
  void finish(Measurements&);

 private:
  struct Seen {
    Time at{};                         // of its last event
    std::optional<std::size_t> leads;  // in leaderships_
    bool is_up = true, is_paused = false;
  };
  const Simulator& run_of(ProcessId p) const { return *runs_[runs_.size() == 1 ? 0 : index(p)]; }
  void check_leader(ProcessId, Seen&);
  bool reaches_majority(ProcessId) const;
  void check_hindrance(ProcessId, const Seen&, Time);
  static std::optional<std::uint64_t> term_of(const Process&);
  void end(Seen&, Time);

  const Deployment deployment_;
  std::vector<const Simulator*> runs_;  // one, or one for each process
  std::map<ProcessId, Seen> seen_;
  std::vector<Leadership> leaderships_;
  bool may_have_leaders_ = false, knows_leaders_ = false;
  std::optional<Time> faults_changed_;  // by the last record; the links may change after it
};

/// Outages are downtime if they are longer than this: what the scenario sets, or else ten usual delays of its slowest
/// link, rounded up to a multiple of 100 ms. It depends neither on the faults nor on the run.
Duration downtime_threshold(const Scenario&);

/// Measures a whole run.
class RunRecorder final : public Sink {
 public:
  RunRecorder(const Scenario&, Deployment);
  /// Must be called before the run, for each of its simulators.
  void watch(const Simulator&);
  void add(const Record&) override;
  /// Must get the indications of all modules, or else failure detectors and their metrics are not measured.
  void observe(const Observation&);
  /// Returns the results. Must be called once, after the run.
  Measurements finish();

 private:
  /// The requests of a client that thinks between them.
  struct ClosedLoad {
    std::uint64_t count = 0;
    Time first = Time::max();
    std::string request{};
  };

  void plan_closed_loads(const Scenario&);
  void add_indication(const Record&);
  void add_held_request(const Record&);
  void add_requests_that_wait_for_restart(Time until);
  void wait_until(Time);

  const Deployment deployment_;
  std::vector<const Simulator*> runs_;
  std::map<ProcessId, ClosedLoad> closed_loads_;
  const Time until_;
  bool is_quiescent_ = false;
  OperationRecorder operations_;
  LeaderRecorder leaders_;
  std::vector<int> regions_;  // by process; -1: in none. Empty if the network has no regions
  StalenessRecorder staleness_;
  SpreadRecorder spread_;
  SuspicionRecorder suspicions_;
  Measurements all_;
};

}  // namespace faultline
