// check.hpp: the interface of checkers, which judge the properties of a run.
//
// There is one checker for each port, and it judges all algorithms of the port. It sees the requests and indications of
// one module at all processes, the crashes and restarts, and at the end the facts of the run. It does not see the state
// of an algorithm. An algorithm with properties of its own has a second checker with the name of the algorithm. This
// checker also sees what the algorithm reports with ctx.report.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "check/violation.hpp"
#include "sim/engine/facts.hpp"
#include "sim/engine/observer.hpp"
#include "sim/process/algorithm_info.hpp"
#include "sim/scenario/verdict.hpp"

namespace faultline {

class Process;

/// Why a property is inconclusive. `docs/reference/verdicts.md` explains each reason with an example.
enum class Reason : std::uint8_t {
  None,              ///< it is not inconclusive
  NotExercised,      ///< no event of the run could have violated it
  BrokenAssumption,  ///< it did not hold, but an assumption of the system model did not hold either
  Blocked,           ///< processes wait for a process that is down or does not take part, and the port allows that
  NoProgress,        ///< the service does not serve its clients
  Undecided,         ///< the search for an order of operations reached its limit
  TooShort,          ///< something has not happened before the end, but it could still happen
  Retired,           ///< an instance of a module may have been retired before it had finished
  NoChecker,         ///< there is no checker or no model for it
  Gap,               ///< it did not hold, but a real program did something that the simulation lacks
  NeverHappened,     ///< a fault, role or action of the scenario never took effect (missed_plan.hpp)
};
/// "not exercised", "assumption broken", "blocked", "no progress",
/// "undecided", "too short", "retired", "no checker", "gap", "never happened"; empty for None.
std::string_view name_of(Reason);

struct LaterViolation {
  Violation violation{};
  std::uint64_t record = 0;  ///< position in the trace
};

/// The verdict on one property of one module.
struct Finding {
  std::string module{};  ///< its place in the stack, such as "EagerReliableBroadcast.beb"; empty: the outermost module
  /// The port, label and name of the property, such as "ReliableBroadcast", "RB4" and "AGREE". If the property belongs
  /// to an algorithm, `port` is the name of the algorithm. If it belongs to the whole run, `port` is empty.
  std::string port{}, label{}, check{};
  PropertyKind kind{};
  Verdict verdict = Verdict::Inconclusive;
  Reason reason = Reason::None;           ///< why it is Inconclusive; None for the other verdicts
  Needs broken_assumptions{};             ///< those that did not hold, if that is the reason
  std::uint64_t judged = 0;               ///< how many events of the run could have violated it
  bool missed = false;                    ///< a liveness property demands something that did not happen
  std::uint64_t missing = 0;              ///< the number of things that it demands and that had not happened at the end
  Time missing_since{};                   ///< the time since which the first of them is missing
  Time last_reached{};                    ///< the latest time since which something was demanded that did happen
  std::optional<Violation> violation{};   ///< the first one; may be there even if the verdict is Inconclusive
  std::string text{};                     ///< for people: why the verdict is not Ok
  std::optional<std::uint64_t> record{};  ///< position in the trace of the violation, or of a request without an answer
  bool needs_time = false;                ///< it is inconclusive, and only a longer run can decide it
  std::string mark{};                     ///< if ALWAYS or UNREACHABLE is violated: the name of the mark
  /// Position in the trace at which the violation was certain. Nothing: only at the end of the run.
  std::optional<std::uint64_t> certain_at{};
  bool is_excused = false;  ///< it is inconclusive because of one of RunFacts::excuses
  /// The RunFacts::missing_features that preceded the violation, the latest first.
  std::vector<MissingFeature> preceded_by{};
  std::vector<LaterViolation> later{};  ///< with other causes than `violation`
  bool is_premature = false;  ///< it is inconclusive because the run finished early (check/machines/premature.hpp)
  std::string cause{};        ///< tells inconclusive findings with the same check and reason apart
  /// What `text` adds to the sentence of `violation`. Nothing if `text` is about something else.
  std::optional<std::string> remarks{};

  void set_violation(Violation);  ///< keeps the remarks
  void add_remark(const std::string&);
  void replace_text(std::string);
};
/// Adds a remark to a safety violation if more processes lied or were down than the protocol tolerates.
void note_if_outside_model(Finding&, const RunFacts&);

/// The results of a checker: how often each property was judged, and its first violation.
class Tally {
 public:
  using Sentence = std::function<std::string()>;
  using MakeViolation = std::function<Violation()>;
  /// That many events could have violated `check`.
  void judged(std::string_view check, std::uint64_t times = 1);
  /// `check` is violated. Only the first violation is made and kept; the others are counted.
  void broken(std::string_view check, std::optional<std::uint64_t> record, const MakeViolation&);
  /// The same with a plain sentence. All such violations of `check` have the code "broken", and so count as one bug.
  void broken(std::string_view check, std::optional<std::uint64_t> record, const Sentence&);
  /// As broken() for the first violation. Later ones are not counted, but kept if their Violation::cause is new.
  void broken_by_cause(std::string_view check, std::uint64_t record, const Violation&);
  /// `check` cannot be judged on this run. Only the first reason is kept. `missed` says that a liveness property
  /// demands something that did not happen.
  void open(std::string_view check, Reason, const Sentence& why, bool missed = false);
  /// The same without a reason: it is TooShort if something is `missed`, and else NotExercised.
  void open(std::string_view check, const Sentence& why, bool missed = false);
  /// The same with a Finding::cause, by which a campaign groups its inconclusive runs.
  void open_by_cause(std::string_view check, Reason, std::string_view cause, const Sentence& why);
  /// `check` is TooShort, because the checker waits for something that comes late. judged_run() then extends the run
  /// again, although the last extension has brought nothing.
  void ask_for_time(std::string_view check, const Sentence& why);
  /// `check` demands something since that time, and it had not happened when the run ended.
  void missing(std::string_view check, Time since);
  /// Everything that `check` demands since that time, or since an earlier one, has happened, or is missing().
  void last_reached(std::string_view check, Time since) { entry(check).last_reached = since; }
  bool is_broken(std::string_view check) const;
  std::uint64_t times_judged(std::string_view check) const;

