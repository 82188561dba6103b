--------------------------- MODULE RaftCoreTrace ---------------------------
(***************************************************************************)
(* Checks whether recorded runs of the code are behaviors of RaftCore.     *)
(*                                                                         *)
(* Each line of a trace allows only the actions of RaftCore that lead to   *)
(* the state in that line; TLC explores whatever the line leaves open.     *)
(* Safety is checked after every step. A trace is accepted if some         *)
(* behavior consumes all of its lines. PrintT reports the progress, so     *)
(* that one run of TLC can check many traces. A trace that shares a prefix *)
(* with another is given as a line number and its own suffix.              *)
(***************************************************************************)
EXTENDS RaftCore, TLC, TraceData

VARIABLES
  trace,    \* the trace that this behavior follows
  line,     \* the line that comes next
  arriving, \* << m >> while a server is processing message m
  told      \* messages that a Send line announced and that have not been sent

traceVars == <<trace, line, arriving, told>>
\* A trace or a suffix: `lines` start at line `start`, and trace `base` supplies the earlier ones.
Lines(t) == Traces[t].start - 1 + Len(Traces[t].lines)
Line == Traces[trace].lines[line - Traces[trace].start + 1]
Whole == {t \in DOMAIN Traces : Traces[t].base = 0}

\* One register per trace: the lines that some behavior consumed.
ASSUME \A t \in DOMAIN Traces : TLCSet(t, 0)
ASSUME PrintT(<<"traces", Len(Traces)>>)

-----------------------------------------------------------------------------
(* The contents of a line. *)

LineConf(e) == [voters |-> e.voters, outgoing |-> e.outgoing, learners |-> e.learners]
ConfMatches(c, e) == c.voters = e.voters /\ c.outgoing = e.outgoing

Before(e) ==
  LET i == e.nid IN
  /\ term[i] = e.term /\ vote[i] = e.vote /\ commit[i] = e.commit
  /\ role[i] = e.role /\ Len(log[i]) = e.log /\ ConfMatches(Conf(i), e)

