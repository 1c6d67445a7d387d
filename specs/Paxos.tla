--------------------------------- MODULE Paxos ---------------------------------
(* Paxos (Lamport, "Paxos Made Simple", 2001). The acceptors choose one value *)
(* for each slot, although several proposers compete. A promise holds for all *)
(* slots. It is the protocol of protocols/replication/multi_paxos.cpp.        *)
(*                                                                            *)
(* The sets of messages only grow. So a message may come late, more than      *)
(* once, or never. A restart changes nothing, because acceptors have disks.   *)
EXTENDS Integers, FiniteSets, TLC

CONSTANTS Acceptors, Slots, Values, Ballots     \* Values and Ballots: numbers above 0

VARIABLES promised,    \* by acceptor: the highest ballot that it has taken part in
          accepted,    \* by acceptor and slot: its last vote [ballot, value]
          promises,    \* messages [from, ballot, last]; `last` has a vote for each slot
          proposals,   \* by slot: messages [ballot, value]
          votes        \* by slot: messages [from, ballot, value]
vars == <<promised, accepted, promises, proposals, votes>>

Vote(b, v) == [ballot |-> b, value |-> v]
NoVote == Vote(0, 0)
IsFromMajority(messages) == 2 * Cardinality({m.from : m \in messages}) > Cardinality(Acceptors)
IsChosen(s, v) == \E p \in proposals[s] : IsFromMajority({m \in votes[s] : m.ballot = p.ballot /\ m.value = v})

Init ==
  /\ promised = [a \in Acceptors |-> 0]
  /\ accepted = [a \in Acceptors |-> [s \in Slots |-> NoVote]]
  /\ promises = {}
  /\ proposals = [s \in Slots |-> {}]
  /\ votes = [s \in Slots |-> {}]

(* An acceptor promises to ignore older ballots, and tells its last votes. A proposer may ask at any time. *)
Promise(a, b) ==
  /\ b >= promised[a]
  /\ promised' = [promised EXCEPT ![a] = b]
  /\ promises' = promises \cup {[from |-> a, ballot |-> b, last |-> accepted[a]]}
  /\ UNCHANGED <<accepted, proposals, votes>>

(* The promises of a majority have no vote for the slot, or their newest vote is for v. *)
PromisesAllow(b, s, v) ==
  LET heard == {m \in promises : m.ballot = b}
  IN  \E newest \in {m.last[s] : m \in heard} :
        /\ newest = NoVote \/ newest.value = v
        /\ IsFromMajority({m \in heard : m.last[s].ballot <= newest.ballot})

(* A ballot has one proposal for a slot. A proposer that has learned the chosen value may repeat it. *)
Propose(b, s, v) ==
  /\ \A p \in proposals[s] : p.ballot # b
  /\ PromisesAllow(b, s, v) \/ IsChosen(s, v)
  /\ proposals' = [proposals EXCEPT ![s] = @ \cup {Vote(b, v)}]
  /\ UNCHANGED <<promised, accepted, promises, votes>>

Accept(a, b, s) ==
  \E p \in proposals[s] :
    /\ p.ballot = b /\ b >= promised[a]
    /\ promised' = [promised EXCEPT ![a] = b]
    /\ accepted' = [accepted EXCEPT ![a][s] = p]
    /\ votes' = [votes EXCEPT ![s] = @ \cup {[from |-> a, ballot |-> b, value |-> p.value]}]
    /\ UNCHANGED <<promises, proposals>>

Next == \E b \in Ballots :
  \/ \E a \in Acceptors : Promise(a, b) \/ \E s \in Slots : Accept(a, b, s)
  \/ \E s \in Slots, v \in Values : Propose(b, s, v)
Spec == Init /\ [][Next]_vars
Symmetry == Permutations(Acceptors)
(* TLC ignores the promises of a ballot that has all its proposals, because no action reads them again. *)
IsOpen(b) == \E s \in Slots : \A p \in proposals[s] : p.ballot # b
View == <<promised, accepted, {m \in promises : IsOpen(m.ballot)}, proposals, votes>>

--------------------------------------------------------------------------------
Agreement == \A s \in Slots : Cardinality({v \in Values : IsChosen(s, v)}) <= 1

--------------------------------------------------------------------------------
(* The votes <<slot, ballot, value>> that an acceptor must tell, from slot `first` on. *)
VotesFrom(a, first) ==
  {<<s, accepted[a][s].ballot, accepted[a][s].value>> : s \in {t \in Slots : t >= first /\ accepted[a][t] # NoVote}}

(* What an event of a run means (`faultline export --format tla`). *)
Happens(e) ==
  \/ /\ e.event = "promise" /\ e.process \in Acceptors /\ Promise(e.process, e.ballot)
     /\ {e.told[i] : i \in DOMAIN e.told} = VotesFrom(e.process, e.first)
  \/ e.event = "lead" /\ Promise(e.process, e.ballot)      \* a leader sends no promise to itself
  \/ e.event = "propose" /\ Propose(e.ballot, e.slot, e.value)
  \/ e.event = "accept" /\ e.process \in Acceptors /\ Accept(e.process, e.ballot, e.slot)
  \/ e.event = "learn" /\ IsChosen(e.slot, e.value) /\ UNCHANGED vars
================================================================================
