#include "sim/recording/recorded_trace.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>

#include "sim/recording/recorded_plan.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline {
namespace {

/// Collects records in any order, and makes a trace of them.
class TraceDraft {
 public:
  /// The order of records that have the same time. It puts each cause before its effects. Records of the same stage
  /// keep the order in which they were added.
  enum class Stage : std::uint8_t { Start, Plan, Input, Send, AfterSend, Last };
  struct Item {
    Record record;  ///< its texts must live until finish() returns
    Stage stage{};
    std::optional<std::size_t> cause{};  ///< another item
  };

  std::size_t add(const Item& item) {
    items_.push_back(item);
    return items_.size() - 1;
  }
  Record& operator[](std::size_t item) { return items_[item].record; }

  /// Fills in the records, the names of their types, and the digest.
  void finish(Trace& trace) {
    std::string texts;
    std::vector<std::size_t> order(items_.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::ranges::stable_sort(order, {}, [&](std::size_t i) { return std::pair(items_[i].record.at, items_[i].stage); });
    RecordChains chains;
    std::map<ProcessId, std::uint64_t> sent;
    for (const std::size_t i : order) {
      Record& r = items_[i].record;
      if (items_[i].cause) r.cause = items_[*items_[i].cause].record.id();
      if (!r.cause) r.cause = no_cause;
      if (r.kind == Kind::Send) r.number = sent[r.process]++;
      if (const Type* type = find_type(r.type)) trace.types.try_emplace(r.type, type->name);
      chains.add(r);
      trace.index.add(r);
      trace.records.push_back(r);
      texts.append(r.path).append(r.body);
    }
    keep_texts(trace, std::move(texts));
    trace.digest = chains.digest();
  }

 private:
  std::vector<Item> items_;
};

Time time_of_last_batch(std::span<const Recording> recordings) {
  Time last{};
  for (const Recording& recording : recordings)
    for (const Entry& entry : recording.entries)
      if (const auto* batch = std::get_if<Batch>(&entry)) last = std::max(last, batch->at);
  return last;
}

/// The most serious reason of all ranks, as in a replay. A rank that was killed does not interrupt the run.
EndReason recorded_end_reason(std::span<const Recording> recordings) {
  std::set<EndReason> reasons;
  for (const Recording& recording : recordings)
    if (const auto* finished = recording.entries.empty() ? nullptr : std::get_if<Finished>(&recording.entries.back()))
      reasons.insert(finished->ended);
  for (const EndReason reason :
       {EndReason::Failed, EndReason::Interrupted, EndReason::Limit, EndReason::Until, EndReason::Quiescent})
    if (reasons.contains(reason)) return reason;
  return EndReason::Interrupted;
}

/// When the scenario ends. The last batch of a rank may be later.
Time planned_end(const RecordingHead& head) {
  const PartlyRead read = read_partly(head.scenario, "the recording");
  const bool is_known = read.scenario.processes.count == head.ranks && read.scenario.until > Time{} &&
                        !std::ranges::contains(read.problems, "/until", &Problem::pointer);
  return is_known ? read.scenario.until : Time::max();
}

/// The list "faults" as the scenario has it.
std::string faults_as_written(const std::string& scenario) {
  const auto parsed = json_text::parse(scenario);
  const auto* document = std::get_if<json_text::Document>(&parsed);
  if (!document || !document->root().is(json_text::JsonType::Object)) return "[]";
  const auto faults = document->root().find("faults");
  return faults ? std::string(faults->text()) : "[]";
}

class RecordedTraceMaker {
 public:
  explicit RecordedTraceMaker(std::span<const Recording> recordings)
      : recordings_(recordings),
        until_(planned_end(recordings.front().head)),
        end_(time_of_last_batch(recordings)) {}

