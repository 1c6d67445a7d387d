// Infers the dependencies between transactions that append to lists. A read shows the order of all elements of a list.
// So the longest list that was read from a key gives the order of all observed appends to this key.
#include "check/history/isolation/transaction_values.hpp"

#include <algorithm>
#include <deque>
#include <set>

#include "check/history/linearizability/expected_responses.hpp"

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
  bool has_uncommitted = false;  ///< a read has an element that no committed transaction appended
};

class Lists {
 public:
  /// `reads_commit`: a transaction without answer has committed if one of its elements was read.
  Lists(const History& history, bool reads_commit)
      : history_(history),
        d_(history),
        writes_(writes_of(history, d_)),
        reads_commit_(reads_commit) {}

  Dependencies run() {
    for (std::size_t i = 0; i < history_.operations.size() && d_.unfit.empty(); ++i)
      if (history_.operations[i].outcome == Outcome::Returned) read_transaction(i);
    if (!d_.unfit.empty()) return std::move(d_);
    for (const auto& [key, _] : writes_) keys_.try_emplace(key, Key{&written_key(key), {}});
    const std::vector<bool> answered = d_.committed;
    for (auto& [_, key] : keys_) judge_elements(key);  // that tells which unanswered transactions committed
    if (!reads_commit_) d_.committed = answered;
    for (auto& [_, key] : keys_) {
      if (key.has_uncommitted || !reads_commit_) drop_uncommitted(key);
      order(key);
    }
    return std::move(d_);
  }

 private:
  std::string text(std::size_t i) const { return transaction_text(history_.operations[i]); }

  /// The content of a list, as far as a transaction knows it from its own reads and appends.
  struct Known {
    const List* read = nullptr;
    List appended;              // since then
    std::size_t last_read = 0;  // in Key::reads
    std::vector<const List*> reads;
  };
  void read_transaction(std::size_t i) {
    std::map<Value, Known> known;
    for (const Value& step : *history_.operations[i].result.as<List>()) {
      const auto& parts = *step.as<List>();
      Known& own = known[parts[1]];
      if (parts[0] != Value("r")) {
        if (std::ranges::any_of(own.reads, [&](const List* l) { return std::ranges::find(*l, parts[2]) != l->end(); }))
          d_.add("future-read", Isolation::ReadCommitted,
                 text(i) + " read " + to_text(parts[2]) + " in key " + to_text(parts[1]) + " before it appended it\n",
                 {i});
        if (own.read && own.appended.empty()) keys_.at(parts[1]).reads[own.last_read].before_append = true;
        own.appended.push_back(parts[2]);
        continue;
      }
      static const List nothing;
      const List* list = parts[2].nil() ? &nothing : parts[2].as<List>();
      if (!list) {
        d_.unfit =
            text(i) + " read " + to_text(parts[2]) + ", which is not a list; --model rw-register is for registers";
        return;
      }
      if (!agrees(own, *list))
        d_.add("internal", Isolation::ReadAtomic,
               text(i) + " contradicts itself: its read of key " + to_text(parts[1]) +
                   " does not match what it had read or appended before\n",
               {i});
      Key& key = keys_.try_emplace(parts[1], Key{&parts[1], {}}).first->second;
      own.read = list, own.last_read = key.reads.size();
      own.appended.clear();
      own.reads.push_back(list);
      key.reads.push_back({i, list, false});
      ++d_.reads;
    }
  }
  static bool agrees(const Known& own, const List& list) {
    const std::size_t read = own.read ? own.read->size() : 0;
    if (own.read ? list.size() != read + own.appended.size() : list.size() < own.appended.size()) return false;
    return (!own.read || std::equal(own.read->begin(), own.read->end(), list.begin())) &&
           std::equal(own.appended.rbegin(), own.appended.rend(), list.rbegin());
  }

  /// The key as the history has it, where it stays.
  const Value& written_key(const Value& key) const {
    const Operation& writer = history_.operations[writes_.at(key).begin()->second.transaction];
    const auto key_of = [](const Value& step) -> const Value& { return (*step.as<List>())[1]; };
    return key_of(*std::ranges::find(*writer.argument.as<List>(), key, key_of));
  }
  static const Read& longest_read(const Key& key) {
    static const List nothing;
    static const Read unread{0, &nothing, false};
    if (key.reads.empty()) return unread;
    return *std::ranges::max_element(key.reads, {}, [](const Read& read) { return read.list->size(); });
  }
  static bool is_prefix(const Read& read, const Read& longest) {
    return std::equal(read.list->begin(), read.list->end(), longest.list->begin());
  }

  void judge_elements(Key& key) {
    const Read& longest = longest_read(key);
    for (const Read& read : key.reads) {
      if (&read != &longest && is_prefix(read, longest)) continue;
      std::set<Value> seen;
      for (const Value& element : *read.list) {
        if (!judge_read(history_, d_, writes_, read.transaction, *key.key, element)) key.has_uncommitted = true;
        if (!seen.insert(element).second)
          d_.add("duplicate-element", Isolation::ReadUncommitted,
                 text(read.transaction) + " read " + to_text(element) + " twice in key " + to_text(*key.key) +
                     ", which was appended once\n",
                 {read.transaction});
      }
    }
  }

