#include "check/linearizability_check.hpp"

#include <stdexcept>
#include <utility>

#include "check/goals.hpp"
#include "check/history/linearizability/explain.hpp"
#include "check/history/linearizability/linearizable.hpp"
#include "check/history/models.hpp"
#include "check/history/workloads/workloads.hpp"
#include "sim/core/words.hpp"

namespace faultline {

/// The history before a process first asked again without an answer. Until then, each answer has only one request to
/// which it can belong. `process_of` gives the process of an operation.
static history::History before_second_request(history::History history, const auto& process_of) {
  std::map<ProcessId, std::uint64_t> last_answers;
  for (std::size_t i = 0; i < history.operations.size(); ++i) {
    const std::uint64_t asked = history.operations[i].invoked.order;
    if (std::exchange(last_answers[process_of(i)], history.operations[i].returned.order) < asked) continue;
    history.operations.resize(i);
    history.events = asked - 1;
    break;
  }
  for (history::Operation& operation : history.operations) {
    if (operation.returned.order <= history.events) continue;
    operation.outcome = history::Outcome::Unknown;
    operation.result = {};
    operation.returned = {};
  }
  return history;
}

LinearizabilityCheck::LinearizabilityCheck(std::string_view model) : model_(history::find_model(model)) {
  const auto has_order = [](const history::Model& m) { return !history::judge_workload({}, m); };
  if (model_ && has_order(*model_)) return;
  std::vector<std::string> names;
  for (const history::Model* known : history::models())
    if (has_order(*known)) names.emplace_back(known->name);
  throw std::invalid_argument("LinearizabilityCheck takes " + enumerate(names, "or") + ", found \"" +
                              std::string(model) + "\"");
}

void LinearizabilityCheck::invoke(const Observation& o, std::string function, history::Value argument,
                                  history::Value key) {
  if (waiting_.contains(o.process)) {
    asked_twice_ = o.process;
    gives_up(o.process);
  }
  const auto [client, is_new] = clients_.try_emplace(o.process, next_client_);
  if (is_new) ++next_client_;
  waiting_[o.process] =
      history_.invoke(client->second, std::move(function), std::move(argument), std::move(key), history::at(o.at));
  asked_.push_back({o.process});
}

void LinearizabilityCheck::returns(const Observation& o, history::Value result) {
  if (const auto operation = take_operation(o)) history_.returns(*operation, std::move(result), history::at(o.at));
}

void LinearizabilityCheck::fails(const Observation& o) {
  if (const auto operation = take_operation(o)) history_.fails(*operation, history::at(o.at));
}

void LinearizabilityCheck::gives_up(ProcessId process) {
  if (waiting_.erase(process) > 0) clients_.erase(process);
}

std::optional<std::size_t> LinearizabilityCheck::take_operation(const Observation& o) {
  const auto waiting = waiting_.extract(o.process);
  if (!waiting.empty()) {
    asked_[waiting.mapped()].answer = o.record;
    return waiting.mapped();
  }
  // The answer may be late. It certainly belongs to the first operation that the client gave up only if the client has
  // not asked since. Otherwise an earlier answer may have gone to the wrong operation too.
  std::optional<std::size_t> given_up;
  for (std::size_t i = 0; i < asked_.size(); ++i) {
    if (asked_[i].process != o.process) continue;
    if (given_up) {
      asked_twice_ = o.process;
      return std::nullopt;
    }
    if (history_.operations[i].outcome == history::Outcome::Unknown) given_up = i;
  }
  if (given_up) asked_[*given_up].answer = o.record;
  else if (!unasked_) unasked_ = UnaskedAnswer{o.process, o.at, o.record};
  return given_up;
}

void LinearizabilityCheck::judge(Tally& tally, std::string_view property, const RunFacts& run) const {
  if (unasked_) {
    tally.judged(property);
    tally.broken(property, unasked_->record, [&] {
      return Violation{
          "answered-unasked", "{} got a response at {} without a pending request", {unasked_->process, unasked_->at}};
    });
    return;
  }
  // If the first part of a history has no order, no later event can give it one.
  std::optional<history::History> first_part;
  if (asked_twice_) first_part = before_second_request(history_, [&](std::size_t i) { return asked_[i].process; });
  const history::History& certain = first_part ? *first_part : history_;
  const auto found =
      history::linearizable(certain, *model_, {.steps = run.most_search, .bytes = std::uint64_t{1} << 28});
  if (asked_twice_ && found.verdict != Verdict::Violated) {
    tally.open(property, Reason::NoChecker, [&] {
      return name(*asked_twice_) +
             " made a request while another was pending, so responses cannot be matched to requests. If the client "
             "gave up the earlier request, the checker must omit its response, besides calling gives_up(). "
             "Otherwise give the port Usage::Sequential";
    });
    return;
  }
  tally.judged(property, found.judged);
  if (found.verdict == Verdict::Inconclusive)
    tally.open(property, found.judged == 0 ? Reason::NotExercised : Reason::Undecided, [&] { return found.why; });
  if (found.verdict != Verdict::Violated) return;
  const history::Obstacle& obstacle = found.obstacle.value();
  const history::Operation& blocked = certain.operations[obstacle.blocked];
  tally.broken(property, asked_[obstacle.last].answer, [&] {
    return Violation{"no-order",
                     "{}'s {}, invoked at {}, cannot be linearized{}",
                     {asked_[obstacle.blocked].process, to_text(blocked), blocked.invoked.at,
                      history::expected_responses(obstacle, blocked)}};
  });
}

}  // namespace faultline
