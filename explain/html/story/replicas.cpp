// replicas.cpp: the story of a convergent object: how far its replicas diverged, and on which value they converged.
#include <algorithm>
#include <charconv>
#include <set>

#include "explain/html/story/story_lines.hpp"
#include "explain/html/story/values.hpp"
#include "explain/timeline/faults.hpp"
#include "run/console/console.hpp"
#include "run/trace/text.hpp"
#include "sim/core/words.hpp"

namespace faultline::explain::families {
namespace {

/// The number of updates of each process that a replica has seen.
using SeenUpdates = std::map<std::uint64_t, std::uint64_t>;

/// Reads the field `seen` of ConvergentObject::Changed. It comes first, so it is there even if the JSON was cut.
SeenUpdates read_seen_updates(std::string_view changed) {
  const std::string_view list = changed.substr(0, changed.find("value"));
  std::vector<std::uint64_t> numbers;
  for (const char* next = list.data(); next < list.data() + list.size(); ++next) {
    std::uint64_t number = 0;
    const auto read = std::from_chars(next, list.data() + list.size(), number);
    if (read.ec != std::errc{}) continue;
    numbers.push_back(number);
    next = read.ptr - 1;
  }
  SeenUpdates seen;
  for (std::size_t i = 0; i + 1 < numbers.size(); i += 2) seen[numbers[i]] = numbers[i + 1];
  return seen;
}

/// When each process came back from a crash in which it may have lost its value: it had stored nothing, or its disk
/// was faulty.
std::multimap<ProcessId, std::size_t> find_doubtful_restarts(const ToldRun& run) {
  std::multimap<ProcessId, std::size_t> restarts;
  std::set<ProcessId> has_stored, has_bad_disk;
  for (std::size_t i = 0; i < run.log.events.size(); ++i) {
    const RunLog::Event& e = run.event(i);
    if (e.kind == Kind::Store) has_stored.insert(e.process);
    if (e.kind == Kind::Restart && (!has_stored.contains(e.process) || has_bad_disk.contains(e.process)))
      restarts.emplace(e.process, i);
    if (e.kind != Kind::Fault || e.number >= run.result.plan.size()) continue;
    const Fault& fault = run.result.plan[e.number];
    const auto* disk = std::get_if<DiskFault>(&fault.what);
    if (disk == nullptr || (!disk->wiped && disk->rot == 0 && disk->forgets == Duration{})) continue;
    for (const ProcessId p : hit_by(fault, run.loaded.scenario.processes.count)) has_bad_disk.insert(p);
  }
  return restarts;
}

class ReplicaStory {
 public:
  explicit ReplicaStory(const ToldRun& run) : run_(run), replicas_(run.honest()) {}

  Chapter tell() {
    for (const std::size_t event : run_.events_of(Kind::Indication)) add_change(event);
    if (updates_.empty()) return {};
    Chapter chapter{.is_before_outage = true};
    const std::string diverged = tell_divergence(chapter);
    chapter.headline = tell_end(chapter, diverged);
    if (!chapter.opening) chapter.opening = chapter.lines.back().event;
    return chapter;
  }

 private:
  /// The replicas at one moment.
  struct Moment {
    std::size_t event = 0, updates = 0, lacking = 0;
    std::map<ProcessId, std::size_t> changes{};  // the last one of each replica that was up
  };

  void add_change(std::size_t event) {
    const ProcessId p = run_.event(event).process;
    changes_[p].push_back(event);
    std::size_t& count = counts_[p];
    count = 0;
    for (const auto& [origin, number] : read_seen_updates(run_.body(event))) {
      count += number;
      for (std::uint64_t& known = made_[origin]; known < number;) updates_.push_back({event, origin, ++known});
    }
    std::size_t lacking = 0;
    for (const ProcessId q : replicas_)
      if (!run_.is_down(q, run_.event(event).at)) lacking += updates_.size() - counts_[q];
    if (lacking <= widest_.lacking) return;
    Moment now{event, updates_.size(), lacking, last_changes(run_.event(event).at)};
    const auto differs = [&](const auto& change) { return value_at(change.second) != value_at(event); };
    if (std::ranges::any_of(now.changes, differs)) widest_ = std::move(now);
  }

  std::string_view value_at(std::size_t event) const { return last_field(run_.body(event)); }

  std::map<ProcessId, std::size_t> last_changes(Time at) const {
    std::map<ProcessId, std::size_t> last;
    for (const auto& [p, events] : changes_)
      if (!run_.is_down(p, at) && !may_have_lost(events.back(), at)) last[p] = events.back();
    return last;
  }

