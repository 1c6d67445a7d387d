// clients.hpp: the clients of a run, which make the requests of the workload.
//
// Each process has one client. It crashes with its process, and then never gets the answer to its last request. A
// remote client (RemoteClient, for example) is a process too, and has a client in the sense of this file. Load is
// *closed* if a client thinks between an answer and its next request (`think`). It is *open* if requests are due at
// given times
// (`rate`, `every`). If a port takes one request at a time, a request that is due waits until the client has the answer
// to the one before.
#pragma once
#include <functional>
#include <list>

#include "sim/core/random.hpp"
#include "sim/engine/scheduler.hpp"
#include "sim/engine/workload.hpp"

namespace faultline {

struct Engine;

class Clients {
 public:
  /// Schedules the first request of each line of the workload. Throws ScenarioError if a line asks for something that
  /// the protocol does not offer.
  explicit Clients(Engine&);
  void reseed(std::uint64_t seed);

  /// Schedules the request after `due` of the same line, unless that one must wait for an answer.
  void plan_next(const Event& due);
  /// Makes a request that is due, lets it wait, or records that it is skipped.
  void make_request(const Event& due);
  /// Call this after each answer of the outermost module. It ends the open request of the client.
  void note_answer(ProcessId);
  void note_crash(ProcessId);
  /// Call this when the client can make requests again, because its process has restarted or a fault has ended.
  void go_on(ProcessId);
  /// Requests that are due, but wait for the answer to another one.
  std::uint64_t count_overdue() const;
  /// See Simulator::each_held_request().
  void each_held_request(const std::function<void(const Record&)>& visit);

 private:
  struct Request {
    std::uint32_t line;  ///< of the workload
    std::uint64_t number;
    Time due;
  };
  struct Client {
    bool is_sequential = false;   ///< it makes one request at a time
    std::uint64_t items = 0;      ///< the number of items that it has made
    std::optional<Request> open;  ///< the request without an answer, if it is sequential
    std::list<Request> waiting;   ///< requests that are due; a list, because an empty deque takes 600 bytes
  };
  std::size_t place_of(ProcessId) const;
  const Work& line_of(const Request& r) const;
  void plan(ProcessId, std::uint32_t line, std::uint64_t number, Time previous);
  void schedule(EventKind, ProcessId, const Request&, Time at);
  void keep_waiting(Client&, const Request&);
  void skip(ProcessId, const Request&);
  std::string request_bytes(ProcessId, const Request&);
  const RequestValues& fill_values(ProcessId, const Request&);

  Engine& engine_;
  Key spacing_, contents_;
  std::vector<WorkPlan> plans_;  // by line of the workload
  std::vector<Client> clients_;  // of the processes that run here
  EventArena observed_;          // memory for the request that the observer sees
};

}  // namespace faultline
