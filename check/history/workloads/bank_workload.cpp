// Jepsen's bank: transfers move money between accounts, so each read of all accounts has the same total. As in Jepsen,
// a read may leave out an account, and nothing says which transfers a read must show.
//
// In bank-full, all accounts have a known opening balance, so final reads must also show the acknowledged transfers.
#include "check/history/workloads/workloads.hpp"

#include <algorithm>
#include <utility>

#include "check/history/linearizability/collections.hpp"
#include "check/history/workloads/possible_sums.hpp"
#include "check/history/workloads/transfer.hpp"

namespace faultline::history {
namespace bank_workload {

/// The keys of JSON are texts. So a read has the account "3" where a transfer has 3.
Value unquoted(const Value& key) {
  const auto* text = key.as<std::string>();
  const auto number = text ? number_value(*text) : std::nullopt;
  return number && to_text(*number) == *text ? *number : key;
}

/// Drivers quote decimal numbers, as in "45.00".
Value amount_of(const Value& balance) {
  const auto* text = balance.as<std::string>();
  return (text ? number_value(*text) : std::nullopt).value_or(balance);
}

/// Calls see(account, balance). A list has rows [account balance], or the balances of the accounts 0, 1 and so on.
/// nil has none.
void each_balance(const Value& answer, const auto& see) {
  if (const auto* entries = answer.entries())
    for (std::size_t i = 0; i < entries->size(); i += 2) see(unquoted((*entries)[i]), amount_of((*entries)[i + 1]));
  const auto* list = answer.as<Value::List>();
  for (std::size_t i = 0; list && i < list->size(); ++i) {
    const auto* row = (*list)[i].as<Value::List>();
    if (row && row->size() == 2) see(unquoted(row->front()), amount_of(row->back()));
    else see(Value(i), amount_of((*list)[i]));
  }
}

/// Nothing if a balance or the sum is no whole number of 64 bits.
std::optional<std::int64_t> sum_of(const Value& answer) {
  std::int64_t sum = 0;
  bool is_exact = answer.nil() || answer.entries() || answer.as<Value::List>();
  each_balance(answer, [&](const Value&, const Value& balance) {
    const auto* amount = balance.as<std::int64_t>();
    is_exact = is_exact && amount && !__builtin_add_overflow(sum, *amount, &sum);
  });
  return is_exact ? std::optional(sum) : std::nullopt;
}

bool is_number(const Value& v) { return v.as<std::int64_t>() || (v.numeral() && !v.numeral()->starts_with('#')); }
/// Such as "$45", "45 EUR" or "45,0".
bool may_be_number(const Value& v) {
  const auto* text = v.as<std::string>();
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  if (!text) return is_number(v);
  return text->find_first_of("0123456789") != std::string::npos && std::ranges::count_if(*text, is_letter) <= 3;
}
bool is_negative(const Value& v) { return v.numeral() ? v.numeral()->starts_with('-') : *v.as<std::int64_t>() < 0; }

class Books {
 public:
  Books(const History& history, const std::vector<std::size_t>& operations, const BankRules& rules,
        WorkloadVerdict& result)
      : history_(history),
        rules_(rules),
        result_(result) {
    for (const std::size_t i : operations)
      if (history.operations[i].function == "read" && history.operations[i].outcome == Outcome::Returned)
        reads_.push_back(i);
    total_ = rules.total ? rules.total : usual_sum();
    find_accounts(operations);
  }

  void judge() {
    std::uint64_t with_balances = 0;
    for (const std::size_t read : reads_) with_balances += judge_read(read) ? 1 : 0;
    // A read that gives the total cannot contradict it.
    const bool compares = rules_.total || (reads_.size() > 1 && with_balances > 0);
    const bool inspects = with_balances > 0 && (!rules_.allows_negative || rules_.accounts);
    if (compares || inspects) result_.judged += reads_.size();
  }
  /// Whether two reads differ.
  bool has_changed() const {
    return std::ranges::any_of(reads_, [&](std::size_t read) { return answer(read) != answer(reads_.front()); });
  }
  const std::optional<std::int64_t>& total() const { return total_; }

 private:
  const Value& answer(std::size_t read) const { return history_.operations[read].result; }

