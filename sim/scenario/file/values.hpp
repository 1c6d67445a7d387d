// values.hpp: the value kinds of scenario keys (keys.hpp). This header is not installed.
//
// A kind has a schema, a reader and a writer. A kind that only one table uses is defined beside that table.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include "sim/scenario/file/keys.hpp"
#include "sim/scenario/file/reader.hpp"
#include "sim/scenario/file/write_parts.hpp"

namespace faultline::is {

using json_text::JsonType;
using json_text::Value;
using Rule = const KeyRule&;
using ProcessIds = std::vector<ProcessId>;
using Weights = std::map<std::string, std::uint32_t>;

// ---- values.cpp: numbers, times and strings
extern const ValueOf<bool> flag;
extern const ValueOf<std::uint32_t> integer;       ///< from `least` to `most`
extern const ValueOf<std::uint64_t> long_integer;  ///< the same
extern const ValueOf<std::uint64_t> any_count;     ///< the same, but the schema omits `most`
extern const ValueOf<Probability> probability;
extern const ValueOf<Duration> duration;  ///< zero or more
extern const ValueOf<Duration> length;    ///< above zero
extern const ValueOf<Duration> offset;    ///< of either sign
extern const ValueOf<Time> time;          ///< may be after the run
extern const ValueOf<Time> time_in_run;
extern const ValueOf<std::int64_t> drift;
extern const ValueOf<std::uint64_t> size;
extern const ValueOf<std::string> text, any_json;

// ---- process_values.cpp
extern const ValueOf<ProcessIds> processes;         ///< "all" leaves the list empty
extern const ValueOf<ProcessIds> listed_processes;  ///< "all" is written out
extern const ValueOf<std::map<std::string, ProcessIds>> named_processes;
extern const ValueOf<Target> target;

// ---- the objects, each beside its table
extern const ValueOf<Distribution> distribution;
extern const ValueOf<Scenario> all_processes, protocol;  ///< both depend on the machines
extern const ValueOf<Network> network;
extern const ValueOf<Work> work;
extern const ValueOf<Weights> weights;
extern const ValueOf<FaultTrigger> trigger;
extern const ValueOf<std::string> fault_name;
extern const ValueOf<Expect> expect;
extern const ValueOf<Schedule> schedule;

// ---- kinds that are made from a type or from another kind

template <const auto& kind> using TypeOf = std::remove_cvref_t<decltype(kind)>::Type;

template <class E> void read_word(ScenarioReader& r, Value v, E& out, Rule) { r.word(out)(v); }
template <class E> std::string write_word(const E& value) {
  return json_text::quote(words_of<E>()[static_cast<std::size_t>(value)]);
}
/// The name of an enumerator, in lower case.
template <class E>
inline constexpr ValueOf<E> word({.text = R"({"enum": $words})", .words = words_of<E>}, read_word<E>, write_word<E>);

template <class T> void read_object(ScenarioReader& r, Value v, T& out, Rule rule) {
  r.object_of(v, rule.what, keys_of(out));
}
/// An object with the table keys_of(T&). Uses `what`.
template <class T>
inline constexpr ValueOf<T> object({R"({"type": "object", $keys})", default_keys<T>}, read_object<T>, write_object<T>);

template <const auto& kind>
void read_optional(ScenarioReader& r, Value v, std::optional<TypeOf<kind>>& out, Rule rule) {
  kind.read(r, v, out.emplace(), rule);
}
template <const auto& kind> std::string write_optional(const std::optional<TypeOf<kind>>& value, const Scenario* s) {
  return value ? kind.write(*value, s) : "";
}
template <const auto& kind>
inline constexpr ValueOf<std::optional<TypeOf<kind>>> optional({.base = &kind}, read_optional<kind>,
                                                               write_optional<kind>);

template <const auto& kind> void read_list(ScenarioReader& r, Value v, std::vector<TypeOf<kind>>& out, Rule rule) {
  if (v.is(JsonType::Array)) out.reserve(v.size());  // growing would double the peak memory for a huge list
  r.list(v, rule.expected, [&](Value item) { kind.read(r, item, out.emplace_back(), rule); });
}
template <const auto& kind> std::string write_list(const std::vector<TypeOf<kind>>& items, const Scenario* s) {
  return writing::array(items, [&](const auto& item) { return kind.write(item, s); });
}
/// Uses `expected` and `item`.
template <const auto& kind>
inline constexpr ValueOf<std::vector<TypeOf<kind>>> list({.text = R"({"type": "array", "items": $base})",
                                                          .base = &kind},
                                                         read_list<kind>, write_list<kind>);

template <const auto& kind> using MapOf = std::map<std::string, TypeOf<kind>>;
template <const auto& kind> void read_map(ScenarioReader& r, Value v, MapOf<kind>& out, Rule rule) {
  if (!v.is(JsonType::Object))
    return r.wrong(v, ", where " + std::string(rule.expected) + " is expected, which is an object {...}");
  for (const Value member : v.children()) {
    if (r.full()) return;
    kind.read(r, member, out[member.name()], rule);
  }
}
template <const auto& kind> std::string write_map(const MapOf<kind>& items, const Scenario* s) {
  writing::Object o;
  for (const auto& [key, item] : items) o.put(key, kind.write(item, s));
  return o.text();
}
/// An object with any keys. Uses `expected` and `item`.
template <const auto& kind>
inline constexpr ValueOf<MapOf<kind>> map({.text = R"({"type": "object", "additionalProperties": $base})",
                                           .base = &kind},
                                          read_map<kind>, write_map<kind>);

}  // namespace faultline::is
