// Raft: log replication (5.3), commitment (5.4.2) and InstallSnapshot (7). See raft.hpp for source, model,
// guarantees and cost.
#include "protocols/replication/raft.hpp"

namespace faultline {

// ---- leader: messages to followers

/// Entries count as lost if a follower has answered the next heartbeat but not these entries. A time-out would send
/// entries again that are only late, and so overload a slow link.
void Raft::on(Context& ctx, const Heartbeat& t) {
  if (!is_leader() || t.term != current_term()) return;
  begin_round(ctx);
  for (Follower& f : leading.followers)
    if (f.probe == 0) f.probe = leading.round;
  ctx.set_timer(*heartbeat, t);
}

/// Sends at most `most` entries that process `to` does not have, or the snapshot if it has replaced these entries.
void Raft::send_entries(Context& ctx, ProcessId to, std::uint64_t round, std::uint64_t most) {
  Follower& f = leading.followers[index(to)];
  f.told = commit_index;
  if (most > 0) f.probe = 0;
  if (f.next_index <= snapshot_index() && most > 0) {
    f.sent = snapshot_index();
    return ctx.send(to, InstallSnapshot{current_term(), leading.round, snapshots[snapshots.last()]});
  }
  const auto prev = std::max(f.next_index - 1, snapshot_index());
  AppendEntries m{current_term(), round, prev, term_at(prev), {}, commit_index};
  const auto last = std::min(log.last(), prev + most);
  m.entries.reserve(last - prev);
  for (auto i = prev + 1; i <= last; ++i) m.entries.push_back(log[i]);
  if (most > 0) f.sent = last;
  ctx.send(to, m);
}

/// Sends each process its missing entries, or the commit index if the process waits for it. Sends nothing to a process
/// that has not acknowledged earlier entries yet.
void Raft::send_updates(Context& ctx) {
  if (!is_leader()) return;
  for (ProcessId p : ctx.processes()) {
    const Follower& f = leading.followers[index(p)];
    if (p == ctx.self() || f.sent > f.match_index) continue;
    if (f.next_index <= log.last()) send_entries(ctx, p, leading.round, std::max<std::uint64_t>(batch, 1));
    else if (f.told < f.asked && f.asked <= commit_index) send_entries(ctx, p, 0, 0);
  }
}

// ---- follower

/// Returns whether this log has the entry before the new entries (5.3). A snapshot has only committed entries, and the
/// leader has all of them (5.4).
bool Raft::matches_log(const AppendEntries& m) const {
  if (m.prev_log_index < snapshot_index()) return true;
  return m.prev_log_index <= log.last() && term_at(m.prev_log_index) == m.prev_log_term;
}
void Raft::on(Context& ctx, ProcessId from, const AppendEntries& m) {
  if (!hear_leader(ctx, from, m.term)) return;
  if (!matches_log(m)) return refuse(ctx, from, m);
  auto last_new = m.prev_log_index;
  for (const Entry& entry : m.entries) {
    if (++last_new <= snapshot_index()) continue;
    if (log.holds(last_new)) {
      if (log[last_new].term == entry.term) continue;
      cut_after(ctx, last_new - 1);
    }
    ctx.report(Logged{last_new, entry.term, entry.command});
    log.append(entry);
    note_configuration(last_new);
  }
  commit(ctx, std::min(m.leader_commit, last_new));
  if (m.round > 0 || !m.entries.empty()) ctx.send(from, Appended{m.term, m.round, true, last_new, 0});
}

/// Tells the leader where to continue (5.3): at the end of this log, or at the first entry of the conflicting term.
void Raft::refuse(Context& ctx, ProcessId to, const AppendEntries& m) {
  ctx.sometimes<"a follower refuses entries, because its log has another term">(m.prev_log_index <= log.last());
  if (m.prev_log_index > log.last()) return ctx.send(to, Appended{m.term, m.round, false, log.last() + 1, 0});
  const auto term = term_at(m.prev_log_index);
  ctx.send(to, Appended{m.term, m.round, false, last_of_term(term - 1) + 1, term});
}

void Raft::cut_after(Context& ctx, std::uint64_t index) {
  ctx.sometimes<"a log is cut">(index < log.last());
  if (index == log.last()) return;
  log.cut_after(index);
  while (configurations.size() > 1 && configurations.back().index > index) configurations.pop_back();
  ctx.report(Truncated{index, current_term()});
}

void Raft::on(Context& ctx, ProcessId from, const InstallSnapshot& m) {
  if (!hear_leader(ctx, from, m.term)) return;
  const Snapshot& s = m.snapshot;
  ctx.sometimes<"a snapshot is installed">(s.index > commit_index);
  if (s.index > commit_index) {
    install(ctx, s);
    commit_index = s.index;
    ctx.report(Installed{s.index, log.last()});
    ctx.trigger(ReplicatedLog::Restore{s.index, s.state});
  }
  ctx.send(from, Appended{m.term, m.round, true, s.index, 0});
}

// ---- leader: answers of followers

void Raft::on(Context& ctx, ProcessId from, const Appended& m) {
  if (m.term > current_term()) return become_follower(ctx, m.term, {});
  if (!is_leader() || m.term != current_term()) return;
  if (m.index > log.last()) return;  // the message is corrupted
  Follower& f = leading.followers[index(from)];
  if (m.round > f.round) {
    f.round = m.round;
    confirm_rounds(ctx);
  }
  if (f.probe > 0 && m.round >= f.probe) f.sent = f.match_index;
  if (!m.success) return retry(ctx, from, m);
  if (m.index > f.match_index) {
    f.match_index = m.index, f.next_index = std::max(f.next_index, m.index + 1);
    advance_commit_index(ctx);
    if (!is_leader()) return;  // it has become a follower, because it is no member any more
    complete_transfer(ctx);
  }
  send_updates(ctx);
}

/// Continues after the last entry of the conflicting term, or before this term if the leader has no such entry (5.3).
void Raft::retry(Context& ctx, ProcessId from, const Appended& m) {
  if (m.index == 0) return;  // the follower has refused the term, not the entries
  Follower& f = leading.followers[index(from)];
  auto next = m.index;
  if (m.conflict_term > 0)
    if (const auto mine = last_of_term(m.conflict_term); term_at(mine) == m.conflict_term) next = mine + 1;
  next = std::max(next, f.match_index + 1);
  if (next < f.next_index) {
    f.next_index = next;
    f.sent = f.match_index;
  } else if (next > snapshot_index()) {
    return;  // the answer is old, or the follower has lost entries
  }
  send_updates(ctx);
}

/// Commits an entry of the current term when a majority has stored it. This also commits all earlier entries. Entries
/// of earlier terms are never committed by counting copies (figure 8).
void Raft::advance_commit_index(Context& ctx) {
  const auto stored = reached([&](ProcessId p) { return p == ctx.self() ? log.last() : follower(p).match_index; });
  if (stored <= commit_index || term_at(stored) != current_term()) return;
  commit(ctx, stored);
  complete_change(ctx);
  if (is_leader()) answer_reads(ctx);
}

}  // namespace faultline
