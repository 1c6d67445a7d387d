// What transactions that write and read registers tell of their order. A read tells only one version, so less is known
// than of lists. The order of the versions of a register follows from these rules (Elle, section 5):
//   - The initial value comes before all that was written.
//   - From snapshot isolation on, a transaction that writes a register after it has read it writes the next version.
//   - If transactions take effect in the order of each client, or of real time, then one that comes later in that order
//     finds or writes the same version or a newer one. Edges that need this rule say so (Edge::ordered_by), because
//     weaker isolation levels do not promise it.
#include "check/history/isolation/transaction_values.hpp"

#include <algorithm>
#include <set>

namespace faultline::history {
namespace registers {

struct Read {
  std::size_t transaction;
  const Value* value;
};
struct Update {
  std::size_t transaction;
  const Value *read, *written;
};
/// The last value that one transaction wrote to a register, and the reads of this value.
struct Version {
  Node writer;
  const Value* value;
  std::vector<const Read*> reads{};
  std::uint64_t first_return = Moment::never;  ///< of the transactions that wrote or read it
  std::uint64_t last_invocation = 0;
};
struct Key {
  const Value* key;
  std::vector<Read> reads;         ///< of values that other transactions wrote, and of the initial value
  std::vector<Update> updates;     ///< writes after such a read
  std::vector<Read> unexpected{};  ///< reads that contradict what their transaction had read or written before
};

class Registers {
 public:
  explicit Registers(const History& history) : history_(history), d_(history), writes_(writes_of(history, d_)) {}

  Dependencies run() {
    each_write(history_, [&](std::size_t i, const Value& key, const Value& value) {
      if (d_.unfit.empty() && is_initial(value))
        d_.unfit = "the write of " + to_text(value) + " to key " + to_text(key) + " (" +
                   to_text(history_.operations[i].invoked) +
                   ") cannot be distinguished from the initial value; no transaction may write the initial value";
    });
    if (!d_.unfit.empty()) return std::move(d_);
    for (std::size_t i = 0; i < history_.operations.size(); ++i)
      if (history_.operations[i].outcome == Outcome::Returned) read_transaction(i);
    each_write(history_,
               [&](std::size_t, const Value& key, const Value&) { keys_.try_emplace(key, Key{&key, {}, {}}); });
    for (auto& [_, key] : keys_) {
      for (const Read& read : key.reads) add_read(key, read);
      for (const Read& read : key.unexpected) add_read(key, read);
    }
    for (auto& [_, key] : keys_) {
      const std::vector<Version> versions = versions_of(key);
      const Successors next = successors_of(key);
      order(key, next);
      add_chains(key, versions, next);
      order_by_sessions(key, versions);
      order_by_time(key, versions);
    }
    return std::move(d_);
  }

 private:
  std::string text(std::size_t i) const { return transaction_text(history_.operations[i]); }
  bool is_initial(const Value& value) const { return value == history_.initial.value_or(Value()); }

  /// The values that a transaction itself has read from a register and written to it.
  struct Known {
    const Value *read = nullptr, *written = nullptr;
    std::vector<const Value*> all_read;
  };
  void read_transaction(std::size_t i) {
    std::map<Value, Known> known;
    for (const Value& step : *history_.operations[i].result.as<Value::List>()) {
      const auto& parts = *step.as<Value::List>();
      Known& own = known[parts[1]];
      Key& key = keys_.try_emplace(parts[1], Key{&parts[1], {}, {}}).first->second;
      if (parts[0] != Value("r")) {
        if (own.read && !own.written) key.updates.push_back({i, own.read, &parts[2]});
        own.written = &parts[2];
        if (std::ranges::any_of(own.all_read, [&](const Value* read) { return *read == parts[2]; }))
          d_.add("future-read", Isolation::ReadCommitted,
                 text(i) + " read " + to_text(parts[2]) + " from key " + to_text(parts[1]) + " before it wrote it\n",
                 {i});
        continue;
      }
      ++d_.reads;
      own.all_read.push_back(&parts[2]);
      const Value* expected = own.written ? own.written : own.read;
      if (!expected) own.read = &parts[2], key.reads.push_back({i, own.read});
      if (!expected || *expected == parts[2]) continue;
      key.unexpected.push_back({i, &parts[2]});
      d_.add("internal", Isolation::ReadAtomic,
             text(i) + " contradicts itself: it read " + to_text(parts[2]) + " from key " + to_text(parts[1]) +
                 " after it had read or written " + to_text(*expected) + "\n",
             {i});
    }
  }

