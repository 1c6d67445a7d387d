#include "check/history/linearizability/linearizable.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <stdexcept>

#include "check/history/linearizability/collections.hpp"
#include "check/history/linearizability/guess.hpp"
#include "check/history/linearizability/search.hpp"
#include "check/history/linearizability/zones.hpp"
#include "check/history/models.hpp"

namespace faultline::history {
namespace {

/// The operations of the history by groups of objects that none touches together, each in the order of invocations.
std::vector<std::vector<std::size_t>> objects(const History& history, const Model& model) {
  std::map<Value, std::size_t> numbers;
  std::vector<std::size_t> parent;
  const auto root = [&](std::size_t at) {
    while (parent[at] != at) at = parent[at] = parent[parent[at]];
    return at;
  };
  std::vector<std::pair<std::size_t, std::size_t>> touched;  // operation, one of its objects
  for (std::size_t i = 0; i < history.operations.size(); ++i) {
    const Operation& o = history.operations[i];
    if (auto problem = model.unfit(o.function, o.argument)) throw std::invalid_argument(*problem);
    if (o.outcome == Outcome::Failed) continue;
    std::optional<std::size_t> first;
    for (Value& key : model.touches(o)) {
      const auto [at, fresh] = numbers.try_emplace(std::move(key), parent.size());
      if (fresh) parent.push_back(at->second);
      if (first) parent[root(at->second)] = root(*first);
      else first = at->second;
    }
    if (first) touched.emplace_back(i, *first);  // an empty transaction touches none
  }
  std::vector<std::vector<std::size_t>> groups;
  std::map<std::size_t, std::size_t> group_of;
  for (const auto& [operation, object] : touched) {
    const auto [at, fresh] = group_of.try_emplace(root(object), groups.size());
    if (fresh) groups.emplace_back();
    groups[at->second].push_back(operation);
  }
  return groups;
}

std::uint64_t end_of(const History& h, std::size_t operation) { return h.operations[operation].returned.order; }

/// Describes the shortest known prefix of a history that is not linearizable.
struct Failure {
  Obstacle obstacle;
  std::vector<Placed> order;
};

/// The budget that all searches share. It has their limits and counts their work.
class Allowance {
 public:
  explicit Allowance(const SearchLimits& limits) : limits_(limits) {}
  /// Goes on until the search has taken `most_steps` in all.
  std::optional<bool> run(Search& search, std::uint64_t most_steps) {
    const std::uint64_t steps_before = search.steps(), configurations_before = search.configurations();
    SearchLimits part = limits_;
    part.steps = std::min(most_steps, steps_before + left());
    part.bytes -= std::min(part.bytes, held);
    const std::optional<bool> fits = search.run(part);
    steps += search.steps() - steps_before, configurations += search.configurations() - configurations_before;
    bytes = std::max(bytes, held + search.bytes());
    stopped = stopped || search.gave_up() == Search::GaveUp::Stopped;
    return fits;
  }
  /// The judge of a set, queue or counter gets half of the steps, so that the search has a chance where it fails.
  CollectionVerdict run(const History& history, const Model& model, const std::vector<std::size_t>& operations) {
    CollectionVerdict judgement =
        judge_collection(history, model, operations, {left() / 2, limits_.bytes, limits_.stop});
    steps += judgement.steps;
    stopped = stopped || judgement.stopped;
    return judgement;
  }
  std::uint64_t left() const { return limits_.steps - std::min(steps, limits_.steps); }
  std::string why(Search::GaveUp gave_up) const {
    if (stopped) return "it was stopped";
    if (gave_up == Search::GaveUp::Memory)
      return "undecided after " + std::to_string(steps) + " search steps, which used all " +
             std::to_string(limits_.bytes) + " bytes of memory allowed";
    return "undecided after " + std::to_string(limits_.steps) + " search steps";
  }

  std::uint64_t steps = 0, configurations = 0, bytes = 0;
  std::uint64_t held = 0;  // bytes of the searches that wait to go on
  bool stopped = false;

 private:
  const SearchLimits& limits_;
};

/// Judges one group of operations.
class Group {
 public:
  Group(const History& history, const Model& model, std::vector<std::size_t> operations)
      : history_(history),
        model_(model),
        operations_(std::move(operations)) {}

