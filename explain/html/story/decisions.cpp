// decisions.cpp: the story of a consensus, a coin or a transaction: the proposals, the results, and who waits for whom.
#include <algorithm>
#include <ranges>
#include <set>

#include "explain/html/story/story_lines.hpp"
#include "explain/html/story/values.hpp"
#include "explain/summary/measurements.hpp"
#include "explain/timeline/faults.hpp"
#include "protocols/commit/ports.hpp"
#include "run/console/console.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain::families {
namespace {

/// A time in which a process took no step, or in which links were cut.
struct Obstacle {
  Time from{}, to{};
  std::vector<ProcessId> hit;
  std::string words;  // "process 0 was down"
  bool is_of_links = false;
};

/// Those that ended before the run did.
std::vector<Obstacle> find_obstacles(const ToldRun& run) {
  const Measurements& m = run.measured;
  std::vector<Obstacle> all;
  for (const DownSpan& down : m.down_spans)
    if (down.to <= m.end) all.push_back({down.from, down.to, {down.process}, run.name(down.process) + " was down"});
  for (const auto& [at, line] : m.faults) {
    if (line >= run.result.plan.size() || !m.healed.contains(line) || run.result.faults[line].effects == 0) continue;
    const Fault& fault = run.result.plan[line];
    const std::vector<ProcessId> hit = hit_by(fault, run.loaded.scenario.processes.count);
    const Time end = m.healed.at(line);
    if (std::holds_alternative<PartitionFault>(fault.what))
      all.push_back({at, end, hit, "the network was partitioned", true});
    if (std::holds_alternative<CutFault>(fault.what)) all.push_back({at, end, hit, "links were cut", true});
    if (std::holds_alternative<PauseFault>(fault.what) && !hit.empty())
      all.push_back({at, end, hit, run.names(hit) + (hit.size() == 1 ? " was paused" : " were paused")});
  }
  return all;
}

/// The pairs of processes between which a cut took a message in that time, in both orders.
std::set<std::pair<ProcessId, ProcessId>> find_cut_links(const ToldRun& run, const Obstacle& obstacle) {
  std::set<std::pair<ProcessId, ProcessId>> links;
  for (const RunLog::Event& e : run.log.events) {
    if (e.kind != Kind::Drop || e.number != static_cast<std::uint64_t>(DropReason::Cut)) continue;
    if (obstacle.from <= e.at && e.at <= obstacle.to) links.insert({{e.process, e.peer}, {e.peer, e.process}});
  }
  return links;
}

class DecisionStory {
 public:
  explicit DecisionStory(const ToldRun& run)
      : run_(run),
        is_commit_(run.has_indication(type_of<AtomicCommit::Decide>) ||
                   run.has_indication(type_of<NonBlockingAtomicCommit::Decide>)) {
    for (const std::size_t event : run.events_of(Kind::Request)) proposals_.emplace(run.event(event).process, event);
    for (const std::size_t event : run.events_of(Kind::Indication))
      if (!decisions_.contains(run.event(event).process) &&
          run.measured.first_indications.contains(run.event(event).process))
        decisions_.emplace(run.event(event).process, event);
  }

  Chapter tell() {
    if (proposals_.empty()) return {};
    chapter_.is_before_outage = true;
    tell_proposals();
    tell_decisions();
    if (is_commit_) tell_doubt();
    tell_undecided();
    return std::move(chapter_);
  }

 private:
  std::vector<Holders> values_of(const std::map<ProcessId, std::size_t>& events) const {
    std::vector<Holders> groups = group_by_value(run_, events);
    for (Holders& group : groups)
      if (is_commit_) group.value = group.value == "true" ? "COMMIT" : "ABORT";
    return groups;
  }
  static std::size_t first_of(const std::map<ProcessId, std::size_t>& events) {
    return std::ranges::min(events | std::views::values);
  }
  Time time_of(std::size_t event) const { return run_.event(event).at; }

  void tell_proposals() {
    if (run_.body(first_of(proposals_)) == "{}") return;  // a coin has no proposals
    chapter_.lines.push_back(run_.line_at(first_of(proposals_), is_commit_ ? "The votes:" : "The proposals:"));
    chapter_.lines.back().rows = rows_of(run_, values_of(proposals_));
  }

