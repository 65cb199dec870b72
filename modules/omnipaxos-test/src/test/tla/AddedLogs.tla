------------------------------ MODULE AddedLogs ------------------------------
(***************************************************************************)
(* Where a log begins that a release adds, node by node, after the members *)
(* have changed, and while they may change again. The log that leads the   *)
(* changes is a list of configurations, of which each node knows the       *)
(* first ones. The new log is one answered write.                          *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
  Nodes,    \* pids
  First,    \* members when the release comes
  Nexts,    \* sets of members that may follow
  Changes,  \* how often the log that leads may go on, at most
  Without   \* the rule that is taken out, or "nothing"

VARIABLES
  past,     \* the configurations, and which of them begins the new log
  reached,  \* the last one that each node knows
  got,      \* what a node had reached when it got the new log, or 0
  begun,    \* the configuration with which the new log begins on a node, or 0
  written   \* the one in which the write was answered, or 0

vars == <<past, reached, got, begun, written>>

Holds(rule) == Without # rule

Now == Len(past)
Members(c) == past[c].members
IsQuorum(nodes, c) == 2 * Cardinality(nodes \cap Members(c)) > Cardinality(Members(c))

Init ==
  /\ past = <<[members |-> First, begins |-> FALSE]>>
  /\ reached = [n \in Nodes |-> 1]
  /\ got = [n \in Nodes |-> 0]
  /\ begun = [n \in Nodes |-> 0]
  /\ written = 0

GoOn(members, begins) ==
  /\ Now <= Changes
  /\ past' = Append(past, [members |-> members, begins |-> begins])
  /\ UNCHANGED <<got, written>>

Upgrade(n) ==
  /\ got[n] = 0
  /\ got' = [got EXCEPT ![n] = reached[n]]
  /\ UNCHANGED <<past, reached, begun, written>>

(* Operators change the members as if the new log were not there, as long  *)
(* as none of a majority holds anything of it. Else the next have it.      *)
Change(asked, next) ==
  /\ IsQuorum(asked, Now)
  /\ \A n \in asked : reached[n] = Now
  /\ (\A n \in asked : begun[n] = 0) \/ (\A n \in next : begun[n] > 0)
  /\ GoOn(next, FALSE)
  /\ UNCHANGED <<reached, begun>>

IsReady(asked) == \A m \in asked : got[m] > 0 /\ begun[m] = 0 /\ reached[m] = Now

(* The leader proposes it, and has asked the others how they are. It has   *)
(* the stop-sign before anything can take the place of that.               *)
Name(n) ==
  LET asked == IF Holds("every member has the log, and holds nothing of it") THEN Members(Now) ELSE {n}
  IN /\ n \in Members(Now)
     /\ Holds("another log says where it begins")
     /\ IsReady(asked)
     /\ GoOn(Members(Now), TRUE)
     /\ reached' = [reached EXCEPT ![n] = Now + 1]
     /\ begun' = [begun EXCEPT ![n] = Now + 1]

(* A node that gets a snapshot does not see what it covers.                *)
Learn(n) ==
  /\ reached[n] < Now
  /\ \E to \in reached[n] + 1..Now, seen \in BOOLEAN :
       /\ reached' = [reached EXCEPT ![n] = to]
       /\ begun' = IF seen /\ got[n] > 0 /\ begun[n] = 0 /\ past[to].begins
                   THEN [begun EXCEPT ![n] = to] ELSE begun
  /\ UNCHANGED <<past, got, written>>

(* From a removed node it would take a beginning that the members have     *)
(* forgotten.                                                              *)
Fetch(n, from) ==
  /\ from \in Members(reached[n]) \/ ~Holds("a beginning is taken from members only")
  /\ got[n] > 0
  /\ begun[n] = 0
  /\ begun[from] > 0
  /\ begun' = [begun EXCEPT ![n] = begun[from]]
  /\ UNCHANGED <<past, reached, got, written>>

(* Each node takes where its other logs are for the beginning, and all     *)
(* members have to agree.                                                  *)
Guess(c) ==
  /\ ~Holds("another log says where it begins")
  /\ \A n \in Members(c) : got[n] = c
  /\ begun' = [n \in Nodes |-> IF n \in Members(c) THEN c ELSE begun[n]]
  /\ UNCHANGED <<past, reached, got, written>>

Write(c) ==
  /\ written = 0
  /\ IsQuorum({n \in Nodes : begun[n] = c}, c)
  /\ written' = c
  /\ UNCHANGED <<past, reached, got, begun>>

Next ==
  \/ \E n \in Nodes : Upgrade(n) \/ Name(n) \/ Learn(n)
  \/ \E n, from \in Nodes : Fetch(n, from)
  \/ \E asked \in SUBSET Nodes, next \in Nexts : Change(asked, next)
  \/ \E c \in 1..Now : Guess(c) \/ Write(c)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* No member begins the log anew once a write was answered.                *)
Once == written > 0 => \A n \in Members(Now) : begun[n] \in {0, written}

(* Where all members have the log, it has begun or can, without another    *)
(* change of members.                                                      *)
Begins ==
  (\A n \in Members(Now) : got[n] > 0 /\ reached[n] = Now) =>
    \/ \E n \in Nodes : begun[n] > 0
    \/ Holds("another log says where it begins") /\ IsReady(Members(Now))
    \/ \E c \in 1..Now : \A n \in Members(c) : got[n] = c
=============================================================================
