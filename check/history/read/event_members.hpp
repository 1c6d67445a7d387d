// event_members.hpp: finds the members of an event by their names, and reads its time.
#pragma once
#include <compare>

#include "check/history/read/edn.hpp"
#include "check/history/read/read_history.hpp"

namespace faultline::history {

/// The members of an event that count. Null: it has none.
struct EventMembers {
  edn::Form *process = nullptr, *type = nullptr, *f = nullptr, *key = nullptr, *value = nullptr, *time = nullptr,
            *index = nullptr, *is_final = nullptr, *seeks = nullptr, *stamp = nullptr;
  edn::Form* result = nullptr;  ///< the same as `value`, unless it is mapped

  bool has(const edn::Form&) const;
};

/// Throws UnfitRecord if a member is there twice.
EventMembers members_of_event(edn::Form& map, const ReadingOptions&);

/// A time in any unit.
struct Stamp {
  std::int64_t whole = 0;
  std::int64_t fraction = 0;  ///< its first 18 digits
  auto operator<=>(const Stamp&) const = default;
};

/// Reads a number, with or without quotes, and a date such as "2024-01-06T15:07:52.664+01:00".
std::optional<Stamp> stamp_of_member(const edn::Form&);

/// A whole number. One from 0 may stand in quotes, spelt as it would be without them.
std::optional<std::int64_t> whole_number_or_text(const edn::Form&);

}  // namespace faultline::history