  Trace make() {
    const RecordingHead& head = recordings_.front().head;
    trace_.header = {head.scenario, head.seed, head.tool};
    trace_.missing =
        "A recording contains only the messages that reached another rank, and the faults. Requests, responses, "
        "timers, other messages and the cause of each message are missing. Whether and when a message was delivered "
        "follows from the fault plan. A recording does not say whether the message waited for a slow step, or whether "
        "it came before a fault that began or ended at nearly the same time.";
    std::string plan_text;
    if (auto plan = recorded_plan(recordings_, end_)) {
      plan_ = std::move(*plan);
      plan_text = add_plan();
      if (std::ranges::any_of(plan_, has_trigger, &RecordedFault::fault))
        *trace_.missing +=
            " The faults that begin or end at an event are missing too. So a message is shown as delivered even if "
            "such a crash or pause stopped it.";
    } else {
      plan_text = faults_as_written(head.scenario);
      *trace_.missing +=
          " Here the faults are missing too, because this program cannot read their plan. So a message is shown as "
          "delivered even if a cut, a crash or a pause stopped it.";
    }
    for (const Recording& recording : recordings_) add_rank(recording);
    add_duplicates();
    const auto reason = static_cast<std::uint64_t>(recorded_end_reason(recordings_));
    if (!trace_.problem)
      draft_.add({{.at = end_, .kind = Kind::End, .process = nobody, .number = reason}, Stage::Last});
    draft_.finish(trace_);
    if (!trace_.problem) trace_.trailer = TraceTrailer{trace_.records.size(), trace_.digest, std::move(plan_text)};
    return std::move(trace_);
  }

 private:
  using Stage = TraceDraft::Stage;
  /// Churn at one process. As on the rank, each period counts from the batch in which the one before it ended.
  struct RunningChurn {
    std::size_t line = 0;
    Time end{};
    std::uint64_t number = 0;
    Time due{};  ///< the end of that period
  };
  /// What is known about the rank whose entries are being added.
  struct RankState {
    ProcessId id{};
    CutsAndPauses faults;
    Time now{};     ///< of its last batch
    Time before{};  ///< of the batch before it
    bool is_up = true;
    std::vector<std::size_t> crashes{};   ///< the lines of the plan that will crash its process
    std::span<const Envelope> waiting{};  ///< of its last batch; they have no records yet
    std::vector<const Envelope*> held{};  ///< they wait for the end of a pause
    std::vector<RunningChurn> churns{};
  };
  /// A message of which at least one copy has arrived.
  struct KnownMessage {
    std::size_t send = 0;        ///< its item
    std::vector<Time> copies{};  ///< when each copy left the sender
  };

  /// Adds the beginning and the end of each fault. Returns the plan as JSON.
  std::string add_plan() {
    std::string all;
    for (const RecordedFault& line : plan_) {
      fault_texts_.push_back(to_json(line.fault));
      all += (all.empty() ? "" : ",") + fault_texts_.back();
    }
    for (std::size_t i = 0; i < plan_.size(); ++i) {
      if (!plan_[i].began) continue;
      const Record r{
          .at = *plan_[i].began, .kind = Kind::Fault, .process = nobody, .number = i, .body = fault_texts_[i]};
      fault_items_[i] = draft_.add({r, Stage::Plan});
    }
    for (std::size_t i = 0; i < plan_.size(); ++i) {
      if (!plan_[i].ended) continue;
      TraceDraft::Item heal{{.at = *plan_[i].ended, .kind = Kind::Heal, .process = nobody, .number = i}, Stage::Plan};
      if (plan_[i].healed_by) heal.cause = fault_items_.at(*plan_[i].healed_by);
      draft_.add(heal);
    }
    return "[" + all + "]";
  }

  void add_rank(const Recording& recording) {
    RankState rank{.id = ProcessId{recording.head.rank}, .faults = {plan_, recording.head}};
    for (std::size_t i = 0; i < plan_.size(); ++i) {
      const auto* crash = std::get_if<CrashFault>(&plan_[i].fault.what);
      const auto* churn = std::get_if<ChurnFault>(&plan_[i].fault.what);
      const Target* target = crash ? &crash->target : churn ? &churn->target : nullptr;
      if (target && plan_[i].began && (resolved(*target).empty() || std::ranges::contains(resolved(*target), rank.id)))
        rank.crashes.push_back(i);
    }
    std::ranges::stable_sort(rank.crashes, {}, [&](std::size_t line) { return *plan_[line].began; });
    if (const auto* first = recording.entries.empty() ? nullptr : std::get_if<Batch>(&recording.entries.front()))
      rank.now = first->at;
    draft_.add({{.at = rank.now, .kind = Kind::Start, .process = rank.id}, Stage::Start});
    for (const Entry& entry : recording.entries) add_entry(rank, entry);
    add_arrivals(rank, Time::max());
    if (recording.is_damaged && !trace_.problem)
      trace_.problem = "The recording " + *recording.cut_short + ". Its " + std::to_string(recording.entries.size()) +
                       " entries before this are intact. Copy the file again.";
    if (recording.cut_short && !recording.is_damaged) add_crash(rank, "its rank was killed", Stage::Last, {});
  }

