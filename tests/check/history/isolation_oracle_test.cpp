// Each isolation level against an oracle that tries all outcomes of the transactions without answer and all orders of
// the versions, and applies Adya's definitions to each. It shares no code with the checker.
#include <array>
#include <catch2/catch.hpp>
#include <set>

#include "check/history/isolation/transactions.hpp"
#include "tests/check/history/random_history.hpp"
#include "tests/check/history/random_transactions.hpp"

namespace faultline::history::isolation_oracle {

using testing::Database;
using testing::RandomTransactions;

/// The names of the levels: by no order, that of sessions, and that of real time, each from weak to strong.
constexpr std::array<std::array<const char*, 4>, 3> names{
    {{"read-uncommitted", "read-committed", "snapshot-isolation", "serializable"},
     {"strong-session-read-uncommitted", "strong-session-read-committed", "strong-session-snapshot-isolation",
      "strong-session-serializable"},
     {"strong-read-uncommitted", "strong-read-committed", "strong-snapshot-isolation", "strict-serializable"}}};

constexpr std::size_t most_transactions = 8;
/// Bit j of row i says that transaction i comes before j.
struct Relation {
  unsigned rows[most_transactions] = {};
  void add(std::size_t from, std::size_t to) { rows[from] |= from == to ? 0 : 1u << to; }
  Relation operator|(Relation other) const {
    for (std::size_t i = 0; i < most_transactions; ++i) other.rows[i] |= rows[i];
    return other;
  }
  Relation then(const Relation& other) const {
    Relation both;
    for (std::size_t i = 0; i < most_transactions; ++i)
      for (std::size_t j = 0; j < most_transactions; ++j) both.rows[i] |= rows[i] >> j & 1 ? other.rows[j] : 0;
    return both;
  }
  bool is_acyclic() const {
    unsigned left = (1u << most_transactions) - 1;
    for (unsigned before = 0; left != before;) {
      before = left;
      for (std::size_t i = 0; i < most_transactions; ++i)
        if (!(rows[i] & left)) left &= ~(1u << i);
    }
    return left == 0;
  }
};

class Oracle {
 public:
  Oracle(const History& h, bool has_lists) : h_(h), has_lists_(has_lists) {
    unsigned returned = 0, unknown = 0;
    for (std::size_t t = 0; t < h.operations.size(); ++t) {
      collect(t);
      returned |= unsigned{h.operations[t].outcome == Outcome::Returned} << t;
      unknown |= unsigned{h.operations[t].outcome == Outcome::Unknown} << t;
    }
    for (unsigned some = 0; some <= unknown; ++some)
      if ((some & ~unknown) == 0) try_outcomes(returned | some);
  }
  bool holds[3][4] = {};

 private:
  using Number = std::int64_t;  // no two writes of a history have the same one
  using Numbers = std::vector<Number>;
  struct Write {
    std::size_t transaction, step;
    Number key;
    bool is_final = true;
  };
  struct Read {
    std::size_t transaction, step;
    Number key;
    Numbers values;  // of a register: one, or none
  };

  void collect(std::size_t t) {
    const Operation& o = h_.operations[t];
    const auto& steps = *(o.outcome == Outcome::Returned ? o.result : o.argument).as<Value::List>();
    std::map<Number, Numbers> own;  // by key: what the next read must be, or end with if it is the first one
    std::set<Number> was_read;
    for (std::size_t s = 0; s < steps.size(); ++s) {
      const auto& parts = *steps[s].as<Value::List>();
      const Number key = *parts[1].as<Number>();
      Numbers values, &expected = own[key];
      if (const auto* list = parts[2].as<Value::List>())
        for (const Value& value : *list) values.push_back(*value.as<Number>());
      else if (!parts[2].nil()) values = {*parts[2].as<Number>()};
      if (parts[0] != Value("r")) {
        for (auto& [_, write] : writes_)
          write.is_final = write.is_final && !(write.transaction == t && write.key == key);
        writes_.emplace(values[0], Write{t, s, key});
        if (!has_lists_) expected.clear();
        expected.push_back(values[0]);
      } else if (o.outcome == Outcome::Returned) {
        const bool ends_so =
            values.size() >= expected.size() && std::equal(expected.rbegin(), expected.rend(), values.rbegin());
        is_internal_ = is_internal_ || (was_read.insert(key).second ? !ends_so : values != expected);
        expected = values;
        reads_.push_back({t, s, key, values});
      }
    }
  }
  bool is_committed(std::size_t t) const { return committed_ >> t & 1; }
  std::size_t writer(Number value) const { return writes_.at(value).transaction; }

