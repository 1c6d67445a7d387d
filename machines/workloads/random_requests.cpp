#include "machines/workloads/random_requests.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "check/history/workloads/workloads.hpp"
#include "machines/workloads/workload_events.hpp"
#include "sim/core/json.hpp"
#include "sim/scenario/file/request_templates.hpp"
#include "sim/scenario/machines/machine_text.hpp"

namespace faultline::workloads {
namespace {

/// 17002 belongs to request 17 of client 2, counted from 1. No request has the number of request 0.
std::string number_of_request(const WorkloadPlan& plan, std::uint64_t from_one) {
  return std::to_string(from_one * most_machines + plan.number);
}

std::string value_of_request(const WorkloadPlan& plan, std::uint64_t from_one) {
  const std::string number = number_of_request(plan, from_one);
  return plan.workload.kind == MachineWorkload::Kind::KeyValue ? "\"v" + number + "\"" : number;
}

std::string draw_function(const WorkloadPlan& plan, Draws& draws) {
  std::uint64_t sum = 0;
  for (const auto& [_, weight] : plan.mix) sum += weight;
  std::uint64_t drawn = draws.below(sum);
  for (const auto& [function, weight] : plan.mix) {
    if (drawn < weight) return function;
    drawn -= weight;
  }
  throw std::logic_error("no function was drawn");
}

/// The window follows the time instead of the client's request count, so that all clients contend for the same keys.
std::uint64_t first_active_key(const MachineWorkload& workload, Time now) {
  constexpr Duration shortest_step = std::chrono::milliseconds(10);  // a few round trips, if clients do not think
  return static_cast<std::uint64_t>(now.time_since_epoch() / std::max(workload.think, shortest_step));
}

std::uint64_t draw_key(const MachineWorkload& workload, Time now, Draws& draws) {
  if (workload.active_keys == 0) return draws.below(workload.keys);
  return first_active_key(workload, now) + draws.below(workload.active_keys);
}

std::string draw_steps(const WorkloadPlan& plan, std::uint64_t i, Time now, Draws& draws) {
  constexpr std::uint64_t most_steps = 4;
  const std::uint64_t count = 1 + draws.below(most_steps);
  std::string steps;
  for (std::uint64_t step = 0; step < count; ++step) {
    const std::string key = json::encode(name_of_key(draw_key(plan.workload, now, draws)));
    steps += step == 0 ? "[" : ",";
    if (draws.below(2) == 0) steps += "[\"r\"," + key + ",null]";
    else steps += "[\"append\"," + key + "," + number_of_request(plan, i + 1) + std::to_string(step) + "]";
  }
  return steps + "]";
}

/// A server may have answered with a value that cannot be sent back.
std::string swap_expecting(const WorkloadPlan& plan, std::uint64_t i, const std::string* seen) {
  const auto expecting = [&](const std::string& old) { return "[" + old + "," + value_of_request(plan, i + 1) + "]"; };
  if (seen && check_request_value(plan.workload.kind, "cas", expecting(*seen)).empty()) return expecting(*seen);
  return expecting(value_of_request(plan, i));
}

/// Amounts of up to half the opening balance often drain an account, which tests the check for sufficient funds.
std::string draw_transfer(const WorkloadPlan& plan, std::uint64_t i) {
  Draws draws(plan.key.of(i, 2));
  const std::uint64_t accounts = std::max(plan.workload.keys, 2U);
  const std::uint64_t from = draws.below(accounts);
  const std::uint64_t to = (from + 1 + draws.below(accounts - 1)) % accounts;
  const std::uint64_t amount = 1 + draws.below(history::default_opening_balance / 2);
  return fmt::format(R"(["{}","{}",{}])", name_of_key(from), name_of_key(to), amount);
}

void remember_offset(std::string& next, const std::string& polled) {
  const json::Value records = json::parse(polled).value();
  for (const json::Value& record : std::get<json::Array>(records.is))
    next = std::to_string(std::stoll(text_of_argument(std::get<json::Array>(record.is).front())) + 1);
}

WireOperation draw_operation(const WorkloadPlan& plan, std::uint64_t i, const SeenValues& seen, Time now,
                             Draws& draws) {
  const std::string function = draw_function(plan, draws);
  const std::uint64_t key = has_keyed_requests(plan.workload.kind) ? draw_key(plan.workload, now, draws) : 0;
  if (function == "txn") return {function, {}, draw_steps(plan, i, now, draws)};
  if (function == "cas" && draws.below(5) == 0) return operation_on_key(plan, i, {}, function, key);
  if (plan.workload.kind == MachineWorkload::Kind::Counter && function != "read")
    return {function, {}, std::to_string(1 + draws.below(3))};  // few amounts are judged fast
  return operation_on_key(plan, i, seen, function, key);
}

}  // namespace

WireOperation operation_on_key(const WorkloadPlan& plan, std::uint64_t i, const SeenValues& seen,
                               const std::string& function, std::uint64_t key) {
  WireOperation operation{function, has_keyed_requests(plan.workload.kind) ? name_of_key(key) : ""};
  if (!takes_argument(function)) return operation;
  const auto last = seen.find(operation.key);
  if (function == "txn")
    operation.value =
        fmt::format(R"([["r","{0}",null],["append","{0}",{1}0]])", name_of_key(key), number_of_request(plan, i + 1));
  else if (function == "cas") operation.value = swap_expecting(plan, i, last == seen.end() ? nullptr : &last->second);
  else if (function == "poll") operation.value = last == seen.end() ? "0" : last->second;
  else if (function == "transfer") operation.value = draw_transfer(plan, i);
  else if (plan.workload.kind == MachineWorkload::Kind::Counter) operation.value = "1";
  else operation.value = value_of_request(plan, i + 1);
  return operation;
}

RandomRequest draw_request(const WorkloadPlan& plan, std::uint64_t i, const SeenValues& seen) {
  return draw_request(plan, i, seen, Time{});
}

RandomRequest draw_request(const WorkloadPlan& plan, std::uint64_t i, const SeenValues& seen, Time now) {
  constexpr std::uint64_t one_move_in = 16;
  RandomRequest request;
  Draws pace(plan.key.of(i, 0)), content(plan.key.of(i, 1));
  const Duration think = std::min(plan.workload.think, plan.end.time_since_epoch());
  request.think = Duration(pace.below(2 * static_cast<std::uint64_t>(think.count()) + 1));
  if (pace.below(one_move_in) == 0 && i > 0 && plan.servers.size() > 1)
    request.skipped = 1 + static_cast<std::uint32_t>(pace.below(plan.servers.size() - 1));
  request.operation = draw_operation(plan, i, seen, now, content);
  return request;
}

std::uint32_t count_final_reads(const WorkloadPlan& plan, Time last_request) {
  std::uint64_t keys = plan.final_reads.size();
  if (plan.workload.active_keys == 0) return static_cast<std::uint32_t>(keys);
  if (!plan.workload.requests)
    keys = std::max(keys, first_active_key(plan.workload, last_request) + plan.workload.active_keys);
  const std::uint64_t clients = plan.self.group->count;
  return static_cast<std::uint32_t>((keys + clients - 1) / clients);
}

WireOperation final_read(const WorkloadPlan& plan, std::uint32_t i, std::uint32_t count) {
  if (plan.workload.active_keys == 0) return plan.final_reads[i];
  const std::uint64_t key = plan.self.index + std::uint64_t{count - 1 - i} * plan.self.group->count;
  if (plan.workload.requests) return plan.final_reads[key % plan.final_reads.size()];
  if (plan.workload.kind != MachineWorkload::Kind::ListAppend)
    return {plan.final_reads.front().function, name_of_key(key)};
  return {"txn", {}, fmt::format(R"([["r","{}",null]])", name_of_key(key))};
}

void remember_value(SeenValues& seen, const WireOperation& operation, const std::string& result) {
  if (operation.key.empty() || operation.function == "append" || operation.function == "send") return;
  if (operation.function == "poll") remember_offset(seen.try_emplace(operation.key, "0").first->second, result);
  else if (operation.function != "cas") seen[operation.key] = result;
  else if (result == "true")
    seen[operation.key] = text_of_argument(std::get<json::Array>(json::parse(operation.value).value().is).at(1));
}

}  // namespace faultline::workloads
