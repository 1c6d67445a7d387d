#include "check/history/linearizability/counter_guess.hpp"

#include <algorithm>
#include <bitset>
#include <deque>
#include <queue>
#include <span>
#include <utility>

#include "check/history/linearizability/combinations.hpp"
#include "check/history/linearizability/row_set.hpp"

namespace faultline::history {
namespace {

class CounterGuess {
 public:
  CounterGuess(CounterPosition& position, const SearchLimits& limits, CollectionVerdict& result)
      : position_(&position),
        limits_(&limits),
        result_(&result),
        reward_(1 + (reward_of_add * position.percent_unanswered() / 100)) {}

  void run() {
    nodes_.push_back({.mark = position_->mark()});
    plan_expansion(0, 0);
    while (!position_->open().empty()) {
      if (tasks_.empty() || result_->must_end(*limits_, bytes())) return;
      const Task task = tasks_.top();
      tasks_.pop();
      go_to(task.node);
      if (task.move.answered + task.move.spare > 0) follow(task);
      else expand(task.level);
    }
    result_->order = position_->order();
  }

 private:
  // The age of an add without answer is the number of those that began after it. The costs were tuned on random
  // histories, and change only how soon an order is found.
  static constexpr std::size_t recent = 16;  // older adds have the same cost
  static constexpr std::int64_t cost_of_add = 100, cost_of_age = 20, cost_of_old_add = 400, cost_of_level = 130,
                                cost_of_any_way = 600, cost_of_visit = 100, reward_of_add = 300;
  static constexpr std::size_t most_open = 12;  // answered adds of which each subset is tried
  /// A move of level n takes n adds without answer. One of the level `any_way` takes any number.
  static constexpr std::uint8_t highest_level = 6, any_way = highest_level + 1;

  using Ages = std::bitset<recent>;
  /// A piece of moves_: first the operations with an answer, then the amounts of the adds without one.
  struct Move {
    std::size_t first = 0;
    std::uint32_t answered = 0, spare = 0;
  };
  struct Node {
    CounterPosition::Mark mark;
    std::size_t parent = 0;
    Move move{};            // from the parent
    std::int64_t cost = 0;  // of all moves from the start
    Ages used{};
  };
  /// To make a move from a node, or, if the move is empty, to find the moves of a level.
  struct Task {
    std::int64_t score = 0, cost = 0;
    std::size_t number = 0, node = 0;
    Move move{};
    Ages used{};
    std::uint8_t level = 0;
    bool operator<(const Task& other) const { return std::pair(score, number) < std::pair(other.score, other.number); }
  };

  std::uint64_t bytes() const {
    return (nodes_.size() * sizeof(Node)) + (tasks_.size() * sizeof(Task)) + (moves_.size() * sizeof(std::int64_t)) +
           seen_.bytes() + alike_.bytes();
  }

  // ---- between the nodes

  void apply(const Move& move) {
    const std::size_t amounts = move.first + move.answered;
    for (std::size_t k = amounts; k < amounts + move.spare; ++k) position_->place_spare(moves_[k]);
    for (std::size_t k = move.first; k < amounts; ++k) position_->place(static_cast<std::size_t>(moves_[k]));
    position_->settle();
  }
  void go_to(std::size_t node) {
    std::vector<std::size_t> down;
    std::size_t common = node;
    for (std::size_t other = here_; common != other; result_->steps += 4) {
      if (common > other) down.push_back(std::exchange(common, nodes_[common].parent));
      else other = nodes_[other].parent;
    }
    position_->go_back_to(nodes_[common].mark);
    for (; !down.empty(); down.pop_back()) apply(nodes_[down.back()].move);
    here_ = node;
  }
  void follow(const Task& task) {
    const std::size_t begun = position_->count_unanswered();
    apply(task.move);
    if (position_->open().empty()) return;
    const CounterPosition::Mark& now = position_->mark();
    if (!seen_.insert(now.hash.data()).second) {
      position_->go_back_to(nodes_[here_].mark);
      return;
    }
    // Nodes that differ only in their adds without answer mostly fail alike.
    const CounterPosition::Hash key{now.answered, static_cast<std::uint64_t>(now.sum)};
    const auto [number, is_new] = alike_.insert(key.data());
    if (is_new) visits_.push_back(0);
    nodes_.push_back({now, here_, task.move, task.cost + (cost_of_visit * visits_[number]++),
                      task.used << (position_->count_unanswered() - begun)});
    here_ = nodes_.size() - 1;
    plan_expansion(0, 0);
  }

  void plan(Task task, std::int64_t cost) {
    const std::size_t progress = position_->mark().opened - position_->open().size() + task.move.answered;
    task.node = here_;
    task.number = ++count_tasks_;
    task.cost = nodes_[here_].cost + cost;
    task.score = (reward_ * static_cast<std::int64_t>(progress)) - task.cost;
    tasks_.push(task);
    result_->steps += 20;
  }
  void plan_expansion(std::uint8_t level, std::int64_t cost) { plan({.level = level}, cost); }
  /// Plans the move of answered_ and spare_.
  void plan_move(std::int64_t cost) {
    const Move move{moves_.size(), static_cast<std::uint32_t>(answered_.size()),
                    static_cast<std::uint32_t>(spare_.size())};
    for (const std::size_t i : answered_) moves_.push_back(static_cast<std::int64_t>(i));
    moves_.insert(moves_.end(), spare_.begin(), spare_.end());
    plan({.move = move, .used = used_}, cost);
  }

  // ---- the moves from a node