  /// So a wrong first read gets the blame, and not all the others. Of two sums that are as frequent, the earlier one.
  std::optional<std::int64_t> usual_sum() const {
    std::vector<std::int64_t> sums;
    std::map<std::int64_t, std::size_t> counts;
    for (const std::size_t read : reads_)
      if (const auto sum = sum_of(answer(read))) {
        sums.push_back(*sum);
        ++counts[*sum];
      }
    if (sums.empty()) return std::nullopt;
    return *std::ranges::max_element(sums, {}, [&](std::int64_t sum) { return counts.at(sum); });
  }
  void find_accounts(const std::vector<std::size_t>& operations) {
    if (rules_.accounts) {
      for (const Value& account : *rules_.accounts) accounts_.insert(unquoted(account));
      return;
    }
    for (auto read = reads_.begin(); read != reads_.end() && accounts_.empty(); ++read)
      each_balance(answer(*read), [&](const Value& account, const Value&) { accounts_.insert(account); });
    for (const std::size_t i : operations)
      if (const auto order = transfer_order(history_.operations[i].argument))
        accounts_.insert({unquoted(order->from), unquoted(order->to)});
  }

  /// Blames a read for its first error, in the order of Jepsen. Returns whether it has a balance.
  bool judge_read(std::size_t read) {
    const Value& told = answer(read);
    std::optional<Value> unknown, unreadable, overdrawn;
    bool has_balance = false;
    each_balance(told, [&](const Value& account, const Value& balance) {
      has_balance = true;
      if (!unknown && !accounts_.contains(account)) unknown = account;
      if (!unreadable && !may_be_number(balance)) unreadable = account;
      if (!overdrawn && !rules_.allows_negative && is_number(balance) && is_negative(balance)) overdrawn = account;
    });
    const auto blame = [&](std::string_view kind, const std::string& what) {
      result_.blame(kind, read,
                    [&] { return call_text(history_.operations[read]) + " " + what + ": " + brief_text(told); });
    };
    const auto sum = sum_of(told);
    if (unknown) blame("unexpected-account", "has the unexpected account " + brief_text(*unknown));
    else if (unreadable) blame("no-balance", "has no number for the account " + brief_text(*unreadable));
    else if (!sum && !has_balance) blame("no-balance", "is not a map of accounts to balances");
    else if (sum && sum != total_)
      blame("wrong-total", "sums to " + std::to_string(*sum) + ", expected " + std::to_string(*total_));
    else if (overdrawn) blame("negative-balance", "has a negative balance in the account " + brief_text(*overdrawn));
    else if (!sum && result_.why.empty())
      result_.why =
          "undecided: a balance or the sum of " + call_text(history_.operations[read]) + " is not a 64-bit integer";
    return has_balance;
  }

  const History& history_;
  const BankRules& rules_;
  WorkloadVerdict& result_;
  std::vector<std::size_t> reads_;  // that returned
  std::optional<std::int64_t> total_;
  std::set<Value> accounts_;
};

/// Gives each read a balance for each account, because stores create an account at its first transfer. Returns the
/// number of accounts.
std::int64_t fill_in_accounts(History& history, const std::vector<std::size_t>& operations, std::int64_t opening) {
  std::set<Value> accounts;
  for (const std::size_t i : operations) {
    const Operation& o = history.operations[i];
    if (const auto order = transfer_order(o.argument)) accounts.insert({unquoted(order->from), unquoted(order->to)});
    each_balance(o.result, [&](const Value& account, const Value&) { accounts.insert(account); });
  }
  for (const std::size_t i : operations) {
    Value& answer = history.operations[i].result;
    if (!answer.entries() && !answer.as<Value::List>()) continue;
    std::map<Value, Value> balances;
    each_balance(answer, [&](const Value& account, const Value& balance) { balances[account] = balance; });
    for (const Value& account : accounts) balances.try_emplace(account, opening);
    answer = map_value({balances.begin(), balances.end()});
  }
  return std::ssize(accounts);
}

/// How the transfers have changed an account.
struct Change {
  std::int64_t certain = 0;
  std::vector<std::int64_t> uncertain{};
  bool is_acknowledged = false;  ///< by at least one transfer

