------------------------------- MODULE Members -------------------------------
(***************************************************************************)
(* How the members of a cluster change while its log goes on: the rules of *)
(* docs/inside/protocol.md under "From one configuration to the next",     *)
(* with loss, crashes, lost disks and nodes that come late.                *)
(*                                                                         *)
(* A step is what nodes do with one input, and is on their disks when it   *)
(* ends, because nothing leaves a node before that. Messages are not       *)
(* modelled one by one: what a leader once said stays said, and others     *)
(* take it now, later, again or never. So a node that crashes or is cut    *)
(* off is one that takes no step for a while.                              *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets, TLC

CONSTANTS
  Nodes,          \* pids
  First,          \* members of the first configuration
  Nexts,          \* sets of pids that later configurations may have
  Ballots,        \* those that may be led: 21 and 22 in the second configuration
  Appends,        \* what is proposed
  LostDisks,      \* how often each node loses its disk, at most
  Tried,          \* nodes that may come with a disk left over from a trial
  Settings,       \* configurations that nodes may be started with: {1}, or any
  Snapshots,      \* whether nodes compact their logs
  Without         \* the rule that is taken out, or "nothing"

VARIABLES
  node,     \* what each node has on its disk
  leader,   \* for each ballot: who leads it, and what it has sent
  accepted, \* for each ballot and node, how far that has said it has accepted
  decided,  \* the longest prefix that any node has ever known as decided
  off       \* nodes that were removed and are switched off for good

vars == <<node, leader, accepted, decided, off>>

Holds(rule) == Without # rule

Max(a, b) == IF a > b THEN a ELSE b
Min(a, b) == IF a < b THEN a ELSE b

IsPrefix(a, b) == Len(a) <= Len(b) /\ SubSeq(b, 1, Len(a)) = a

(***************************************************************************)
(* Ballots are ordered by configuration first. No node leads the first     *)
(* ballot of a configuration: it stands for what those before decided.     *)
(***************************************************************************)
Beginning(c) == 10 * c
ConfigurationOf(ballot) == ballot \div 10

(***************************************************************************)
(* An entry is an append, or a stop-sign that ends a configuration and     *)
(* names the members of the next. A member is a pid with the storage that  *)
(* it votes with. After some stop-signs the log goes on by itself; others  *)
(* hold it until nodes are started with settings that name the next.       *)
(***************************************************************************)
Command(value) == [append |-> value, ends |-> 0, members |-> {}, holds |-> FALSE]
StopSign(c, members, holds) == [append |-> "nothing", ends |-> c, members |-> members, holds |-> holds]

StopSigns(log) == {i \in 1..Len(log) : log[i].ends > 0}

(* The members of a configuration, by a log that has reached it.           *)
Members(log, c) ==
  IF c = 1 THEN {<<n, 0>> : n \in First}
  ELSE log[CHOOSE i \in StopSigns(log) : log[i].ends = c - 1].members

Pids(members) == {member[1] : member \in members}

IsQuorum(pids, members) == 2 * Cardinality(pids \cap Pids(members)) > Cardinality(members)

NoMember == <<>>
Self(n) == <<n, node[n].storage>>

DecidedBy(n) == SubSeq(node[n].log, 1, Min(node[n].decided, Len(node[n].log)))

(***************************************************************************)
(* A node that does not vote is a learner. No node has to know which of    *)
(* the others are: a learner does not send what would count.               *)
(***************************************************************************)
Votes(n, c, members) ==
  \/ Self(n) \in members
  \/ n \in Pids(members) /\ c = 1 /\ ~Holds("the first configuration names storages")
  \/ n \in Pids(members) /\ c > 1 /\ ~Holds("a stop-sign names storages")

Empty(storage) ==
  [log |-> <<>>, decided |-> 0, promise |-> 0, round |-> 0, configuration |-> 1, ended |-> <<>>,
   storage |-> storage, settings |-> 1, least |-> 1]

ConfigurationAt(log, i) == 1 + Cardinality({end \in StopSigns(log) : end <= i})

(* A node whose settings name a later configuration than its log has       *)
(* reached waits there. It votes in neither, and may be started again with *)
(* the former settings: perhaps nothing was ended.                         *)
Waiting(state) == state.settings > state.configuration
SpeaksFor(state) == Max(state.settings, state.configuration)

(* A stop-sign holds a node until its settings name the next configuration.*)
Holding(log, i, state) ==
  {end \in StopSigns(log) : end <= i /\ log[end].holds /\ log[end].ends >= SpeaksFor(state)}

ReachedBy(state) ==
  LET holding == Holding(state.log, state.decided, state)
  IN IF holding = {} THEN ConfigurationAt(state.log, state.decided)
     ELSE state.log[CHOOSE end \in holding : \A other \in holding : end <= other].ends

(* A node is in the configuration that its decided prefix has reached. It  *)
(* begins that at once, as if a first leader had brought its log there,    *)
(* and keeps what it had promised when the one before ended, for nodes     *)
(* that are still there. If it waited in a later one, what it had promised *)
(* need not cover the ballot that decided the end, so it tells them the    *)
(* first ballot after that end instead. A promise of the next              *)
(* configuration, or of a later one, stays.                                *)
Reached(state) ==
  LET c == ReachedBy(state)
      Told(next) == IF Waiting(state) THEN Max(state.promise, Beginning(next)) ELSE state.promise
  IN IF c <= state.configuration THEN state
     ELSE [state EXCEPT !.configuration = c, !.round = Beginning(c), !.promise = Max(@, Beginning(c)),
                        !.ended = @ \o [i \in 1..(c - state.configuration) |-> Told(state.configuration + i)]]

PromisedIn(c, state) == IF c = state.configuration THEN state.promise ELSE state.ended[c]

(* A node learns what is decided.                                          *)
Learn(n, state) ==
  LET prefix == SubSeq(state.log, 1, state.decided)
  IN /\ node' = [node EXCEPT ![n] = Reached(state)]
     /\ decided' = IF Len(prefix) > Len(decided) THEN prefix ELSE decided

(* In a trial of the same cluster leaders came and went, and nothing was    *)
(* written. What is left of it is a disk that has obeyed one of them.      *)
LeftOver(b) ==
  [Empty(0) EXCEPT !.promise = b, !.round = IF Holds("an empty log has adopted nothing") THEN 0 ELSE b]

Begins(n) ==
  {Empty(0)} \cup (IF n \in Tried THEN {LeftOver(b) : b \in {one \in Ballots : ConfigurationOf(one) = 1}} ELSE {})

Init ==
  /\ node \in {state \in [Nodes -> UNION {Begins(n) : n \in Nodes}] : \A n \in Nodes : state[n] \in Begins(n)}
  /\ leader = [b \in Ballots |-> [by |-> NoMember, members |-> {}, log |-> <<>>, decided |-> 0]]
  /\ accepted = [b \in Ballots |-> [n \in Nodes |-> 0]]
  /\ decided = <<>>
  /\ off = {}

-----------------------------------------------------------------------------
(* Prepare *)

(* Whether a node obeys a ballot, if it has promised no higher one. It     *)
(* knows the configuration and its members from its own log.               *)
MayObey(n, b, members) ==
  /\ Votes(n, ConfigurationOf(b), members)
  /\ \/ ConfigurationOf(b) = node[n].configuration /\ ~Waiting(node[n])
     \/ ~Holds("nobody votes without what was decided before")

(* What a node may take for the members of a configuration.                *)
KnownMembers(n, c) ==
  IF c = node[n].configuration THEN {Members(node[n].log, c)}
  ELSE IF Holds("nobody votes without what was decided before") THEN {}
  ELSE {leader[b].log[i].members : <<b, i>> \in
          {<<b, i>> \in Ballots \X (1..9) : i \in StopSigns(leader[b].log) /\ leader[b].log[i].ends = c - 1}}

(* A quorum promises a ballot, and its owner adopts the log of the highest *)
(* accepted round, the longest among equals. With three members this may   *)
(* well be one step: a leader needs one promise beside its own, and what   *)
(* happens between that and its adoption could as well happen after it.    *)
TakeOver(n, b) ==
  /\ leader[b].by = NoMember
  /\ \E members \in KnownMembers(n, ConfigurationOf(b)) :
       \E quorum \in SUBSET (Nodes \ off) :
         /\ n \in quorum
         /\ IsQuorum(quorum, members)
         /\ \A m \in quorum : MayObey(m, b, members) /\ b > node[m].promise
         /\ LET best == CHOOSE m \in quorum : \A other \in quorum :
                          \/ node[m].round > node[other].round
                          \/ /\ node[m].round = node[other].round
                             /\ Len(node[m].log) >= Len(node[other].log)
                log == node[best].log
            IN /\ node' = [m \in Nodes |->
                    IF m = n THEN [node[n] EXCEPT !.promise = b, !.log = log, !.round = b]
                    ELSE IF m \in quorum THEN [node[m] EXCEPT !.promise = b]
                    ELSE node[m]]
               /\ leader' = [leader EXCEPT ![b] = [@ EXCEPT !.by = Self(n), !.members = members, !.log = log]]
               /\ accepted' = [accepted EXCEPT ![b][n] = Len(log)]
  /\ UNCHANGED <<decided, off>>