  /// Nothing if no committed transaction appended the element.
  const Written* find(const Key& key, const Value& element) const {
    const auto of_key = writes_.find(*key.key);
    if (of_key == writes_.end()) return nullptr;
    const auto at = of_key->second.find(element);
    return at != of_key->second.end() && d_.committed[at->second.transaction] ? &at->second : nullptr;
  }
  /// An element of an aborted transaction may be in one read and not in the next. So it tells nothing of the order.
  void drop_uncommitted(Key& key) {
    committed_parts_.clear();
    for (Read& read : key.reads) {
      List& part = committed_parts_.emplace_back();
      for (const Value& element : *read.list)
        if (find(key, element)) part.push_back(element);
      read.list = &part;
    }
  }

  static Node node(const Written* written) { return static_cast<Node>(written->transaction); }

  /// The edges that one list tells.
  void order(const Key& key) {
    const Read& longest = longest_read(key);
    std::vector<const Written*> appends;
    std::set<const Written*> seen;
    for (const Value& element : *longest.list) {
      const Written* append = find(key, element);
      if (append->previous && !seen.contains(append->previous)) add_reordered(key, longest, *append);
      if (!appends.empty())
        d_.graph.add({node(appends.back()), node(append), WriteWrite, key.key, appends.back()->value, append->value});
      appends.push_back(append);
      seen.insert(append);
    }
    const std::vector<Writer> later = writers_unseen(key, seen);
    EdgesToMany unseen(d_.graph, *key.key, later);
    if (!appends.empty()) unseen.add(node(appends.back()), WriteWrite, appends.back()->value);
    if (later.size() > 1) {
      d_.open.push_back({key.key, {}});
      for (const auto& [writer, value] : later) d_.open.back().chains.push_back({writer, writer, value, value});
    }

    std::map<std::size_t, std::size_t> updater;  // by the length of the list it read
    for (const Read& read : key.reads) {
      if (!is_prefix(read, longest)) {
        d_.add("incompatible-order", Isolation::ReadUncommitted,
               "no order of the writes to key " + to_text(*key.key) + " explains both of these reads" +
                   late_difference(to_text(Value(*read.list)), to_text(Value(*longest.list))) + ":\n" +
                   text(read.transaction) + "\n" + text(longest.transaction) + "\n",
               {read.transaction, longest.transaction});
        continue;
      }
      const auto self = static_cast<Node>(read.transaction);
      const std::size_t length = read.list->size();
      std::size_t foreign = length;  // without its own, at the end
      while (foreign > 0 && node(appends[foreign - 1]) == self) --foreign;
      if (foreign > 0) add_read(key, read, *appends[foreign - 1]);
      const Value* newest = length > 0 ? appends[length - 1]->value : nullptr;
      if (length == appends.size()) unseen.add(self, ReadWrite, newest);
      else d_.graph.add({self, node(appends[length]), ReadWrite, key.key, newest, appends[length]->value});
      if (!read.before_append || foreign != length) continue;
      const auto [at, fresh] = updater.try_emplace(length, read.transaction);
      if (!fresh && at->second != read.transaction)
        d_.add("lost-update", Isolation::CursorStability,
               "both appended to key " + to_text(*key.key) + " after they had read the same list from it:\n" +
                   text(at->second) + "\n" + text(read.transaction) + "\n",
               {at->second, read.transaction});
    }
  }
  /// `last`: the last element of the read that another transaction appended.
  void add_read(const Key& key, const Read& read, const Written& last) {
    d_.graph.add({node(&last), static_cast<Node>(read.transaction), WriteRead, key.key, last.value, nullptr});
    if (last.is_final) return;
    d_.add("G1b", Isolation::ReadCommitted,
           text(read.transaction) + " read key " + to_text(*key.key) + " up to " + to_text(*last.value) +
               ", which was not the last that its writer appended:\n" + text(last.transaction) + "\n",
           {last.transaction, read.transaction});
  }
  void add_reordered(const Key& key, const Read& read, const Written& append) {
    d_.add("incompatible-order", Isolation::ReadUncommitted,
           text(read.transaction) + " read " + to_text(*append.value) + " in key " + to_text(*key.key) + " without " +
               to_text(*append.previous->value) + " before it, which its writer had appended first:\n" +
               text(append.transaction) + "\n",
           {append.transaction, read.transaction});
  }
  /// Returns the committed transactions with appends that no transaction read. These appends come after all elements
  /// that were read.
  std::vector<Writer> writers_unseen(const Key& key, const std::set<const Written*>& seen) const {
    std::vector<Writer> all;
    const auto of_key = writes_.find(*key.key);
    if (of_key == writes_.end()) return all;
    std::set<Node> added;
    for (const auto& [_, written] : of_key->second) {
      const Node writer = node(&written);
      if (d_.committed[writer] && !seen.contains(&written) && added.insert(writer).second)
        all.emplace_back(writer, written.value);
    }
    return all;
  }

  const History& history_;
  Dependencies d_;
  Writes writes_;
  bool reads_commit_;
  std::map<Value, Key> keys_;
  std::deque<List> committed_parts_;  // of the reads of the key that is being ordered
};

}  // namespace lists

Dependencies dependencies_of_lists(const History& history) { return lists::Lists(history, true).run(); }
Dependencies dependencies_of_answered_lists(const History& history) { return lists::Lists(history, false).run(); }

}  // namespace faultline::history
