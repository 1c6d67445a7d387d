// workload_table.hpp: the name, functions and promise of each workload of workloads.hpp.
#pragma once
#include <algorithm>

#include "check/history/models.hpp"

namespace faultline::history::workload_table {

inline constexpr Function read{"read", Takes::Nothing, Returns::Value, true}, broadcast{"broadcast", Takes::Value},
    transfer{"transfer", Takes::Value, Returns::Success};
inline constexpr Function of_set_full[] = {{"add", Takes::Value}, read}, of_broadcast[] = {broadcast, read},
                          of_bank[] = {transfer, read};
inline constexpr Function of_total_queue[] = {
    Queue::functions[0], Queue::functions[1], {"drain", Takes::Nothing, Returns::Value}};
/// Only Jepsen's kafka has the functions from txn on.
inline constexpr Function of_log[] = {{"send", Takes::Value, Returns::Value},
                                      {"poll", Takes::Value, Returns::Value, true},
                                      {"txn", Takes::Value, Returns::Value},
                                      {"assign", Takes::Value},
                                      {"subscribe", Takes::Value},
                                      {"crash"},
                                      {"debug-topic-partitions"}};
inline constexpr Function of_unique_ids[] = {{"generate", Takes::Nothing, Returns::Value}};
inline constexpr Function of_fenced_lock[] = {{"acquire", Takes::Nothing, Returns::Value},
                                              {"release", Takes::Nothing, Returns::Success}};

struct Row {
  std::string_view name;
  std::string_view object;  ///< the model that knows its arguments and initial values, if there is one
  std::span<const Function> functions;
  std::string_view promise, unexercised;
};

inline constexpr std::string_view none_lost = "no element is lost",
                                  none_to_lose = "no read began after an element was known to be in the set";
inline constexpr Row bank{"bank", "bank", of_bank, "no read has a wrong total or balance",
                          "no read could have been wrong"};
inline constexpr Row set_full{"set-full", Set::name, of_set_full, none_lost, none_to_lose};
inline constexpr Row broadcasts{"broadcast", Set::name, of_broadcast, none_lost, none_to_lose};
inline constexpr Row counter_bounds{"counter-bounds", Counter::name, Counter::functions,
                                    "each read is within its bounds", "no read returned, or no add took effect"};
inline constexpr Row pn_counter{"pn-counter", Counter::name, Counter::functions, "each final read is a possible sum",
                                "no read with :final? true returned, or no add took effect"};
inline constexpr Row total_queue{"total-queue", Queue::name, of_total_queue, none_lost, "no enqueue was acknowledged"};
inline constexpr Row bank_full{"bank-full", "", of_bank, bank.promise, bank.unexercised};
inline constexpr Row offset_log{"log", "", of_log, "no message is lost, duplicated or reordered",
                                "no send was acknowledged"};
inline constexpr Row fenced_lock{"fenced-lock", "", of_fenced_lock, "fencing tokens grow", "no lock was granted twice"};
inline constexpr Row unique_ids{"unique-ids", "", of_unique_ids, "no ID repeats", "fewer than two IDs were generated"};
inline constexpr const Row* with_own_name[] = {&set_full,  &broadcasts, &counter_bounds, &pn_counter, &total_queue,
                                               &bank_full, &offset_log, &fenced_lock,    &unique_ids};

inline const Row* named(std::string_view name) {
  if (find_model(name)) return nullptr;  // a program has made a model of its own known by this name
  const auto* row = std::ranges::find(with_own_name, name, &Row::name);
  return row == std::end(with_own_name) ? nullptr : *row;
}

}  // namespace faultline::history::workload_table
