--------------------------------- MODULE Raft ----------------------------------
(* The core of Raft (Ongaro and Ousterhout, 2014): elections and the log. It  *)
(* is the protocol of protocols/replication/raft.hpp with fixed members.      *)
(*                                                                            *)
(* Requests, votes and acknowledgements stay for ever. A follower may take    *)
(* any part of the log that a leader has had. So a message may come late,     *)
(* more than once, or never.                                                  *)
EXTENDS Integers, Sequences, FiniteSets, TLC

CONSTANTS Servers, Values, MaxTerm, MaxLength
Terms == 1 .. MaxTerm

VARIABLES termOf, role, log, \* by server; an entry of a log is <<term, value>>
          requests,          \* for votes: [term, from, lastTerm, length]
          votes,             \* [term, from, for]
          leaderLog,         \* by term: the log of its leader
          matched            \* by term and server: how many entries of that log the server has acknowledged
vars == <<termOf, role, log, requests, votes, leaderLog, matched>>

Init ==
  /\ termOf = [s \in Servers |-> 0]
  /\ role = [s \in Servers |-> "follower"]
  /\ log = [s \in Servers |-> <<>>]
  /\ requests = {} /\ votes = {}
  /\ leaderLog = [t \in Terms |-> <<>>]
  /\ matched = [t \in Terms |-> [s \in Servers |-> 0]]

Max(a, b) == IF a > b THEN a ELSE b
IsMajority(servers) == 2 * Cardinality(servers) > Cardinality(Servers)
TermAt(l, i) == IF i = 0 THEN 0 ELSE l[i][1]
LastTerm(l) == TermAt(l, Len(l))
Match(a, b, i) == i <= Len(a) /\ i <= Len(b) /\ TermAt(a, i) = TermAt(b, i)
Become(s, r, t) == t >= termOf[s] /\ termOf' = [termOf EXCEPT ![s] = t] /\ role' = [role EXCEPT ![s] = r]

(* ---- elections *)
(* A server restarts, resigns, or hears of a later term. *)
Follow(s, t) == Become(s, "follower", t) /\ UNCHANGED <<log, requests, votes, leaderLog, matched>>

Campaign(s, t) ==
  /\ t > termOf[s] /\ Become(s, "candidate", t)
  /\ requests' = requests \cup {[term |-> t, from |-> s, lastTerm |-> LastTerm(log[s]), length |-> Len(log[s])]}
  /\ votes' = votes \cup {[term |-> t, from |-> s, for |-> s]}
  /\ UNCHANGED <<log, leaderLog, matched>>

(* A server votes once in a term, and only for a candidate whose log is not older than its own. *)
Vote(s, r) ==
  /\ s # r.from /\ Become(s, "follower", r.term)
  /\ \A v \in votes : v.term = r.term /\ v.from = s => v.for = r.from
  /\ r.lastTerm > LastTerm(log[s]) \/ (r.lastTerm = LastTerm(log[s]) /\ r.length >= Len(log[s]))
  /\ votes' = votes \cup {[term |-> r.term, from |-> s, for |-> r.from]}
  /\ UNCHANGED <<log, requests, leaderLog, matched>>

Win(s) ==
  /\ role[s] = "candidate"
  /\ IsMajority({v \in Servers : [term |-> termOf[s], from |-> v, for |-> s] \in votes})
  /\ Become(s, "leader", termOf[s])
  /\ leaderLog' = [leaderLog EXCEPT ![termOf[s]] = log[s]]
  /\ UNCHANGED <<log, requests, votes, matched>>

(* ---- the log *)
Extend(s, v) ==
  /\ role[s] = "leader" /\ Len(log[s]) < MaxLength
  /\ log' = [log EXCEPT ![s] = Append(@, <<termOf[s], v>>)]
  /\ leaderLog' = [leaderLog EXCEPT ![termOf[s]] = log'[s]]
  /\ matched' = [matched EXCEPT ![termOf[s]][s] = Len(log'[s])]
  /\ UNCHANGED <<termOf, role, requests, votes>>

