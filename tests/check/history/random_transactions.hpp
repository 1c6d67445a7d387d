// random_transactions.hpp: histories of a database that keeps all versions, and that can be told to be careless.
#pragma once
#include <map>
#include <vector>

#include "check/history/history.hpp"
#include "sim/core/random.hpp"

namespace faultline::history::testing {

/// With the defaults the database has strong snapshot isolation. Chances are in percent.
struct Database {
  bool has_lists = false;
  std::uint64_t transactions = 5, clients = 3, keys = 2, steps = 3;
  bool checks_reads = false;    ///< a writer aborts if what it read has changed, which makes the database serializable
  std::uint64_t lag = 0;        ///< a snapshot may lack so many commits
  std::uint64_t unknown = 10;   ///< a transaction gets no answer
  std::uint64_t unchecked = 0;  ///< a transaction commits in spite of a conflict
  std::uint64_t careless = 0;   ///< a read has another snapshot than its transaction
  std::uint64_t wild = 0;       ///< a read returns any values that were written to its key, or will be
};

class RandomTransactions {
 public:
  RandomTransactions(std::uint64_t seed, const Database& database)
      : d_(database),
        draws_(Key(seed, stream("transactions"))) {}

  History make() {
    std::vector<Client> clients(d_.clients);
    for (std::size_t busy = 0; h_.operations.size() < d_.transactions || busy > 0;) {
      const auto number = draws_.below(d_.clients);
      Client& c = clients[number];
      if (c.phase == 0 && h_.operations.size() == d_.transactions) continue;
      if (c.phase == 0) c.operation = h_.invoke(number, "txn", random_steps()), ++busy;
      else if (c.phase == 1) c.snapshot = commits_ - draws_.below(std::min(commits_, d_.lag) + 1);
      else if (c.phase == 2) execute(c);
      else answer(c), --busy;
      c.phase = (c.phase + 1) % 4;
    }
    return h_;
  }

 private:
  struct Client {
    int phase = 0;
    std::size_t operation = 0;
    std::uint64_t snapshot = 0;
    Value::List result;
    bool committed = false;
  };
  bool chance(std::uint64_t percent) { return draws_.below(100) < percent; }

  Value::List random_steps() {
    Value::List steps;
    for (auto n = 1 + draws_.below(d_.steps); n > 0; --n) {
      const Value key = draws_.below(d_.keys);
      if (chance(50)) {
        steps.push_back(Value::List{"r", key, {}});
        continue;
      }
      written_[key].emplace_back(++values_);
      steps.push_back(Value::List{d_.has_lists ? "append" : "w", key, values_});
    }
    return steps;
  }
  Value read(const Value& key, std::uint64_t snapshot, const Value::List& own) {
    Value::List list;
    if (chance(d_.careless)) snapshot = draws_.below(commits_ + 1);
    const auto& log = log_[key];
    for (auto at = log.rbegin(); at != log.rend() && (d_.has_lists || list.empty()); ++at)
      if (at->first <= snapshot) list.insert(list.begin(), at->second);
    list.insert(list.end(), own.begin(), own.end());
    if (chance(d_.wild)) {
      list.clear();
      for (const Value& value : written_[key])
        if (chance(50)) list.insert(chance(85) ? list.end() : list.begin(), value);
      if (chance(3)) list.emplace_back(1);
    }
    if (d_.has_lists) return list;
    return list.empty() ? Value() : list.back();
  }
  void execute(Client& c) {
    std::map<Value, Value::List> own;
    bool conflicts = false;
    c.result = *h_.operations[c.operation].argument.as<Value::List>();
    for (Value& step : c.result) {
      auto& parts = std::get<Value::List>(step.is);
      const bool reads = parts[0] == Value("r");
      if (reads) parts[2] = read(parts[1], c.snapshot, own.contains(parts[1]) ? own[parts[1]] : Value::List());
      else own[parts[1]].push_back(parts[2]);
      const auto& log = log_[parts[1]];
      if (!reads || d_.checks_reads) conflicts = conflicts || (!log.empty() && log.back().first > c.snapshot);
    }
    c.committed = own.empty() || !conflicts || chance(d_.unchecked);
    if (!c.committed || own.empty()) return;
    ++commits_;
    for (const auto& [key, values] : own)
      for (const Value& value : values) log_[key].emplace_back(commits_, value);
  }
  void answer(const Client& c) {
    if (chance(d_.unknown)) return;
    if (c.committed) h_.returns(c.operation, c.result);
    else h_.fails(c.operation);
  }

  Database d_;
  Draws draws_;
  History h_;
  std::uint64_t commits_ = 0, values_ = 0;
  std::map<Value, Value::List> written_;                               // by key
  std::map<Value, std::vector<std::pair<std::uint64_t, Value>>> log_;  // by key: values with their commits
};

}  // namespace faultline::history::testing
