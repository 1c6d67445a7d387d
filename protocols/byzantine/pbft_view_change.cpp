// PBFT: how replicas replace a primary that lies or is slow. pbft.cpp explains the algorithm.
#include <algorithm>
#include <set>

#include "protocols/byzantine/pbft.hpp"

namespace faultline {

/// A replica that has left a view alone waits for the others without a timer. Otherwise it would soon be many views
/// ahead of them.
void Pbft::restart_timer(Context& log) {
  const bool waits = changing ? has_quorum_left(log) : !requests.waiting.empty();
  if (waits) timer.start(log, *timeout);
  else timer.stop();
}

/// Has a quorum left the view before this one? Some of its replicas may have gone on to later views.
bool Pbft::has_quorum_left(Context& log) const {
  std::size_t replicas = 0;
  for (const auto& [_, report] : reports) replicas += report.value.view >= view;
  return replicas >= byzantine::quorum(log.N());
}

void Pbft::on(Context& log, const LeaderTimer::Timeout& t) {
  if (!timer.is_in_force(t)) return;
  if (changing || requests.is_oldest_shared()) return change_view(log, view + 1);
  share_requests(log);
  restart_timer(log);
}

void Pbft::share_requests(Context& log) {
  for (const Signed<Request>& request : requests.share()) send_to_others(log, al, Forward{request});
}

void Pbft::change_view(Context& log, View to) {
  log.sometimes<"a view change fails, and the next one begins">(changing);
  share_requests(log);  // the others may stay in the old view
  view = to;
  changing = true;
  trusted = primary(log, to);
  ++timer.changes;
  Report report{to, stable, {}};
  for (const auto& [index, entry] : entries)
    if (index > stable.checkpoint.index && entry.certificate) report.prepared.push_back(*entry.certificate);
  const auto own = log.sign(report);
  send_to_others(log, al, ViewChange{own});
  restart_timer(log);
  on(log, AuthenticatedLink::Deliver{log.self(), {}}, ViewChange{own});
}

/// The reports of all replicas that have changed to this view.
std::vector<Signed<Pbft::Report>> Pbft::reports_for_view() const {
  std::vector<Signed<Report>> all;
  for (const auto& [_, report] : reports)
    if (report.value.view == view) all.push_back(report);
  return all;
}

void Pbft::on(Context& log, const AuthenticatedLink::Deliver& e, const ViewChange& m) {
  const View to = m.report.value.view;
  if (m.report.signer != e.from || to < view || !is_true(log, m.report)) return;
  if (reports.contains(e.from) && reports[e.from].value.view >= to) return;
  const bool has_timer = has_quorum_left(log);  // further reports must not put off the time-out
  reports[e.from] = m.report;
  std::vector<View> later;  // a correct process is among more than f that have left this view
  for (const auto& [_, report] : reports)
    if (report.value.view > view) later.push_back(report.value.view);
  if (later.size() > byzantine::liars(log.N())) return change_view(log, *std::ranges::min_element(later));
  if (!changing) return;
  if (!has_timer) restart_timer(log);
  const auto quorum = reports_for_view();
  if (trusted != log.self() || quorum.size() < byzantine::quorum(log.N())) return;
  send_to_others(log, al, NewView{view, quorum});
  begin_view(log, view, quorum);
}

void Pbft::on(Context& log, const AuthenticatedLink::Deliver& e, const NewView& m) {
  const bool is_new = m.view > view || (m.view == view && changing);
  if (!is_new || e.from != primary(log, m.view)) return;
  std::set<ProcessId> signers;
  for (const Signed<Report>& report : m.reports)
    if (report.value.view == m.view && is_true(log, report)) signers.insert(report.signer);
  if (signers.size() == m.reports.size() && signers.size() >= byzantine::quorum(log.N()))
    begin_view(log, m.view, m.reports);
}

/// Votes for the latest proven proposal of each index. A command that was executed anywhere is among these, because a
/// quorum has said Commit, and one of its correct processes has sent a report.
void Pbft::begin_view(Context& log, View to, const std::vector<Signed<Report>>& from) {
  StableCheckpoint latest = stable;
  std::map<Index, Certificate> proven;
  for (const Signed<Report>& report : from) {
    if (report.value.stable.checkpoint.index > latest.checkpoint.index) latest = report.value.stable;
    for (const Certificate& c : report.value.prepared) {
      const auto [at, is_new] = proven.try_emplace(c.proposal.index, c);
      if (!is_new && at->second.proposal.view < c.proposal.view) at->second = c;
    }
  }
  log.sometimes<"a new view takes over a prepared request">(!proven.empty());
  log.sometimes<"a new view brings a later checkpoint">(latest.checkpoint.index > stable.checkpoint.index);
  view = to;
  changing = false;
  trusted = primary(log, to);
  make_stable(log, latest);
  last = std::max(latest.checkpoint.index, proven.empty() ? 0 : proven.rbegin()->first);
  for (Index index = latest.checkpoint.index + 1; index <= last; ++index) {
    const auto at = proven.find(index);
    Proposal proposal{view, index, 0};
    if (at != proven.end() && at->second.request) {
      proposal.digest = at->second.proposal.digest;
      entries[index].requests.emplace(proposal.digest, *at->second.request);
      if (index >= next) watch(log, *at->second.request);
    }
    const auto vote = log.sign(proposal);
    send_to_others(log, al, Prepare{vote});
    accept(log, vote);
  }
  const auto proposals = std::exchange(early, {});
  for (const auto& [sender, proposal] : proposals)
    if (proposal.vote.value.view >= view) on(log, AuthenticatedLink::Deliver{sender, {}}, proposal);
  restart_timer(log);
  const auto open = requests.waiting;  // a copy, because a proposal may be executed at once
  for (const auto& w : open) hand_over(log, w.request);
}

// ---- proofs -----------------------------------------------------------------------------------------

bool Pbft::is_proven(Context& log, const Certificate& c) {
  if (c.proposal.digest != (c.request ? digest_of(*c.request) : 0)) return false;
  return byzantine::is_signed_by_quorum(log, c.proposal, c.votes);
}
bool Pbft::is_proven(Context& log, const StableCheckpoint& s) {
  return s.checkpoint.index == 0 || byzantine::is_signed_by_quorum(log, s.checkpoint, s.votes);
}
bool Pbft::is_true(Context& log, const Signed<Report>& report) {
  const auto is_valid = [&](const Certificate& c) { return is_proven(log, c) && c.proposal.view < report.value.view; };
  return log.verify(report) && is_proven(log, report.value.stable) &&
         std::ranges::all_of(report.value.prepared, is_valid);
}

template const Algorithm& algorithm<Pbft>();

}  // namespace faultline
