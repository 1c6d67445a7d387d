#include "nodes/machines/history_lacks.hpp"

#include <algorithm>

#include "check/history/history_verdict.hpp"
#include "check/history/models.hpp"
#include "check/history/workloads/workloads.hpp"
#include "sim/core/json.hpp"

namespace faultline {
namespace {

class HistoryLacks {
 public:
  HistoryLacks(const HistoryOfRun& all, const history::Model& model, const DeclaredClients& clients,
               const RunFacts& run)
      : all_(all),
        operations_(all.history.operations),
        model_(model),
        clients_(clients),
        run_(run) {}

  std::string first() const {
    if (operations_.empty() && clients_.has_workload) return "no client made a request";
    if (operations_.empty()) return "no client printed an event; a program must flush its output after each line";
    if (std::ranges::none_of(operations_, [&](const history::Operation& o) { return is_successful_write(o); }))
      return "no write succeeded" + all_.usual_error([&](const history::Operation& o) { return is_write(o, model_); });
    for (const std::string& lack :
         {lack_of_final_reads(), lack_of_elements(), lack_of_reads(), lack_of_late_reads(), lack_of_events()})
      if (!lack.empty()) return lack;
    return "";
  }

 private:
  bool is_successful_write(const history::Operation& o) const {
    return o.outcome == history::Outcome::Returned && is_write(o, model_) && !was_refused(o, model_);
  }
  bool has_observed(const history::Operation& o) const {
    return o.outcome == history::Outcome::Returned && model_.observes(o);
  }

  /// For each key that workloads have written, the write that was acknowledged last.
  std::map<history::Value, const history::Operation*> last_writes() const {
    std::map<history::Value, const history::Operation*> writes;
    for (std::size_t i = 0; i < operations_.size(); ++i) {
      const history::Operation& o = operations_[i];
      if (!all_.is_of_workload(i) || o.is_final || !is_successful_write(o)) continue;
      for (const history::Value& key : model_.touches(o)) {
        const history::Operation*& last = writes[key];
        if (last == nullptr || last->returned.order < o.returned.order) last = &o;
      }
    }
    return writes;
  }

  std::string lack_of_final_reads() const {
    auto unread = last_writes();
    bool has_final = false, has_final_answer = false;
    for (const history::Operation& o : operations_) {
      has_final = has_final || o.is_final;
      if (!o.is_final || o.outcome != history::Outcome::Returned) continue;
      has_final_answer = true;
      if (model_.name == history::Queue::name && !o.result.nil()) continue;
      for (const history::Value& key : model_.touches(o))
        if (const auto write = unread.find(key); write != unread.end() && write->second->precedes(o))
          unread.erase(write);
    }
    const std::string error = all_.usual_error(&history::Operation::is_final);
    if (!has_final_answer && (has_final || clients_.has_workload)) return "no final read succeeded" + error;
    if (unread.empty()) return "";
    if (model_.name == history::Queue::name) return "the final reads did not reach the end of the queue" + error;
    const history::Value& key = unread.begin()->first;
    const std::string of_key = key.nil() ? "" : " of the key " + history::brief_text(key);
    return "no final read" + of_key + " succeeded that began after the last acknowledged write" + error;
  }

  /// Unknown dequeues can excuse the loss of all elements.
  std::string lack_of_elements() const {
    if (model_.name != history::Queue::name) return "";
    std::size_t enqueued = 0, dequeued = 0, unknown = 0;
    for (const history::Operation& o : operations_) {
      const bool has_returned = o.outcome == history::Outcome::Returned;
      if (o.function == "enqueue") enqueued += has_returned ? 1 : 0;
      else if (has_returned && !o.result.nil()) ++dequeued;
      else if (o.outcome == history::Outcome::Unknown) ++unknown;
    }
    if (dequeued >= enqueued) return "";
    if (dequeued == 0) return "no element ever came out of the queue, although enqueues were acknowledged";
    if (2 * std::min(enqueued - dequeued, unknown) <= enqueued) return "";
    const auto is_dequeue = [](const history::Operation& o) { return o.function != "enqueue"; };
    return "only " + std::to_string(dequeued) + " of " + std::to_string(enqueued) +
           " acknowledged elements came out of the queue, and unknown dequeues would hide the loss of most" +
           all_.usual_error(is_dequeue) + R"(; put errors after which nothing has happened into "failed")";
  }

  std::string lack_of_reads() const {
    std::uint64_t first_written = UINT64_MAX;
    for (const history::Operation& o : operations_)
      if (is_successful_write(o)) first_written = std::min<std::uint64_t>(first_written, o.returned.order);
    const auto is_later_read = [&](const history::Operation& o) {
      return o.invoked.order > first_written && !is_write(o, model_);
    };
    const auto is_answered = [&](const history::Operation& o) {
      return o.invoked.order > first_written && has_observed(o);
    };
    if (std::ranges::any_of(operations_, is_answered)) return "";
    if (std::ranges::none_of(operations_, is_later_read)) return "no client tried to read after an acknowledged write";
    return "no read succeeded that began after an acknowledged write" + all_.usual_error(is_later_read);
  }