  /// Nothing if it is the initial value, or of a transaction that did not commit.
  const Written* find(const Key& key, const Value& value) const {
    const auto of_key = writes_.find(*key.key);
    if (of_key == writes_.end()) return nullptr;
    const auto at = of_key->second.find(value);
    return at != of_key->second.end() && d_.committed[at->second.transaction] ? &at->second : nullptr;
  }

  void add_read(const Key& key, const Read& read) {
    if (is_initial(*read.value) || !judge_read(history_, d_, writes_, read.transaction, *key.key, *read.value)) return;
    const Written& written = *find(key, *read.value);
    d_.graph.add({static_cast<Node>(written.transaction), static_cast<Node>(read.transaction), WriteRead, key.key,
                  read.value, nullptr});
    if (!written.is_final && written.transaction != read.transaction)
      d_.add("G1b", Isolation::ReadCommitted,
             text(read.transaction) + " read " + to_text(*read.value) + " from key " + to_text(*key.key) +
                 ", which was not the last that its writer wrote there:\n" + text(written.transaction) + "\n",
             {written.transaction, read.transaction});
  }

  /// By the version that was read and overwritten.
  using Successors = std::map<Value, const Update*>;
  Successors successors_of(const Key& key) {
    Successors next;
    for (const Update& u : key.updates) {
      const auto [at, fresh] = next.try_emplace(*u.read, &u);
      if (!fresh)
        d_.add("lost-update", Isolation::CursorStability,
               "both wrote key " + to_text(*key.key) + " after they had read " + to_text(*u.read) + " from it:\n" +
                   text(at->second->transaction) + "\n" + text(u.transaction) + "\n",
               {at->second->transaction, u.transaction});
    }
    return next;
  }
  void order(const Key& key, const Successors& next) {
    EdgesToMany all(d_.graph, *key.key, writers(key));
    for (const Read& read : key.reads) {
      const auto self = static_cast<Node>(read.transaction);
      if (is_initial(*read.value)) all.add(self, ReadWrite, read.value);
      else if (const auto u = next.find(*read.value); u != next.end())
        d_.graph.add(
            {self, static_cast<Node>(u->second->transaction), ReadWrite, key.key, read.value, u->second->written});
    }
  }
  /// Each chain begins with a transaction that overwrote the initial value, or wrote without a read before. The chain
  /// of the initial value is the first one, but only from snapshot isolation on. So the search finds that out too.
  void add_chains(const Key& key, const std::vector<Version>& versions, const Successors& next) {
    std::set<std::size_t> continuing;
    for (const Update& u : key.updates)
      if (!is_initial(*u.read)) continuing.insert(u.transaction);
    OpenOrder open{key.key, {}};
    for (const Version& first : versions) {
      if (continuing.contains(first.writer)) continue;
      const Version* last = &first;
      for (auto u = next.find(*last->value); u != next.end(); u = next.find(*last->value))
        last = &*std::ranges::lower_bound(versions, u->second->transaction, {}, &Version::writer);
      open.chains.push_back({first.writer, last->writer, first.value, last->value});
      for (const Read* read : last->reads) open.chains.back().readers.push_back(static_cast<Node>(read->transaction));
    }
    if (open.chains.size() > 1) d_.open.push_back(std::move(open));
  }
  /// Returns the committed transactions that wrote the register, in order of invocation, each with its last value.
  std::vector<Writer> writers(const Key& key) const {
    std::vector<Writer> all;
    if (const auto of_key = writes_.find(*key.key); of_key != writes_.end())
      for (const auto& [_, written] : of_key->second)
        if (written.is_final && d_.committed[written.transaction])
          all.emplace_back(static_cast<Node>(written.transaction), written.value);
    std::ranges::sort(all, {}, &Writer::first);
    return all;
  }

