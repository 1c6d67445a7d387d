// The logs of Jepsen's and Maelstrom's workload kafka. An operation is a transaction of steps: [:send key message]
// returns as [:send key [offset message]], and [:poll] as [:poll {key [[offset message] ...]}].
//
// A poll names no offset, so it must continue where the consumer's previous poll of that key ended. That is unknown
// after a crash or a seek, for a newly assigned key, and while a subscription may move keys between consumers. Beyond
// the rules of OffsetLog, some poll must return each committed message, and only after its transaction has committed.
#include "check/history/workloads/workloads.hpp"

#include <algorithm>

#include "check/history/isolation/cycle_story.hpp"
#include "check/history/isolation/transaction_values.hpp"
#include "check/history/linearizability/collections.hpp"
#include "check/history/workloads/checked_log.hpp"

namespace faultline::history {
namespace kafka_history {

using List = Value::List;

struct Message {
  std::size_t send;
  std::optional<std::int64_t> offset{};
  bool is_polled = false;
};
struct Batch {
  std::size_t poll;
  std::int64_t from;
  std::vector<LogEntry> entries;
};
struct Partition {
  Value key;
  CheckedLog log;
  std::map<Value, Message> messages{};
  std::vector<Batch> batches{};
  std::optional<std::size_t> empty_final_poll{};  ///< the last one
};
struct Consumer {
  std::set<Partition*> partitions;
  std::map<Partition*, std::int64_t> next_offsets;  ///< as far as they are known
  bool is_subscribed = false, is_final = false;
};

bool is_send(const Value& step) { return step.as<List>()->front() == Value("send"); }
bool changes_keys(const Operation& o) { return o.function == "assign" || o.function == "subscribe"; }

/// Whether the step of a response belongs to this step of the invocation. A send may lack its offset.
bool completes(const Value& told, const Value& asked) {
  const List &request = *asked.as<List>(), *response = told.as<List>();
  if (!response || response->empty() || response->front() != request.front()) return false;
  if (!is_send(asked)) return response->size() == 1 || response->back().nil() || response->back().entries() != nullptr;
  if (response->size() != 3 || (*response)[1] != request[1]) return false;
  const auto* pair = response->back().as<List>();
  return (pair && pair->size() == 2 ? pair->back() : response->back()) == request.back();
}

class Check {
 public:
  Check(const History& history, WorkloadVerdict& result)
      : history_(history),
        all_(history.operations),
        result_(result),
        d_(history) {}

  void run() {
    for (std::size_t i = 0; i < all_.size(); ++i)
      if (!add_sends(i)) return;
    for (std::size_t i = 0; i < all_.size(); ++i) follow(i);
    for (auto& [_, partition] : partitions_) {
      for (const Batch& batch : partition.batches) partition.log.check_poll(batch.poll, batch.from, batch.entries);
      check_unpolled(partition);
    }
    check_cycles();
  }

 private:
  /// JSON turns the keys of a poll into strings, so 7 and "7" are one key.
  Partition& partition_of(const Value& key) {
    const std::string name = key.as<std::string>() ? *key.as<std::string>() : to_text(key);
    return partitions_.try_emplace(name, Partition{key, {history_, key, result_}}).first->second;
  }

  /// Returns false if the operation leaves the history undecided.
  bool add_sends(std::size_t i) {
    const Operation& o = all_[i];
    if (changes_keys(o) || o.argument.nil() || o.outcome == Outcome::Failed) return true;
    const auto *steps = o.argument.as<List>(), *told = o.result.as<List>();
    if (!steps || (o.outcome == Outcome::Returned && (!told || !std::ranges::equal(*told, *steps, completes)))) {
      result_.why = "undecided: " + call_text(o) + " must have a list of steps, and its response must repeat them " +
                    "as [:send key [offset message]] or [:poll {key [[offset message] ...]}]";
      return false;
    }
    for (const Value& step : *steps) {
      if (!is_send(step)) continue;
      const List& parts = *step.as<List>();
      Partition& partition = partition_of(parts[1]);
      if (!partition.log.add_send(i, parts[2])) return false;
      partition.messages.emplace(parts[2], Message{i});
    }
    return true;
  }

  void follow(std::size_t i) {
    const Operation& o = all_[i];
    Consumer& consumer = consumers_[o.client];
    if (o.function == "crash") consumer.next_offsets.clear();
    if (changes_keys(o) && o.outcome != Outcome::Failed) return assign(consumer, o);
    if (o.outcome != Outcome::Returned || o.argument.nil()) return;
    for (const Value& step : *o.result.as<List>()) {
      const List& parts = *step.as<List>();
      if (is_send(step)) acknowledge(i, partition_of(parts[1]), parts[2]);
      else poll(i, consumer, parts.back().entries() ? *parts.back().entries() : List());
    }
  }
  /// Operation::is_final marks an assignment that seeks to the beginning, as those before Jepsen's final polls do.
  void assign(Consumer& consumer, const Operation& o) {
    Consumer next{{}, {}, o.function == "subscribe", o.is_final};
    for (const Value& key : *o.argument.as<List>()) {
      Partition* const partition = &partition_of(key);
      next.partitions.insert(partition);
      if (!next.is_subscribed && !next.is_final) next.next_offsets.insert(consumer.next_offsets.extract(partition));
    }
    consumer = std::move(next);
  }
  static void acknowledge(std::size_t i, Partition& partition, const Value& told) {
    const auto entry = log_entry_of(told);
    if (!entry) return;
    partition.log.acknowledge(i, *entry);
    partition.messages.at(entry->message).offset = entry->offset;
  }