(* A node that has lost its disk does not lead on, nor does one that has   *)
(* forgotten which log it had adopted.                                     *)
Leads(n, b) == leader[b].by = Self(n) /\ node[n].promise = b /\ node[n].round = b /\ ~Waiting(node[n])

-----------------------------------------------------------------------------
(* Accept *)

(* Whatever is proposed comes to the leader at some time, and again. It    *)
(* admits nothing that is in its log, and nothing after a stop-sign.       *)
Admit(n, b) ==
  LET log == leader[b].log
      c == ConfigurationOf(b)
      Grow(entry) ==
        /\ leader' = [leader EXCEPT ![b].log = Append(log, entry)]
        /\ node' = [node EXCEPT ![n].log = Append(log, entry)]
        /\ accepted' = [accepted EXCEPT ![b][n] = Len(log) + 1]
  IN /\ Leads(n, b)
     /\ Holds("nothing follows a stop-sign") => \A i \in StopSigns(log) : log[i].ends < c
     /\ \/ \E value \in Appends :
             /\ \A i \in 1..Len(log) : log[i].append # value
             /\ Grow(Command(value))
        \/ /\ \E b2 \in Ballots : ConfigurationOf(b2) > c
           /\ \A i \in StopSigns(log) : log[i].ends < c
           /\ \E next \in Nexts, holds \in (IF Settings = {1} THEN {FALSE} ELSE BOOLEAN) :
                Grow(StopSign(c, {Self(m) : m \in next}, holds))
     /\ UNCHANGED <<decided, off>>

