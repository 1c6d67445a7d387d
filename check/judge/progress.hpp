// progress.hpp: decides whether the outermost module has served its clients, whatever its port is.
//
// A service that stays mute, or that refuses every request, violates no safety property. Often it violates no liveness
// property either, because its port allows a refusal or a loss. Such a run must not be ok. ServiceProgress is
// the adapter that turns the events of a port into an operation log for clients/availability.hpp.
#pragma once
#include <map>
#include <set>
#include <span>

#include "check/check.hpp"
#include "check/clients/operation_log.hpp"

namespace faultline {

/// What a request or an indication means for clients.
struct ClientEvent {
  enum class Role : std::uint8_t {
    Usual,    ///< a request that asks for service, or an indication that gives it
    Demand,   ///< a request that indications must follow, although no liveness property of its port says so
    Lookup,   ///< a request for a key, which asks for nothing unless an answer has named this key
    Refusal,  ///< an answer with which the service refuses a request, or gives it up
    Empty,    ///< an answer that may be right but gives nothing, such as "there is no such object"
    Local,    ///< it concerns no other process, so it counts only in a system of one process
  };
  Role role = Role::Usual;
  std::uint32_t command = 0;         ///< the type of the command that a request carries; 0: it carries none
  std::optional<std::string> key{};  ///< the part of the data that it concerns
};
using ReadClientEvent = ClientEvent (*)(const Observation&);
/// Registers the meaning of a type of events. Events of all other types are Usual.
void know_client_event(const Type&, ReadClientEvent);
/// The meaning of a request or an indication.
ClientEvent client_event_of(const Observation&);
/// Registers an indication with which a port refuses a request or gives it up. Example: know_refusal<MyPort::Busy>().
template <class Indication> void know_refusal() {
  know_client_event(type_of<Indication>, [](const Observation&) { return ClientEvent{ClientEvent::Role::Refusal}; });
}

/// A port without a liveness property gets a finding of this name if it makes no progress. In `expect`, the name means
/// each finding of the outermost module that says "no progress".
inline constexpr Property progress_property{"ALL1", "PROGRESS", PropertyKind::Liveness,
                                            "The outermost module serves its clients. It responds, does not keep "
                                            "rejecting requests, and recovers from faults."};

/// Did the run have no fault, and lose no message?
bool is_undisturbed(const RunFacts&);

/// The finding that is to say "no progress", and the new values of its fields.
struct LackOfProgress {
  const Finding* finding;
  std::string text;
  std::optional<std::uint64_t> record;
  bool needs_time;
};

class ServiceProgress {
 public:
  /// `members` of the processes take part in the protocol.
  ServiceProgress(const PortInfo&, std::uint32_t processes, std::uint32_t members);

  void see(const Observation&);  ///< an event of the outermost module
  void crash(ProcessId);
  /// If the service has made no progress, says so in the first liveness property of the port, unless that has failed
  /// already. A port without such a property gets a new finding.
  void judge(std::vector<Finding>&, const RunFacts&) const;
  /// The first half of judge(): selects or adds that finding, but changes none. The rule is in
  /// check/judge/downgrades.cpp.
  std::optional<LackOfProgress> find_lack_among(std::vector<Finding>&, const RunFacts&) const;

 private:
  struct Client {
    std::optional<std::uint64_t> first;  ///< the record of its first request
    ClientAttempt last;
    bool waits = false;                                    ///< no indication has come since its last request
    std::uint64_t served_after = 0;                        ///< `served_` at its last request
    std::vector<std::pair<Time, std::uint64_t>> unserved;  ///< its first requests since then, with their records
  };
  /// Why there is no progress, and the record of a request that shows it.
  struct Lack {
    std::string text;
    std::uint64_t record;
    bool may_end = false;  ///< answers are missing, which a longer run may bring
  };

  void ask(const Observation&, const ClientEvent&);
  void answer(const Observation&, const ClientEvent&);
  std::optional<Lack> find_lack(const RunFacts&) const;
  std::optional<Lack> find_stall(const RunFacts&) const;
  std::optional<Lack> find_silence(const RunFacts&) const;
  std::optional<Lack> never_seen_again(const RunFacts&) const;

  const PortInfo& port_;
  const std::uint32_t members_;
  const bool has_liveness_;
  std::vector<const Type*> events_;  // the requests and answers of the port
  bool has_responses_ = false;       // does an indication end the last request of its process?
  std::vector<Client> clients_;      // by process
  std::uint64_t requests_ = 0, refusals_ = 0, served_ = 0;
  Time last_request_{}, last_served_{};
  std::uint64_t last_record_ = 0;                              // of the last service
  std::set<std::string> keys_;                                 // that answers have named
  OperationLog log_;                                           // of the requests that have ended
  std::map<std::uint32_t, StreamId> kinds_;                    // by the type of the command, or else of the request
  std::map<StreamId, std::map<std::string, StreamId>> parts_;  // by kind and key
};

}  // namespace faultline
