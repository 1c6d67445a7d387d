// Raft: leader election (5.2) and its restriction (5.4.1), pre-vote (D 9.6), vote requests that are ignored while
// there is a leader (D 4.2.3), and leadership transfer (D 3.10). See raft.hpp for source, model, guarantees and
// cost.
#include "protocols/replication/raft.hpp"

namespace faultline {

// ---- election time-outs

/// Starts a new random election time-out.
void Raft::wait_again(Context& ctx) {
  election.wait = ctx.random(*election_low, std::max(*election_low, *election_high));
  election.deadline = ctx.now() + election.wait;
}

void Raft::on(Context& ctx, const ElectionTimeout&) {
  const auto left = std::min(election.deadline - ctx.now(), election.wait);  // the clock may have been set back
  if (left > Duration{}) return ctx.set_timer(left, ElectionTimeout{});
  wait_again(ctx);
  if (!is_leader()) campaign(ctx, pre_vote ? Role::PreCandidate : Role::Candidate);
  else if (check_quorum && std::exchange(leading.checked, leading.confirmed) == leading.confirmed)
    become_follower(ctx, current_term(), {});  // no majority has answered since the last time-out (D 6.2)
  ctx.set_timer(election.deadline - ctx.now(), ElectionTimeout{});
}

/// Returns whether this server is the leader or has heard from a leader within the shortest election time-out.
bool Raft::hears_leader(Context& ctx) const {
  const auto silence = ctx.now() - election.heard;
  return is_leader() || (silence >= Duration{} && silence < *election_low);
}

// ---- candidates

/// Asks for votes. A PreCandidate does not begin a new term. It only asks whether it could win (D 9.6).
void Raft::campaign(Context& ctx, Role as, bool transfer) {
  election.leader.reset();
  if (!may_stand(ctx.self())) return;
  election.role = as;
  election.votes = {ctx.self()};
  if (as == Role::Candidate) promise = Promise{current_term() + 1, ctx.self()};
  const bool pre = as == Role::PreCandidate;
  const RequestVote ask{current_term() + pre, log.last(), term_at(log.last()), pre, transfer};
  const Members& members = members_in_force();
  std::set<ProcessId> voters(members.now.begin(), members.now.end());
  voters.insert(members.next.begin(), members.next.end());
  for (ProcessId p : voters)
    if (p != ctx.self()) ctx.send(p, ask);
  count_votes(ctx);  // this server may be the only voter
}

/// Returns whether this server refuses its vote because there is a leader. The candidate has lost contact with the
/// leader or is no member any more, and must not depose it (D 4.2.3). If the leader itself has asked for the election,
/// it needs no protection.
bool Raft::protects_leader(Context& ctx, const RequestVote& m) const {
  if (m.transfer) return false;
  return (m.pre_vote || check_quorum) && hears_leader(ctx);
}
/// Returns whether the log of the candidate is at least as up to date as the log of this server (5.4.1).
bool Raft::is_up_to_date(const RequestVote& m) const {
  const auto last_log_term = term_at(log.last());
  const bool up_to_date =
      m.last_log_term > last_log_term || (m.last_log_term == last_log_term && m.last_log_index >= log.last());
  return up_to_date;
}
/// Returns whether this server has not voted for another candidate in the current term (5.2).
bool Raft::may_vote_for(ProcessId candidate) const {
  const auto& voted_for = promise.get().voted_for;
  return !voted_for || voted_for == candidate;
}

void Raft::on(Context& ctx, ProcessId from, const RequestVote& m) {
  const bool is_refused = protects_leader(ctx, m);
  const bool is_eligible = !is_refused && is_up_to_date(m);
  if (m.pre_vote) {
    const bool granted = is_eligible && m.term > current_term();
    return ctx.send(from, Vote{granted ? m.term : current_term(), true, granted});
  }
  if (m.term > current_term() && !is_refused) become_follower(ctx, m.term, {});
  const bool granted = is_eligible && m.term == current_term() && may_vote_for(from);
  if (granted) {
    if (!promise.get().voted_for) promise = Promise{m.term, from};
    election.deadline = ctx.now() + election.wait;
  }
  ctx.send(from, Vote{current_term(), false, granted});
}

/// Returns whether a vote belongs to the current election of this server.
bool Raft::is_in_this_election(const Vote& m) const {
  return m.pre_vote ? election.role == Role::PreCandidate && m.term == current_term() + 1
                    : election.role == Role::Candidate && m.term == current_term();
}
void Raft::on(Context& ctx, ProcessId from, const Vote& m) {
  if (!m.granted && m.term > current_term()) return become_follower(ctx, m.term, {});
  if (!m.granted || !is_in_this_election(m)) return;
  election.votes.insert(from);
  count_votes(ctx);
}
void Raft::count_votes(Context& ctx) {
  if (!reached([&](ProcessId p) { return election.votes.contains(p); })) return;
  if (election.role == Role::Candidate) return become_leader(ctx);
  wait_again(ctx);
  campaign(ctx, Role::Candidate);
}

// ---- leaders and followers

void Raft::become_leader(Context& ctx) {
  ctx.sometimes<"a new leader has entries that it does not know to be committed">(log.last() > commit_index);
  election.role = Role::Leader;
  election.leader = ctx.self();
  election.votes.clear();
  election.wait = *election_low;
  election.deadline = ctx.now() + election.wait;  // then it checks whether a majority answers
  leading = {};
  leading.followers.assign(ctx.N(), Follower{.next_index = log.last() + 1});
  ctx.report(Elected{current_term()});
  leading.sessions = sessions_at(log.last());
  append(ctx, Payload());  // D 6.4: its commit also commits the entries of earlier terms
  begin_round(ctx, 1);
  ctx.set_timer(*heartbeat, Heartbeat{current_term()});
}

/// A server that sees a higher term adopts it and becomes a follower (5.1).
void Raft::become_follower(Context& ctx, std::uint64_t term, std::optional<ProcessId> leader) {
  ctx.sometimes<"a leader steps down">(is_leader());
  if (term > current_term()) promise = Promise{term, {}};
  if (is_leader()) wait_again(ctx), leading = {};
  election.role = Role::Follower;
  election.leader = leader;
  election.votes.clear();
}

/// Handles the term of a message from a leader, and restarts the election time-out. Returns false if the term is old;
/// the caller then ignores the message. The sender gets the current term (figure 2) but no round and no index. It may
/// be the leader of the current term when the answer arrives, and the round and the index of its old message would be
/// wrong in this term.
bool Raft::hear_leader(Context& ctx, ProcessId from, std::uint64_t term) {
  if (term < current_term()) {
    ctx.send(from, Appended{current_term(), 0, false, 0, 0});
    return false;
  }
  if (term > current_term() || election.leader != from) become_follower(ctx, term, from);
  election.heard = ctx.now();
  election.deadline = ctx.now() + election.wait;
  return true;
}

// ---- leadership transfer (D 3.10)

void Raft::transfer(Context& ctx, const TransferLeadership& e) {
  if (e.to == ctx.self() || !members_in_force().has(e.to)) return;
  leading.transfer = {e.to, ctx.now() + *election_low};
  complete_transfer(ctx);
}
/// The leader gives up if the transfer takes longer than an election time-out.
bool Raft::is_transferring(Context& ctx) const { return leading.transfer && ctx.now() < leading.transfer->until; }
/// Tells the new leader to start an election as soon as its log is up to date.
void Raft::complete_transfer(Context& ctx) {
  if (!is_transferring(ctx)) return;
  const ProcessId to = leading.transfer->to;
  if (follower(to).match_index < log.last()) return;
  leading.has_transferred = true;
  ctx.send(to, TimeoutNow{current_term()});
}
void Raft::on(Context& ctx, ProcessId, const TimeoutNow& m) {
  if (m.term != current_term() || is_leader()) return;
  wait_again(ctx);
  campaign(ctx, Role::Candidate, true);
}

}  // namespace faultline
