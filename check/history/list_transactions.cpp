// Infers the dependencies between transactions that append to lists. A read shows the order of all elements of a list.
// So the longest list that was read from a key gives the order of all observed appends to this key.
#include <algorithm>
#include <set>

#include "check/history/transaction_values.hpp"

namespace faultline::history {
namespace lists {

using List = Value::List;

struct Read {
  std::size_t transaction;
  const List* list;
  bool before_append;  ///< the transaction appends to the same list later, and has not before
};
struct Key {
  const Value* key;
  std::vector<Read> reads;
  Read longest{};
};

class Lists {
 public:
  explicit Lists(const History& history) : history_(history), d_(history), writes_(writes_of(history, d_)) {}

  Dependencies run() {
    for (std::size_t i = 0; i < history_.operations.size() && d_.unfit.empty(); ++i)
      if (history_.operations[i].outcome == Outcome::Returned) read_transaction(i);
    if (!d_.unfit.empty()) return std::move(d_);
    for (auto& [_, key] : keys_) judge_elements(key);  // that tells which unanswered transactions committed
    for (auto& [_, key] : keys_) order(key);
    return std::move(d_);
  }

 private:
  std::string text(std::size_t i) const { return transaction_text(history_.operations[i]); }

  /// The content of a list, as far as a transaction knows it from its own reads and appends.
  struct Known {
    const List* read = nullptr;
    List appended;              // since then
    std::size_t last_read = 0;  // in Key::reads
  };
  void read_transaction(std::size_t i) {
    std::map<Value, Known> known;
    for (const Value& step : *history_.operations[i].result.as<List>()) {
      const auto& parts = *step.as<List>();
      Known& own = known[parts[1]];
      if (parts[0] != Value("r")) {
        if (own.read && std::ranges::find(*own.read, parts[2]) != own.read->end())
          d_.add("internal", Isolation::SnapshotIsolation,
                 text(i) + " read " + to_text(parts[2]) + " in key " + to_text(parts[1]) + " before it appended it\n",
                 {i});
        if (own.read && own.appended.empty()) keys_.at(parts[1]).reads[own.last_read].before_append = true;
        own.appended.push_back(parts[2]);
        continue;
      }
      static const List nothing;
      const List* list = parts[2].nil() ? &nothing : parts[2].as<List>();
      if (!list) {
        d_.unfit = text(i) + " read " + to_text(parts[2]) + ", which is no list; --model rw-register is for registers";
        return;
      }
      if (!agrees(own, *list))
        d_.add("internal", Isolation::SnapshotIsolation,
               text(i) + " contradicts itself: its read of key " + to_text(parts[1]) +
                   " does not tell what it had read or appended before\n",
               {i});
      Key& key = keys_.try_emplace(parts[1], Key{&parts[1], {}}).first->second;
      own = {list, {}, key.reads.size()};
      key.reads.push_back({i, list, false});
      if (key.reads.size() == 1 || list->size() > key.longest.list->size()) key.longest = key.reads.back();
      ++d_.reads;
    }
  }
  static bool agrees(const Known& own, const List& list) {
    const std::size_t read = own.read ? own.read->size() : 0;
    if (own.read ? list.size() != read + own.appended.size() : list.size() < own.appended.size()) return false;
    return (!own.read || std::equal(own.read->begin(), own.read->end(), list.begin())) &&
           std::equal(own.appended.rbegin(), own.appended.rend(), list.rbegin());
  }

  void judge_elements(const Key& key) {
    std::set<Value> seen;
    for (const Value& element : *key.longest.list) {
      judge_read(history_, d_, writes_, key.longest.transaction, *key.key, element);
      if (!seen.insert(element).second)
        d_.add("duplicate-element", Isolation::ReadUncommitted,
               text(key.longest.transaction) + " read " + to_text(element) + " twice in key " + to_text(*key.key) +
                   ", which was appended once\n",
               {key.longest.transaction});
    }
  }

  static constexpr std::size_t none = ~std::size_t{0};
  const Written* find(const Key& key, const Value& element) const {
    const auto of_key = writes_.find(*key.key);
    if (of_key == writes_.end()) return nullptr;
    const auto at = of_key->second.find(element);
    return at != of_key->second.end() && d_.committed[at->second.transaction] ? &at->second : nullptr;
  }

