// Maelstrom Transactions: a program that executes transactions on registers or on lists (Kingsbury, Maelstrom,
// workloads txn-rw-register and txn-list-append), and its checker.
//
// Model: the program defines it. Guarantees: the program must give the level that the parameter `isolation` names.
#include "check/history/isolation/transactions.hpp"
#include "check/goals.hpp"
#include "check/history/models.hpp"
#include "nodes/answers.hpp"
#include "nodes/node.hpp"

namespace faultline {

/// The value that step i of the transaction writes. No two writes to a key have the same value. With `repeats_values`,
/// writes to different keys may, as in Maelstrom.
static std::int64_t written_by(const TransactionService::Transact& e, std::size_t i, bool repeats_values) {
  const auto counts = [&](const TransactionService::Step& step) {
    return !repeats_values || step.key == e.steps[i].key;
  };
  return number_of_item(e.item) * 10 + std::ranges::count_if(std::span(e.steps).first(i), counts);
}

/// Has the transaction read a value that it has not written itself?
static bool reads_from_others(const TransactionService::Transact& e, const TransactionService::Committed& result) {
  for (const auto& values : result.reads)
    for (std::int64_t value : values)
      if (value / 10 != number_of_item(e.item)) return true;
  return false;
}

template <bool has_lists> struct TransactionWorkload {
  static constexpr std::string_view name = has_lists ? "MaelstromTxnListAppend" : "MaelstromTxnRwRegister";
  using Port = TransactionService;
  using Commands = types<>;
  static constexpr About about =
      about_node(has_lists ? "Maelstrom Transactions on Lists" : "Maelstrom Transactions on Registers",
                 has_lists ? "Runs a Maelstrom node for the txn-list-append workload on each process."
                           : "Runs a Maelstrom node for the txn-rw-register workload on each process.");

  std::optional<std::uint8_t> written_key;  // by the last transaction of the client that has committed a write
  bool has_read_from_others = false, repeats_values = false;

  static Param<std::string> isolation() {
    return {has_lists ? "strict-serializable" : "read-committed",
            "The isolation level that the program promises, such as read-uncommitted, read-atomic or serializable. "
            "`history check --help` lists the levels."};
  }
  static std::optional<std::string> problem_of(const std::string& level) {
    if (history::isolation_named(level)) return {};
    return "there is no isolation level \"" + level + "\"; `history check --help` lists them";
  }
  static NodeReport::Promised promise(const std::string& level) {
    return {has_lists ? "list-append" : "rw-register", level};
  }

  void widen(Context& ctx) {
    repeats_values = true;
    ctx.report(NodeReport::RepeatsValues{});
  }
  static std::vector<std::string> keys_of(const Port::Transact& e) {
    std::set<std::string> keys;
    for (const Port::Step& step : e.steps) {  // writes that succeed must not hide reads that fail
      const std::string key = std::to_string(step.key);
      keys.insert({key, key + (step.writes ? " among its writes" : " among its reads")});
    }
    return {keys.begin(), keys.end()};
  }
  std::string body_of(const Port::Transact& e) const {
    std::string steps;
    for (std::size_t i = 0; i < e.steps.size(); ++i) {
      const bool writes = e.steps[i].writes;
      steps += (i == 0 ? "[" : ",[") +
               quoted_json(!writes     ? "r"
                           : has_lists ? "append"
                                       : "w") +
               "," + std::to_string(e.steps[i].key) + "," +
               (writes ? std::to_string(written_by(e, i, repeats_values)) : "null") + "]";
    }
    return "\"type\":\"txn\",\"txn\":[" + steps + "]";
  }
  /// Returns nothing if the step is no read with a result.
  static std::optional<std::vector<std::int64_t>> values_read(const json::Value& step) {
    const auto parts = JsonBody::as<json::Array>(step);
    if (!parts || parts->size() != 3 || JsonBody::as<std::string>(parts->front()) != "r") return {};
    const bool is_list = has_lists || JsonBody::as<std::nullptr_t>(parts->back());
    return numbers_in(is_list ? parts->back() : json::Value{json::Array{parts->back()}});
  }
  static bool is_write(const json::Value& step) {
    const auto parts = JsonBody::as<json::Array>(step);
    return parts && parts->size() == 3 && JsonBody::as<std::string>(parts->front()) == (has_lists ? "append" : "w");
  }
  bool answer(Context& ctx, const Port::Transact& e, const JsonBody& body) {
    const auto steps = body.get<json::Array>("txn");
    if (!steps || steps->size() != e.steps.size()) return false;
    Port::Committed result;
    for (std::size_t i = 0; i < e.steps.size(); ++i) {
      const auto values = values_read((*steps)[i]);
      if (e.steps[i].writes ? !is_write((*steps)[i]) : !values) return false;
      if (e.steps[i].writes) written_key = e.steps[i].key;
      else result.reads[i] = *values;
    }
    has_read_from_others = has_read_from_others || reads_from_others(e, result);
    ctx.trigger(result);
    return true;
  }

  /// The client looks for what it has written, because a store that keeps nothing has no anomaly at the weak levels.
  bool wants_probe() const { return written_key && !has_read_from_others; }
  std::string body_of(const NodeProbe&) const {
    return "\"type\":\"txn\",\"txn\":[[\"r\"," + std::to_string(written_key.value_or(0)) + ",null]]";
  }
  /// Returns whether the next probe should follow at once.
  bool answer_probe(Context& ctx, const JsonBody& body) {
    const auto steps = body.get<json::Array>("txn");
    const auto values = steps && steps->size() == 1 ? values_read(steps->front()) : std::nullopt;
    if (values && !values->empty()) {
      has_read_from_others = true;
      ctx.report(NodeReport::Found{*values});
    }
    return false;
  }
  static void no_answer(Context& ctx, const Port::Transact&, std::optional<std::int64_t> error) {
    indicate_error(ctx, error);
  }
};

template const Algorithm& algorithm<MaelstromNode<TransactionWorkload<false>>>();
template const Algorithm& algorithm<MaelstromNode<TransactionWorkload<true>>>();

namespace {

class IsolationChecker final : public Checker {
  using Port = TransactionService;
  using List = history::Value::List;

