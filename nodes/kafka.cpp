// Maelstrom Kafka: a program that has logs by key (Kingsbury, Maelstrom, workload kafka), and its checker.
//
// Model: the program defines it. Guarantees: they depend on the program.
//
// As in Maelstrom, offsets may have gaps, and a poll may miss the newest messages. Difference from Maelstrom: there are
// three keys, and each client polls all of them.
#include "check/goals.hpp"
#include "check/history/workloads/offset_log.hpp"
#include "nodes/answers.hpp"
#include "nodes/node.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// What is added to the number of an item to get its message in this log. So logs share messages, as in Maelstrom.
static std::int64_t shift_of_log(const std::string& key, bool repeats_values) {
  return repeats_values ? (key.front() - '0') * most_nodes : 0;
}

struct KafkaWorkload {
  static constexpr std::string_view name = "MaelstromKafka";
  using Port = MessageLogs;
  using Commands = types<>;
  static constexpr About about =
      about_node("Maelstrom Kafka", "Runs a Maelstrom node for the kafka workload on each process.");

  Port::Offsets next{{"0", 0}, {"1", 0}, {"2", 0}};  // where the client polls
  Port::Offsets consumed;                            // the offset of the last message that it has got
  Port::Offsets checked = next;  // its polls and probes have returned the messages below these offsets
  Port::Offsets sent;            // the highest offset of its own messages
  bool repeats_values = false;

  void widen(Context& ctx) {
    repeats_values = true;
    ctx.report(NodeReport::RepeatsValues{});
  }
  static std::int64_t message_of(const Port::Send& e, bool repeats_values) {
    return number_of_item(e.item) + shift_of_log(key_of(e), repeats_values);
  }
  static std::int64_t item_of(const std::string& key, std::int64_t message, bool repeats_values) {
    return message < 0 ? message : message - shift_of_log(key, repeats_values);
  }
  static std::string key_of(const Port::Send& e) { return std::to_string(e.key % 3); }
  static std::vector<std::string> keys_of(const Port::Send& e) { return {key_of(e)}; }
  static std::string with_offsets(const std::string& type, const Port::Offsets& offsets) {
    json::Object members;
    for (const auto& [key, offset] : offsets) members[key] = {offset};
    return "\"type\":\"" + type + "\",\"offsets\":" + to_json_text({members});
  }
  std::string body_of(const Port::Send& e) const {
    return "\"type\":\"send\",\"key\":\"" + key_of(e) + "\",\"msg\":" + std::to_string(message_of(e, repeats_values));
  }
  std::string body_of(const Port::Poll&) const { return with_offsets("poll", next); }
  std::string body_of(const Port::Commit&) const { return with_offsets("commit_offsets", consumed); }
  static std::string body_of(const Port::Resume&) { return R"("type":"list_committed_offsets","keys":["0","1","2"])"; }
  std::string body_of(const NodeProbe&) const { return with_offsets("poll", checked); }

  /// Maelstrom's schemas take null for an empty list, but not for an empty map.
  static std::optional<json::Object> map_in(const JsonBody& body, const std::string& name) {
    return body.get<std::nullptr_t>(name) ? std::nullopt : body.get<json::Object>(name);
  }
  bool answer(Context& ctx, const Port::Send& e, const JsonBody& body) {
    const auto offset = body.get<std::int64_t>("offset");
    if (!offset) return false;
    sent[key_of(e)] = std::max(sent[key_of(e)], *offset);
    ctx.trigger(Port::Sent{*offset});
    return true;
  }
  /// Returns nothing if the body is no answer to a poll.
  std::optional<Port::Polled> read_poll(const Port::Offsets& from, const JsonBody& body) {
    const auto logs = map_in(body, "msgs");
    if (!logs) return {};
    Port::Polled result{from, {}};
    for (const auto& [key, log] : *logs) {
      const auto pairs = JsonBody::as<json::Array>(log);
      if (!pairs || !from.contains(key)) return {};
      for (const json::Value& pair : *pairs) {
        const auto numbers = numbers_in(pair);
        if (!numbers || numbers->size() != 2 || numbers->front() == std::numeric_limits<std::int64_t>::max()) return {};
        result.logs[key].push_back({numbers->front(), numbers->back()});
        if (from.at(key) <= checked[key]) checked[key] = std::max(checked[key], numbers->front() + 1);
      }
    }
    return result;
  }
  bool answer(Context& ctx, const Port::Poll&, const JsonBody& body) {
    const auto result = read_poll(next, body);
    if (!result) return false;
    for (const auto& [key, entries] : result->logs) {
      consumed[key] = entries.back().offset;
      next[key] = entries.back().offset + 1;
    }
    ctx.trigger(*result);
    return true;
  }
  /// The client looks for its own messages, as Jepsen's last polls do.
  bool wants_probe() const {
    return std::ranges::any_of(sent, [&](const auto& own) { return checked.at(own.first) <= own.second; });
  }
  /// Returns whether the probe has found something new, so that the next one need not wait.
  bool answer_probe(Context& ctx, const JsonBody& body) {
    const Port::Offsets before = checked;
    const auto result = read_poll(before, body);
    if (!result) return false;
    NodeReport::Found found;
    for (const auto& [key, entries] : result->logs)
      for (const Port::Entry& entry : entries) found.values.push_back(item_of(key, entry.message, repeats_values));
    ctx.report(found);
    return checked != before;
  }
  bool answer(Context& ctx, const Port::Commit&, const JsonBody&) {
    ctx.trigger(Port::Committed{consumed});
    return true;
  }
  bool answer(Context& ctx, const Port::Resume&, const JsonBody& body) {
    const auto offsets = map_in(body, "offsets");
    const auto is_number = [](const auto& member) { return JsonBody::as<std::int64_t>(member.second).has_value(); };
    if (!offsets || !std::ranges::all_of(*offsets, is_number)) return false;
    for (auto& [key, offset] : next) offset = JsonBody(*offsets).get<std::int64_t>(key).value_or(0);
    ctx.trigger(Port::Committed{next});
    return true;
  }
  template <class Request> static void no_answer(Context& ctx, const Request&, std::optional<std::int64_t> error) {
    indicate_error(ctx, error);
  }
};

