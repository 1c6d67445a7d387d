// judge.hpp: judges a whole run. It has a checker for each module of the stack, and observes the engine.
#pragma once
#include <array>

#include "check/check.hpp"
#include "check/judge/memberships.hpp"
#include "sim/process/deployment.hpp"

namespace faultline {

class ServiceProgress;
class StateWatcher;

/// The needs of the algorithm and of all algorithms below it, including shared services.
Needs needs_of(const Layer&);
/// The largest number of faulty processes that all algorithms of the stack tolerate in a system of n processes. It is
/// less than n.
std::uint32_t tolerated_by(const Layer&, std::uint32_t n);
/// How many of them may lie.
std::uint32_t liars_tolerated_by(const Layer&, std::uint32_t n);
/// Does the system model of every algorithm of the stack allow restarts?
bool may_recover(const Layer& root);
/// The longest duration among the parameters of the stack, 0 if there is none.
Duration slowest_timer(const Stack&);
/// The shortest such duration above 0, or 0 if there is none.
Duration quickest_timer(const Stack&);

class Judge final : public Observer {
 public:
  enum class Depth : std::uint8_t {
    Outermost,  ///< the outermost module and the shared services
    All,        ///< all modules
  };
  /// Makes checkers for all modules of the stack, so that a module without events is judged too. Instances are added at
  /// their first event. What a process that lies has seen is not judged.
  Judge(Deployment, std::uint32_t processes, Depth = Depth::All);

  /// Must the engine also show it the events of inner modules (RunOptions::layers)?
  bool wants_layers() const { return places_.size() > 1 || depth_ == Depth::All || reports_; }

  void observe(const Observation&) override;
  void observe_mark(const MarkObservation&) override;
  bool wants_states() const override { return states_ != nullptr; }
  void observe_state(const StateObservation&) override;
  void crash(ProcessId, Time) override;
  void restart(ProcessId, Time) override;
  /// Calls Checker::see_restarted() for each correct process that has restarted. Call this before finish().
  void show_restarted(const std::function<const Process&(ProcessId)>& process, const RunFacts&);

  /// Limits the search for an order of the clients' operations. A step takes about 10 ns.
  void limit_search(std::uint64_t steps) { most_search_ = steps; }

  /// Lets checkers forget messages that should never come again, so that their memory does not grow with the run
  /// (forgetful.hpp). Must be called before the first event.
  void allow_forgetting();
  /// Did a checker need something that it had forgotten? Its findings may then be inconclusive, or name the wrong
  /// property. A judge that forgets nothing gives the exact findings. Call this after finish().
  bool has_forgotten_too_much() const;

  /// Returns all findings: first of the outermost module, then of the shared services, then of the inner modules. The
  /// last one is READABLE, a property of the whole run. A property without a checker is inconclusive. A single instance
  /// never violates a liveness property, because a process may have retired it early. Must be called once. Throws
  /// std::invalid_argument if a checker judges a property that its port does not have.
  std::vector<Finding> finish(const RunFacts&);
  /// The history of the clients of the outermost module, if its checker keeps one. It lives as long as the judge.
  std::optional<ClientHistory> history() const;
  const MachineHistory* machine_history() const;      ///< null unless there is a history, and its clients are machines
  const MarkCounts& marks() const { return marks_; }  ///< of the processes that do not lie

 private:
  enum class Level : std::uint8_t { Outermost, Service, Inner };
  struct Place {
    const Stack* stack;
    const Algorithm* algorithm;
    std::string name;
    Level level;
    bool may_retire;  ///< it is an instance, or a part of one
    Needs needs;
    std::unique_ptr<Checker> checker, own;  ///< of the port; of the algorithm's own properties
    std::optional<bool> has_bound{};        ///< its algorithm knows a delay bound; empty until its first event
    Checker* above = nullptr;               ///< the checker of the module that uses this one, if asks_for_below()
    Place* family = nullptr;                ///< the place of all instances of the field, if they are judged together
    template <class Action> void each(const Action& action) {
      for (Checker* c : {checker.get(), own.get()})
        if (c) action(*c);
    }
  };
  /// The place of a module with a path of at most eight bytes.
  struct Recent {
    std::uint64_t path = 0;
    std::size_t size = 0;
    Place* place = nullptr;
    Checker* only = nullptr;  ///< its checker, if nothing else needs the events of the module
  };
  /// A crash, or a restart.
  struct StatusChange {
    ProcessId process;
    Time at;
    bool up;
  };

  std::unique_ptr<Checker> make_checker(std::string_view name) const;
  std::string key_of(const Module&) const;
  void add_stack(const Stack&);
  RunFacts facts_for(const Place&, const RunFacts&) const;
  void add(const Stack&, const Layer&, const std::string& path, std::string name, Level, bool may_retire = false);
  Recent& recent_for(const Module&);
  Place* find(const Module&);
  void observe_fully(const Observation&);
  Place& add_instance(const Module&);
  void join_family(Place&, const Module&, const std::string& name);
  static void allow_forgetting(Place&);
  static void report(Place&, const StatusChange&);
  static std::vector<Finding> findings(Place&, const RunFacts&);
  void note_bound(const Observation&);
  std::optional<Duration> settled_bound(const RunFacts&) const;

  const Deployment deployment_;
  const std::uint32_t processes_;
  const Depth depth_;
  std::uint64_t most_search_ = RunFacts{}.most_search;
  Memberships memberships_;
  MarkCounts marks_;
  std::shared_ptr<ServiceProgress> progress_;                // of the outermost module
  std::shared_ptr<StateWatcher> states_;                     // null without invariants and a fault bound
  bool was_asked_ = false;                                   // a client made a request
  bool reports_ = false;                                     // an algorithm of the stack reports to its checker
  using Places = std::map<std::string, Place, std::less<>>;  // by key_of; never removed
  Places places_;
  std::array<Recent, 32> recent_{};  // a cache, by a hash of the path
  bool may_forget_ = false;
  std::uint64_t latest_record_ = 0;                             // of the events of the outermost module
  std::vector<StatusChange> status_changes_;                    // so far, for instances that are added later
  std::vector<std::vector<std::pair<Time, Duration>>> bounds_;  // by process: the bound of its detector, and since when
};

/// The verdict on the run. It is Violated if any property is. It is Ok if a property of the outermost module is Ok, and
/// its other properties are Ok or not exercised. Else it is Inconclusive.
Verdict verdict(std::span<const Finding>);

}  // namespace faultline