  /// May the process have lost the value of this change until that time?
  bool may_have_lost(std::size_t change, Time at) const {
    const auto [first, last] = restarts_.equal_range(run_.event(change).process);
    return std::any_of(first, last, [&](const auto& restart) {
      return restart.second > change && run_.event(restart.second).at <= at;
    });
  }

  /// The first update that one of the replicas lacked at the widest moment.
  std::size_t oldest_lacking() const {
    std::size_t oldest = widest_.event;
    for (const auto& [_, event] : widest_.changes) {
      SeenUpdates seen = read_seen_updates(run_.body(event));
      const auto lacked = std::ranges::find_if(updates_, [&](const Update& u) { return seen[u.origin] < u.number; });
      if (lacked != updates_.end()) oldest = std::min(oldest, lacked->event);
    }
    return oldest;
  }

  /// The event of the last crash of a process; 0 if it never crashed.
  std::size_t last_crash_of(ProcessId p) const {
    for (std::size_t i = run_.log.events.size(); i-- > 0;)
      if (run_.event(i).kind == Kind::Crash && run_.event(i).process == p) return i;
    return 0;
  }

  /// The event from which on all replicas that were up had one value. Nothing if that is not known of the end.
  std::optional<std::size_t> settled() const {
    const Time end = run_.measured.end;
    const auto last = last_changes(end);
    std::size_t changed = 0;
    for (const auto& [_, event] : last) {
      if (value_at(event) != value_at(last.begin()->second)) return {};
      changed = std::max(changed, event);
    }
    std::size_t since = changed;
    for (const ProcessId p : replicas_) {
      if (last.contains(p)) continue;
      if (!run_.is_down(p, end)) return {};
      const std::size_t own = changes_.contains(p) ? changes_.at(p).back() : run_.log.events.size();
      const bool had_it = own < changed && value_at(own) == value_at(changed) && !may_have_lost(own, end);
      if (!had_it) since = std::max(since, last_crash_of(p));
    }
    return since;
  }

  /// Is there an update that none of these changes has?
  bool is_update_missing(const std::map<ProcessId, std::size_t>& changes) const {
    SeenUpdates all;
    for (const auto& [_, event] : changes)
      for (const auto& [origin, number] : read_seen_updates(run_.body(event)))
        all[origin] = std::max(all[origin], number);
    return std::ranges::any_of(made_, [&](const auto& made) { return all[made.first] < made.second; });
  }

  /// The event from which on each replica had all updates of the widest moment, or was down for good. Nothing if one
  /// never had them.
  std::optional<std::size_t> caught_up() const {
    SeenUpdates needed;
    for (std::size_t i = 0; i < widest_.updates; ++i) needed[updates_[i].origin] = updates_[i].number;
    const auto has_all = [&](std::size_t event) {
      SeenUpdates seen = read_seen_updates(run_.body(event));
      return std::ranges::all_of(needed, [&](const auto& updates) { return seen[updates.first] >= updates.second; });
    };
    std::size_t last = widest_.event;
    for (const ProcessId p : replicas_) {
      const std::vector<std::size_t> own = changes_.contains(p) ? changes_.at(p) : std::vector<std::size_t>{};
      const auto first = std::ranges::find_if(own, has_all);
      if (first == own.end() && !run_.is_down(p, run_.measured.end)) return {};
      last = std::max(last, first == own.end() ? last_crash_of(p) : *first);
    }
    return last;
  }

  /// Returns its part of the headline.
  std::string tell_divergence(Chapter& chapter) const {
    if (widest_.lacking == 0) return "";
    const std::vector<Holders> groups = group_by_value(run_, widest_.changes, last_field);
    StoryLine line = run_.line_at(
        widest_.event, "The replicas were furthest apart, after " + counted(widest_.updates, "update") + ":");
    line.rows = rows_of(run_, groups);
    const auto caught = caught_up();
    const auto over = caught ? caught : settled();
    const Time from = run_.event(oldest_lacking()).at, to = over ? run_.event(*over).at : run_.measured.end;
    run_.mark(line, from, to, "the replicas diverge for " + story_lines::length(to - from));
    chapter.opening = widest_.event;
    chapter.lines.push_back(std::move(line));
    if (caught && widest_.updates < updates_.size()) {
      const bool are_all_up = std::ranges::none_of(replicas_, [&](ProcessId p) { return run_.is_down(p, to); });
      const std::string each = are_all_up ? "Each replica" : "Each replica that was up";
      chapter.lines.push_back(run_.line_at(*caught, each + " had seen these updates."));
    }
    std::vector<std::string> values;
    for (const Holders& group : groups)
      if (group.value.size() <= 20) values.push_back(group.value);
    if (values.size() < groups.size() || values.size() > 3) return "diverged to " + counted(groups.size(), "value");
    return "diverged to " + enumerate(values);
  }