(* AcceptSync and AcceptDecide make a follower's log equal to the leader's.*)
Accept(n, b) ==
  /\ leader[b].by \notin {NoMember, Self(n)}
  /\ MayObey(n, b, leader[b].members)
  /\ b >= node[n].promise
  /\ node[n].round # b \/ Len(leader[b].log) > Len(node[n].log)
  /\ node' = [node EXCEPT ![n] = [@ EXCEPT !.promise = b, !.log = leader[b].log, !.round = b]]
  /\ accepted' = [accepted EXCEPT ![b][n] = Len(leader[b].log)]
  /\ UNCHANGED <<leader, decided, off>>

Decide(n, b) ==
  /\ Leads(n, b)
  /\ \E i \in node[n].decided + 1..Len(leader[b].log) :
       /\ IsQuorum({m \in Nodes : accepted[b][m] >= i}, leader[b].members)
       /\ ~IsQuorum({m \in Nodes : accepted[b][m] > i}, leader[b].members)
       /\ leader' = [leader EXCEPT ![b].decided = i]
       /\ Learn(n, [node[n] EXCEPT !.decided = i])
  /\ UNCHANGED <<accepted, off>>

(* A follower in step is told how far its leader has decided.              *)
LearnDecided(n, b) ==
  LET known == Min(leader[b].decided, Len(node[n].log))
  IN /\ ~Waiting(node[n])
     /\ node[n].promise = b
     /\ node[n].round = b
     /\ known > node[n].decided
     /\ Learn(n, [node[n] EXCEPT !.decided = known])
     /\ UNCHANGED <<leader, accepted, off>>