After(e) ==
  LET i == e.nid IN
  /\ term'[i] = e.term /\ vote'[i] = e.vote /\ commit'[i] = e.commit
  /\ role'[i] = e.role /\ Len(log'[i]) = e.log /\ ConfMatches(ConfOf(log'[i]), e)

Says(m, s) ==
  /\ m.type = s.type /\ m.from = s.from /\ m.to = s.to /\ m.term = s.term
  /\ CASE m.type = "MsgVote"          -> m.index = s.index /\ m.logTerm = s.logTerm
       [] m.type = "MsgVoteResp"      -> m.reject = s.reject
       [] m.type = "MsgApp"           -> /\ m.index = s.index /\ m.logTerm = s.logTerm
                                         /\ Len(m.entries) = s.entries /\ m.commit = s.commit
       [] m.type = "MsgAppResp"       -> /\ m.reject = s.reject /\ m.index = s.index
                                         /\ m.hint = s.rejectHint /\ m.logTerm = s.logTerm
       [] m.type = "MsgHeartbeat"     -> m.commit = s.commit
       [] m.type = "MsgHeartbeatResp" -> TRUE
       [] m.type = "MsgSnap"          -> Len(m.prefix) = s.entries

\* Which kind of message goes with which event.
Kind(s) ==
  CASE s.type = "MsgVote" -> "RequestVoteRequest"
    [] s.type = "MsgVoteResp" -> "RequestVoteResponse"
    [] s.type \in {"MsgApp", "MsgHeartbeat"} -> "AppendEntriesRequest"
    [] s.type \in {"MsgAppResp", "MsgHeartbeatResp"} -> "AppendEntriesResponse"
    [] s.type = "MsgSnap" -> "Snapshot"
    [] OTHER -> "none"

-----------------------------------------------------------------------------
(* From lines to actions. *)

Is(name) == Line.name = name
Stutter == UNCHANGED vars
Keep == UNCHANGED <<arriving, told>>

InitStateLine ==
  LET i == Line.nid IN
  /\ Is("InitState")
  /\ \E n \in 0..Len(writes[i]) : Restart(i, n)
  /\ told' = {m \in told : m.from # i}
  /\ UNCHANGED arriving

BecomeCandidateLine == Is("BecomeCandidate") /\ BecomeCandidate(Line.nid) /\ Keep
BecomeLeaderLine == Is("BecomeLeader") /\ BecomeLeader(Line.nid) /\ Keep
ReplicateLine == Is("Replicate") /\ Replicate(Line.nid) /\ Keep
CommitLine == Is("Commit") /\ AdvanceCommit(Line.nid, Line.commit) /\ Keep

BecomeFollowerLine ==
  LET i == Line.nid IN
  /\ Is("BecomeFollower")
  /\ \/ arriving = <<>> /\ (StepDown(i) \/ LearnTerm(i, Line.term))
     \/ arriving # <<>> /\ (UpdateTerm(i, arriving[1]) \/ ReturnToFollower(i, arriving[1]))
     \* A pre-candidate, or a server that was already a follower in this term.
     \/ role[i] = Follower /\ Stutter
  /\ Keep

Asked(change, d) ==
  CASE change.action = "AddNewServer" -> change.nid \in d.voters
    [] change.action = "AddLearner"   -> change.nid \in d.learners \cup d.outgoing /\ change.nid \notin d.voters
    [] change.action = "RemoveServer" -> change.nid \notin d.voters \cup d.learners

ChangeConfLine ==
  /\ Is("ChangeConf")
  /\ ChangeConf(Line.nid, LineConf(Line))
  /\ Line.newconf = Line.voters
  /\ \A k \in DOMAIN Line.changes : Asked(Line.changes[k], LineConf(Line))
  /\ Keep

ApplyConfChangeLine ==
  /\ Is("ApplyConfChange")
  /\ Conf(Line.nid) = LineConf(Line)
  /\ Line.newconf = Line.voters
  /\ Stutter /\ Keep

\* A response or vote request, which the preceding action has produced.
AnnounceLine ==
  /\ Line.msg.type \in {"MsgVote", "MsgVoteResp", "MsgAppResp", "MsgHeartbeatResp"}
  /\ \E p \in pending[Line.nid] : Says(p.msg, Line.msg) /\ told' = told \cup {p.msg}
  /\ Stutter /\ UNCHANGED arriving

ProduceLine ==
  LET s == Line.msg IN
  /\ \/ s.type = "MsgApp" /\ SendAppend(Line.nid, s.to, s.index, s.entries)
     \/ s.type = "MsgHeartbeat" /\ SendHeartbeat(Line.nid, s.to)
     \/ s.type = "MsgSnap" /\ SendSnapshot(Line.nid, s.to, s.entries)
  /\ \E p \in pending'[Line.nid] : Says(p.msg, s) /\ told' = told \cup {p.msg}
  /\ UNCHANGED arriving

SendLine ==
  /\ Line.name \in {"SendAppendEntriesRequest", "SendAppendEntriesResponse", "SendRequestVoteRequest",
                    "SendRequestVoteResponse", "SendSnapshot"}
  /\ Line.name = "Send" \o Kind(Line.msg)
  /\ Line.msg.from = Line.nid
  /\ AnnounceLine \/ ProduceLine

\* Send every message that may be sent. If the code withheld one longer, that is equivalent to network delay.
\* If the code sent one too early, no action can explain its arrival.
ReadyLine ==
  LET i == Line.nid
      S == {p \in pending[i] : MayLeave(i, p) /\ p.msg \in told}
  IN /\ Is("Ready")
     /\ Ready(i, S, Line.writes = 1)
     /\ told' = told \ {p.msg : p \in S}
     /\ UNCHANGED arriving

PersistedLine == Is("Persisted") /\ Persisted(Line.nid, Line.writes) /\ Keep

ReceiveLine ==
  /\ Line.name \in {"ReceiveAppendEntriesRequest", "ReceiveAppendEntriesResponse", "ReceiveRequestVoteRequest",
                    "ReceiveRequestVoteResponse", "ReceiveSnapshot"}
  /\ Line.name = "Receive" \o Kind(Line.msg)
  /\ Line.msg.to = Line.nid
  /\ Before(Line)
  /\ \E m \in messages : Says(m, Line.msg) /\ arriving' = <<m>>
  /\ Stutter /\ UNCHANGED told

ConsumeLine ==
  /\ line <= Lines(trace)
  /\ \/ /\ \/ BecomeFollowerLine
           \/ arriving = <<>> /\ \/ InitStateLine \/ BecomeCandidateLine \/ BecomeLeaderLine \/ ReplicateLine
                                 \/ CommitLine \/ ChangeConfLine \/ ApplyConfChangeLine \/ SendLine \/ ReadyLine
                                 \/ PersistedLine
        /\ After(Line)
     \/ arriving = <<>> /\ ReceiveLine
  /\ Safety' /\ Monotonic
  /\ line' = line + 1
  /\ IF TLCGet(trace) < line THEN TLCSet(trace, line) /\ PrintT(<<"consumed", trace, line>>) ELSE TRUE

\* All effects of m, except changes of term or role, which have their own lines.
DealWithIt ==
  /\ arriving # <<>>
  /\ Handle(arriving[1])
  /\ arriving' = <<>>
  /\ Safety' /\ Monotonic
  /\ UNCHANGED <<line, told>>

TraceInit ==
  /\ Init
  /\ trace \in Whole
  /\ line = 1
  /\ arriving = <<>>
  /\ told = {}
  /\ initial = LineConf(Traces[trace].lines[1])

Branch ==
  /\ \E t \in DOMAIN Traces \ Whole :
       /\ Traces[t].base = trace /\ Traces[t].start = line
       /\ trace' = t
  /\ Stutter /\ Keep /\ UNCHANGED line

TraceNext ==
  \/ (ConsumeLine \/ DealWithIt) /\ UNCHANGED trace
  \/ Branch

TraceSpec == TraceInit /\ [][TraceNext]_<<vars, traceVars>>
=============================================================================