template const Algorithm& algorithm<MaelstromNode<KafkaWorkload>>();

namespace {

class MessageLogsChecker final : public Checker {
  using Port = MessageLogs;

 public:
  explicit MessageLogsChecker(std::uint32_t processes) : sending_(processes) {}

  void see(const Observation& o) override {
    auto& [key, message] = sending_[index(o.process)];
    const Seen now{o.process, o.at, o.record};
    if (auto* e = o.as<Port::Send>()) {
      key = KafkaWorkload::key_of(*e);
      message = KafkaWorkload::message_of(*e, repeats_values_);
      logs_[key].sent.insert(message);
    } else if (o.request) key.clear();
    else if (o.as<NodeReport::RepeatsValues>()) repeats_values_ = true;
    else if (auto* e = o.as<Port::Sent>()) sent(now, key, {e->offset, message});
    else if (o.as<RequestFailed>() && !key.empty()) logs_[key].sent.erase(message);
    else if (auto* e = o.as<Port::Committed>()) committed(now, e->offsets);
    else if (auto* e = o.as<NodeReport::Found>()) polled_.insert(e->values.begin(), e->values.end());
    else if (auto* e = o.as<Port::Polled>())
      for (const auto& [polled, entries] : e->logs) {
        for (const Port::Entry& entry : entries) {
          logs_[polled].place(entry.offset, entry.message, reporter(now, polled));
          polled_.insert(KafkaWorkload::item_of(polled, entry.message, repeats_values_));
        }
        polls_.push_back({now, polled, e->from.at(polled), entries});
      }
  }
  /// A poll is judged at the end, because a message that it has skipped may be acknowledged later.
  Tally finish(const RunFacts& run) override {
    for (const Poll& poll : polls_) judge(poll);
    judge_polled(run);
    return std::move(tally_);
  }

 private:
  struct Seen {
    ProcessId by;
    Time at;
    std::uint64_t record;
  };
  struct Poll {
    Seen seen;
    std::string key;
    std::int64_t from;
    std::vector<Port::Entry> entries;
  };

  struct Acknowledged {
    Seen seen;
    std::string key;
    Port::Entry entry;
  };

  void judge_polled(const RunFacts& run) {
    const bool may_lose = has_any_crash(run);
    Goals goals(tally_, run, "POLLED");
    for (const Acknowledged& a : acknowledged_) {
      const bool is_polled = polled_.contains(KafkaWorkload::item_of(a.key, a.entry.message, repeats_values_));
      if (!is_polled && may_lose) continue;
      goals.add(a.seen.at, is_polled, a.seen.record, [&] {
        return Violation{
            "never-polled",
            "{} was told at {} that log {} has message {} at offset {}, but no poll returned it",
            {a.seen.by, a.seen.at, a.key, std::to_string(a.entry.message), std::to_string(a.entry.offset)}};
      });
    }
    goals.close(may_lose ? "no message was polled, and a crash may have lost them" : "no message was acknowledged");
  }
  /// The arguments must outlive the result.
  history::OffsetLog::Report reporter(const Seen& seen, const std::string& key) {
    return [this, &seen, &key](const history::LogFinding& found) {
      tally_.judged(found.property);
      if (found.holds) return;
      Violation violation{found.code, found.text, {seen.by, seen.at, key}};
      for (const history::Value& value : found.values) violation.values.emplace_back(history::to_text(value));
      tally_.broken(found.property, seen.record, [&] { return violation; });
    };
  }
  void sent(const Seen& seen, const std::string& key, const Port::Entry& e) {
    logs_[key].acknowledge(index(seen.by), e.offset, e.message, reporter(seen, key));
    acknowledged_.push_back({seen, key, e});
  }
  /// Programs differ in whether they keep the last offset that was read, or the next one.
  void committed(const Seen& seen, const Port::Offsets& offsets) {
    for (const auto& [key, offset] : offsets)
      reporter(seen, key)({offset <= 1 || logs_[key].reaches(offset - 1),
                           "NOCREATE",
                           "committed-but-not-read",
                           "{} was told at {} that log {} is committed up to offset {}, which no client has seen",
                           {offset}});
  }
  void judge(const Poll& poll) {
    std::int64_t from = poll.from;
    for (const Port::Entry& e : poll.entries) {
      logs_[poll.key].check_polled(from, e.offset, e.message, reporter(poll.seen, poll.key));
      from = e.offset + 1;
    }
  }

  std::vector<std::pair<std::string, std::int64_t>> sending_;  // by process; an empty key: it sends nothing
  std::map<std::string, history::OffsetLog> logs_;
  std::vector<Poll> polls_;
  std::vector<Acknowledged> acknowledged_;
  std::set<std::int64_t> polled_;  // the items that a poll or a probe has returned
  bool repeats_values_ = false;
  Tally tally_;
};

}  // namespace

void know_message_logs_checker() { know_checker<MessageLogs, MessageLogsChecker>(); }

}  // namespace faultline
