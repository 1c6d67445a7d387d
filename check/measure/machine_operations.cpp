#include "check/measure/machine_operations.hpp"

#include <algorithm>
#include <set>

#include "check/history/model.hpp"
#include "check/machines/machine_history.hpp"

namespace faultline {
namespace {

OperationResult result_in_history(const history::Operation& o, const history::Model& model, Time ended) {
  if (o.outcome == history::Outcome::Failed) return OperationResult::Refused;
  if (o.outcome == history::Outcome::Unknown)
    return ended == Time::max() ? OperationResult::Open : OperationResult::Unknown;
  return was_refused(o, model) ? OperationResult::Failed : OperationResult::Succeeded;
}

/// A transaction has its keys in its steps.
history::Value object_of_final_read(const history::Operation& o) { return o.function == "txn" ? o.argument : o.key; }

/// A final read goes to each server. If one refuses it or is dead, a client that has the answer of another one waits
/// for nothing, so that is no outage. A queue is read when it is found empty.
void abandon_needless_final_reads(const history::History& history, std::vector<ClientOperation>& measured) {
  const auto is_final_answer = [&](std::size_t i) {
    const history::Operation& o = history.operations[i];
    return o.is_final && measured[i].is_answered() && (o.function != "dequeue" || o.result == history::Value{});
  };
  std::set<std::pair<ProcessId, history::Value>> known;
  for (std::size_t i = 0; i < measured.size(); ++i)
    if (is_final_answer(i)) known.emplace(measured[i].client, object_of_final_read(history.operations[i]));
  for (std::size_t i = 0; i < measured.size(); ++i) {
    ClientOperation& o = measured[i];
    if (!history.operations[i].is_final || o.is_answered()) continue;
    if (!known.contains({o.client, object_of_final_read(history.operations[i])})) continue;
    o.is_abandoned = true;
    if (o.result == OperationResult::Refused) o.ended = o.due;
  }
}

}  // namespace

OperationsOfMachines operations_of_machines(const ClientHistory& clients, const MachineHistory& machines) {
  OperationsOfMachines all;
  Duration slowest_answer{};
  for (std::size_t i = 0; i < clients.history->operations.size(); ++i) {
    const history::Operation& o = clients.history->operations[i];
    const MachineHistory::Place& place = machines.places[i];
    if (!std::ranges::contains(all.kinds, o.function)) all.kinds.push_back(o.function);
    all.operations.push_back(
        {.client = place.machine,
         .kind = static_cast<std::uint32_t>(std::ranges::find(all.kinds, o.function) - all.kinds.begin()),
         .result = result_in_history(o, *clients.model, place.ended_at),
         .due = o.invoked.at,
         .is_awaited = true,
         .ended = place.ended_at,
         .request = place.invoked,
         .answer = place.ended.value_or(0),
         .text = o.outcome == history::Outcome::Unknown ? invocation_text(o) : "",
         .is_abandoned = !place.ended && place.ended_at != Time::max()});
    if (all.operations.back().is_answered()) slowest_answer = std::max(slowest_answer, all.operations.back().latency());
  }
  // A refusal has no latency (waits.hpp). But one that is slower than each answer is a time-out, and lacks its answer.
  for (ClientOperation& o : all.operations)
    if (o.result == OperationResult::Refused && o.latency() <= slowest_answer) o.ended = o.due;
  abandon_needless_final_reads(*clients.history, all.operations);
  return all;
}

}  // namespace faultline