  /// Returns a finding for each property of `name`, a port or an algorithm. The verdict is Violated if the property is
  /// broken, Inconclusive if it is open or was never judged, and else Ok. But a broken liveness property is
  /// Inconclusive if one of `needs` did not hold on the run. Throws std::invalid_argument if a result is for a property
  /// that is not in the list.
  std::vector<Finding> findings(std::string_view name, std::span<const Property>, Needs, const RunFacts&) const;
  std::vector<Finding> findings(const PortInfo& port, Needs needs, const RunFacts& run) const {
    return findings(port.name, port.properties, needs, run);
  }

 private:
  friend class Goals;
  struct Entry {
    std::uint64_t judged = 0, breaks = 0;
    std::optional<std::uint64_t> record, certain_at;
    std::optional<Violation> violation;  // the first one
    std::string open;
    Reason reason{};  // of `open`
    bool missed = false;
    std::uint64_t missing = 0;
    Time missing_since{}, last_reached{};
    bool needs_time = false;
    bool has_unclosed_goals = false;
    std::vector<LaterViolation> later;
    std::string cause;  // of `open`
  };
  const Entry* find(std::string_view check) const;
  Entry& entry(std::string_view check);
  std::vector<std::pair<std::string, Entry>> entries_;  // few, in the order in which they were first tallied
};

namespace history {
struct History;
struct Model;
}  // namespace history
struct MachineHistory;
/// The requests of clients with their results, and the model of the object that they used.
struct ClientHistory {
  const history::History* history;
  const history::Model* model;
};

/// Judges one module at all processes of a run. It may also judge all instances of a field together; see Scope.
class Checker {
 public:
  virtual ~Checker() = default;
  /// Tells it which processes lie, by process. Must be called before the first event. The checker sees no events of
  /// liars, so it may see the delivery of a message that nobody has sent.
  void know_liars(std::vector<bool> liars) { liars_ = std::move(liars); }
  virtual void see(const Observation&) = 0;  ///< of this module; `module` may be null
  /// Called for events of a module that this one uses, if asks_for_below(). Such events may save work, but never decide
  /// a verdict, because a port is judged by what its users see.
  virtual void see_below(const Observation&) {}
  virtual bool asks_for_below() const { return false; }
  virtual void crash(ProcessId, Time) {}
  virtual void restart(ProcessId, Time) {}
  /// Shows a process that has restarted, as it is at the end of a run. Only the checker of the outermost port gets this
  /// call, and `explore` never makes it.
  virtual void see_restarted(ProcessId, const Process&, const RunFacts&) {}
  /// The run is over. Judges the properties that depend on its end, and returns all results. Called once.
  virtual Tally finish(const RunFacts&) = 0;
  /// The history of the clients, if the checker keeps one. It lives as long as the checker.
  virtual std::optional<ClientHistory> history() const { return {}; }
  /// More about that history, if its clients are machines (machine_history.hpp). Otherwise null.
  virtual const MachineHistory* machine_history() const { return nullptr; }

 protected:
  bool has_liars() const { return !liars_.empty(); }
  bool is_liar(ProcessId p) const { return index(p) < liars_.size() && liars_[index(p)]; }

 private:
  std::vector<bool> liars_;
};

/// If an algorithm has many instances of a port in one field, a checker judges either one instance, or the whole family
/// of them together. Then it tells them apart by the paths of their modules.
enum class Scope : std::uint8_t { Instance, Family };
using CheckerFactory = std::unique_ptr<Checker> (*)(std::uint32_t processes);
/// Registers a checker for a port, or for an algorithm with properties of its own, by name. Example:
/// know_checker<MyPort, MyChecker>(), where MyChecker has a constructor that takes the number of processes.
void know_checker(std::string_view name, CheckerFactory, Scope = Scope::Instance);
template <class PortOrAlgorithm, class C> void know_checker(Scope scope = Scope::Instance) {
  know_checker(
      reflect::type_name<PortOrAlgorithm>(),
      [](std::uint32_t processes) -> std::unique_ptr<Checker> { return std::make_unique<C>(processes); }, scope);
}
Scope scope_of_checker(std::string_view name);
/// Registers one template as the checker of several ports.
template <template <class Port> class C, class... Ports> void know_checkers_of() {
  (know_checker<Ports, C<Ports>>(), ...);
}
/// Makes the checker with that name. Returns null if none is registered.
std::unique_ptr<Checker> make_checker(std::string_view name, std::uint32_t processes);
/// Registers the checkers of all our ports and algorithms. Call it before you make the first judge.
void know_checkers();

}  // namespace faultline
