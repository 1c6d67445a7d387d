// Jepsen's set-full, which Maelstrom uses for its broadcast and g-set. An element is *known* from the moment at which
// its add, or a read that has it, returns. A read that begins later and lacks it is stale. The element is lost if this
// read is the last one to begin.
//
// Jepsen accepts two errors that this judge does not: an element that nobody added, and a stale read that Maelstrom
// marks as final but that is not the last one.
#include "check/history/workloads/workloads.hpp"

#include <algorithm>

#include "check/history/linearizability/collections.hpp"

namespace faultline::history {
namespace set_workload {

struct Member {
  bool is_initial = false;
  const Operation* first_add = nullptr;  ///< of those that did not fail
  const Operation* witness = nullptr;    ///< the add or read that made it known
  std::vector<std::uint32_t> reads;      ///< that have it: places in Replicas::reads_, ascending
};

struct Counts {
  std::uint64_t stale = 0, unread = 0;
  std::uint64_t behind = 0;  ///< of the stale ones: those that the last read of some client lacks
};

class Replicas {
 public:
  Replicas(const History& history, WorkloadVerdict& result, Counts& counts)
      : history_(history),
        result_(result),
        counts_(counts) {}

  void judge(const std::vector<std::size_t>& operations) {
    if (history_.initial)
      for (const Value& element : *history_.initial->as<Value::List>()) members_[element].is_initial = true;
    for (const std::size_t i : operations) {
      const Operation& o = history_.operations[i];
      if (o.function == "read" && o.outcome == Outcome::Returned) collect_read(i);
      if (o.function == "read" || o.outcome == Outcome::Failed) continue;
      Member& member = members_[o.argument];
      if (!member.first_add) member.first_add = &o;
      if (o.outcome == Outcome::Returned) witness(member, o);
    }
    std::map<std::uint64_t, std::uint32_t> last_of;  // by client
    for (std::uint32_t place = 0; place < reads_.size(); ++place) last_of[read_at(place).client] = place;
    for (const auto& [_, place] : last_of) last_of_clients_.push_back(place);
    std::ranges::sort(last_of_clients_);
    for (const auto& [element, member] : members_) judge_element(element, member);
    const auto is_final = [&](std::size_t i) { return history_.operations[i].is_final; };
    if (finals_.empty() && std::ranges::any_of(operations, is_final))
      result_.why = "undecided: no final read returned, so the history does not show that the nodes converge";
  }

 private:
  const Operation& read_at(std::uint32_t place) const { return history_.operations[reads_[place]]; }
  static void witness(Member& member, const Operation& o) {
    if (!member.witness || o.returned.order < member.witness->returned.order) member.witness = &o;
  }

  /// As in Jepsen, nil is an empty set.
  void collect_read(std::size_t read) {
    const Operation& o = history_.operations[read];
    const auto* elements = o.result.as<Value::List>();
    if (!elements && !o.result.nil()) {
      result_.blame("no-set", read,
                    [&] { return call_text(o) + " is not a list of elements: " + brief_text(o.result); });
      return;
    }
    const auto place = static_cast<std::uint32_t>(reads_.size());
    reads_.push_back(read);
    if (o.is_final) finals_.push_back(place);
    if (!elements) return;
    for (const Value& element : *elements) {
      Member& member = members_[element];
      witness(member, o);
      if (member.reads.empty() || member.reads.back() != place) member.reads.push_back(place);
      else if (duplicated_.insert(&member).second)
        result_.blame_element("duplicated", element, read,
                              [&] { return " is duplicated: " + call_text(o) + " contains it twice."; });
    }
  }

  void judge_element(const Value& element, const Member& member) {
    const Operation* witness = member.is_initial ? nullptr : member.witness;
    if (!member.is_initial && !witness) return;  // its add has no answer, and may never have taken effect
    if (witness && (!member.first_add || witness->precedes(*member.first_add))) {
      result_.blame_element("invented", element, static_cast<std::size_t>(witness - history_.operations.data()), [&] {
        return " is invented: " + call_text(*witness) + " contains it, but " +
               (member.first_add ? "it was sent only later." : "no client sent it, or only in operations that failed.");
      });
      return;
    }
    const auto is_early = [&](std::size_t read) { return witness && !witness->precedes(history_.operations[read]); };
    const auto first_later =
        static_cast<std::uint32_t>(std::ranges::partition_point(reads_, is_early) - reads_.begin());
    if (first_later == reads_.size()) {
      counts_.unread += member.reads.empty() ? 1 : 0;
      return;
    }
    ++result_.judged;
    const auto lacks = [&](std::uint32_t place) { return !std::ranges::binary_search(member.reads, place); };
    const auto lacking = [&](std::string_view kind, const char* what, const char* which, std::uint32_t place) {
      result_.blame_element(kind, element, reads_[place], [&] {
        const std::string known =
            witness ? call_text(*witness) + (witness->function == "read" ? " contained it" : " added it")
                    : "it was present initially";
        return what + known + ", and the " + which + " read, " + call_text(read_at(place)) + ", lacks it.";
      });
    };
    const auto last = static_cast<std::uint32_t>(reads_.size() - 1);
    const auto final_read = std::find_if(std::ranges::lower_bound(finals_, first_later), finals_.end(), lacks);
    const auto later_with_it = member.reads.end() - std::ranges::lower_bound(member.reads, first_later);
    if (lacks(last)) lacking("lost", " is lost: ", "last", last);
    else if (final_read != finals_.end()) lacking("diverged", " has not reached all nodes: ", "final", *final_read);
    else if (later_with_it < std::ssize(reads_) - first_later) {
      ++counts_.stale;
      const auto later = std::ranges::lower_bound(last_of_clients_, first_later);
      if (finals_.empty() && std::any_of(later, last_of_clients_.end(), lacks)) ++counts_.behind;
    }
  }

  const History& history_;
  WorkloadVerdict& result_;
  Counts& counts_;
  std::map<Value, Member> members_;
  std::set<const Member*> duplicated_;
  std::vector<std::size_t> reads_;                       // that returned, by invocation
  std::vector<std::uint32_t> finals_, last_of_clients_;  // places in reads_
};

}  // namespace set_workload

void judge_converging_set(const History& history, const OperationsByKey& by_key, WorkloadVerdict& result) {
  set_workload::Counts counts;
  for (const auto& [_, operations] : by_key) set_workload::Replicas(history, result, counts).judge(operations);
  if (counts.stale > 0)
    result.notes.push_back("Elements that a stale read lacks, which is allowed: " + std::to_string(counts.stale) + ".");
  if (counts.behind > 0)
    result.notes.push_back("Elements that the last read of some client lacks: " + std::to_string(counts.behind) +
                           ". No read has :final? true, so it is unknown whether its node ever got them.");
  if (counts.unread > 0)
    result.notes.push_back("Elements that were added too late for any read: " + std::to_string(counts.unread) + ".");
}

}  // namespace faultline::history
