// doubts.hpp: finds the other histories that a text may mean, where only its author knows which one is right.
#pragma once
#include <map>
#include <set>
#include <span>

#include "check/history/read/event_members.hpp"
#include "check/history/read/event_store.hpp"
#include "check/history/read/records.hpp"

namespace faultline::history {

/// The numbers of the two events of an operation, in the order of the text.
struct EventNumbers {
  std::uint32_t invocation = 0, answer = 0;
};

/// Follows the members that each invocation has and that do not count, because one may be meant as the key or the time.
class UnusedMembers {
 public:
  /// Takes the events in the order of the text.
  void add(const edn::Form& map, const EventMembers&, const StoredEvent&);
  /// Such as "k, t". Empty if there are none.
  std::string names() const;
  /// `events` has an entry for each operation of the history.
  void doubt_keys(std::span<const EventNumbers> events, Reading&) const;
  /// The same, only for members that are named like a key.
  void doubt_named_keys(std::span<const EventNumbers> events, Reading&) const;
  void doubt_times(std::span<const EventNumbers> events, Reading&) const;

 private:
  enum class Endpoint : std::uint8_t { None, Start, End };  ///< of an operation
  struct Column {
    bool may_be_key = false, may_be_time = false;
    Endpoint endpoint = Endpoint::None;  ///< which it may be, because it ascends within each client
    bool has_single_values = true, is_in_all = true;
    bool is_named_as_key = false;  ///< then some invocations may lack it
    std::uint32_t last_event = 0;
    std::size_t answers = 0;               ///< that have it, if invocations do not
    std::vector<std::int64_t> hashes{};    ///< by the number of the event
    std::vector<Stamp> stamps{};           ///< the same
    std::vector<std::string> endpoints{};  ///< by operation, in a spelling that sorts as their numbers do

    void add(const edn::Form&, const StoredEvent&, bool is_of_new_client);
  };
  static void doubt_key(const std::string& name, const Column&, std::span<const EventNumbers> events, Reading&);
  bool may_be_end(const std::string& name, const StoredEvent& answer);

  std::map<std::string, Column, std::less<>> columns_;
  std::set<std::string> names_in_answers_;
  std::size_t invocations_ = 0;
  std::uint64_t client_ = no_client;   // of the last event
  std::uint64_t invoker_ = no_client;  // of the last invocation
  std::set<std::uint64_t> clients_;
  bool are_grouped_ = true;  // the lines of each client stand together
};

/// For a history that was sorted by time, although its lines may be in the true order.
void doubt_sorting(std::span<const EventNumbers> events, Reading&);

/// For a log that ends in the value of its last answer, whose spelling is `cut`. Complains if it may be the start of
/// too many values to try them all.
void doubt_last_value(const CutValue& cut, const Model&, Reading&, Findings&);

}  // namespace faultline::history
