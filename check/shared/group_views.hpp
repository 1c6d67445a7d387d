// group_views.hpp: judges the sequences of groups that processes install: GM-MONO, GM-AGR, GM-COMP and GM-ACC.
#pragma once
#include <algorithm>

#include "check/goals.hpp"
#include "protocols/membership/ports.hpp"

namespace faultline {

class GroupViews {
 public:
  using View = GroupMembership::View;
  explicit GroupViews(std::uint32_t processes) : last_(processes), crashed_(processes) {}

  void crash(ProcessId p, Time at) { crashed_[index(p)] = at; }
  void install(const Observation& o, const View& view) {
    ++installed_;
    auto& last = last_[index(o.process)];
    const auto was_member = [&](ProcessId p) { return !last || last->members.contains(p); };
    const bool is_smaller = !last || view.members.size() < last->members.size();
    if (view.id != (last ? last->id + 1 : 0) || !is_smaller || !std::ranges::all_of(view.members, was_member))
      broken("GM-MONO", o, "wrong-successor", "{} installed view {} of {} at {}, expected view {}{}",
             {o.process, view.id, text(view.members), o.at, last ? last->id + 1 : 0,
              last ? " of a proper subset of " + text(last->members) : ""});
    const auto& first = first_.try_emplace(view.id, First{o.process, view.members}).first->second;
    if (first.members != view.members)
      broken("GM-AGR", o, "different-views", "{} installed view {} of {} at {}, but {} installed it with {}",
             {o.process, view.id, text(view.members), o.at, first.process, text(first.members)});
    for (std::uint32_t p = 0; p < crashed_.size(); ++p)
      if (was_member(ProcessId{p}) && !view.members.contains(ProcessId{p}) && !crashed_[p])
        broken("GM-ACC", o, "live-process-excluded", "{} installed view {} at {} without {}, which had not crashed",
               {o.process, view.id, o.at, ProcessId{p}});
    last = view;
  }
  /// The number of the last view that `p` has installed.
  std::uint64_t number(ProcessId p) const { return last_[index(p)] ? last_[index(p)]->id : 0; }

  void finish(Tally& tally, const RunFacts& run) const {
    for (std::string_view check : {"GM-MONO", "GM-AGR", "GM-ACC"}) tally.judged(check, installed_);
    for (const Broken& b : broken_) tally.broken(b.check, b.record, [&] { return b.violation; });
    Goals goals(tally, run, "GM-COMP");
    for (std::uint32_t q = 0; q < run.processes; ++q) {
      if (!crashed_[q] || is_correct(run, ProcessId{q})) continue;
      for (std::uint32_t p = 0; p < run.processes; ++p) {
        if (!is_correct(run, ProcessId{p})) continue;
        goals.add(*crashed_[q], last_[p] && !last_[p]->members.contains(ProcessId{q}), {}, [&] {
          return Violation{"crashed-member",
                           "{} still had {} in its group at the end, which had crashed at {}",
                           {ProcessId{p}, ProcessId{q}, *crashed_[q]}};
        });
      }
    }
    goals.close("no process crashed permanently, or none was left to detect it");
  }

 private:
  struct First {
    ProcessId process;
    std::set<ProcessId> members;
  };
  struct Broken {
    std::string_view check;
    std::uint64_t record;
    Violation violation;
  };
  static std::string text(const std::set<ProcessId>& members) {
    std::string text;
    for (ProcessId p : members) text += (text.empty() ? "{" : ", ") + std::to_string(index(p));
    return text.empty() ? "{}" : text + "}";
  }
  void broken(std::string_view check, const Observation& o, const char* code, const char* sentence,
              std::vector<Detail> details) {
    const auto is_same = [&](const Broken& b) { return b.check == check; };
    if (std::ranges::none_of(broken_, is_same))
      broken_.push_back({check, o.record, Violation{code, sentence, std::move(details)}});
  }

  std::vector<std::optional<View>> last_;  // by process
  std::vector<std::optional<Time>> crashed_;
  std::map<std::uint64_t, First> first_;  // by number: the first process that installed the view
  std::uint64_t installed_ = 0;
  std::vector<Broken> broken_;  // the first violation of each property
};

}  // namespace faultline