  void try_outcomes(unsigned committed) {
    committed_ = committed, is_dirty_ = false;
    for (const Read& read : reads_)
      for (const Number value : read.values) {
        const auto write = writes_.find(value);
        if (write == writes_.end() || write->second.key != read.key || std::ranges::count(read.values, value) > 1)
          return;
        const auto [t, step, _, is_final] = write->second;
        if (!is_committed(t) || (t == read.transaction ? step > read.step : !is_final && value == read.values.back()))
          is_dirty_ = true;
      }
    orders_.clear();
    for (const auto& [value, write] : writes_)
      if (is_committed(write.transaction) && (has_lists_ || write.is_final)) orders_[write.key].push_back(value);
    try_orders(orders_.begin());
  }
  void try_orders(std::map<Number, Numbers>::iterator key) {
    if (key == orders_.end()) return judge();
    do {
      if (!has_lists_ || is_possible(key->first, key->second)) try_orders(std::next(key));
    } while (!holds[2][3] && std::ranges::next_permutation(key->second).found);
  }
  /// A list has the appends of each transaction in their order, and each read shows its beginning.
  bool is_possible(Number key, const Numbers& list) const {
    Number last[most_transactions] = {};
    for (const Number value : list)
      if (std::exchange(last[writer(value)], value) > value) return false;
    for (const Read& read : reads_) {
      auto next = list.begin();
      for (const Number value : read.values)
        if (read.key == key && is_committed(writer(value)) && *next++ != value) return false;
    }
    return true;
  }

  void judge() {
    Relation ww, wr, rw, order[3];
    for (const auto& [_, versions] : orders_)
      for (std::size_t i = 1; i < versions.size(); ++i) ww.add(writer(versions[i - 1]), writer(versions[i]));
    for (const Read& read : reads_) {
      if (!read.values.empty()) wr.add(writer(read.values.back()), read.transaction);
      const auto versions = orders_.find(read.key);
      if (versions == orders_.end()) continue;
      const Numbers& all = versions->second;
      const auto next = read.values.empty() ? 0 : std::ranges::find(all, read.values.back()) - all.begin() + 1;
      if (next < std::ssize(all)) rw.add(read.transaction, writer(*(all.begin() + next)));
    }
    for (std::size_t a = 0; a < h_.operations.size(); ++a)
      for (std::size_t b = 0; b < h_.operations.size(); ++b) {
        if (!is_committed(a) || !is_committed(b) || !h_.operations[a].precedes(h_.operations[b])) continue;
        if (h_.operations[a].client == h_.operations[b].client) order[1].add(a, b);
        order[2].add(a, b);
      }
    for (std::size_t o = 0; o < 3; ++o) {
      const Relation flow = ww | wr | order[o];
      holds[o][0] = holds[o][0] || (ww | order[o]).is_acyclic();
      if (is_dirty_ || !flow.is_acyclic()) continue;
      holds[o][1] = true;
      holds[o][2] = holds[o][2] || (!is_internal_ && (flow | flow.then(rw)).is_acyclic());
      holds[o][3] = holds[o][3] || (!is_internal_ && (flow | rw).is_acyclic());
    }
  }