  /// All but the initial one, by writer.
  std::vector<Version> versions_of(const Key& key) const {
    std::vector<Version> all;
    for (const auto& [writer, value] : writers(key)) all.push_back({writer, value});
    const auto see = [&](Version& version, std::size_t transaction) {
      const Operation& o = history_.operations[transaction];
      version.first_return = std::min(version.first_return, o.returned.order);
      version.last_invocation = std::max(version.last_invocation, o.invoked.order);
    };
    for (Version& version : all) see(version, version.writer);
    for (const Read& read : key.reads)
      if (const Written* written = find(key, *read.value)) {
        Version& version = *std::ranges::lower_bound(all, written->transaction, {}, &Version::writer);
        version.reads.push_back(&read);
        see(version, read.transaction);
      }
    return all;
  }

  /// Versions that one client met, one after the other.
  void order_by_sessions(const Key& key, const std::vector<Version>& versions) {
    struct Met {
      const Version *first, *last;
    };
    std::map<Node, Met> met;  // by transaction
    for (const Version& version : versions)
      for (const Read* read : version.reads) met[static_cast<Node>(read->transaction)] = {&version, &version};
    for (const Version& version : versions)
      met.try_emplace(version.writer, Met{&version, &version}).first->second.last = &version;
    std::map<std::uint64_t, const Version*> latest;  // by client
    std::set<std::pair<const Version*, const Version*>> ordered;
    for (const auto& [transaction, own] : met) {
      const Operation& o = history_.operations[transaction];
      const auto before = latest.find(o.client);
      if (before != latest.end() && before->second != own.first) ordered.emplace(before->second, own.first);
      if (o.outcome == Outcome::Returned) latest[o.client] = own.last;
    }
    for (const auto& [older, newer] : ordered) {
      d_.graph.add({older->writer, newer->writer, WriteWrite, key.key, older->value, newer->value, Session | Observed});
      for (const Read* read : older->reads)
        d_.graph.add({static_cast<Node>(read->transaction), newer->writer, ReadWrite, key.key, read->value,
                      newer->value, Session});
    }
  }

  /// Orders versions by real time. Version A is older than version B if a transaction that read or wrote A returned
  /// before a transaction that read or wrote B was invoked.
  void order_by_time(const Key& key, std::vector<Version> versions) {
    std::ranges::sort(versions, {}, &Version::last_invocation);
    std::vector<Writer> targets;
    for (const Version& version : versions) targets.emplace_back(version.writer, version.value);
    EdgesToMany newer(d_.graph, *key.key, std::move(targets));
    for (const Version& version : versions) {
      const auto first = std::ranges::upper_bound(versions, version.first_return, {}, &Version::last_invocation);
      const auto place = static_cast<std::size_t>(first - versions.begin());
      newer.add_later({version.writer, 0, WriteWrite, key.key, version.value, nullptr, RealTime | Observed}, place,
                      version.writer);
      for (const Read* read : version.reads)
        newer.add_later({static_cast<Node>(read->transaction), 0, ReadWrite, key.key, read->value, nullptr, RealTime},
                        place, version.writer);
    }
  }

  const History& history_;
  Dependencies d_;
  Writes writes_;
  std::map<Value, Key> keys_;
};

}  // namespace registers

Dependencies dependencies_of_registers(const History& history) { return registers::Registers(history).run(); }

}  // namespace faultline::history
