-------------------------------- MODULE Bracha ---------------------------------
(* Bracha's reliable broadcast (1987), for processes that may lie. It is the  *)
(* protocol of protocols/byzantine/authenticated_double_echo_broadcast.cpp.   *)
(*                                                                            *)
(* A sender gives its value to all. A process that gets a value echoes it. A  *)
(* process that sees enough echoes is ready, and one that sees enough         *)
(* processes ready delivers the value. Each sender has its own instance.      *)
(*                                                                            *)
(* Only correct processes have variables. A liar can send any message to any  *)
(* process. So all liars count for each value.                                *)
EXTENDS Integers, FiniteSets, TLC

CONSTANTS Processes, Liars, Senders, Values    \* Values: numbers above 0
Correct == Processes \ Liars
N == Cardinality(Processes)
Faulty == (N - 1) \div 3                       \* how many liars the protocol tolerates
ASSUME Cardinality(Liars) <= Faulty
Nothing == 0

VARIABLES sent,                      \* by sender
          echo, ready, delivered     \* by sender and process
vars == <<sent, echo, ready, delivered>>

Init ==
  /\ sent = [s \in Senders |-> Nothing]
  /\ echo = [s \in Senders |-> [p \in Correct |-> Nothing]]
  /\ ready = echo /\ delivered = echo

Count(messages, v) == Cardinality({p \in Correct : messages[p] = v})
MaySee(messages, v) == Count(messages, v) + Cardinality(Liars)

Broadcast(s, v) ==
  /\ s \in Correct /\ sent[s] = Nothing
  /\ sent' = [sent EXCEPT ![s] = v]
  /\ UNCHANGED <<echo, ready, delivered>>

Echo(p, s, v) ==
  /\ echo[s][p] = Nothing
  /\ s \in Liars \/ sent[s] = v
  /\ echo' = [echo EXCEPT ![s][p] = v]
  /\ UNCHANGED <<sent, ready, delivered>>

Ready(p, s, v) ==
  /\ ready[s][p] = Nothing
  /\ 2 * MaySee(echo[s], v) > N + Faulty \/ MaySee(ready[s], v) > Faulty
  /\ ready' = [ready EXCEPT ![s][p] = v]
  /\ UNCHANGED <<sent, echo, delivered>>

Deliver(p, s, v) ==
  /\ delivered[s][p] = Nothing
  /\ MaySee(ready[s], v) > 2 * Faulty
  /\ delivered' = [delivered EXCEPT ![s][p] = v]
  /\ UNCHANGED <<sent, echo, ready>>

Next == \E s \in Senders, v \in Values :
  Broadcast(s, v) \/ \E p \in Correct : Echo(p, s, v) \/ Ready(p, s, v) \/ Deliver(p, s, v)
Spec == Init /\ [][Next]_vars
Symmetry == Permutations(Correct \ Senders)

--------------------------------------------------------------------------------
Delivered(s) == {delivered[s][p] : p \in Correct} \ {Nothing}
Agreement == \A s \in Senders : Cardinality(Delivered(s)) <= 1
Integrity == \A s \in Senders \ Liars : Delivered(s) \subseteq {sent[s]}
(* After a delivery, the correct processes that are ready can convince all others. Totality rests on this. *)
EnoughAreReady == \A s \in Senders : \A v \in Delivered(s) : Count(ready[s], v) > Faulty

--------------------------------------------------------------------------------
(* What an event of a run means (`faultline export --format tla`). *)
Happens(e) ==
  /\ e.sender \in Senders
  /\ \/ e.event = "broadcast" /\ Broadcast(e.sender, e.value)
     \/ e.event = "echo" /\ Echo(e.process, e.sender, e.value)
     \/ e.event = "ready" /\ Ready(e.process, e.sender, e.value)
     \/ e.event = "deliver" /\ Deliver(e.process, e.sender, e.value)
================================================================================
