// histories.hpp: what the clients of a protocol have seen, and whether it breaks a property.
//
// The checkers of check/ judge a run by the requests and indications of its modules. So this history is part of each
// explored state. Two ways to the same history are one, and each history is judged once.
//
// A history has the events of the outermost module, and of those inner modules that no scenario can run alone, such as
// the log below a service. The events of links and broadcasts would keep almost all states apart.
#pragma once
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <unordered_map>

#include "check/check.hpp"
#include "explore/number_map.hpp"
#include "explore/search.hpp"
#include "sim/process/deployment.hpp"
#include "sim/process/process.hpp"

namespace faultline {

/// An event that checkers see.
struct SeenEvent {
  enum class Kind : std::uint8_t {
    Request,
    Indication,  ///< or a report of the algorithm
    Crash,
    Restart,
    Problem,            ///< the process could not handle an event; `bytes` is the reason
    BrokenAlways,       ///< `bytes` is the name of the mark
    BrokenUnreachable,  ///< likewise
  };
  Kind kind;
  ProcessId process;
  const Type* type = nullptr;  ///< of a request or an indication
  std::string bytes{};
  std::uint32_t module = 0;  ///< see Histories::find_module; 0 is the outermost module
};

/// A search cannot go on from its file, and must begin anew.
struct SavedIsWrong {
  std::string why = "the algorithm has changed since the checkpoint was saved";
};
/// An event in the file of a search: its kind, process, type, bytes and module.
using SavedEvent = std::tuple<std::uint8_t, ProcessId, std::uint32_t, std::string, std::uint32_t>;
inline bool is_kind_of_event(std::uint8_t kind) {
  return kind <= static_cast<std::uint8_t>(SeenEvent::Kind::BrokenUnreachable);
}
/// The events of a history, and how it was judged. It was not broken, because the search would have ended.
using SavedHistory = std::tuple<std::vector<std::uint32_t>, bool, std::vector<std::pair<bool, bool>>>;

class Histories {
 public:
  Histories(const Deployment&, std::uint32_t processes);

  /// The number of the module with this path. Nothing if it is not judged.
  std::optional<std::uint32_t> find_module(std::string_view path) const;

  /// The number of an event. Equal events have equal numbers.
  std::uint32_t number_of(const SeenEvent&);
  const SeenEvent& event(std::uint32_t number) const { return events_[number].event; }
  std::size_t count_events() const { return events_.size(); }

  /// The events of a history, in an order in which they did happen.
  const std::vector<std::uint32_t>& events(std::uint32_t history) const { return histories_[history].events; }

  static constexpr std::uint32_t empty = 0;  ///< the history in which nothing has happened
  /// The history after one more event.
  std::uint32_t after(std::uint32_t history, std::uint32_t event);

  /// The history in which each event is replaced by `events[event]`. Each list of events has a number of its own.
  std::uint32_t exchanged(std::uint32_t history, std::uint32_t number, const std::vector<std::uint32_t>& events);

  /// The safety property that the history breaks, or null.
  const Finding* broken(std::uint32_t history);
  /// What else counts for the liveness properties.
  struct End {
    bool is_lossless;     ///< no message was lost
    bool is_synchronous;  ///< time-outs were later than all messages
    auto operator<=>(const End&) const = default;
  };
  /// The property that the history breaks if nothing more will ever happen, or null.
  const Finding* broken_at_end(std::uint32_t history, End);

  /// Do clients make requests, and does the service make no progress (check/judge/progress.hpp) in any history?
  bool is_never_served() const;
  /// The properties that a checker could not decide at the end of some run, each with the first reason.
  std::map<std::string, std::string> find_undecided() const;

  /// How often each property was judged. Properties that no history could have broken have 0.
  const std::map<std::string, std::uint64_t>& judged() const { return judged_; }
  const std::set<std::string>& liveness_properties() const { return liveness_; }
  /// Liveness properties that did not hold in some run in which they were not promised, each with the first reason.
  const std::map<std::string, std::string>& excused() const { return excused_; }
  std::uint32_t modules() const { return static_cast<std::uint32_t>(modules_.size()); }
  std::uint64_t memory() const { return memory_ + next_.memory() + exchanged_.memory(); }

  /// While this is true, a function that had to remember something new throws StateSpace::NeedsOwner.
  bool is_frozen = false;
  void save(SavedFile&) const;
  void load(SavedFile&);

 private:
  struct Event {
    SeenEvent event;
    const void* value;  // of `type`
  };
  struct History {
    std::vector<std::uint32_t> events;  // in an order in which they did happen
    bool is_judged = false;
    std::unique_ptr<Finding> broken{};
    std::map<End, std::unique_ptr<Finding>> broken_at_end{};
  };
  struct JudgedModule {
    const Layer* layer;
    const Module* module;
    std::string path, name;
    bool is_below_root;  // the outermost module uses it
  };
  void add_modules(const Layer&, const std::string& path, const std::string& name, std::size_t depth);
  const Type* type_with(std::uint32_t id, std::uint32_t module) const;
  std::string key_of(const std::vector<std::uint32_t>& events) const;
  std::uint32_t number_of(std::vector<std::uint32_t> events);
  RunFacts facts_of(const History&, std::optional<End>) const;
  void show(const History&, std::uint32_t module, Checker&) const;
  std::vector<Finding> findings_of(const History&, std::optional<End>) const;
  std::unique_ptr<Finding> judge(const History&, std::optional<End>);
  void throw_if_frozen() const {
    if (is_frozen) throw StateSpace::NeedsOwner{};
  }

  const std::shared_ptr<const Stack> stack_;
  Process process_{stack_};  // a checker may ask a module for its algorithm
  RunFacts first_facts_;     // of a run in which nothing has happened
  std::vector<bool> liars_;  // by process; empty if no process lies
  std::vector<JudgedModule> modules_;
  EventArena values_;
  std::vector<Event> events_;
  std::unordered_map<std::string, std::uint32_t> event_numbers_;
  std::deque<History> histories_;
  std::unordered_map<std::string, std::uint32_t> history_numbers_;  // by the numbers of the events, as bytes
  NumberMap next_;                                                  // by history and event
  NumberMap exchanged_;                                             // by history and number of the exchange
  std::map<std::string, std::uint64_t> judged_;
  std::set<std::string> liveness_;
  std::map<std::string, std::string> excused_;
  std::uint64_t memory_ = 0;
};

}  // namespace faultline
