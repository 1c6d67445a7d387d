// Practical Byzantine Fault Tolerance: Castro and Liskov, "Practical Byzantine Fault Tolerance", OSDI 1999, and
// "Practical Byzantine Fault Tolerance and Proactive Recovery", ACM TOCS 20(4), 2002.
//
// Model: fail-arbitrary. Guarantees LOG1-LOG4 for N > 3f. Safety does not depend on time.
// Cost: 2 N (N - 1) messages and 3 steps from an Append at the primary to its last Commit. A client outside adds its
// request and N answers. That makes 29 messages for 4 processes, 92 for 7 and 191 for 10.
//
// The primary of a view gives each request an index. Replicas vote for this proposal, so that no other one can get a
// quorum in this view. A replica that has seen a quorum of votes can prove it, and says Commit. A quorum of these means
// that every later primary will find the proof. If a request takes too long, replicas change the view. The next primary
// shows a quorum of signed reports, and all replicas calculate from them which proposals may be committed.
//
// Differences from the papers:
// - All messages go over authenticated links, so nobody has to send them again.
// - The vote of the primary counts like every other vote. After a change of the view all replicas, the new primary too,
//   vote for the proposals of the old views.
// - A quorum is more than (N + f) / 2 processes, so that N need not be 3f + 1.
// - A request is signed by the replica whose client asks. Such a client trusts its replica. Remote clients sign their
//   commands, and wait for f + 1 equal answers (protocols/replication/remote_client.cpp).
// - A read is ordered like a command. The papers have a faster way.
// - The service decides when it takes a snapshot. The snapshots of a quorum are equal, and make a stable checkpoint.
#include <algorithm>

#include "protocols/byzantine/pbft.hpp"