  /// The edges that one list tells. Elements whose writer did not commit are passed over.
  void order(const Key& key) {
    const List& elements = *key.longest.list;
    const std::size_t size = elements.size();
    std::vector<const Written*> writer(size);
    for (std::size_t i = 0; i < size; ++i) writer[i] = find(key, elements[i]);
    std::vector<std::size_t> before(size + 1, none), after(size + 1, none);  // the next committed element
    for (std::size_t i = 0; i < size; ++i) before[i + 1] = writer[i] ? i : before[i];
    for (std::size_t i = size; i-- > 0;) after[i] = writer[i] ? i : after[i + 1];
    const auto node = [&](std::size_t element) { return static_cast<Node>(writer[element]->transaction); };

    for (std::size_t i = 1; i < size; ++i)
      if (writer[i] && before[i] != none)
        d_.graph.add({node(before[i]), node(i), WriteWrite, key.key, &elements[before[i]], &elements[i]});
    EdgesToMany unseen(d_.graph, *key.key, writers_unseen(key));
    if (before[size] != none) unseen.add(node(before[size]), WriteWrite, &elements[before[size]]);

    std::map<std::size_t, std::size_t> updater;  // by the length of the list it read
    for (const Read& read : key.reads) {
      const std::size_t length = read.list->size();
      if (!std::equal(read.list->begin(), read.list->end(), elements.begin())) {
        d_.add("incompatible-order", Isolation::ReadUncommitted,
               "no order of the writes to key " + to_text(*key.key) + " explains both of these reads:\n" +
                   text(read.transaction) + "\n" + text(key.longest.transaction) + "\n",
               {read.transaction, key.longest.transaction});
        continue;
      }
      const auto self = static_cast<Node>(read.transaction);
      std::size_t foreign = length;  // without its own, at the end
      while (foreign > 0 && writer[foreign - 1] && node(foreign - 1) == self) --foreign;
      if (const std::size_t last = before[foreign]; last != none) {
        d_.graph.add({node(last), self, WriteRead, key.key, &elements[last], nullptr});
        if (last + 1 == foreign && !writer[last]->is_final) add_intermediate(key, read, elements[last], node(last));
      }
      const Value* newest = length > 0 ? &elements[length - 1] : nullptr;
      if (after[length] != none)
        d_.graph.add({self, node(after[length]), ReadWrite, key.key, newest, &elements[after[length]]});
      else unseen.add(self, ReadWrite, newest);
      if (!read.before_append || foreign != length) continue;
      const auto [at, fresh] = updater.try_emplace(length, read.transaction);
      if (!fresh && at->second != read.transaction)
        d_.add("lost-update", Isolation::SnapshotIsolation,
               "both appended to key " + to_text(*key.key) + " after they had read the same list from it:\n" +
                   text(at->second) + "\n" + text(read.transaction) + "\n",
               {at->second, read.transaction});
    }
  }
  void add_intermediate(const Key& key, const Read& read, const Value& element, std::size_t writer) {
    d_.add("G1b", Isolation::ReadCommitted,
           text(read.transaction) + " read key " + to_text(*key.key) + " up to " + to_text(element) +
               ", which was not the last that its writer appended:\n" + text(writer) + "\n",
           {writer, read.transaction});
  }
  /// Returns the committed transactions with appends that no transaction read. These appends come after all elements
  /// that were read.
  std::vector<Writer> writers_unseen(const Key& key) const {
    std::vector<Writer> all;
    const auto of_key = writes_.find(*key.key);
    if (of_key == writes_.end()) return all;
    const std::set<Value> seen(key.longest.list->begin(), key.longest.list->end());
    std::set<Node> added;
    for (const auto& [value, written] : of_key->second) {
      const auto writer = static_cast<Node>(written.transaction);
      if (d_.committed[writer] && !seen.contains(value) && added.insert(writer).second)
        all.emplace_back(writer, written.value);
    }
    return all;
  }

  const History& history_;
  Dependencies d_;
  Writes writes_;
  std::map<Value, Key> keys_;
};

}  // namespace lists

Dependencies dependencies_of_lists(const History& history) { return lists::Lists(history).run(); }

}  // namespace faultline::history