  /// `polled` alternates between a key and its records.
  void poll(std::size_t i, Consumer& consumer, const List& polled) {
    std::set<Partition*> empty = consumer.partitions;
    for (std::size_t k = 0; k < polled.size(); k += 2) {
      Partition& partition = partition_of(polled[k]);
      std::vector<LogEntry> entries = read_records(i, partition, polled[k + 1]);
      if (entries.empty()) continue;
      empty.erase(&partition);
      const auto known = consumer.next_offsets.find(&partition);
      const std::int64_t from = known == consumer.next_offsets.end() ? entries.front().offset : known->second;
      if (!consumer.is_subscribed) consumer.next_offsets[&partition] = entries.back().offset + 1;
      partition.batches.push_back({i, from, std::move(entries)});
    }
    if (consumer.is_subscribed || (!consumer.is_final && !all_[i].is_final)) return;
    for (Partition* const partition : empty) partition->empty_final_poll = i;
  }
  std::vector<LogEntry> read_records(std::size_t poll, Partition& partition, const Value& records) {
    std::vector<LogEntry> entries;
    if (!records.as<List>()) {
      if (!records.nil()) partition.log.blame_malformed(poll, records, "a list of [offset message]");
      return entries;
    }
    for (const Value& record : *records.as<List>()) {
      const auto entry = log_entry_of(record);
      if (!entry) {
        partition.log.blame_malformed(poll, record, "[offset message]");
        continue;
      }
      partition.log.place(poll, *entry);
      add_read(poll, partition, entry->message);
      entries.push_back(*entry);
    }
    return entries;
  }
  void add_read(std::size_t poll, Partition& partition, const Value& value) {
    const auto sent = partition.messages.find(value);
    if (sent == partition.messages.end()) return;  // OffsetLog reports it
    Message& message = sent->second;
    message.is_polled = true;
    d_.committed[message.send] = true;
    d_.graph.add({static_cast<Node>(message.send), static_cast<Node>(poll), WriteRead});
    if (message.send == poll)
      partition.log.blame("precommitted-read", value, poll,
                          " was polled before its commit, by its own transaction: " + call_text(all_[poll]));
  }

  void check_unpolled(Partition& partition) {
    const auto furthest =
        std::ranges::max_element(partition.batches, {}, [](const Batch& b) { return b.entries.back().offset; });
    const std::optional<std::size_t> final_poll = partition.empty_final_poll;
    for (const auto& [value, message] : partition.messages) {
      if (!d_.committed[message.send]) continue;
      ++result_.judged;
      if (message.is_polled || partition.log.was_blamed("skipped", value)) continue;
      const Operation& send = all_[message.send];
      const std::string story =
          call_text(send) + " committed it to log " + brief_text(partition.key) + ", and no poll returned it";
      if (furthest != partition.batches.end() && message.offset && *message.offset < furthest->entries.back().offset)
        partition.log.blame("lost", value, furthest->poll,
                            " is lost: " + story + ", but " + call_text(all_[furthest->poll]) + " got a later one");
      else if (final_poll && send.precedes(all_[*final_poll]))
        partition.log.blame("lost", value, *final_poll,
                            " is lost: " + story + ", not even the final " + call_text(all_[*final_poll]));
      else if (result_.why.empty())
        result_.why = "undecided: " + brief_text(value) + " may be lost: " + story +
                      "; end the test with an assign that has :seek-to-beginning? true, and polls";
    }
  }

  void check_cycles() {
    const Dependencies d = with_orders(history_, std::move(d_));
    const auto cycle = find_cycle(d.graph, WriteRead | RealTime);
    if (!cycle) return;
    const Node poll = std::ranges::find(*cycle, WriteRead, &DependencyGraph::Edge::why)->to;
    result_.blame(cycle_name(*cycle), poll, [&] {
      std::string story = "a message was polled before its commit: " + call_text(all_[cycle->front().from]);
      for (const DependencyGraph::Edge& edge : *cycle)
        story += (edge.why == WriteRead ? ", was polled by " : ", ended before ") + call_text(all_[edge.to]);
      return story;
    });
  }

  const History& history_;
  const std::vector<Operation>& all_;
  WorkloadVerdict& result_;
  Dependencies d_;
  std::map<std::string, Partition> partitions_;
  std::map<std::uint64_t, Consumer> consumers_;  // by client
};

}  // namespace kafka_history

void check_kafka(const History& history, WorkloadVerdict& result) { kafka_history::Check(history, result).run(); }

}  // namespace faultline::history
