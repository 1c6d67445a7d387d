// field.hpp: how a kind of fault describes its fields.
//
// Each kind has a function that names them, in the order in which scenario files have them:
//
//   static void fields(auto&& field) {
//     field("target", &SlowFault::target, {.about = "The processes that become slow.", .required = true});
//     field("step", &SlowFault::step, {.about = "Time that each event takes.", .required = true});
//   }
//
// How scenario files are read and written, the schema for editors, and the list of targets follow from it. The type of
// a field says what its value is in JSON:
//
//   Target                       processes, or words such as "leader"
//   std::vector<Target>          groups of processes, none in two of them
//   bool, std::string            the same
//   std::uint32_t, uint64_t      a whole number, `least` to `most`
//   Probability                  a probability, such as "5%"
//   Duration                     a time above 0, such as "5ms"; with `any_sign` also a negative one
//   an enum                      the name of an enumerator, in small letters
//   Distribution                 random durations, such as {"exponential": "5s"}
//   std::optional<std::int64_t>  the drift of a clock, such as "100ppm"
//   LinkModel                    "latency", "loss" and so on; the field itself has no name
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/reflect.hpp"

namespace faultline {

struct FieldRule {
  std::string_view about{};                       ///< for editors: what the value means, and its default
  bool required = false;                          ///< else it may be left out, and is as in a new fault of the kind
  bool is_change = false;                         ///< the fault has no effect unless it gives one such field
  bool is_one_process = false;                    ///< of a Target
  bool is_known = false;                          ///< of a Target: it must name its processes or a group
  bool any_sign = false;                          ///< of a Duration
  std::uint64_t least = 0, most = 1'000'000'000;  ///< of a whole number
};

/// The names of the enumerators of E, in small letters, as scenario files have them.
template <class E> std::vector<std::string> words_of() {
  std::vector<std::string> words;
  for (const std::string_view enumerator : reflect::enumerator_names<E>) {
    if (enumerator.empty()) break;
    std::string name(enumerator);
    for (char& c : name) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    words.push_back(std::move(name));
  }
  return words;
}

}  // namespace faultline