  /// Tries to reach a verdict without a search. Tries the guessed order first, and then the method of the model.
  void judge_quickly(const std::vector<std::size_t>& guess, Allowance& allowance) {
    if (!guess.empty()) order_ = follow(guess, history_, model_, operations_);
    const bool is_register = model_.name == Register::name || model_.name == CasRegister::name;
    if (order_) return;
    if (!is_register && model_.name != KeyValue::name) return judge_as_collection(allowance);
    std::vector<Value> initial{history_.initial.value_or(is_register ? Value() : Value(""))};
    if (initial[0] == Value("") && !is_register) initial.emplace_back();
    const Zones zones(history_, operations_, initial);
    const std::optional<bool> fits = zones.linearizable();
    if (fits == true) order_ = zones.order();
    if (fits != false) return;
    const Obstacle obstacle = zones.obstacle();
    if (!obstacle.shortest) search(steps_to_explain, allowance);  // which may know better where it went wrong
    if (!is_judged()) failure_ = explain(obstacle, allowance);
    drop_search(allowance);
  }
  void search(std::uint64_t most_steps, Allowance& allowance) {
    if (!search_) search_ = std::make_unique<Search>(history_, model_, operations_);
    else allowance.held -= search_->bytes();
    const std::optional<bool> fits = allowance.run(*search_, most_steps);
    gave_up_ = search_->gave_up();
    if (fits == true) order_ = search_->order();
    if (fits == false) failure_ = Failure{search_->obstacle(), search_->order()};
    allowance.held += search_->bytes();
    if (fits || is_hopeless()) drop_search(allowance);
    if (fits == false) failure_ = shorten(std::move(*failure_), most_steps, allowance);
  }

  bool is_judged() const { return order_ || failure_; }
  /// More steps would not help.
  bool is_hopeless() const { return gave_up_ == Search::GaveUp::Memory; }
  Search::GaveUp gave_up() const { return gave_up_; }
  const std::optional<std::vector<Placed>>& order() const { return order_; }
  std::optional<Failure>& failure() { return failure_; }
  const std::vector<std::size_t>& operations() const { return operations_; }

 private:
  static constexpr std::uint64_t steps_to_explain = 100'000;
  static constexpr std::size_t operations_to_explain = 2000;  // a search needs a bit for each one without answer

  void judge_as_collection(Allowance& allowance) {
    CollectionVerdict judgement = allowance.run(history_, model_, operations_);
    order_ = std::move(judgement.order);
    if (!judgement.obstacle) return;
    if (operations_.size() <= operations_to_explain) search(steps_to_explain, allowance);  // which knows the states
    drop_search(allowance);
    if (order_) throw std::logic_error("the search finds an order although " + judgement.obstacle->finding);
    if (!failure_) failure_ = Failure{*judgement.obstacle, {}};
    failure_->obstacle.finding = std::move(judgement.obstacle->finding);
    failure_->obstacle.facts = std::move(judgement.obstacle->facts);
  }

  void drop_search(Allowance& allowance) {
    if (search_) allowance.held -= search_->bytes();
    search_.reset();
  }

  /// Adds the states that were possible and the order of what came before, if a short search finds them.
  Failure explain(Obstacle known, Allowance& allowance) {
    Failure failure{std::move(known), {}};
    const Obstacle zones = failure.obstacle;
    const auto fits = fits_until(end_of(history_, zones.last), steps_to_explain, allowance, failure);
    if (fits == true && zones.shortest)
      throw std::logic_error("zones and search disagree on " + described(history_.operations[zones.last]));
    failure.obstacle.shortest = zones.shortest;
    return failure;
  }

  /// Searches for the shortest prefix that is not linearizable. The history is linearizable before the return of the
  /// blocked operation. A longer prefix may be linearizable too, because its pending operations may have any result.
  /// Tries prefixes with 1, 2, 4, ... more returns, and then bisects.
  Failure shorten(Failure whole, std::uint64_t most_steps, Allowance& allowance) {
    std::vector<std::uint64_t> returns;
    for (std::size_t i : operations_)
      if (history_.operations[i].outcome == Outcome::Returned) returns.push_back(end_of(history_, i));
    std::sort(returns.begin(), returns.end());
    const auto place = [&](std::size_t operation) {
      return static_cast<std::size_t>(std::lower_bound(returns.begin(), returns.end(), end_of(history_, operation)) -
                                      returns.begin());
    };
    std::size_t low = place(whole.obstacle.blocked), high = returns.size(), step = 0;
    while (low < high) {  // the first `low` returns have an order, `high` + 1 none
      const std::size_t middle = high == returns.size() ? std::min(low + step, high - 1) : (low + high) / 2;
      step = 2 * step + 1;
      const std::optional<bool> fits = fits_until(returns[middle], 8 * most_steps, allowance, whole);
      if (!fits) return whole.obstacle.shortest = false, whole;
      if (*fits) low = middle + 1;
      else high = middle, low = std::max(low, place(whole.obstacle.blocked));
    }
    return whole;
  }

  /// Whether there is an order up to this event; if not, `failure` becomes what is known of that.
  std::optional<bool> fits_until(std::uint64_t event, std::uint64_t most_steps, Allowance& allowance,
                                 Failure& failure) {
    History part;
    part.initial = history_.initial;
    std::vector<std::size_t> numbers;
    for (std::size_t i : operations_) part.operations.push_back(history_.operations[i]);
    part = prefix(part, event);
    for (std::size_t i = 0; i < part.operations.size(); ++i) numbers.push_back(i);
    Search search(part, model_, numbers);
    const std::optional<bool> fits = allowance.run(search, most_steps);
    if (fits != false) return fits;
    failure = {search.obstacle(), search.order()};
    failure.obstacle.blocked = operations_[failure.obstacle.blocked];
    for (Placed& p : failure.order) p.operation = operations_[p.operation];
    for (std::size_t i : operations_)
      if (history_.operations[i].returned.order == event) failure.obstacle.last = i;
    return false;
  }

