---------------------------- MODULE TwoPhaseCommit ----------------------------
(* Two-phase commit: a coordinator asks all processes for their votes, and     *)
(* decides. It is the protocol of protocols/commit/two_phase_commit.cpp.       *)
(*                                                                             *)
(* A message is never taken out of the set `messages`. So it may come late,    *)
(* more than once, or never.                                                   *)
EXTENDS FiniteSets

CONSTANTS Processes, Coordinator
ASSUME Coordinator \in Processes

VARIABLES vote,       \* the vote of each process, which is on its disk
          decision,   \* its decision, which is on its disk too
          messages
vars == <<vote, decision, messages>>

Results == {"commit", "abort"}
Vote(p, v) == [type |-> "vote", from |-> p, value |-> v]
Decision(v) == [type |-> "decision", value |-> v]

Init ==
  /\ vote = [p \in Processes |-> "none"]
  /\ decision = [p \in Processes |-> "none"]
  /\ messages = {}

Decide(p, v) ==
  /\ decision[p] = "none"
  /\ decision' = [decision EXCEPT ![p] = v]
  /\ messages' = messages \cup {Decision(v)}

(* A process that has voted COMMIT can no longer decide alone. *)
VoteCommit(p) ==
  /\ vote[p] = "none" /\ decision[p] = "none"
  /\ vote' = [vote EXCEPT ![p] = "commit"]
  /\ messages' = messages \cup {Vote(p, "commit")}
  /\ UNCHANGED decision

(* It votes ABORT, or it has waited too long for the coordinator. *)
AbortAlone(p) ==
  /\ vote[p] = "none"
  /\ vote' = [vote EXCEPT ![p] = "abort"]
  /\ Decide(p, "abort")

CoordinatorCommits ==
  /\ \A p \in Processes : Vote(p, "commit") \in messages
  /\ Decide(Coordinator, "commit")
  /\ UNCHANGED vote

(* A vote is missing, and the coordinator waits no longer. *)
CoordinatorAborts ==
  /\ Decide(Coordinator, "abort")
  /\ UNCHANGED vote

(* A process learns the decision from the coordinator or from another process. *)
Learn(p) ==
  /\ \E v \in Results : Decision(v) \in messages /\ Decide(p, v)
  /\ UNCHANGED vote

Next ==
  \/ \E p \in Processes : VoteCommit(p) \/ AbortAlone(p) \/ Learn(p)
  \/ CoordinatorCommits \/ CoordinatorAborts
Spec == Init /\ [][Next]_vars

-------------------------------------------------------------------------------
Types ==
  /\ vote \in [Processes -> Results \cup {"none"}]
  /\ decision \in [Processes -> Results \cup {"none"}]
(* No two processes decide differently. *)
Agreement == \A p, q \in Processes : ~(decision[p] = "commit" /\ decision[q] = "abort")
(* COMMIT needs the votes of all. *)
Validity == (\E p \in Processes : decision[p] = "commit") => \A p \in Processes : vote[p] = "commit"

-------------------------------------------------------------------------------
(* What an event of a run means (`faultline export --format tla`). *)
Happens(e) ==
  \/ e.event = "vote" /\ VoteCommit(e.process)
  \/ /\ e.event = "decide"
     /\ IF e.process = Coordinator THEN CoordinatorCommits \/ CoordinatorAborts
        ELSE IF Decision(e.value) \in messages THEN Learn(e.process)
        ELSE AbortAlone(e.process)
     /\ decision'[e.process] = e.value
===============================================================================