  void add(std::int64_t amount, bool is_certain) {
    if (is_certain) certain += amount;
    else uncertain.push_back(amount);
    is_acknowledged = is_acknowledged || is_certain;
  }
  /// The distance between the lowest and the highest balance.
  std::int64_t spread() const {
    std::int64_t sum = 0;
    for (const std::int64_t amount : uncertain) sum += std::abs(amount);
    return sum;
  }
  /// Nothing if there are too many.
  std::optional<PossibleSums> balances(std::int64_t opening) const {
    PossibleSums sums(opening + certain);
    for (const std::int64_t amount : uncertain)
      if (!sums.add(amount, false) || sums.are_too_many()) return {};
    return sums;
  }
};

/// A transfer that is indeterminate or overlaps the read may or may not count.
std::map<Value, Change> changes_before(const Operation& read, const History& history,
                                       const std::vector<std::size_t>& operations) {
  std::map<Value, Change> changes;
  for (const std::size_t i : operations) {
    const Operation& o = history.operations[i];
    const auto order = transfer_order(o.argument);
    if (!order || o.outcome == Outcome::Failed || o.result == Value(false) || read.precedes(o)) continue;
    changes[unquoted(order->from)].add(-order->amount, o.precedes(read));
    changes[unquoted(order->to)].add(order->amount, o.precedes(read));
  }
  return changes;
}

void check_final_balances(const History& history, const std::vector<std::size_t>& operations, std::size_t read,
                          std::int64_t opening, WorkloadVerdict& result) {
  const Operation& final_read = history.operations[read];
  std::map<Value, Change> changes = changes_before(final_read, history, operations);
  const std::int64_t total = opening * std::ssize(changes);
  const auto doubt = [&] {
    result.why = R"(undecided: indeterminate transfers could hide any loss; report those that had no effect as "fail")";
  };
  const auto blame = [&](std::string_view kind, const std::string& what) {
    if (!what.empty()) result.blame(kind, read, [&] { return call_text(final_read) + what; });
  };
  std::string wrong, missing;
  each_balance(final_read.result, [&](const Value& account, const Value& balance) {
    const Change change = std::exchange(changes[account], {});
    const auto* amount = balance.as<std::int64_t>();
    const auto possible = change.balances(opening);
    if (!possible || change.spread() > total) doubt();
    if (!amount || !possible || possible->has(*amount)) return;
    wrong = " has " + to_text(balance) + " in the account " + brief_text(account) + ", but its transfers leave " +
            possible->text();
  });
  for (const auto& [account, change] : changes) {
    if (change.spread() > total) doubt();
    if (change.is_acknowledged) missing = " lacks the account " + brief_text(account) + " of an acknowledged transfer";
  }
  blame("lost", missing);
  blame("impossible-sum", wrong);
}

}  // namespace bank_workload

void check_full_bank(const History& history, const OperationsByKey& by_key, const BankRules& rules,
                     WorkloadVerdict& result) {
  const std::int64_t opening = history.initial ? *history.initial->as<std::int64_t>() : default_opening_balance;
  History filled = history;
  for (const auto& [_, operations] : by_key) {
    BankRules known = rules;
    known.total = opening * bank_workload::fill_in_accounts(filled, operations, opening);
    bank_workload::Books(filled, operations, known, result).judge();
    const auto is_final_read = [&](std::size_t i) {
      const Operation& o = history.operations[i];
      return o.is_final && o.function == "read" && o.outcome == Outcome::Returned;
    };
    for (const std::size_t i : operations)
      if (is_final_read(i)) bank_workload::check_final_balances(history, operations, i, opening, result);
    if (std::ranges::none_of(operations, is_final_read)) result.why = "undecided: no read with :final? true returned";
  }
  if (!result.breaches.empty() && !history.initial)
    result.notes.push_back("No initial value was given, so each account opens with " + std::to_string(opening) + ".");
}

void judge_bank(const History& history, const OperationsByKey& by_key, const BankRules& rules,
                WorkloadVerdict& result) {
  std::set<std::int64_t> totals;
  bool has_changed = false;
  for (const auto& [_, operations] : by_key) {
    bank_workload::Books books(history, operations, rules, result);
    books.judge();
    has_changed = has_changed || books.has_changed();
    if (books.total()) totals.insert(*books.total());
  }
  if (!has_changed && result.judged > 0 && result.breaches.empty())
    result.notes.emplace_back("No two reads differ, so the history does not show that any money has moved.");
  if (!rules.accounts && std::ranges::contains(result.breaches, "unexpected-account", &Breach::kind))
    result.notes.emplace_back("No accounts were given, so those of the first read and of the transfers are used.");
  if (rules.total || totals.empty()) return;
  const std::string total = totals.size() == 1 ? std::to_string(*totals.begin()) + "," : "for each key";
  result.notes.push_back("No total was given, so it is " + total + " the sum that most reads have.");
}

}  // namespace faultline::history
