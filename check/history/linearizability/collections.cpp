#include "check/history/linearizability/collections.hpp"

#include <algorithm>

#include "check/history/models.hpp"
#include "sim/core/vocabulary.hpp"

namespace faultline::history {

void CollectionVerdict::blame(const History& history, std::size_t operation, std::string finding) {
  blame(history, operation, {}, std::move(finding));
}

void CollectionVerdict::blame(const History& history, std::size_t operation, FindingFacts facts, std::string finding) {
  const auto end = [&](std::size_t i) { return history.operations[i].returned.order; };
  if (obstacle && end(obstacle->last) <= end(operation)) return;
  facts.operations.push_back(operation);
  obstacle = {.last = operation,
              .blocked = operation,
              .among = {},
              .possible = {},
              .shortest = false,
              .finding = std::move(finding),
              .facts = std::move(facts)};
}

bool CollectionVerdict::must_end(const SearchLimits& limits, std::uint64_t bytes) {
  if (limits.stop && !stopped && steps >= next_stop) {
    next_stop = steps + 10'000;
    stopped = limits.stop();
  }
  return stopped || steps > limits.steps || bytes > limits.bytes;
}

std::string call_text(const Operation& o) {
  return Vocabulary::current().client(o.client) + "'s " + o.function + "(" +
         (o.argument.nil() ? "" : to_text(o.argument)) + ") (" + interval_text(o) + ")";
}

CollectionVerdict judge_collection(const History& history, const Model& model,
                                   const std::vector<std::size_t>& operations, const SearchLimits& limits) {
  CollectionVerdict judgement;
  if (model.name == Set::name) judgement = judge_set(history, operations, limits);
  else if (model.name == Queue::name) judgement = judge_queue(history, operations);
  else if (model.name == Counter::name) judgement = judge_counter(history, operations, limits);
  if (!judgement.order) return judgement;
  const auto object = model.object({&history.operations[operations.front()]}, history.initial);
  const auto fits = [&](const Placed& p) { return object->apply(history.operations[p.operation]); };
  if (!std::ranges::all_of(*judgement.order, fits)) judgement.order.reset();
  return judgement;
}

}  // namespace faultline::history