(* A follower takes the entries prev + 1 to last from the leader of term t. It deletes entries only in a conflict. *)
Take(s, t, prev, last) ==
  /\ prev <= last /\ last <= Len(leaderLog[t]) /\ Match(log[s], leaderLog[t], prev)
  /\ Become(s, "follower", t)
  /\ log' = IF Match(log[s], leaderLog[t], last) THEN log
            ELSE [log EXCEPT ![s] = SubSeq(@, 1, prev) \o SubSeq(leaderLog[t], prev + 1, last)]
  /\ matched' = [matched EXCEPT ![t][s] = Max(@, last)]
  /\ UNCHANGED <<requests, votes, leaderLog>>

(* A leader commits only entries of its own term, and with them all entries before. *)
IsCommitted(t, i) ==
  \E last \in {matched[t][s] : s \in Servers} :
    /\ last >= i /\ TermAt(leaderLog[t], last) = t
    /\ IsMajority({s \in Servers : matched[t][s] >= last})
MayApply(s, i) == \E t \in Terms : Match(log[s], leaderLog[t], i) /\ IsCommitted(t, i)

Next == \E s \in Servers :
  \/ \E t \in Terms : Follow(s, t) \/ Campaign(s, t)
  \/ \E r \in requests : Vote(s, r)
  \/ Win(s)
  \/ \E v \in Values : Extend(s, v)
  \/ \E t \in Terms : \E last \in 0 .. Len(leaderLog[t]) : \E prev \in 0 .. last : Take(s, t, prev, last)
Spec == Init /\ [][Next]_vars
Symmetry == Permutations(Servers)

--------------------------------------------------------------------------------
SameUpTo(a, b, i) == i <= Len(a) /\ i <= Len(b) /\ SubSeq(a, 1, i) = SubSeq(b, 1, i)
OneLeader == \A s, t \in Servers : role[s] = "leader" /\ role[t] = "leader" /\ termOf[s] = termOf[t] => s = t
LogMatching == \A s, t \in Servers : \A i \in DOMAIN log[s] : Match(log[s], log[t], i) => SameUpTo(log[s], log[t], i)
(* A leader has all entries that were committed in earlier terms. *)
LeaderCompleteness ==
  \A s \in Servers : role[s] = "leader" =>
    \A t \in 1 .. termOf[s] - 1 : \A i \in DOMAIN leaderLog[t] : IsCommitted(t, i) => SameUpTo(log[s], leaderLog[t], i)
(* No two terms commit different entries at the same index. *)
Agreement == \A i \in 1 .. MaxLength : Cardinality({leaderLog[t][i] : t \in {u \in Terms : IsCommitted(u, i)}}) <= 1

--------------------------------------------------------------------------------
(* What an event of a run means (`faultline export --format tla`). *)
Happens(e) ==
  LET s == e.process IN
  \/ e.event = "restart" /\ Follow(s, termOf[s])
  \/ e.event = "follow" /\ Follow(s, e.term)
  \/ e.event = "campaign" /\ Len(log[s]) = e.length /\ LastTerm(log[s]) = e.lastTerm /\ Campaign(s, e.term)
  \/ e.event = "vote" /\ \E r \in requests : r.term = e.term /\ r.from = e.for /\ Vote(s, r)
  \/ e.event = "win" /\ termOf[s] = e.term /\ Len(log[s]) = e.length /\ Win(s)
  \/ e.event = "extend" /\ Extend(s, e.value)
  \/ /\ e.event = "send" /\ role[s] = "leader" /\ termOf[s] = e.term /\ UNCHANGED vars
     /\ e.prev + Len(e.entries) <= Len(log[s]) /\ TermAt(log[s], e.prev) = e.prevTerm
     /\ SubSeq(log[s], e.prev + 1, e.prev + Len(e.entries)) = e.entries
  \/ e.event = "take" /\ e.term \in Terms /\ e.acked = e.last /\ Take(s, e.term, e.prev, e.last)
  \/ e.event = "commit" /\ MayApply(s, e.index) /\ UNCHANGED vars
  \/ e.event = "apply" /\ e.index > 0 /\ MayApply(s, e.index) /\ log[s][e.index][2] = e.value /\ UNCHANGED vars
================================================================================