  const History& h_;
  bool has_lists_;
  std::map<Number, Write> writes_;
  std::vector<Read> reads_;
  bool is_internal_ = false, is_dirty_ = false;
  unsigned committed_ = 0;
  std::map<Number, Numbers> orders_;  // by key
};

std::string text_of(const History& h) {
  std::string text;
  for (const Operation& o : h.operations) text += transaction_text(o) + "\n";
  return text;
}
std::size_t most_writes_of_a_key(const History& h) {
  std::map<Value, std::size_t> writes;
  std::size_t most = 0;
  for (const Operation& o : h.operations)
    for (const Value& step : *o.argument.as<Value::List>())
      if (const auto& parts = *step.as<Value::List>(); parts[0] != Value("r"))
        most = std::max(most, ++writes[parts[1]]);
  return most;
}

template <class M> void compare_with_oracle(std::uint64_t histories) {
  constexpr bool has_lists = std::same_as<M, ListAppend>;
  std::uint64_t compared = 0, good[3][4] = {};
  for (std::uint64_t seed = 0; compared < histories; ++seed) {
    const History h = RandomTransactions(seed, {.has_lists = has_lists,
                                                .transactions = 3 + seed % 4,
                                                .keys = 2 + seed / 4 % 2,
                                                .lag = seed % 3,
                                                .unchecked = 70,
                                                .careless = seed % 5 * 10,
                                                .wild = seed % 7 < 4 ? 50u : 0u})
                          .make();
    if (most_writes_of_a_key(h) > 4 || isolated(h, model_of<M>(), Isolation::ReadCommitted).judged == 0) continue;
    ++compared;
    INFO("seed " << seed << "\n" << text_of(h));
    const Oracle oracle(h, has_lists);
    REQUIRE(oracle.holds[2][3] == testing::Permutations<M>(h).any());
    REQUIRE(oracle.holds[1][3] == testing::Permutations<M>(h, true).any());
    const auto compare = [&](const char* name, bool holds) {
      const Isolated i = isolated(h, model_of<M>(), *isolation_named(name));
      if (i.verdict != (holds ? Verdict::Ok : Verdict::Violated)) FAIL(name << (holds ? " holds" : " does not hold"));
      if (!holds && (i.anomalies.empty() || i.anomalies[0].name.empty())) FAIL(name << " has no anomaly");
    };
    compare("repeatable-read", oracle.holds[0][3]);
    for (std::size_t o = 0; o < 3; ++o)
      for (std::size_t c = 0; c < 4; ++c) compare(names[o][c], oracle.holds[o][c]), good[o][c] += oracle.holds[o][c];
  }
  for (std::size_t o = 0; o < 3; ++o)
    for (std::size_t c = 0; c < 4; ++c) {
      INFO(names[o][c]);
      CHECK(good[o][c] > histories / 4);
      CHECK(histories - good[o][c] > histories / (c == 0 ? 200 : 12));  // only garbage breaks registers that much
      if (c > 0) CHECK(good[o][c] < good[o][c - 1]);
      if (o > 0 && c > 1) CHECK(good[o][c] < good[o - 1][c]);
    }
}

TEST_CASE("transactions on lists keep a level if and only if some order of the versions and some outcome does") {
  compare_with_oracle<ListAppend>(2000);
}

TEST_CASE("transactions on registers keep a level if and only if some order of the versions and some outcome does") {
  compare_with_oracle<ReadWriteRegisters>(2000);
}

TEST_CASE("long histories of a correct database keep its level, after a search of linear length") {
  const auto check = [](Isolation level, Database d) {
    d.transactions = 3000, d.clients = 10, d.steps = 4;
    const Model& model = d.has_lists ? model_of<ListAppend>() : model_of<ReadWriteRegisters>();
    const Isolated i = isolated(RandomTransactions(1, d).make(), model, level, {.steps = 1000 * d.transactions});
    INFO(isolation_names[static_cast<std::size_t>(level)] << " with " << d.keys << " keys");
    CHECK(i.verdict == Verdict::Ok);
  };
  for (const std::uint64_t keys : {5, 200}) {
    check(Isolation::StrictSerializable, {.keys = keys, .checks_reads = true});
    check(Isolation::Serializable, {.keys = keys, .checks_reads = true, .lag = 5});
    check(Isolation::StrongSnapshotIsolation, {.keys = keys});
    check(Isolation::SnapshotIsolation, {.keys = keys, .lag = 5});
  }
  check(Isolation::SnapshotIsolation, {.has_lists = true, .keys = 1000, .lag = 5});
}

}  // namespace faultline::history::isolation_oracle