  /// An entry that is no batch belongs to the batch before it. A recording does not say whether a restart was before or
  /// after the messages of its batch. Here it is before them.
  void add_entry(RankState& rank, const Entry& entry) {
    if (std::holds_alternative<DiskRead>(entry)) {
      rank.is_up = true;
      draft_.add({{.at = rank.now, .kind = Kind::Restart, .process = rank.id}, Stage::Input});
      return;
    }
    add_arrivals(rank, Time::max());
    if (const auto* batch = std::get_if<Batch>(&entry)) add_batch(rank, *batch);
    if (std::holds_alternative<StoreFailed>(entry))
      add_crash(rank, "its disk gave an input/output error", Stage::Input, {});
    if (const auto* finished = std::get_if<Finished>(&entry); finished && finished->ended == EndReason::Failed) {
      constexpr std::string_view why = "the recording does not have the error message";
      draft_.add({{.at = rank.now, .kind = Kind::Failure, .process = rank.id, .body = why}, Stage::Last});
    }
  }

  void add_batch(RankState& rank, const Batch& batch) {
    rank.before = std::exchange(rank.now, batch.at);
    rank.faults.begin_batch(batch);
    rank.waiting = batch.envelopes;
    for (auto line = rank.crashes.begin(); line != rank.crashes.end();) {
      const RecordedFault& crash = plan_[*line];
      const bool begins = crash.was_resolved
                              ? std::ranges::contains(batch.resolved_targets, *line, &ResolvedTargets::line)
                              : *crash.began <= batch.at;
      if (!begins) {
        ++line;
        continue;
      }
      if (std::holds_alternative<ChurnFault>(crash.fault.what)) {
        begin_period(rank, rank.churns.emplace_back(
                               RunningChurn{*line, crash.fault.lasts ? batch.at + *crash.fault.lasts : until_}));
      } else {
        if (!crash.was_resolved) add_arrivals(rank, *crash.began);
        add_crash(rank, "by the plan", Stage::Input, fault_items_.at(*line));
      }
      line = rank.crashes.erase(line);
    }
    for (RunningChurn& churn : rank.churns) {
      if (churn.due > batch.at || churn.due >= churn.end || batch.at >= until_) continue;
      if (churn.number++ % 2 == 0) {
        add_arrivals(rank, churn.due);
        add_crash(rank, "by the plan", Stage::Input, fault_items_.at(churn.line));
      }
      begin_period(rank, churn);
    }
  }

  void begin_period(const RankState& rank, RunningChurn& churn) const {
    const Fault& fault = plan_[churn.line].fault;
    churn.due = rank.now + std::get<ChurnFault>(fault.what).period(trace_.header.seed, fault.at, rank.id, churn.number);
  }

  void add_crash(RankState& rank, std::string_view why, Stage stage, std::optional<std::size_t> cause) {
    if (!std::exchange(rank.is_up, false)) return;
    draft_.add({{.at = rank.now, .kind = Kind::Crash, .process = rank.id, .body = why}, stage, cause});
    rank.faults.note_crash();
    for (const Envelope* e : std::exchange(rank.held, {})) add_arrival(rank, *e, DropReason::Down, stage);
  }