  /// Returns the headline. `diverged` is its part from tell_divergence().
  std::string tell_end(Chapter& chapter, const std::string& diverged) const {
    const Measurements& m = run_.measured;
    const std::string also = "The replicas " + (diverged.empty() ? "" : diverged + ", and ");
    const std::string before = diverged.empty() ? "" : "The replicas " + diverged + ". ";
    const auto last = last_changes(m.end);
    const std::vector<Holders> groups = group_by_value(run_, last, last_field);
    std::vector<ProcessId> up, unchanged, unknown, behind;
    for (const ProcessId p : replicas_) {
      if (run_.is_down(p, m.end)) continue;
      up.push_back(p);
      if (!last.contains(p)) (changes_.contains(p) ? unknown : unchanged).push_back(p);
      if (!last.contains(p) || counts_.at(p) < updates_.size()) behind.push_back(p);
    }
    if (groups.size() != 1 || last.size() < up.size() || up.size() == 1) {
      const std::size_t values = groups.size() + (unchanged.empty() ? 0 : 1);
      std::string headline;
      if (up.empty()) headline = also + "were all down at the end.";
      else if (values > 1) headline = also + "still had " + counted(values, "value") + " at the end.";
      else if (!unknown.empty())
        headline = before + capitalized(run_.names(unknown)) +
                   " may have lost updates in a crash, and showed no value after it.";
      else if (up.size() > 1) headline = before + "No replica that was up at the end had seen an update.";
      else headline = before + "Only " + run_.names(up) + " was up at the end.";
      StoryLine line = run_.line_at(run_.log.events.size() - 1, up.empty() ? "All replicas were down at the end."
                                                                           : "The replicas that were up at the end:");
      line.rows = rows_of(run_, groups);
      if (!unchanged.empty()) line.rows.push_back({run_.names(unchanged), "no update"});
      if (!unknown.empty()) line.rows.push_back({run_.names(unknown), "unknown since the restart"});
      if (!unknown.empty()) chapter.opening = line.event;
      chapter.lines.push_back(std::move(line));
      return headline;
    }
    const Holders& all = groups.front();
    const std::size_t since = settled().value_or(all.event);
    const Time at = run_.event(since).at, made = run_.event(updates_.back().event).at;
    std::string text = up.size() == replicas_.size() ? "All replicas" : "All replicas that were up";
    text += " had the same value";
    if (behind.empty() && at > made) text += ", " + story_lines::length(at - made) + " after the last update";
    if (!behind.empty()) text += ", but " + run_.names(behind) + " lacked some updates";
    StoryLine line = run_.line_at(since, text + ":");
    line.tone = Tone::Result;
    line.rows = rows_of(run_, groups);
    chapter.lines.push_back(std::move(line));
    const std::string converged = "converged on " + (all.value.size() <= 30 ? all.value : "one value");
    const bool is_missing = is_update_missing(last);
    if (up.size() == replicas_.size()) return also + converged + (is_missing ? ", but updates were lost." : ".");
    if (!is_missing && since == all.event) return also + converged + ".";
    return before + "The replicas that were up at the end " + converged +
           (is_missing ? ", without some updates." : ".");
  }

  struct Update {
    std::size_t event;  // the first change that has it
    std::uint64_t origin, number;
  };

  const ToldRun& run_;
  const std::vector<ProcessId> replicas_;
  const std::multimap<ProcessId, std::size_t> restarts_ = find_doubtful_restarts(run_);
  std::map<ProcessId, std::vector<std::size_t>> changes_;
  std::map<ProcessId, std::size_t> counts_;  // the number of updates that each replica has seen
  SeenUpdates made_;
  std::vector<Update> updates_;  // in the order of time
  Moment widest_;                // the replicas had different values, and lacked the most updates
};

}  // namespace

Chapter tell_replicas(const ToldRun& run) {
  return run.measured.lacking_updates ? ReplicaStory(run).tell() : Chapter{};
}

}  // namespace faultline::explain::families