  void begin_move() {
    answered_.clear();
    spare_.clear();
    used_ = nodes_[here_].used;
  }
  void expand(std::uint8_t level) {
    const std::int64_t sum = position_->mark().sum;
    const std::size_t head = position_->open().begin()->second;
    if (level == 0 && position_->is_add(head) && position_->may_reach(sum + position_->number_of(head))) {
      begin_move();
      answered_.push_back(head);
      plan_move(0);
    }
    const std::vector<std::int64_t> targets = position_->targets();
    if (targets.empty()) return;
    std::vector<std::size_t> adds;  // by return
    for (const auto& [_, i] : position_->open())
      if (position_->is_add(i)) adds.push_back(i);
    if (level > 0) latest_ = position_->latest_amounts(recent);
    for (const std::int64_t target : targets) {
      begin_move();
      if (level == any_way) choose_any_way(adds, target - sum);
      else choose_answered(std::span(adds).first(std::min(adds.size(), most_open)), target - sum, level);
    }
    if (level == 1) plan_expansion(any_way, cost_of_any_way);
    if (level < highest_level) plan_expansion(level + 1, cost_of_level * (level + 1));
  }
  void choose_answered(std::span<const std::size_t> adds, std::int64_t rest, std::size_t count) {
    ++result_->steps;
    if (position_->only_grows() && rest < 0) return;
    if (adds.empty()) {
      choose_spare(rest, count, 0, 0);
      return;
    }
    choose_answered(adds.subspan(1), rest, count);
    answered_.push_back(adds[0]);
    choose_answered(adds.subspan(1), rest - position_->number_of(adds[0]), count);
    answered_.pop_back();
  }
  bool has_spare(std::int64_t amount) {
    result_->steps += 4;
    return position_->count_spare(amount) > std::ranges::count(spare_, amount);
  }
  /// Makes `rest` of `count` adds without answer that have at least this age. Only the last one may be old.
  void choose_spare(std::int64_t rest, std::size_t count, std::size_t age, std::int64_t cost) {
    if (count == 0 && rest == 0) plan_move(cost);
    if (count == 0 || (position_->only_grows() && rest <= 0) || result_->steps > limits_->steps) return;
    for (; age < latest_.size(); ++age) {
      const std::int64_t amount = latest_[age];
      if ((count == 1 && amount != rest) || used_[age] || !has_spare(amount)) continue;
      spare_.push_back(amount);
      used_.set(age);
      choose_spare(rest - amount, count - 1, age + 1,
                   cost + cost_of_add + (cost_of_age * static_cast<std::int64_t>(age)));
      used_.reset(age);
      spare_.pop_back();
      if (count == 1) return;
    }
    if (count > 1 || !has_spare(rest)) return;
    spare_.push_back(rest);
    plan_move(cost + cost_of_old_add);
    spare_.pop_back();
  }
  /// Plans the first few ways to make `rest` of any adds. They prefer those with an answer, and then the recent ones.
  void choose_any_way(const std::vector<std::size_t>& adds, std::int64_t rest) {
    constexpr std::size_t most_ways = 4, most_amounts = 1000, most_steps = 20'000;
    std::vector<Combinations::Stock> stocks;
    stocks.reserve(adds.size() + recent);
    for (const std::size_t i : adds) stocks.push_back({position_->number_of(i), 1});
    std::vector<std::size_t> ages;  // of the stocks after these
    for (std::size_t age = 0; age < latest_.size(); ++age) {
      if (used_[age] || !has_spare(latest_[age])) continue;
      spare_.push_back(latest_[age]);
      stocks.push_back({latest_[age], 1});
      ages.push_back(age);
    }
    if (position_->spare_amounts().size() <= most_amounts)
      for (const std::int64_t amount : position_->spare_amounts())
        if (has_spare(amount))
          stocks.push_back({amount, position_->count_spare(amount) - std::ranges::count(spare_, amount)});
    const Combinations ways(stocks, rest);
    const std::uint64_t limit = result_->steps + most_steps;
    std::optional<Combinations::Choice> choice;
    for (std::size_t way = 0; way < most_ways; ++way) {
      choice = ways.next(choice, result_->steps, limit);
      if (!choice) return;
      begin_move();
      for (const auto& [stock, count] : *choice) {
        if (stock < adds.size()) answered_.push_back(adds[stock]);
        else spare_.insert(spare_.end(), static_cast<std::size_t>(count), stocks[stock].amount);
        if (stock >= adds.size() && stock - adds.size() < ages.size()) used_.set(ages[stock - adds.size()]);
      }
      plan_move(cost_of_any_way + static_cast<std::int64_t>(way));
    }
  }

  CounterPosition* position_;
  const SearchLimits* limits_;
  CollectionVerdict* result_;
  std::int64_t reward_;  // for each placed operation with an answer

  std::deque<Node> nodes_;  // each one after its parent
  std::size_t here_ = 0;    // the node of the position
  std::priority_queue<Task, std::deque<Task>> tasks_;
  std::size_t count_tasks_ = 0;
  std::deque<std::int64_t> moves_;
  RowSet seen_{2}, alike_{2};
  std::vector<std::uint32_t> visits_;  // by row of alike_

  // The move that is being chosen.
  std::vector<std::int64_t> latest_;  // amounts by age
  std::vector<std::size_t> answered_;
  std::vector<std::int64_t> spare_;
  Ages used_;
};

}  // namespace

void guess_counter_order(CounterPosition& position, const SearchLimits& limits, CollectionVerdict& result) {
  CounterGuess(position, limits, result).run();
}

}  // namespace faultline::history
