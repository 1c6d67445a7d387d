#include "explain/html/operations.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <numeric>

#include "check/history/isolation/transactions.hpp"
#include "check/history/linearizability/linearizable.hpp"
#include "check/history/workloads/workloads.hpp"
#include "explain/summary/json_document.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain {
namespace {
using nlohmann::ordered_json;

std::string sentence_about(const history::Linearizability& result) {
  if (result.verdict == Verdict::Ok) return "This order of the operations explains all responses listed here.";
  if (!result.obstacle) return "No order of the operations is known: " + result.why + ".";
  std::string text = "No order of these operations explains the response of the highlighted one.";
  const auto& possible = result.obstacle->possible;
  for (std::size_t i = 0; i < possible.size() && i < 3; ++i)
    text += " In the state " + shortened(possible[i].state, 60) + ", its response would be " +
            shortened(possible[i].response, 60) + ".";
  return text;
}

/// The rows of a timeline that ends at an event of the history.
struct OperationRows {
  const history::History& history;
  std::uint64_t end = history.events;
  std::vector<std::size_t> listed{};  ///< the operation of each row
  ordered_json rows = ordered_json::array();
  std::vector<bool> is_listed = std::vector<bool>(history.operations.size());

  void add(std::size_t i, const ordered_json& point, bool is_blocked) {
    const history::Operation& o = history.operations[i];
    if (is_listed[i] || o.invoked.order > end) return;
    is_listed[i] = true;
    listed.push_back(i);
    ordered_json& row = rows.emplace_back(ordered_json::object());  // a list in braces would make each member twice
    row.get_ref<ordered_json::object_t&>().reserve(7);
    row["client"] = o.client;
    row["text"] = shortened(to_text(o), 80);
    row["at"] = o.invoked.at.time_since_epoch().count();
    row["begin"] = o.invoked.order;
    row["end"] = o.returned.order <= end ? ordered_json(o.returned.order) : nullptr;
    row["point"] = point;
    row["blocked"] = is_blocked;
  }
};

/// Returns the sentence about the order.
std::string add_in_linear_order(const ClientHistory& clients, OperationRows& rows) {
  const auto& all = clients.history->operations;
  const auto result = history::linearizable(*clients.history, *clients.model, {.steps = 50'000'000});
  if (result.obstacle) rows.end = all[result.obstacle->last].returned.order;
  const auto is_blocked = [&](std::size_t i) { return result.obstacle && result.obstacle->blocked == i; };
  for (const history::Placed& placed : result.order)
    rows.add(placed.operation, placed.point, is_blocked(placed.operation));
  std::vector<std::size_t> others(result.verdict == Verdict::Ok ? 0 : all.size());
  std::iota(others.begin(), others.end(), 0);
  for (std::size_t i : result.obstacle ? result.obstacle->among : others) rows.add(i, nullptr, is_blocked(i));
  return sentence_about(result);
}

std::string add_as_they_began(const ClientHistory& clients, const MachineHistory& machines, OperationRows& rows) {
  for (std::size_t i = 0; i < clients.history->operations.size(); ++i) rows.add(i, nullptr, machines.impossible == i);
  return machines.impossible ? machines.explanation : "The operations are in the order in which they began.";
}

}  // namespace

std::string linearization_json(const ClientHistory& clients) {
  if (clients.history->operations.empty() || history::is_transactional(*clients.model)) return "null";
  OperationRows rows{*clients.history};
  const std::string text = add_in_linear_order(clients, rows);
  return json_document({{"text", text}, {"operations", std::move(rows.rows)}}, -1);
}

std::string operations_of_machines_json(const ClientHistory& clients, const MachineHistory& machines,
                                        const MachineOperations& operations) {
  if (clients.history->operations.empty()) return "null";
  const bool has_order =
      !history::is_transactional(*clients.model) && !history::judge_workload(*clients.history, *clients.model);
  OperationRows rows{*clients.history};
  const std::string text = has_order ? add_in_linear_order(clients, rows) : add_as_they_began(clients, machines, rows);
  for (std::size_t row = 0; row < rows.listed.size(); ++row) {
    const std::size_t i = rows.listed[row];
    rows.rows[row].update({{"name", machines.clients.at(clients.history->operations[i].client)},
                           {"server", operations.server_of(i)},
                           {"record", operations.record_of(i)},
                           {"contradicted", std::ranges::count(machines.contradicted, i) > 0}});
  }
  return json_document({{"text", text}, {"operations", std::move(rows.rows)}}, -1);
}

}  // namespace faultline::explain
