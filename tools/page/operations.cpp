#include "tools/page/operations.hpp"

#include <nlohmann/json.hpp>
#include <numeric>

#include "check/history/linearizable.hpp"
#include "check/history/transactions.hpp"
#include "tools/report/json_document.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {
namespace {

std::string sentence_about(const history::Linearizability& result) {
  if (result.verdict == Verdict::Ok) return "This order of the operations explains all answers that are listed here.";
  if (!result.obstacle) return "No order of the operations is known: " + result.why + ".";
  std::string text = "No order of these operations explains the answer of the marked one.";
  const auto& possible = result.obstacle->possible;
  for (std::size_t i = 0; i < possible.size() && i < 3; ++i)
    text += " In the state " + shortened(possible[i].state, 60) + ", its answer would be " +
            shortened(possible[i].response, 60) + ".";
  return text;
}

}  // namespace

std::string linearization_json(const ClientHistory& clients) {
  using nlohmann::ordered_json;
  const auto& all = clients.history->operations;
  if (all.empty() || history::is_transactional(*clients.model)) return "null";
  const auto result = history::linearizable(*clients.history, *clients.model, {.steps = 50'000'000});
  const auto end = result.obstacle ? all[result.obstacle->last].returned.order : clients.history->events;

  ordered_json rows = ordered_json::array();
  std::vector<bool> is_listed(all.size());
  const auto add = [&](std::size_t i, const ordered_json& point) {
    const history::Operation& o = all[i];
    if (is_listed[i] || o.invoked.order > end) return;
    is_listed[i] = true;
    rows.push_back({{"client", o.client},
                    {"text", shortened(to_text(o), 80)},
                    {"at", o.invoked.at.time_since_epoch().count()},
                    {"begin", o.invoked.order},
                    {"end", o.returned.order <= end ? ordered_json(o.returned.order) : nullptr},
                    {"point", point},
                    {"blocked", result.obstacle && result.obstacle->blocked == i}});
  };
  for (const history::Placed& placed : result.order) add(placed.operation, placed.point);
  std::vector<std::size_t> others(result.verdict == Verdict::Ok ? 0 : all.size());
  std::iota(others.begin(), others.end(), 0);
  for (std::size_t i : result.obstacle ? result.obstacle->among : others) add(i, nullptr);
  return json_document({{"text", sentence_about(result)}, {"operations", rows}}, -1);
}

}  // namespace faultline::tools