  /// Adds the waiting envelopes that were due before `until`.
  void add_arrivals(RankState& rank, Time until) {
    for (; !rank.waiting.empty() && rank.waiting.front().due < until; rank.waiting = rank.waiting.subspan(1)) {
      const Envelope& e = rank.waiting.front();
      if (index(e.from) >= recordings_.size()) {
        trace_.problem = "The recording of rank " + std::to_string(index(rank.id)) +
                         " contains a message from process " + std::to_string(index(e.from)) + ", but the run has " +
                         std::to_string(recordings_.size()) + " processes.";
        continue;
      }
      apply_faults(rank, std::max(e.due, rank.before));
      add_send(e, rank.id);
      if (e.due > until_) continue;
      if (rank.faults.is_cut_from(e.from)) add_arrival(rank, e, DropReason::Cut);
      else if (!rank.is_up) add_arrival(rank, e, DropReason::Down);
      else if (rank.faults.is_paused()) rank.held.push_back(&e);
      else add_arrival(rank, e, {});
    }
    apply_faults(rank, until);
  }

  /// Begins and ends the cuts and pauses that were due at `until` or before.
  void apply_faults(RankState& rank, Time until) {
    bool was_paused = rank.faults.is_paused();
    while (rank.faults.apply_next(std::min({until, rank.now, until_}), rank.is_up)) {
      if (was_paused == rank.faults.is_paused()) continue;
      was_paused = !was_paused;
      draft_.add({{.at = rank.now, .kind = was_paused ? Kind::Pause : Kind::Resume, .process = rank.id}, Stage::Input});
      for (const Envelope* e : std::exchange(rank.held, {})) add_arrival(rank, *e, {});
    }
  }

  /// Adds a Deliver, or a Drop if there is a reason. The envelope must have its Send.
  void add_arrival(const RankState& rank, const Envelope& e, std::optional<DropReason> reason,
                   Stage stage = Stage::Input) {
    Record r{.at = std::max(rank.now, e.sent), .kind = Kind::Deliver, .process = rank.id, .peer = e.from};
    if (reason) {
      r.kind = Kind::Drop;
      r.number = static_cast<std::uint64_t>(*reason);
    } else if (e.corrupted) {
      r.body = e.bytes;
    }
    if (r.at == e.sent) stage = std::max(stage, Stage::AfterSend);
    draft_.add({r, stage, messages_.at({e.from, e.record}).send});
  }

  /// Adds the Send of an envelope. The Send has no content if all copies were changed on their way.
  void add_send(const Envelope& e, ProcessId to) {
    const auto [known, is_new] = messages_.try_emplace({e.from, e.record});
    KnownMessage& message = known->second;
    if (is_new)
      message.send = draft_.add({{.at = e.sent, .kind = Kind::Send, .process = e.from, .peer = to}, Stage::Send});
    message.copies.push_back(e.sent);
    Record& send = draft_[message.send];
    send.at = std::min(send.at, e.sent);
    if (Wire wire; !e.corrupted && wire.read(e.bytes)) {
      send.path = wire.path;
      send.type = wire.type;
      send.body = wire.body;
    }
  }

  void add_duplicates() {
    for (auto& [_, message] : messages_) {
      const Record send = draft_[message.send];
      std::ranges::sort(message.copies);
      for (const Time at : std::span(message.copies).subspan(1))
        draft_.add({{.at = at, .kind = Kind::Duplicate, .process = send.process, .peer = send.peer},
                    Stage::AfterSend,
                    message.send});
    }
  }

  const std::span<const Recording> recordings_;
  const Time until_;
  const Time end_;
  std::vector<RecordedFault> plan_;
  std::vector<std::string> fault_texts_;                                  // by line
  std::map<std::size_t, std::size_t> fault_items_;                        // by line
  std::map<std::pair<ProcessId, std::uint64_t>, KnownMessage> messages_;  // by sender and Envelope::record
  TraceDraft draft_;
  Trace trace_;
};

}  // namespace

void keep_texts(Trace& trace, std::string texts) {
  trace.bytes = std::make_shared<const std::string>(std::move(texts));
  std::size_t at = 0;
  for (Record& r : trace.records)
    for (std::string_view* text : {&r.path, &r.body}) {
      *text = std::string_view(*trace.bytes).substr(at, text->size());
      at += text->size();
    }
}

Trace trace_of_recordings(std::span<const Recording> recordings) { return RecordedTraceMaker(recordings).make(); }

}  // namespace faultline