  /// Clients that go on to write may have stopped to read.
  std::string lack_of_late_reads() const {
    Time last_read{}, last_write{};
    for (const history::Operation& o : operations_) {
      if (has_observed(o)) last_read = std::max(last_read, o.returned.at);
      if (is_successful_write(o)) last_write = std::max(last_write, o.invoked.at);
    }
    const auto words = [](Time at) { return json::to_text(at.time_since_epoch()); };
    const std::string lack = "no read succeeded after " + words(last_read);
    if (last_read < run_.last_disturbance && run_.last_disturbance <= last_write)
      return lack + ", so none shows what the last fault at " + words(run_.last_disturbance) + " has left";
    if (last_write - last_read > run_.end.time_since_epoch() / 2)
      return lack + ", although writes went on until " + words(last_write);
    return "";
  }

  std::string lack_of_events() const {
    const std::map<ProcessId, std::string>& groups = clients_.groups_of_programs;
    std::set<std::string> heard;
    for (const MachineHistory::Place& place : all_.of_machines.places)
      if (groups.contains(place.machine)) heard.insert(groups.at(place.machine));
    for (const auto& [process, group] : groups)
      if (!heard.contains(group)) return "the group " + group + R"( has "history", but printed no event)";
    return "";
  }

  const HistoryOfRun& all_;
  const std::vector<history::Operation>& operations_;
  const history::Model& model_;
  const DeclaredClients& clients_;
  const RunFacts& run_;
};

/// The operations of workloads that took their results from answers, by function.
std::map<std::string, std::vector<std::size_t>> operations_with_results(const HistoryOfRun& all,
                                                                        const history::Model& model) {
  std::map<std::string, std::vector<std::size_t>> found;
  for (std::size_t i = 0; i < all.history.operations.size(); ++i) {
    const history::Operation& o = all.history.operations[i];
    if (all.is_of_workload(i) && o.outcome == history::Outcome::Returned && model.observes(o))
      found[o.function].push_back(i);
  }
  return found;
}

/// An upgrade is a disturbance too. A fault at the time 0 shows only in the other facts.
bool may_have_lost_data(const RunFacts& run) {
  return run.last_disturbance > Time{} || run.has_lasting_fault || !run.fair || !run.disks_honest ||
         std::ranges::count(run.crashed, true) > 0;
}

/// Had the server of this read acknowledged a write before? Otherwise it may be a replica that is behind.
bool follows_write_to_its_server(const HistoryOfRun& all, const history::Model& model, std::size_t read) {
  const std::vector<history::Operation>& operations = all.history.operations;
  for (std::size_t i = 0; i < read; ++i) {
    const history::Operation& o = operations[i];
    const bool is_acknowledged =
        o.outcome == history::Outcome::Returned && is_write(o, model) && !was_refused(o, model);
    const bool is_same_place = o.key == operations[read].key && all.contacts[i].server == all.contacts[read].server;
    if (is_acknowledged && is_same_place && o.precedes(operations[read])) return true;
  }
  return false;
}

}  // namespace

std::string what_history_lacks(const HistoryOfRun& all, const history::Model& model, const DeclaredClients& clients,
                               const RunFacts& run) {
  return HistoryLacks(all, model, clients, run).first();
}

std::string why_read_was_early(const HistoryOfRun& all, const history::Model& model, const DeclaredClients& clients,
                               const history::HistoryVerdict& verdict) {
  const bool allows_stale_reads = history::judge_workload({}, model).has_value();
  const bool lacks_write = verdict.kind == "lost" || verdict.kind == "diverged" || verdict.kind == "impossible-sum";
  if (!allows_stale_reads || !lacks_write || !all.is_of_workload(verdict.impossible)) return "";
  const history::Operation& read = all.history.operations[verdict.impossible];
  const auto words = [](Time at) { return json::to_text(at.time_since_epoch()); };
  for (const history::Operation& o : all.history.operations) {
    if (o.outcome != history::Outcome::Returned || !is_write(o, model) || read.precedes(o)) continue;
    if (o.returned.at + clients.time_to_catch_up <= read.invoked.at) continue;
    return "the read at " + words(read.invoked.at) + " lacks a write, but it may only be stale, because a write was " +
           "acknowledged as late as " + words(o.returned.at) + "; let requests and faults end earlier";
  }
  return "";
}

std::string doubt_about_templates(const HistoryOfRun& all, const history::Model& model, std::size_t impossible,
                                  const RunFacts& run) {
  if (may_have_lost_data(run)) return {};
  constexpr std::size_t few_mismatches = 4;  // some servers leave the result of a cas out if it is false
  const auto answer = [&](std::size_t i) { return all.contacts[i].answer_without_value; };
  std::string doubt;
  for (const auto& [function, operations] : operations_with_results(all, model)) {
    if (std::ranges::any_of(operations, [&](std::size_t i) { return answer(i).empty(); })) continue;
    const auto follows_write = [&](std::size_t i) { return follows_write_to_its_server(all, model, i); };
    if (function != "cas" && std::ranges::none_of(operations, follows_write)) continue;
    if (function == "cas" && operations.size() <= few_mismatches) continue;
    const std::size_t shown = std::ranges::count(operations, impossible) > 0 ? impossible : operations.back();
    doubt = "no " + function +
            " of the run found a value, although there was no fault, so either the server loses data " +
            R"(by itself, or the path, key or "result" of the template is wrong; one answer was )" + answer(shown);
  }
  return doubt;
}

}  // namespace faultline
