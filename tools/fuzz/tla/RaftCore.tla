------------------------------ MODULE RaftCore ------------------------------
(***************************************************************************)
(* The allowed behaviors of @chronik/raft-core under any network, disk and *)
(* clock. It covers elections, log replication, writes that become durable *)
(* asynchronously and in order, crashes that lose unsynced writes, and     *)
(* both single-server and joint membership changes.                        *)
(*                                                                         *)
(* Time is not modeled: a timeout may fire at any moment. Pre-vote, check- *)
(* quorum, priorities and leader stickiness only delay or suppress         *)
(* actions, so they need none of their own, and a pre-candidate is a       *)
(* follower here. README.md maps each action to the code.                  *)
(*                                                                         *)
(* Section numbers refer to Ongaro's thesis, "Consensus: Bridging Theory   *)
(* and Practice".                                                          *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets, Sequences

CONSTANTS Server,                       \* positive integers
          Follower, Candidate, Leader

NoServer == 0
NoConf == <<>>

VARIABLES
  initial,    \* the configuration of a group whose log holds none; never changes
  messages,   \* every message ever sent: a lost message is never
              \* received, and a duplicated one is received again
  pending,    \* [i] messages that i has produced but not sent yet
  term, vote, role, log, commit,        \* as in figure 3.1
  granted,    \* [i] the other servers that voted for candidate i in its term
  match,      \* [i][j] leader i's view of j's durable, matching prefix
  durable,    \* [i] the state that is guaranteed to survive a crash
  writes,     \* [i] in-flight writes, oldest first
  leaders,    \* history: every election won, with the winner's log
  settled     \* history: the longest committed prefix that any server ever knew

serverVars == <<term, vote, role, log, commit>>
diskVars   == <<durable, writes>>
history    == <<leaders, settled>>
vars == <<initial, messages, pending, serverVars, granted, match, diskVars, history>>

-----------------------------------------------------------------------------
(* Logs, configurations, quorums. *)

Min(a, b) == IF a < b THEN a ELSE b
MaxOf(S) == CHOOSE x \in S : \A y \in S : y <= x
Prefix(l, n) == SubSeq(l, 1, n)
TermAt(l, k) == IF k = 0 THEN 0 ELSE l[k].term
LastTerm(l) == TermAt(l, Len(l))
Holds(l, k, t) == k <= Len(l) /\ TermAt(l, k) = t
IsPrefix(a, b) == Len(a) <= Len(b) /\ a = Prefix(b, Len(a))

\* An entry with `conf` is a configuration. It takes effect when it is appended (4.1).
Entry(t, conf) == [term |-> t, conf |-> conf]
ConfIndexes(l) == {k \in DOMAIN l : l[k].conf # NoConf}
ConfIndex(l) == MaxOf({0} \cup ConfIndexes(l))
ConfOf(l) == LET k == ConfIndex(l) IN IF k = 0 THEN initial ELSE l[k].conf[1]
Conf(i) == ConfOf(log[i])

Voters(c) == c.voters \cup c.outgoing
Members(c) == Voters(c) \cup c.learners
Majority(S, V) == 2 * Cardinality(S \cap V) > Cardinality(V)
\* A joint configuration needs both majorities (4.3).
Quorum(S, c) == Majority(S, c.voters) /\ (c.outgoing = {} \/ Majority(S, c.outgoing))

(* Disk state. A property is safe if it holds in every state that a crash could leave. *)

DiskNow(i) == [term |-> term[i], vote |-> vote[i], log |-> log[i], commit |-> commit[i]]
AfterCrash(i) == {durable[i]} \cup {writes[i][k] : k \in DOMAIN writes[i]}
Safe(i, k, t) == \A d \in AfterCrash(i) : Holds(d.log, k, t)
\* Terms never decrease between writes, so checking the oldest is enough.
TermSafe(i, t) == durable[i].term >= t
VoteSafe(i, t, v) == durable[i].term > t \/ (durable[i].term = t /\ durable[i].vote = v)

(* A pending message, with the last entry that it promises (index 0: none). *)

Plain(m) == [msg |-> m, index |-> 0, logTerm |-> 0]
Promise(m, k, t) == [msg |-> m, index |-> k, logTerm |-> t]
Produce(i, ps) == pending' = [pending EXCEPT ![i] = @ \cup ps]

\* A message is sent only once its term, vote and acknowledged entries are durable (figure 3.1).
MayLeave(i, p) ==
  LET m == p.msg IN
  /\ TermSafe(i, m.term)
  /\ m.type = "MsgVote" => VoteSafe(i, m.term, i)
  /\ (m.type = "MsgVoteResp" /\ ~m.reject) => VoteSafe(i, m.term, m.to)
  /\ p.index > 0 => Safe(i, p.index, p.logTerm)

Learned(l, n) == settled' = IF n > Len(settled) THEN Prefix(l, n) ELSE settled

-----------------------------------------------------------------------------
(* The initial state. *)

Blank == [term |-> 0, vote |-> NoServer, log |-> <<>>, commit |-> 0]

Init ==
  /\ messages = {}
  /\ pending = [i \in Server |-> {}]
  /\ term = [i \in Server |-> 0]
  /\ vote = [i \in Server |-> NoServer]
  /\ role = [i \in Server |-> Follower]
  /\ log = [i \in Server |-> <<>>]
  /\ commit = [i \in Server |-> 0]
  /\ granted = [i \in Server |-> {}]
  /\ match = [i \in Server |-> [j \in Server |-> 0]]
  /\ durable = [i \in Server |-> Blank]
  /\ writes = [i \in Server |-> <<>>]
  /\ leaders = {}
  /\ settled = <<>>

-----------------------------------------------------------------------------
(* The disk. *)

\* A Ready: sends the messages S and, with `write`, hands the current state to the disk.
Ready(i, S, write) ==
  /\ S \subseteq {p \in pending[i] : MayLeave(i, p)}
  /\ messages' = messages \cup {p.msg : p \in S}
  /\ pending' = [pending EXCEPT ![i] = @ \ S]
  /\ writes' = IF write THEN [writes EXCEPT ![i] = Append(@, DiskNow(i))] ELSE writes
  /\ UNCHANGED <<initial, serverVars, granted, match, durable, history>>

\* The n oldest writes become durable, and i is notified.
Persisted(i, n) ==
  /\ n \in 1..Len(writes[i])
  /\ durable' = [durable EXCEPT ![i] = writes[i][n]]
  /\ writes' = [writes EXCEPT ![i] = SubSeq(@, n + 1, Len(@))]
  /\ UNCHANGED <<initial, messages, pending, serverVars, granted, match, history>>

\* i crashes and restarts from its disk, on which n unacknowledged writes survived.
Restart(i, n) ==
  LET d == IF n = 0 THEN durable[i] ELSE writes[i][n] IN
  /\ n \in 0..Len(writes[i])
  /\ durable' = [durable EXCEPT ![i] = d]
  /\ writes' = [writes EXCEPT ![i] = <<>>]
  /\ term' = [term EXCEPT ![i] = d.term]
  /\ vote' = [vote EXCEPT ![i] = d.vote]
  /\ log' = [log EXCEPT ![i] = d.log]
  /\ commit' = [commit EXCEPT ![i] = d.commit]
  /\ role' = [role EXCEPT ![i] = Follower]
  /\ granted' = [granted EXCEPT ![i] = {}]
  /\ match' = [match EXCEPT ![i] = [j \in Server |-> 0]]
  /\ pending' = [pending EXCEPT ![i] = {}]
  /\ UNCHANGED <<initial, messages, history>>

-----------------------------------------------------------------------------
(* Elections (3.4, 3.6.1). *)

\* A server may campaign until its removal is committed: its log may be the only one that can win (4.2.2).
Promotable(i) == i \in Voters(Conf(i)) \cup Voters(ConfOf(Prefix(log[i], commit[i])))

VoteRequest(i, j, t) ==
  [type |-> "MsgVote", from |-> i, to |-> j, term |-> t, index |-> Len(log[i]), logTerm |-> LastTerm(log[i])]

BecomeCandidate(i) ==
  /\ role[i] # Leader
  /\ Promotable(i)
  /\ term' = [term EXCEPT ![i] = @ + 1]
  /\ vote' = [vote EXCEPT ![i] = i]
  /\ role' = [role EXCEPT ![i] = Candidate]
  /\ granted' = [granted EXCEPT ![i] = {}]
  /\ Produce(i, {Plain(VoteRequest(i, j, term[i] + 1)) : j \in Voters(Conf(i)) \ {i}})
  /\ UNCHANGED <<initial, messages, log, commit, match, diskVars, history>>

\* A candidate's own vote counts once it is durable, like any other.
BecomeLeader(i) ==
  /\ role[i] = Candidate
  /\ Quorum(granted[i] \cup (IF VoteSafe(i, term[i], i) THEN {i} ELSE {}), Conf(i))
  /\ role' = [role EXCEPT ![i] = Leader]
  /\ match' = [match EXCEPT ![i] = [j \in Server |-> 0]]
  /\ leaders' = leaders \cup {[term |-> term[i], id |-> i, log |-> log[i]]}
  /\ UNCHANGED <<initial, messages, pending, term, vote, log, commit, granted, diskVars, settled>>

FollowIn(i, t) ==
  /\ term' = [term EXCEPT ![i] = t]
  /\ vote' = IF t = term[i] THEN vote ELSE [vote EXCEPT ![i] = NoServer]
  /\ role' = [role EXCEPT ![i] = Follower]
  /\ UNCHANGED <<initial, messages, pending, log, commit, granted, match, diskVars, history>>

\* A leader without a quorum, a candidate that lost, a leader that was removed.
StepDown(i) == role[i] # Follower /\ FollowIn(i, term[i])

\* A message of a later term: update the term first, then handle the message.
UpdateTerm(i, m) == m.to = i /\ m.term > term[i] /\ FollowIn(i, m.term)

\* A later term from a message that is otherwise not modeled (a rejected pre-vote, a read).
LearnTerm(i, t) ==
  /\ t > term[i]
  /\ \E j \in Server \ {i} : TermSafe(j, t)
  /\ FollowIn(i, t)

FromLeader(m) == m.type \in {"MsgApp", "MsgHeartbeat", "MsgSnap"}

\* Another server won this term.
ReturnToFollower(i, m) ==
  /\ m.to = i /\ FromLeader(m) /\ m.term = term[i]
  /\ role[i] = Candidate
  /\ FollowIn(i, term[i])

-----------------------------------------------------------------------------
(* The leader. *)

AppendTo(i, conf) == log' = [log EXCEPT ![i] = Append(@, Entry(term[i], conf))]

Replicate(i) ==
  /\ role[i] = Leader
  /\ AppendTo(i, NoConf)
  /\ UNCHANGED <<initial, messages, pending, term, vote, role, commit, granted, match, diskVars, history>>

\* Majorities of sets that differ in one member overlap (4.1). Other changes need a joint configuration.
Differences(a, b) == Cardinality((a \ b) \cup (b \ a))
Successor(c, d) ==
  /\ d.voters # {}
  /\ d.learners \cap Voters(d) = {}
  /\ IF c.outgoing # {}
     THEN d.voters = c.voters /\ d.outgoing = {} /\ c.learners \subseteq d.learners
                                               /\ d.learners \subseteq c.learners \cup c.outgoing
     ELSE \/ d.outgoing = {} /\ Differences(c.voters, d.voters) <= 1
          \/ d.outgoing = c.voters

\* One change at a time, and only after an entry of the leader's term is committed (the 2015 bug fix).
ChangeConf(i, d) ==
  /\ role[i] = Leader
  /\ ConfIndex(log[i]) <= commit[i]
  /\ TermAt(log[i], commit[i]) = term[i]
  /\ Successor(Conf(i), d)
  /\ AppendTo(i, <<d>>)
  /\ match' = [match EXCEPT ![i] = [j \in Server |-> IF j \in Members(d) THEN @[j] ELSE 0]]
  /\ UNCHANGED <<initial, messages, pending, term, vote, role, commit, granted, diskVars, history>>

WasMember(i, j) == \E k \in 0..Len(log[i]) : j \in Members(ConfOf(Prefix(log[i], k)))

\* Sends any part of the log, after any entry. The follower checks whether it matches.
\* A removed server gets only committed entries, from which it learns of its removal.
SendAppend(i, j, prev, n) ==
  /\ role[i] = Leader
  /\ j # i
  /\ IF j \in Members(Conf(i)) THEN TRUE ELSE WasMember(i, j) /\ (n = 0 \/ prev + n <= commit[i])
  /\ prev + n <= Len(log[i])
  /\ Produce(i, {Plain([type |-> "MsgApp", from |-> i, to |-> j, term |-> term[i], index |-> prev,
                        logTerm |-> TermAt(log[i], prev), entries |-> SubSeq(log[i], prev + 1, prev + n),
                        commit |-> commit[i]])})
  /\ UNCHANGED <<initial, messages, serverVars, granted, match, diskVars, history>>

\* The commit index never exceeds j's match index, because a heartbeat does not check the log.
SendHeartbeat(i, j) ==
  /\ role[i] = Leader
  /\ j \in Members(Conf(i)) \ {i}
  /\ Produce(i, {Plain([type |-> "MsgHeartbeat", from |-> i, to |-> j, term |-> term[i],
                        commit |-> Min(commit[i], match[i][j])])})
  /\ UNCHANGED <<initial, messages, serverVars, granted, match, diskVars, history>>

\* Sends the whole committed prefix instead of an append.
SendSnapshot(i, j, n) ==
  /\ role[i] = Leader
  /\ j \in Members(Conf(i)) \ {i}
  /\ n \in 1..commit[i]
  /\ Produce(i, {Plain([type |-> "MsgSnap", from |-> i, to |-> j, term |-> term[i], prefix |-> Prefix(log[i], n)])})
  /\ UNCHANGED <<initial, messages, serverVars, granted, match, diskVars, history>>

\* Commits what is durable on a quorum, counting only entries of the leader's own term (3.6.2).
HeldBy(i, n) == {j \in Server : IF j = i THEN Safe(i, n, log[i][n].term) ELSE match[i][j] >= n}
AdvanceCommit(i, n) ==
  /\ role[i] = Leader
  /\ n \in commit[i] + 1..Len(log[i])
  /\ log[i][n].term = term[i]
  /\ Quorum(HeldBy(i, n), Conf(i))
  /\ commit' = [commit EXCEPT ![i] = n]
  /\ Learned(log[i], n)
  /\ UNCHANGED <<initial, messages, pending, term, vote, role, log, granted, match, diskVars, leaders>>

-----------------------------------------------------------------------------
(* Messages. Handle(m) is what m.to does once its term is m's or a later one. *)

Quiet == UNCHANGED <<serverVars, granted, match, history>>

HandleVoteRequest(m) ==
  LET i == m.to
      upToDate == \/ m.logTerm > LastTerm(log[i])
                  \/ m.logTerm = LastTerm(log[i]) /\ m.index >= Len(log[i])
      grantable == m.term = term[i] /\ upToDate /\ vote[i] \in {NoServer, m.from}
      \* A server that knows the leader of the term votes for no other candidate in it.
      refusable == ~grantable \/ (vote[i] = NoServer /\ \E e \in leaders : e.term = term[i])
  IN \E grant \in {b \in BOOLEAN : IF b THEN grantable ELSE refusable} :
       /\ vote' = IF grant THEN [vote EXCEPT ![i] = m.from] ELSE vote
       /\ Produce(i, {Plain([type |-> "MsgVoteResp", from |-> i, to |-> m.from, term |-> term[i],
                          reject |-> ~grant])})
       /\ UNCHANGED <<term, role, log, commit, granted, match, history>>

HandleVoteResponse(m) ==
  LET i == m.to
      counts == m.term = term[i] /\ role[i] = Candidate /\ ~m.reject /\ m.from \in Voters(Conf(i))
  IN /\ granted' = IF counts THEN [granted EXCEPT ![i] = @ \cup {m.from}] ELSE granted
     /\ UNCHANGED <<pending, serverVars, match, history>>

AppendResponse(m, reject, k, hint, hintTerm) ==
  [type |-> "MsgAppResp", from |-> m.to, to |-> m.from, term |-> term[m.to],
   reject |-> reject, index |-> k, hint |-> hint, logTerm |-> hintTerm]
Accept(m, l, k) == Produce(m.to, {Promise(AppendResponse(m, FALSE, k, 0, 0), k, TermAt(l, k))})

\* The last index up to `from` at which a log with that term may still match (3.3, fast backtracking).
Hint(l, from, t) == MaxOf({0} \cup {k \in 1..from : l[k].term <= t})

HandleAppend(m) ==
  LET i == m.to
      l == log[i]
      last == m.index + Len(m.entries)
      differs == {k \in DOMAIN m.entries : ~Holds(l, m.index + k, m.entries[k].term)}
      hint == Hint(l, Min(m.index, Len(l)), m.logTerm)
  IN IF m.term < term[i] THEN
       Produce(i, {Plain(AppendResponse(m, TRUE, m.index, 0, 0))}) /\ Quiet
     ELSE IF m.index < commit[i] THEN
       Accept(m, l, commit[i]) /\ Quiet
     ELSE IF ~Holds(l, m.index, m.logTerm) THEN
       Produce(i, {Plain(AppendResponse(m, TRUE, m.index, hint, TermAt(l, hint)))}) /\ Quiet
     ELSE
       \* An append without new entries truncates nothing.
       LET merged == IF differs = {} THEN l ELSE Prefix(l, m.index) \o m.entries
           known == Min(m.commit, last)
       IN /\ log' = [log EXCEPT ![i] = merged]
          /\ commit' = [commit EXCEPT ![i] = IF known > @ THEN known ELSE @]
          /\ Learned(merged, commit'[i])
          /\ Accept(m, merged, last)
          /\ UNCHANGED <<term, vote, role, granted, match, leaders>>

HandleHeartbeat(m) ==
  LET i == m.to IN
  /\ Produce(i, {Plain([type |-> "MsgHeartbeatResp", from |-> i, to |-> m.from, term |-> term[i]])})
  /\ IF m.term < term[i] THEN Quiet
     ELSE /\ m.commit <= Len(log[i])
          /\ commit' = [commit EXCEPT ![i] = IF m.commit > @ THEN m.commit ELSE @]
          /\ Learned(log[i], commit'[i])
          /\ UNCHANGED <<term, vote, role, log, granted, match, leaders>>

HandleSnapshot(m) ==
  LET i == m.to
      n == Len(m.prefix)
      agrees == Holds(log[i], n, TermAt(m.prefix, n))
  IN IF m.term < term[i] THEN
       Produce(i, {Plain(AppendResponse(m, TRUE, n, 0, 0))}) /\ Quiet
     ELSE IF n <= commit[i] THEN
       Accept(m, log[i], commit[i]) /\ Quiet
     ELSE
       /\ log' = IF agrees THEN log ELSE [log EXCEPT ![i] = m.prefix]
       /\ commit' = [commit EXCEPT ![i] = n]
       /\ Learned(m.prefix, n)
       /\ Accept(m, m.prefix, n)
       /\ UNCHANGED <<term, vote, role, granted, match, leaders>>

HandleAppendResponse(m) ==
  LET i == m.to
      j == m.from
      counts == m.term = term[i] /\ role[i] = Leader /\ j \in Members(Conf(i))
  IN /\ UNCHANGED <<pending, serverVars, granted, history>>
     /\ IF ~counts THEN UNCHANGED match
        ELSE IF ~m.reject THEN
          /\ m.index <= Len(log[i])
          /\ match' = [match EXCEPT ![i][j] = IF m.index > @ THEN m.index ELSE @]
        ELSE
          \* A rejection at or below match is stale, or the follower lost its disk. The leader may start over.
          \/ UNCHANGED match
          \/ match[i][j] > 0 /\ m.index <= match[i][j] /\ match' = [match EXCEPT ![i][j] = 0]

Handle(m) ==
  /\ m.term <= term[m.to]
  /\ FromLeader(m) /\ m.term = term[m.to] => role[m.to] = Follower
  /\ CASE m.type = "MsgVote"          -> HandleVoteRequest(m)
       [] m.type = "MsgVoteResp"      -> HandleVoteResponse(m)
       [] m.type = "MsgApp"           -> HandleAppend(m)
       [] m.type = "MsgAppResp"       -> HandleAppendResponse(m)
       [] m.type = "MsgHeartbeat"     -> HandleHeartbeat(m)
       [] m.type = "MsgHeartbeatResp" -> pending' = pending /\ Quiet
       [] m.type = "MsgSnap"          -> HandleSnapshot(m)
  /\ UNCHANGED <<initial, messages, diskVars>>

Receive(m) ==
  \/ UpdateTerm(m.to, m)
  \/ ReturnToFollower(m.to, m)
  \/ Handle(m)

-----------------------------------------------------------------------------
Confs == {c \in [voters : SUBSET Server, outgoing : SUBSET Server, learners : SUBSET Server] :
            c.voters # {} /\ c.learners \cap Voters(c) = {}}

Next ==
  \/ \E i \in Server :
       \/ \E S \in SUBSET pending[i], w \in BOOLEAN : Ready(i, S, w)
       \/ \E n \in 1..Len(writes[i]) : Persisted(i, n)
       \/ \E n \in 0..Len(writes[i]) : Restart(i, n)
       \/ BecomeCandidate(i)
       \/ BecomeLeader(i)
       \/ StepDown(i)
       \/ \E j \in Server : LearnTerm(i, durable[j].term)
       \/ Replicate(i)
       \/ \E d \in Confs : ChangeConf(i, d)
       \/ \E n \in 1..Len(log[i]) : AdvanceCommit(i, n)
       \/ \E j \in Server :
            \/ \E prev \in 0..Len(log[i]) : \E n \in 0..Len(log[i]) - prev : SendAppend(i, j, prev, n)
            \/ SendHeartbeat(i, j)
            \/ \E n \in 1..commit[i] : SendSnapshot(i, j, n)
  \/ \E m \in messages : Receive(m)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Safety properties (figure 3.2). *)

ElectionSafety == \A a, b \in leaders : a.term = b.term => a.id = b.id

\* If two logs share an entry, they are identical up to it.
LogMatching ==
  \A i, j \in Server : i # j =>
    LET shared == {k \in 1..Min(Len(log[i]), Len(log[j])) : log[i][k].term = log[j][k].term}
    IN shared = {} \/ Prefix(log[i], MaxOf(shared)) = Prefix(log[j], MaxOf(shared))

IsLatest(i) == \A j \in Server : term[j] <= term[i]

\* A leader that has not been superseded has every committed entry.
LeaderCompleteness == \A i \in Server : role[i] = Leader /\ IsLatest(i) => IsPrefix(settled, log[i])

StateMachineSafety == \A i \in Server : IsPrefix(Prefix(log[i], commit[i]), settled)

CommitInLog == \A i \in Server : commit[i] <= Len(log[i])

\* An acknowledged entry survives any crash of the server that acknowledged it.
AcknowledgedIsDurable ==
  \A i \in Server : role[i] = Leader /\ IsLatest(i) =>
    \A j \in Server : match[i][j] > 0 => Safe(j, match[i][j], log[i][match[i][j]].term)

\* No state that a server can restart with contradicts a message that it sent.
SentTermsAreDurable == \A m \in messages : TermSafe(m.from, m.term)

Safety ==
  /\ ElectionSafety
  /\ LogMatching
  /\ LeaderCompleteness
  /\ StateMachineSafety
  /\ CommitInLog
  /\ AcknowledgedIsDurable
  /\ SentTermsAreDurable

\* Action properties: commits are permanent; on disk, terms never decrease and votes never change in a term.
Monotonic ==
  /\ IsPrefix(settled, settled')
  /\ \A i \in Server :
       \/ durable'[i].term > durable[i].term
       \/ durable'[i].term = durable[i].term /\ durable[i].vote \in {NoServer, durable'[i].vote}
AlwaysMonotonic == [][Monotonic]_vars
=============================================================================
