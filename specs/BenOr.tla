--------------------------------- MODULE BenOr ---------------------------------
(* Ben-Or's randomized consensus (PODC 1983), for processes that may crash.   *)
(* It is the protocol of protocols/consensus/ben_or.cpp.                      *)
(*                                                                            *)
(* In each round, a process reports its value. It then proposes a value if it *)
(* has seen more than half of all processes report it. It decides if enough   *)
(* processes propose the same value, and otherwise may toss a coin.           *)
(*                                                                            *)
(* A process acts on any N - Faulty or more of the messages of its round.     *)
EXTENDS Integers, FiniteSets, TLC

CONSTANTS Processes, Rounds
N == Cardinality(Processes)
Faulty == (N - 1) \div 2                \* how many processes may crash
Values == {0, 1}
Nothing == -1                           \* proposed by a process without a majority

VARIABLES roundOf, step, valueOf, decision, reports, proposals,
          inputs                        \* the values with which processes have begun
vars == <<roundOf, step, valueOf, decision, reports, proposals, inputs>>

Init ==
  /\ roundOf = [p \in Processes |-> 1]
  /\ step = [p \in Processes |-> "begin"]
  /\ valueOf = [p \in Processes |-> Nothing]
  /\ decision = [p \in Processes |-> Nothing]
  /\ reports = {} /\ proposals = {} /\ inputs = {}

Min(a, b) == IF a < b THEN a ELSE b
Count(messages, r, values) == Cardinality({m \in messages : m.round = r /\ m.value \in values})
(* A process cannot wait for more messages, because the other processes may have crashed. *)
IsEnough(count) == count >= N - Faulty

Begin(p, v) ==
  /\ step[p] = "begin"
  /\ valueOf' = [valueOf EXCEPT ![p] = v]
  /\ inputs' = inputs \cup {v}
  /\ step' = [step EXCEPT ![p] = "report"]
  /\ UNCHANGED <<roundOf, decision, reports, proposals>>

Report(p) ==
  /\ step[p] = "report"
  /\ reports' = reports \cup {[from |-> p, round |-> roundOf[p], value |-> valueOf[p]]}
  /\ step' = [step EXCEPT ![p] = "propose"]
  /\ UNCHANGED <<roundOf, valueOf, decision, proposals, inputs>>

(* A process proposes Nothing if it has heard enough reports, and no value from a majority. *)
Propose(p, v) ==
  /\ step[p] = "propose"
  /\ LET Reported(w) == Count(reports, roundOf[p], {w})
     IN  IF v = Nothing THEN IsEnough(Min(Reported(0), N \div 2) + Min(Reported(1), N \div 2))
                        ELSE 2 * Reported(v) > N
  /\ proposals' = proposals \cup {[from |-> p, round |-> roundOf[p], value |-> v]}
  /\ step' = [step EXCEPT ![p] = "finish"]
  /\ UNCHANGED <<roundOf, valueOf, decision, reports, inputs>>

(* A process takes a proposed value into the next round. It tosses a coin only if it has heard none. *)
Finish(p, v) ==
  /\ step[p] = "finish" /\ roundOf[p] < Rounds
  /\ IsEnough(Count(proposals, roundOf[p], Values \cup {Nothing}))
  /\ Count(proposals, roundOf[p], {v}) > 0 \/ IsEnough(Count(proposals, roundOf[p], {Nothing}))
  /\ valueOf' = [valueOf EXCEPT ![p] = v]
  /\ roundOf' = [roundOf EXCEPT ![p] = @ + 1]
  /\ step' = [step EXCEPT ![p] = "report"]
  /\ UNCHANGED <<decision, reports, proposals, inputs>>

Decide(p, v) ==
  /\ decision[p] = Nothing
  /\ \E r \in 1 .. roundOf[p] : Count(proposals, r, {v}) > Faulty
  /\ decision' = [decision EXCEPT ![p] = v]
  /\ UNCHANGED <<roundOf, step, valueOf, reports, proposals, inputs>>

Next == \E p \in Processes :
  \/ Report(p) \/ Propose(p, Nothing)
  \/ \E v \in Values : Begin(p, v) \/ Propose(p, v) \/ Finish(p, v) \/ Decide(p, v)
Spec == Init /\ [][Next]_vars
Symmetry == Permutations(Processes)

--------------------------------------------------------------------------------
Agreement == \A p, q \in Processes : decision[p] = Nothing \/ decision[q] = Nothing \/ decision[p] = decision[q]
Validity == \A p \in Processes : decision[p] \in inputs \cup {Nothing}
(* At most one value is proposed in a round. *)
OneProposal == \A r \in 1 .. Rounds : \E v \in Values : Count(proposals, r, {v}) = 0

--------------------------------------------------------------------------------
(* What an event of a run means (`faultline export --format tla`). *)
Happens(e) ==
  \/ e.event = "begin" /\ Begin(e.process, e.value)
  \/ e.event = "report" /\ roundOf[e.process] = e.round /\ valueOf[e.process] = e.value /\ Report(e.process)
  \/ e.event = "propose" /\ roundOf[e.process] = e.round /\ Propose(e.process, e.value)
  \/ e.event = "finish" /\ Finish(e.process, e.value)
  \/ e.event = "decide" /\ Decide(e.process, e.value)
================================================================================