  const History& history_;
  const Model& model_;
  std::vector<std::size_t> operations_;
  std::optional<std::vector<Placed>> order_;
  std::optional<Failure> failure_;
  std::unique_ptr<Search> search_;  // while it may go on
  Search::GaveUp gave_up_ = Search::GaveUp::No;
};

/// The part of the guess that is of each group.
std::vector<std::vector<std::size_t>> guesses_of(const std::vector<Group>& groups,
                                                 const std::vector<std::size_t>& guess, const History& history) {
  std::vector<std::vector<std::size_t>> parts(groups.size());
  if (guess.empty()) return parts;
  std::vector<std::size_t> group_of(history.operations.size(), groups.size());
  for (std::size_t g = 0; g < groups.size(); ++g)
    for (std::size_t i : groups[g].operations()) group_of[i] = g;
  for (std::size_t i : guess)
    if (group_of.at(i) < groups.size()) parts[group_of[i]].push_back(i);
  return parts;
}

constexpr std::uint64_t first_steps = 50'000, growth = 8;

/// A few steps for every group, then more and more, until one has no order, or all have one, or nothing is left.
void search(std::vector<Group>& groups, const SearchLimits& limits, Allowance& allowance) {
  const auto any = [&](auto what) { return std::ranges::any_of(groups, what); };
  const auto failed = [](Group& g) { return g.failure().has_value(); };
  const auto open = [](Group& g) { return !g.is_judged() && !g.is_hopeless(); };
  for (std::uint64_t steps = first_steps; any(open) && !any(failed); steps *= growth) {
    for (Group& group : groups) {
      if (!open(group)) continue;
      group.search(steps, allowance);
      if (allowance.stopped || allowance.left() == 0) return;
    }
    if (steps >= limits.steps) return;
  }
}

std::string not_exercised(const History& history) {
  const bool any = std::ranges::any_of(history.operations, [](auto& o) { return o.outcome == Outcome::Returned; });
  return any ? "no response depends on the state: there are only operations such as " + history.operations[0].function
             : "no operation returned";
}

}  // namespace

Linearizability linearizable(const History& history, const Model& model, const SearchLimits& limits,
                             const std::vector<std::size_t>& guess) {
  if (history.initial)
    if (auto problem = model.unfit_initial(*history.initial)) throw std::invalid_argument(*problem);
  std::vector<Group> groups;
  for (auto& operations : objects(history, model)) groups.emplace_back(history, model, std::move(operations));
  Linearizability all{.objects = groups.size()};
  for (const Operation& o : history.operations) all.judged += o.outcome == Outcome::Returned && model.observes(o);
  if (all.judged == 0) {
    all.why = not_exercised(history);
    return all;
  }

  Allowance allowance(limits);
  const auto guesses = guesses_of(groups, guess, history);
  for (std::size_t g = 0; g < groups.size(); ++g) groups[g].judge_quickly(guesses[g], allowance);
  search(groups, limits, allowance);
  all.steps = allowance.steps, all.configurations = allowance.configurations, all.bytes = allowance.bytes;

  for (Group& group : groups) {
    if (!group.is_judged() && all.why.empty()) all.why = allowance.why(group.gave_up());
    if (!group.failure()) continue;
    if (all.obstacle && end_of(history, all.obstacle->last) < end_of(history, group.failure()->obstacle.last)) continue;
    all.obstacle = std::move(group.failure()->obstacle), all.order = std::move(group.failure()->order);
    all.obstacle->among = group.operations();
  }
  if (all.obstacle) {
    all.verdict = Verdict::Violated;
    all.why.clear();
    return all;
  }
  for (const Group& group : groups)
    if (group.order()) all.order.insert(all.order.end(), group.order()->begin(), group.order()->end());
  std::stable_sort(all.order.begin(), all.order.end(), [](auto& a, auto& b) { return a.point < b.point; });
  if (all.why.empty()) all.verdict = Verdict::Ok;
  return all;
}

History prefix(const History& history, std::uint64_t order) {
  History part;
  part.events = std::min(order, history.events), part.initial = history.initial;
  for (const Operation& o : history.operations) {
    if (o.invoked.order > order) break;
    part.operations.push_back(o);
    Operation& copy = part.operations.back();
    if (copy.outcome == Outcome::Returned && copy.returned.order > order)
      copy.outcome = Outcome::Unknown, copy.result = {}, copy.returned = {};
  }
  return part;
}

}  // namespace faultline::history