  void tell_decisions() {
    if (decisions_.empty()) return;
    const std::vector<Holders> groups = values_of(decisions_);
    const std::size_t first = first_of(decisions_), last = std::ranges::max(decisions_ | std::views::values);
    const Time begin = time_of(first_of(proposals_));
    const std::string took = story_lines::length(std::max(time_of(last) - begin, Duration{}));
    StoryLine line = run_.line_at(first, capitalized(run_.name(run_.event(first).process)) + " decided first");
    if (time_of(last) > time_of(first))
      line.parts.insert(line.parts.end(),
                        {{", and "},
                         {run_.name(run_.event(last).process), last},
                         {" last, " + story_lines::length(time_of(last) - time_of(first)) + " later"}});
    line.parts.push_back({":"});
    line.rows = rows_of(run_, groups);
    run_.mark(line, begin, time_of(last), took + " to decide");
    chapter_.opening = first;
    chapter_.lines.push_back(std::move(line));
    const std::size_t all = run_.honest().size();
    const std::string kind = all < run_.loaded.scenario.processes.members() ? "honest process" : "process";
    chapter_.headline = capitalized(story_lines::share(decisions_.size(), all, kind)) + " decided " +
                        (groups.size() == 1 ? groups.front().value : counted(groups.size(), "different value")) +
                        " within " + took + ".";
    const auto is_done = [&](ProcessId p) { return decisions_.contains(p) || run_.has_crashed(p); };
    if (decisions_.size() < all && std::ranges::all_of(run_.honest(), is_done))
      chapter_.headline += decisions_.size() + 1 == all ? " The other one crashed." : " The others crashed.";
  }

  /// The processes that had voted before the obstacle, and whose decision followed from its end: from a step of a
  /// process that was down or stood still, or from a message over a link that was cut.
  std::vector<ProcessId> find_waiting(const Obstacle& obstacle) const {
    const auto links = find_cut_links(run_, obstacle);
    const auto was_hindered = [&](const RunLog::Event& e) {
      if (obstacle.is_of_links) return e.kind == Kind::Deliver && links.contains({e.process, e.peer});
      return std::ranges::contains(obstacle.hit, e.process);
    };
    std::vector<ProcessId> waiting;
    for (const auto& [p, decision] : decisions_) {
      if (!proposals_.contains(p) || time_of(proposals_.at(p)) > obstacle.from) continue;
      for (std::size_t i = decision; i != RunLog::no_event && time_of(i) >= obstacle.to; i = run_.event(i).cause) {
        if (!was_hindered(run_.event(i))) continue;
        waiting.push_back(p);
        break;
      }
    }
    return waiting;
  }

  /// The longest obstacle for whose end a process waited.
  void tell_doubt() {
    std::vector<Obstacle> obstacles = find_obstacles(run_);
    std::ranges::stable_sort(obstacles, std::greater(), [](const Obstacle& o) { return o.to - o.from; });
    for (const Obstacle& obstacle : obstacles)
      if (const std::vector<ProcessId> waiting = find_waiting(obstacle); !waiting.empty())
        return tell_wait(obstacle, waiting);
  }

  void tell_wait(const Obstacle& obstacle, std::vector<ProcessId> waiting) {
    const auto is_hit = [&](ProcessId p) { return std::ranges::contains(obstacle.hit, p); };
    const bool has_blocked_others = !std::ranges::all_of(waiting, is_hit);
    if (has_blocked_others && !obstacle.is_of_links) std::erase_if(waiting, is_hit);
    const std::string length = story_lines::length(obstacle.to - obstacle.from);
    const std::string subject = capitalized(run_.names(waiting));
    std::string text =
        subject + " had voted, and did not know the result for the " + length + " in which " + obstacle.words;
    if (!has_blocked_others && !obstacle.is_of_links)
      text = "After the vote, " + obstacle.words + " for " + length + ", and decided only afterwards";
    StoryLine line = run_.line_at(decisions_.at(waiting.front()), text + ".");
    line.at = obstacle.from;
    run_.mark(line, obstacle.from, obstacle.to, "in doubt for " + length);
    if (has_blocked_others) {
      chapter_.headline =
          "The transaction was blocked for " + length + " while " + obstacle.words + ". " + chapter_.headline;
      chapter_.opening = line.event;
    }
    line.to = std::max(line.to, time_of(*line.event));
    chapter_.lines.push_back(std::move(line));
  }

  void tell_undecided() {
    std::vector<ProcessId> waiting;
    std::size_t since = 0;
    for (const auto& [p, proposal] : proposals_) {
      if (decisions_.contains(p) || run_.is_down(p, run_.measured.end)) continue;
      waiting.push_back(p);
      since = std::max(since, proposal);
    }
    if (decisions_.empty()) chapter_.headline = "No process decided.";
    if (waiting.empty()) return;
    StoryLine line = run_.line_at(since, capitalized(run_.names(waiting)) + (is_commit_ ? " voted" : " proposed") +
                                             ", and had not decided at the end.");
    run_.mark(line, line.at, run_.measured.end,
              story_lines::length(run_.measured.end - line.at) + " without a decision");
    chapter_.opening = since;
    chapter_.lines.push_back(std::move(line));
  }

  const ToldRun& run_;
  const bool is_commit_;
  std::map<ProcessId, std::size_t> proposals_, decisions_;  // the first event of each process
  Chapter chapter_;
};

}  // namespace

Chapter tell_decisions(const ToldRun& run) {
  Chapter chapter = run.has_one_result() ? DecisionStory(run).tell() : Chapter{};
  if (const auto blocked = explain_blocking(run.result); !blocked.empty()) {
    chapter.headline = "Blocked: " + shortened(readable(blocked.front()), 200) + ".";
    chapter.is_before_outage = true;
  }
  return chapter;
}

}  // namespace faultline::explain::families