namespace faultline {

// ---- requests -------------------------------------------------------------------------------------

void Pbft::on(Context& log, const Start&) { trusted = primary(log, 0); }
void Pbft::on(Context& log, const ReplicatedLog::Append& e) { submit(log, e.command); }
void Pbft::on(Context& log, const ReplicatedLog::Read& e) { submit(log, LogRequests::ReadMark{e.number}); }

void Pbft::submit(Context& log, const Payload& command) {
  if (const auto request = requests.make(log, command)) wait_for(log, *request);
}
void Pbft::on(Context& log, const AuthenticatedLink::Deliver&, const Forward& m) { wait_for(log, m.request); }

void Pbft::wait_for(Context& log, const Signed<Request>& request) {
  if (watch(log, request)) hand_over(log, request);
}

/// Lets the timer run until the request is executed. Returns false if the request is not valid or not new.
bool Pbft::watch(Context& log, const Signed<Request>& request) {
  if (!requests.add(log, request)) return false;
  if (requests.waiting.size() == 1 && !changing) restart_timer(log);
  return true;
}

/// A replica that has left the last view does not know who is the primary for the others.
void Pbft::hand_over(Context& log, const Signed<Request>& request) {
  if (changing && request.signer == log.self()) send_to_others(log, al, Forward{request});
  if (changing) return;
  if (trusted == log.self()) propose(log, request);
  else send(log, *trusted, Forward{request});
}

// ---- the three phases -------------------------------------------------------------------------------

/// How a primary lies (sim/process/editor.hpp). It cannot change the request of an honest replica. But it can propose
/// it at another index, and it makes the digest fit a request that it has changed.
void Pbft::PrePrepare::edit(Editor& editor) {
  faultline::edit(editor, request);
  faultline::edit(editor, vote);
  const std::string before = codec::encode(vote.value);
  bool swaps = false;  // indices 1 and 2, 3 and 4, and so on
  editor.flag(swaps);
  if (swaps) vote.value.index = ((vote.value.index - 1) ^ 1) + 1;
  vote.value.digest = digest_of(request);
  editor.sign(vote.signer, {}, type_of<Proposal>.id, before, codec::encode(vote.value), vote.signature.bytes);
}

void Pbft::propose(Context& log, const Signed<Request>& request) {
  if (is_window_full()) return;
  const Digest digest = digest_of(request);
  const auto is_same = [&](const auto& entry) {
    const auto& proposal = entry.second.proposal;
    return proposal && proposal->view == view && proposal->digest == digest;
  };
  if (std::ranges::any_of(entries, is_same)) return;
  const auto vote = log.sign(Proposal{view, ++last, digest});
  entries[last].requests.emplace(vote.value.digest, request);
  send_to_others(log, al, PrePrepare{vote, request});
  accept(log, vote);
}

void Pbft::on(Context& log, const AuthenticatedLink::Deliver& e, const PrePrepare& m) {
  const Proposal& p = m.vote.value;
  if (p.view > view || (p.view == view && changing)) return void(early.emplace_back(e.from, m));
  const bool is_from_primary = e.from == primary(log, p.view) && m.vote.signer == e.from;
  if (!is_from_primary || !is_open(p.index) || p.digest != digest_of(m.request)) return;
  if (!log.verify(m.vote) || !LogRequests::is_valid(log, m.request)) return;
  Entry& entry = entries[p.index];
  entry.requests.emplace(p.digest, m.request);
  if (p.view == view && (!entry.proposal || entry.proposal->view < view)) {
    if (p.index >= next) watch(log, m.request);  // a liar may let only one replica execute it
    entry.votes[e.from] = m.vote;
    const auto own = log.sign(p);
    send_to_others(log, al, Prepare{own});
    accept(log, own);
  } else advance(log, p.index);  // others may have committed it
}

void Pbft::accept(Context& log, const Signed<Proposal>& own_vote) {
  Entry& e = entries[own_vote.value.index];
  e.proposal = own_vote.value;
  e.votes[log.self()] = own_vote;
  advance(log, own_vote.value.index);
}

void Pbft::on(Context& log, const AuthenticatedLink::Deliver& e, const Prepare& m) {
  const Proposal& p = m.vote.value;
  if (m.vote.signer != e.from || !is_open(p.index)) return;
  auto& votes = entries[p.index].votes;
  const auto before = votes.find(e.from);
  if ((before != votes.end() && before->second.value.view >= p.view) || !log.verify(m.vote)) return;
  votes[e.from] = m.vote;
  advance(log, p.index);
}

void Pbft::on(Context& log, const AuthenticatedLink::Deliver& e, const Commit& m) {
  const Proposal& p = m.proposal;
  if (p.index >= next + window) note_far_commit(log, e.from, p.index);
  if (!is_open(p.index)) return;
  auto& commits = entries[p.index].commits;
  const auto before = commits.find(e.from);
  if (before != commits.end() && before->second.view >= p.view) return;
  commits[e.from] = p;
  advance(log, p.index);
}

/// A Commit beyond the window does not count. But it shows that this replica is behind, if a correct process says it.
void Pbft::note_far_commit(Context& log, ProcessId from, Index index) {
  behind.commits[from] = std::max(behind.commits[from], index);
  std::vector<Index> highest;
  for (const auto& [_, far] : behind.commits) highest.push_back(far);
  std::ranges::sort(highest, std::greater());
  if (const std::size_t f = byzantine::liars(log.N()); highest.size() > f) expect(log, highest[f]);
}

/// Does what a quorum of votes or of commits allows.
void Pbft::advance(Context& log, Index index) {
  Entry& e = entries[index];
  certify(log, e);
  for (const auto& [_, proposal] : e.commits) {
    const auto is_same = [&](const auto& commit) { return commit.second == proposal; };
    const auto commits = static_cast<std::size_t>(std::ranges::count_if(e.commits, is_same));
    const bool is_known = proposal.digest == 0 || e.requests.contains(proposal.digest);
    if (commits >= byzantine::quorum(log.N()) && is_known) e.committed = proposal.digest;
  }
  const bool is_prepared = e.commits.size() > byzantine::liars(log.N());
  execute(log);
  if (is_prepared) expect(log, index);
}

/// Says Commit when a quorum has voted for the proposal of this view.
void Pbft::certify(Context& log, Entry& e) {
  if (changing || !e.proposal || e.proposal->view != view) return;
  if (e.certificate && e.certificate->proposal == *e.proposal) return;
  Certificate proof{*e.proposal, e.find(e.proposal->digest), {}};
  for (const auto& [p, vote] : e.votes)
    if (vote.value == *e.proposal) proof.votes.emplace(p, vote.signature);
  if (proof.votes.size() < byzantine::quorum(log.N())) return;
  e.certificate = proof;
  e.commits[log.self()] = *e.proposal;
  send_to_others(log, al, Commit{*e.proposal});
}

void Pbft::execute(Context& log) {
  const bool was_full = is_window_full();
  for (auto at = entries.find(next); at != entries.end() && at->second.committed; at = entries.find(next)) {
    const auto request = at->second.find(*at->second.committed);
    const Index index = next++;
    if (!request) {
      log.trigger(ReplicatedLog::Commit{index, {}});
      continue;
    }
    if (!requests.execute(log, index, *request)) continue;
    timer.changes = 0;
    if (!changing) restart_timer(log);
  }
  if (!was_full || is_window_full() || leader() != log.self()) return;
  for (const auto& w : std::vector(requests.waiting)) propose(log, w.request);
}

// ---- checkpoints ------------------------------------------------------------------------------------

void Pbft::on(Context& log, const ReplicatedLog::Compact& e) {
  if (e.index <= stable.checkpoint.index) return;
  snapshots[e.index] = e.snapshot;
  const auto vote = log.sign(Checkpoint{e.index, digest_of(e.snapshot)});
  send_to_others(log, al, CheckpointVote{vote});
  note_checkpoint(log, vote);
}
void Pbft::on(Context& log, const AuthenticatedLink::Deliver& e, const CheckpointVote& m) {
  if (m.vote.signer == e.from && m.vote.value.index > stable.checkpoint.index && log.verify(m.vote))
    note_checkpoint(log, m.vote);
}

void Pbft::note_checkpoint(Context& log, const Signed<Checkpoint>& vote) {
  auto& votes = checkpoints[vote.value];
  votes.emplace(vote.signer, vote.signature);
  if (votes.size() >= byzantine::quorum(log.N())) make_stable(log, {vote.value, votes});
}

/// Deletes what the checkpoint replaces.
void Pbft::make_stable(Context& log, const StableCheckpoint& proven) {
  const Index index = proven.checkpoint.index;
  if (index <= stable.checkpoint.index) return;
  stable = proven;
  entries.erase(entries.begin(), entries.upper_bound(std::min(index, next - 1)));
  snapshots.erase(snapshots.begin(), snapshots.lower_bound(index));
  std::erase_if(checkpoints, [&](const auto& c) { return c.first.index <= index; });
  expect(log, index);
}

/// Others have executed this index, or will do so. A primary that lies can keep one correct replica out, because a
/// quorum does not need it. So a replica that stays behind asks the others.
void Pbft::expect(Context& log, Index index) {
  if (index < next || index <= behind.index) return;
  if (behind.index == 0) log.set_timer(*timeout, CatchUp{index});
  behind.index = index;
}
void Pbft::on(Context& log, const CatchUp& t) {
  const Index highest = std::exchange(behind.index, 0);
  if (t.index >= next) send_to_others(log, al, Fetch{next});
  expect(log, highest);
}
void Pbft::on(Context& log, const AuthenticatedLink::Deliver& e, const Fetch& m) {
  const auto snapshot = snapshots.find(stable.checkpoint.index);
  if (m.next <= stable.checkpoint.index && snapshot != snapshots.end())
    send(log, e.from, State{stable, snapshot->second});
  constexpr std::size_t most = 100;
  Executed known{std::max(m.next, stable.checkpoint.index + 1), {}};
  for (auto at = entries.find(known.first); at != entries.end() && at->first < next; ++at) {
    if (!at->second.committed || known.requests.size() == most) break;
    known.requests.push_back(at->second.find(*at->second.committed));
  }
  if (!known.requests.empty()) send(log, e.from, known);
}
/// One of more than f processes is correct.
void Pbft::on(Context& log, const AuthenticatedLink::Deliver& e, const Executed& m) {
  for (std::size_t i = 0; i < m.requests.size(); ++i) {
    if (m.first + i < next || !is_open(m.first + i)) continue;
    Entry& entry = entries[m.first + i];
    const Digest digest = m.requests[i] ? digest_of(*m.requests[i]) : 0;
    if (m.requests[i]) entry.requests.emplace(digest, *m.requests[i]);
    entry.executed[e.from] = digest;
    const auto is_same = [&](const auto& other) { return other.second == digest; };
    const auto others = static_cast<std::size_t>(std::ranges::count_if(entry.executed, is_same));
    if (others > byzantine::liars(log.N())) entry.committed = digest;
  }
  execute(log);
}

/// A snapshot does not say which reads it has replaced, and the next snapshot may replace a repeated read again. But if
/// more than f replicas said Commit for a read, a quorum has voted for it. So its index is higher than all indices that
/// were executed before the read began.
static void answer_skipped_reads(Context& log, const Pbft& replica, Pbft::Index snapshot) {
  for (const auto& waiting : replica.requests.waiting) {
    const auto read = waiting.request.value.command.as<LogRequests::ReadMark>();
    if (!read || waiting.request.signer != log.self()) continue;
    const auto digest = Pbft::digest_of(waiting.request);
    const auto is_for_read = [&](const auto& commit) { return commit.second.digest == digest; };
    const auto has_read = [&](const auto& entry) {
      const auto commits = static_cast<std::size_t>(std::ranges::count_if(entry.second.commits, is_for_read));
      return entry.first <= snapshot && commits > byzantine::liars(log.N());
    };
    if (std::ranges::any_of(replica.entries, has_read)) log.trigger(ReplicatedLog::Readable{read->number, snapshot});
  }
}
void Pbft::on(Context& log, const AuthenticatedLink::Deliver&, const State& m) {
  const Index index = m.proof.checkpoint.index;
  if (index < next || digest_of(m.snapshot) != m.proof.checkpoint.digest || !is_proven(log, m.proof)) return;
  next = index + 1;
  last = std::max(last, index);
  snapshots[index] = m.snapshot;
  log.trigger(ReplicatedLog::Restore{index, m.snapshot});
  answer_skipped_reads(log, *this, index);
  if (index > stable.checkpoint.index) make_stable(log, m.proof);
  entries.erase(entries.begin(), entries.lower_bound(next));
  // The waiting requests may be executed. The services repeat those that are not, with new numbers. A late Forward must
  // not bring back an own request, because it would keep out the repeated one.
  for (const auto& w : std::exchange(requests.waiting, {}))
    if (w.request.signer == log.self()) requests.executed[log.self()].insert(w.request.value.number);
  if (!changing) timer.stop();
  execute(log);
}

}  // namespace faultline
