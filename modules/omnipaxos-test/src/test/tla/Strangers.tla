------------------------------ MODULE Strangers ------------------------------
(***************************************************************************)
(* Who is new, where a node knows another storage of a peer than the one   *)
(* with which that comes: the peer may have lost its storage, or the node  *)
(* has one that is left over from a trial, or of another cluster. The log  *)
(* is one answered write, which no later majority may be without.          *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets, TLC

CONSTANTS
  Nodes,      \* pids
  Members,    \* those that vote, if they have lost nothing
  Tried,      \* nodes with a storage that is left over from a trial
  Strange,    \* nodes with the storage of another cluster, and with its log
  LostDisks,  \* how many nodes lose their storages, at most
  Without     \* the rule that is taken out, or "nothing"

VARIABLES
  disk,     \* the storage that each node has
  knows,    \* the storage that each node remembers of each other, on its disk
  holds,    \* whether a node has the write
  words,    \* who tells each node that it has lost its storage
  seen,     \* peers that a node has met since they and it were started
  written,  \* whether the write was answered
  lost      \* whether a majority has gone on without it

vars == <<disk, knows, holds, words, seen, written, lost>>

Unknown == 99
OfOthers == 98

Holds(rule) == Without # rule

Majority == Cardinality(Members) \div 2 + 1

Init ==
  /\ disk = [n \in Nodes |-> 0]
  /\ knows = [n \in Nodes |-> [m \in Nodes |->
       IF n \in Tried \cup Strange THEN OfOthers ELSE IF m \in Tried \cup Strange THEN Unknown ELSE 0]]
  /\ holds = [n \in Nodes |-> FALSE]
  /\ words = [n \in Nodes |-> {}]
  /\ seen = [n \in Nodes |-> {}]
  /\ written = FALSE
  /\ lost = FALSE

(* Peers that come with other storages, and those that have not come yet.  *)
Others(n, met) == {m \in met : knows[n][m] \notin {Unknown, disk[m]}}
Expected(n, met) == {m \in Members \ (met \cup {n}) : knows[n][m] # Unknown}

(* A node that holds nothing is itself the stranger where a majority comes *)
(* with other storages. Until it is known, it says nothing, and does not   *)
(* talk to them. Else the peer is told that it has lost its storage.       *)
Meet(n, m) ==
  LET met == seen[n] \cup {m}
      others == Others(n, met)
      doubts == ~holds[n] /\ n \notin Strange /\ Holds("a node that holds nothing may be the stranger")
  IN /\ n # m
     /\ seen' = [seen EXCEPT ![n] = met]
     /\ IF m \notin others \/ ~Holds("a word against fewer counts")
        THEN /\ knows' = [knows EXCEPT ![n][m] = disk[m]]
             /\ UNCHANGED words
        ELSE IF doubts /\ Cardinality(others) >= Majority
        THEN /\ knows' = [knows EXCEPT ![n] = [p \in Nodes |-> IF p \in met THEN disk[p] ELSE Unknown]]
             /\ UNCHANGED words
        ELSE /\ UNCHANGED knows
             /\ words' = IF doubts /\ Cardinality(others \cup Expected(n, met)) >= Majority THEN words
                         ELSE [words EXCEPT ![m] = @ \cup {n}]
     /\ UNCHANGED <<disk, holds, written, lost>>

LogOf(n) == IF n \in Strange THEN "theirs" ELSE IF holds[n] THEN "ours" ELSE "none"

(* The word of a node counts no more once it tells which log it holds, if  *)
(* a majority holds the one that is here.                                  *)
IsOfAnotherCluster(n, m) ==
  /\ Holds("a word about another cluster does not count")
  /\ LogOf(n) # "none" /\ LogOf(m) # "none" /\ LogOf(n) # LogOf(m)
  /\ m \in Members
  /\ Cardinality({p \in Members \cap (seen[m] \cup {m}) : LogOf(p) = LogOf(m)}) >= Majority

Tell(n, m) ==
  /\ n \in words[m]
  /\ IsOfAnotherCluster(n, m)
  /\ words' = [words EXCEPT ![m] = @ \ {n}]
  /\ UNCHANGED <<disk, knows, holds, seen, written, lost>>

(* Also a node without a vote learns what is decided.                      *)
Learn(n, m) ==
  /\ written /\ holds[m] /\ ~holds[n] /\ n \notin Strange
  /\ m \in seen[n] /\ knows[n][m] = disk[m]
  /\ holds' = [holds EXCEPT ![n] = TRUE]
  /\ UNCHANGED <<disk, knows, words, seen, written, lost>>

Talk(n, m) ==
  n = m \/ (m \in seen[n] /\ n \in seen[m] /\ knows[n][m] = disk[m] /\ knows[m][n] = disk[n])

IsQuorum(leader, quorum) ==
  /\ leader \in quorum
  /\ Cardinality(quorum) >= Majority
  /\ \A m \in quorum : words[m] = {} /\ Talk(leader, m)

Write(leader, quorum) ==
  /\ ~written
  /\ IsQuorum(leader, quorum)
  /\ written' = TRUE
  /\ holds' = [n \in Nodes |-> n \in quorum]
  /\ UNCHANGED <<disk, knows, words, seen, lost>>

(* The next leader adopts what any node of its quorum has.                 *)
Lead(leader, quorum) ==
  /\ written
  /\ IsQuorum(leader, quorum)
  /\ IF \E m \in quorum : holds[m]
     THEN holds' = [n \in Nodes |-> holds[n] \/ n \in quorum] /\ UNCHANGED lost
     ELSE lost' = TRUE /\ UNCHANGED holds
  /\ UNCHANGED <<disk, knows, words, seen, written>>

Away(n) == [m \in Nodes |-> IF m = n THEN {} ELSE seen[m] \ {n}]

LoseDisk(n) ==
  /\ disk[n] = 0 /\ n \notin Strange
  /\ Cardinality({m \in Nodes : disk[m] > 0}) < LostDisks
  /\ disk' = [disk EXCEPT ![n] = 1]
  /\ knows' = [knows EXCEPT ![n] = [m \in Nodes |-> Unknown]]
  /\ holds' = [holds EXCEPT ![n] = FALSE]
  /\ words' = [words EXCEPT ![n] = {}]
  /\ seen' = Away(n)
  /\ UNCHANGED <<written, lost>>

(* What it was told, a node forgets.                                       *)
Restart(n) ==
  /\ words' = [words EXCEPT ![n] = {}]
  /\ seen' = Away(n)
  /\ UNCHANGED <<disk, knows, holds, written, lost>>

Next ==
  \/ \E n, m \in Nodes : Meet(n, m) \/ Tell(n, m) \/ Learn(n, m)
  \/ \E n \in Members, quorum \in SUBSET Members : Write(n, quorum) \/ Lead(n, quorum)
  \/ \E n \in Nodes : LoseDisk(n) \/ Restart(n)

Spec == Init /\ [][Next]_vars

(* For TLC: members are alike, but for those that come with other storages. *)
Alike == Permutations(Members \ (Tried \cup Strange))

-----------------------------------------------------------------------------
(* An answered write is never lost to a node that is new.                  *)
Durability == ~lost

(* A node that has lost nothing keeps its vote, or has it back once it has *)
(* met the others, and all have the log.                                   *)
Settled == \A n, m \in Members \ Strange : holds[n] /\ m \in seen[n] \cup {n}
EveryVote == LostDisks = 0 => \A n \in Members \ Strange :
  \A m \in words[n] : m \in Strange /\ (Settled => IsOfAnotherCluster(m, n))
=============================================================================
