#include "check/history/read/event_members.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <utility>

#include "check/history/read/field_mapping.hpp"
#include "check/history/read/timed_operations.hpp"
#include "check/history/read/vocabulary.hpp"

namespace faultline::history {
namespace {

using EventMemberName = std::pair<std::string_view, edn::Form * EventMembers::*>;
constexpr EventMemberName event_member_names[] = {{"process", &EventMembers::process},
                                                  {"type", &EventMembers::type},
                                                  {"f", &EventMembers::f},
                                                  {"key", &EventMembers::key},
                                                  {"value", &EventMembers::value},
                                                  {"time", &EventMembers::time},
                                                  {"index", &EventMembers::index},
                                                  {"final?", &EventMembers::is_final},
                                                  {"seek-to-beginning?", &EventMembers::seeks}};

/// The member that an option names. Null if the event lacks it, or if the option says that there is none.
edn::Form* chosen_member(edn::Form& map, const std::string& name) {
  for (std::size_t i = 0; name != no_field && i + 1 < map.items.size(); i += 2)
    if (map.items[i].text == name || ":" + map.items[i].text == name) return &map.items[i + 1];
  for (std::size_t i = 0; i + 1 < map.items.size(); i += 2) {  // meta.ts is the member ts of the member meta
    const std::string start = (name.starts_with(':') ? ":" : "") + map.items[i].text + ".";
    if (map.items[i + 1].kind == edn::Kind::Map && name.starts_with(start))
      return chosen_member(map.items[i + 1], name.substr(start.size()));
  }
  return nullptr;
}

std::optional<std::int64_t> number_of_digits(std::string_view digits) {
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  if (error != std::errc{} || end != digits.data() + digits.size() || number < 0) return std::nullopt;
  return number;
}

/// Reads 12 and 12.5.
std::optional<Stamp> stamp_of_decimal(std::string_view text) {
  const std::size_t point = std::min(text.find('.'), text.size());
  std::string digits(text.substr(std::min(point + 1, text.size())));
  if (digits.find_first_not_of("0123456789") != digits.npos) return std::nullopt;
  digits.resize(18, '0');
  const auto whole = number_of_digits(text.substr(0, point));
  return whole ? std::optional(Stamp{*whole, number_of_digits(digits).value()}) : std::nullopt;
}

/// Brings the dates of Python and Go, such as "2024-01-06 15:07:52,664" and "... +0100 CET", to the form of ISO 8601.
std::string iso_spelling_of(std::string date) {
  std::ranges::replace(date, ',', '.');
  const std::size_t blank = date.find(' ', 19);
  if (blank == date.npos || date.find_first_of("+-", blank) != blank + 1) return date;
  return date.substr(0, blank) + date.substr(blank + 1, date.find(' ', blank + 1) - blank - 1);
}

/// In seconds since 1970.
std::optional<Stamp> stamp_of_date(std::string_view text) {
  if (text.size() < 19 || text[4] != '-' || text[7] != '-' || text[13] != ':' || text[16] != ':') return std::nullopt;
  const auto part = [&](std::size_t at, std::size_t size) { return number_of_digits(text.substr(at, size)); };
  const std::size_t zone = std::min(text.find_first_of("Z+-", 19), text.size());
  const bool has_offset = text.size() - zone == 6 || text.size() - zone == 5;
  const auto year = part(0, 4), month = part(5, 2), day = part(8, 2), hour = part(11, 2), minute = part(14, 2);
  const auto zone_hours = has_offset ? part(zone + 1, 2) : 0, zone_minutes = has_offset ? part(text.size() - 2, 2) : 0;
  std::optional<Stamp> stamp = stamp_of_decimal(text.substr(17, zone - 17));
  if (!year || !month || !day || !hour || !minute || !zone_hours || !zone_minutes || !stamp) return std::nullopt;
  const std::chrono::year_month_day date{std::chrono::year(static_cast<int>(*year)),
                                         std::chrono::month(static_cast<unsigned>(*month)),
                                         std::chrono::day(static_cast<unsigned>(*day))};
  if (!date.ok() || stamp->whole > 60 || (!has_offset && zone < text.size() && text.substr(zone) != "Z"))
    return std::nullopt;
  const std::int64_t ahead = (*zone_hours * 60 + *zone_minutes) * (has_offset && text[zone] == '-' ? -1 : 1);
  const std::int64_t days = std::chrono::sys_days(date).time_since_epoch().count();
  stamp->whole += ((days * 24 + *hour) * 60 + *minute - ahead) * 60;
  return stamp;
}

}  // namespace

bool EventMembers::has(const edn::Form& form) const {
  const edn::Form* const all[] = {process, type, f, key, value, time, index, is_final, seeks, stamp, result};
  return std::ranges::find(all, &form) != std::end(all);
}

EventMembers members_of_event(edn::Form& map, const ReadingOptions& options) {
  EventMembers members, others;  // the second: in other spellings, which count where the exact one is missing
  for (std::size_t i = 0; i + 1 < map.items.size(); i += 2) {
    const std::string_view spelling = map.items[i].text;
    const auto* known = std::ranges::find(event_member_names, spelling, &EventMemberName::first);
    const bool is_exact = known != std::end(event_member_names);
    if (!is_exact)
      known =
          std::ranges::find_if(event_member_names, [&](auto& name) { return is_spelling_of(name.first, spelling); });
    edn::Form& form = map.items[i + 1];
    if (known == std::end(event_member_names)) {
      const auto is_spelt = [&](std::string_view name) { return is_spelling_of(name, spelling); };
      if (std::ranges::any_of(vocabulary::timestamps, is_spelt)) others.stamp = &form;
      continue;
    }
    const auto& [name, member] = *known;
    if (!is_exact) {
      const bool is_other_time = member == &EventMembers::time && form.kind != edn::Kind::Number;
      others.*(is_other_time ? &EventMembers::stamp : member) = &form;
    } else if (std::exchange(members.*member, &form)) {
      throw UnfitRecord(map.items[i], "found " + std::string(name) + " twice in one event");
    }
  }
  for (const auto& [name, member] : event_member_names)
    if (!(members.*member)) members.*member = others.*member;
  for (const FieldRole& role : field_roles)
    if (const auto& name = options.*role.field) members.*role.member = chosen_member(map, *name);
  if (!options.time_field) members.stamp = others.stamp;
  if (!options.result_field) members.result = members.value;
  return members;
}

std::optional<std::int64_t> whole_number_or_text(const edn::Form& form) {
  if (form.kind != edn::Kind::Text) return whole_number(form);
  const std::optional<std::int64_t> number = number_of_digits(form.text);
  return number && std::to_string(*number) == form.text ? number : std::nullopt;
}

std::optional<Stamp> stamp_of_member(const edn::Form& form) {
  if (form.kind == edn::Kind::Number && Time(Duration(form.number)) != Moment::untimed) return Stamp{form.number};
  if (form.kind != edn::Kind::Other && form.kind != edn::Kind::Text) return std::nullopt;
  const std::optional<Value> number = number_value(form.text);
  return number ? stamp_of_decimal(to_text(*number)) : stamp_of_date(iso_spelling_of(form.text));
}

}  // namespace faultline::history