-----------------------------------------------------------------------------
(* Catching up *)

(* What a node promises that takes something: what the sender has promised *)
(* in the configuration that the taker speaks for. Where no leader was     *)
(* obeyed there yet, that is nothing. So a node that has taken something   *)
(* where it waited can't be started with former settings any more.         *)
Agreeing(state, c, given) ==
  LET there == PromisedIn(c, given)
  IN [state EXCEPT !.promise = IF Waiting(state) /\ there = Beginning(c) THEN @ ELSE Max(@, there),
                   !.least = IF Waiting(state) /\ Holds("who has learnt in a later configuration stays there")
                             THEN state.settings ELSE @]

(* A DecidedPiece ends at the stop-sign that ends the taker's              *)
(* configuration. The taker cuts its log only where an entry differs.      *)
TakePiece(n, from) ==
  LET state == node[n]
      given == node[from]
      c == SpeaksFor(state)
      ends == {i \in StopSigns(DecidedBy(from)) : given.log[i].ends = c}
  IN /\ n # from
     /\ given.configuration >= c
     /\ \E i \in state.decided + 1..given.decided :
          /\ \A end \in ends : i <= end
          /\ LET piece == SubSeq(given.log, 1, i)
                 agreeing == IF Holds("a piece carries a promise") THEN Agreeing(state, c, given) ELSE state
             IN Learn(n, [agreeing EXCEPT !.log = IF IsPrefix(piece, @) THEN @ ELSE piece, !.decided = i])
     /\ UNCHANGED <<leader, accepted, off>>

(* A snapshot may lead through several configurations. What the taker has  *)
(* accepted after it stays: a decision may rest on it. So a stop-sign is   *)
(* not compacted before something that follows it is decided: then that    *)
(* outranks whatever was accepted in an earlier configuration.             *)
TakeSnapshot(n, from) ==
  LET state == node[n]
      given == node[from]
  IN /\ Snapshots
     /\ n # from
     /\ ~Waiting(node[n])
     /\ \E i \in state.decided + 1..given.decided :
          /\ Holding(given.log, i, state) = {}
          /\ \/ given.log[i].ends = 0
             \/ i < given.decided
             \/ ~Holds("a stop-sign that nothing follows is not compacted")
          /\ LET c == ConfigurationAt(given.log, i)
             IN Learn(n, [state EXCEPT
                            !.log = SubSeq(given.log, 1, i) \o SubSeq(@, i + 1, Len(@)),
                            !.decided = i,
                            !.configuration = c,
                            !.round = Max(@, IF c = 1 THEN 0 ELSE Beginning(c)),
                            !.promise = Max(@, PromisedIn(c, given)),
                            !.ended = SubSeq(given.ended, 1, c - 1)])
     /\ UNCHANGED <<leader, accepted, off>>

-----------------------------------------------------------------------------
(* What befalls nodes *)

(* Operators start nodes with any settings, and nothing need have ended.   *)
(* They take a node nowhere that its log has not reached.                  *)
Start(n) ==
  /\ \E c \in Settings :
       /\ c # node[n].settings
       /\ c >= node[n].least
       /\ node' = [node EXCEPT ![n] = Reached([@ EXCEPT !.settings = c])]
  /\ UNCHANGED <<leader, accepted, decided, off>>

(* After a restart the log says which configuration applies. If settings   *)
(* did, a node would find no promise of its own in that configuration.     *)
Restart(n) ==
  /\ ~Holds("the log says which configuration applies")
  /\ node[n].configuration > 1
  /\ node' = [node EXCEPT ![n] = [@ EXCEPT !.configuration = 1, !.promise = 0, !.round = 0, !.ended = <<>>]]
  /\ UNCHANGED <<leader, accepted, decided, off>>

(* A log that holds nothing has adopted nothing, whatever its disk says. So *)
(* a node that starts forgets that round.                                  *)
Forget(n) ==
  /\ Holds("an empty log has adopted nothing")
  /\ node[n].log = <<>>
  /\ node[n].round > 0
  /\ node' = [node EXCEPT ![n].round = 0]
  /\ UNCHANGED <<leader, accepted, decided, off>>

(* A removed node may go for good when it has seen something decided by    *)
(* the members that follow it.                                             *)
SwitchOff(n) ==
  LET state == node[n]
      ends == {i \in StopSigns(state.log) : i <= state.decided}
  IN /\ state.configuration > 1
     /\ n \notin Pids(Members(state.log, state.configuration))
     /\ \/ ~Holds("a removed node stays until others have decided without it")
        \/ \A end \in ends : end < state.decided
     /\ off' = off \cup {n}
     /\ UNCHANGED <<node, leader, accepted, decided>>

(* A node that has lost its disk begins anew with what its settings say.   *)
LoseDisk(n) ==
  /\ node[n].storage < LostDisks
  /\ node' = [node EXCEPT ![n] = [Empty(node[n].storage + 1) EXCEPT !.settings = node[n].settings]]
  /\ UNCHANGED <<leader, accepted, decided, off>>

Next ==
  \/ \E n \in Nodes \ off, b \in Ballots :
       TakeOver(n, b) \/ Admit(n, b) \/ Accept(n, b) \/ Decide(n, b) \/ LearnDecided(n, b)
  \/ \E n, from \in Nodes \ off : TakePiece(n, from) \/ TakeSnapshot(n, from)
  \/ \E n \in Nodes \ off : Start(n) \/ Restart(n) \/ Forget(n) \/ SwitchOff(n) \/ LoseDisk(n)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* What is promised *)

(* No two nodes ever decide different entries at the same index.           *)
Agreement == \A n \in Nodes : IsPrefix(DecidedBy(n), decided)

(* No node gives up what it knows as decided.                              *)
Durability == \A n \in Nodes : node[n].decided <= Len(node[n].log)

(* No append is decided twice.                                             *)
ExactlyOnce ==
  \A i, j \in 1..Len(decided) :
    i # j /\ decided[i].append \in Appends => decided[i].append # decided[j].append

(* A stop-sign ends the configuration that it was proposed in, and no      *)
(* other.                                                                  *)
OneEnd == \A i \in StopSigns(decided) : decided[i].ends = ConfigurationAt(decided, i - 1)

(* Nodes that are not switched off have all that was decided, as long as   *)
(* no disk is lost.                                                        *)
Survival == LostDisks > 0 \/ \E n \in Nodes \ off : IsPrefix(decided, node[n].log)

(* What is left of a ballot once its leader obeys another: what it has     *)
(* sent, as long as some node may still take it. States that differ in     *)
(* nothing else are one.                                                   *)
View ==
  <<node, decided, off,
    [b \in Ballots |->
       IF \E n \in Nodes : Leads(n, b) THEN <<leader[b], accepted[b]>>
       ELSE IF leader[b].by = NoMember \/ \E n \in Nodes \ off : node[n].promise <= b THEN <<leader[b]>>
       ELSE <<>>]>>

(* What may change places: appends, and nodes that no configuration tells  *)
(* apart.                                                                  *)
Alike ==
  Permutations(Appends) \cup
  {p \in Permutations(Nodes) :
     \A members \in Nexts \cup {First, Tried} : {p[n] : n \in members} = members}
=============================================================================