 public:
  explicit IsolationChecker(std::uint32_t processes) : open_(processes) {}

  void see(const Observation& o) override {
    auto& [operation, request] = open_[index(o.process)];
    if (auto* e = o.as<NodeReport::Promised>()) promised_ = *e;
    else if (o.as<NodeReport::RepeatsValues>()) repeats_values_ = true;
    else if (auto* e = o.as<Port::Transact>()) {
      request = *e;
      operation = history_.invoke(index(o.process), "txn", steps_of(request, nullptr), {}, history::at(o.at));
      records_.push_back(o.record);
    } else if (auto* e = o.as<Port::Committed>()) {
      history_.returns(operation, steps_of(request, e), history::at(o.at));
      records_[operation] = o.record;
      is_visible_ = is_visible_ || reads_from_others(request, *e);
      if (!first_write_ && std::ranges::any_of(request.steps, &Port::Step::writes))
        first_write_ = Write{o.process, o.at, o.record};
    } else if (o.as<NodeReport::Found>()) is_visible_ = true;
    else if (o.as<RequestFailed>()) history_.fails(operation, history::at(o.at));
  }
  std::optional<ClientHistory> history() const override {
    if (history_.operations.empty()) return {};
    return ClientHistory{&history_, history::find_model(promised_.model)};
  }
  Tally finish(const RunFacts& run) override {
    Tally tally;
    judge_visible(tally, run);
    if (history_.operations.empty()) return tally;
    const auto result = history::isolated(history_, *history()->model, *history::isolation_named(promised_.isolation),
                                          {.steps = run.most_search});
    tally.judged("ISOLATED", result.judged);
    const Reason reason = result.judged == 0 ? Reason::NoProgress : Reason::Undecided;
    if (result.verdict == Verdict::Inconclusive) tally.open("ISOLATED", reason, [&] { return result.why; });
    if (result.verdict != Verdict::Violated) return tally;
    const history::Anomaly& anomaly = result.anomalies.front();
    std::uint64_t record = 0;
    for (std::size_t transaction : anomaly.transactions) record = std::max(record, records_[transaction]);
    std::string story = anomaly.story;
    std::ranges::replace(story, '\n', ' ');
    tally.broken("ISOLATED", record, [&] {
      return Violation{"anomaly", "{} forbids the anomaly {}: {}", {promised_.isolation, anomaly.name, story}};
    });
    return tally;
  }

 private:
  struct Write {
    ProcessId by;
    Time at;
    std::uint64_t record;
  };

  void judge_visible(Tally& tally, const RunFacts& run) const {
    const bool may_lose = has_any_crash(run);
    Goals goals(tally, run, "VISIBLE");
    if (first_write_ && (is_visible_ || !may_lose))
      goals.add(first_write_->at, is_visible_, first_write_->record, [&] {
        return Violation{"never-read",
                         "{} committed a write at {}, but no transaction ever read another transaction's write",
                         {first_write_->by, first_write_->at}};
      });
    goals.close(first_write_ ? "no write was read, and a crash may have lost them" : "no write was committed");
  }
  /// The steps as a history has them. Without an answer, reads have no values.
  List steps_of(const Port::Transact& e, const Port::Committed* answer) const {
    const bool has_lists = promised_.model == "list-append";
    List steps;
    for (std::size_t i = 0; i < e.steps.size(); ++i) {
      history::Value value;
      if (e.steps[i].writes) value = written_by(e, i, repeats_values_);
      else if (answer && has_lists) value = List(answer->reads[i].begin(), answer->reads[i].end());
      else if (answer && !answer->reads[i].empty()) value = answer->reads[i].front();
      steps.emplace_back(List{!e.steps[i].writes ? "r" : has_lists ? "append" : "w", e.steps[i].key, value});
    }
    return steps;
  }

  NodeReport::Promised promised_;
  std::optional<Write> first_write_;  // that was committed
  bool is_visible_ = false, repeats_values_ = false;
  history::History history_;
  std::vector<std::uint64_t> records_;                        // by operation: of its answer, or else of its request
  std::vector<std::pair<std::size_t, Port::Transact>> open_;  // by process: its last operation
};

}  // namespace

void know_isolation_checker() { know_checker<TransactionService, IsolationChecker>(); }

}  // namespace faultline
