import { mayElect } from "./cautious-election.ts";
import { isVoter, membersOf, NO_MEMBERS } from "./configuration.ts";
import type { RaftCore } from "./core.ts";
import { NO_NODE, type NodeId } from "./entry.ts";
import type { PreVoteRequest, PreVoteResponse, VoteRequest, VoteResponse } from "./message.ts";
import { quorumVotes } from "./quorum.ts";

/*
 * Leader election (section 5.2, with the restriction of 5.4.1). With pre-vote (thesis, section 9.6), a node increments
 * its term only after a quorum has agreed to vote for it. A node that has recently heard from a leader ignores
 * candidates, except during a leadership transfer (thesis, section 4.2.3). Votes and vote requests are sent only after
 * term and vote are on stable storage.
 */

/** Advances the election timer of a server that is not the leader. */
export function tickElection(core: RaftCore): void {
  core.electionElapsedTicks++;
  if (core.promisedTicks > 0) core.promisedTicks--;
  if (core.electionElapsedTicks < core.electionTimeoutTicks) return;
  if (core.promotable && mayElect(core, core.log)) preCampaign(core);
  // Without a campaign, nothing else forgets a silent leader. A learner is not even notified if the entry that added it
  // is lost.
  else core.leader = NO_NODE;
}

/** Starts a pre-vote to find out whether an election could be won. */
export function preCampaign(core: RaftCore): void {
  if (core.role === "leader" || !core.promotable || !mayElect(core, core.log)) return;
  core.becomePreCandidate();
  for (const to of otherVoters(core)) {
    core.send({
      kind: "preVoteRequest",
      from: core.id,
      to,
      term: core.term + 1,
      lastLogIndex: core.log.lastIndex,
      lastLogTerm: core.log.lastTerm,
    });
  }
  recordVote(core, core.id, true);
}

/** Starts an election in a new term. `transfer` is true if the leader requested it. */
export function campaign(core: RaftCore, transfer: boolean): void {
  if (core.role === "leader" || !core.promotable) return;
  core.becomeCandidate(transfer);
  for (const to of otherVoters(core)) {
    core.send({
      kind: "voteRequest",
      from: core.id,
      to,
      term: core.term,
      lastLogIndex: core.log.lastIndex,
      lastLogTerm: core.log.lastTerm,
      transfer,
    });
  }
}

/** Counts a candidate's own vote once it is on stable storage, like any other vote. */
export function countOwnVote(core: RaftCore): void {
  const { pipeline } = core.log;
  if (core.role !== "candidate" || core.votes.has(core.id)) return;
  if (pipeline.durableSeq >= pipeline.hardStateSeq) recordVote(core, core.id, true);
}

/** Returns whether a leader was heard recently, in which case candidates are ignored (thesis, section 4.2.3). */
export function hasRecentLeaderContact(core: RaftCore): boolean {
  if (core.promisedTicks > 0) return true;
  return core.leader !== NO_NODE && core.electionElapsedTicks < core.options.electionTimeoutTicks;
}

export function handlePreVoteRequest(core: RaftCore, message: PreVoteRequest): void {
  const granted = message.term > core.term && isUpToDate(core, message);
  core.send({
    kind: "preVoteResponse",
    from: core.id,
    to: message.from,
    // A rejection carries the term that the candidate must catch up with.
    term: granted ? message.term : core.term,
    granted,
  });
}

/**
 * Requires `message.term` to be the current term. Learners vote too, because they may have been promoted without
 * knowing it (etcd #10998).
 */
export function handleVoteRequest(core: RaftCore, message: VoteRequest): void {
  const free = core.vote === message.from || (core.vote === NO_NODE && core.leader === NO_NODE);
  const granted = free && isUpToDate(core, message);
  if (granted) {
    core.setVote(message.from);
    core.resetElectionElapsed();
  }
  core.send({ kind: "voteResponse", from: core.id, to: message.from, term: core.term, granted });
}

export function handlePreVoteResponse(core: RaftCore, message: PreVoteResponse): void {
  if (core.role !== "preCandidate") return;
  // A grant is valid only for the requested term. Ignore one from an earlier attempt.
  if (message.granted && message.term !== core.term + 1) return;
  recordVote(core, message.from, message.granted);
}

export function handleVoteResponse(core: RaftCore, message: VoteResponse): void {
  if (core.role === "candidate") recordVote(core, message.from, message.granted);
}

/** Only the first response of each voter counts. */
function recordVote(core: RaftCore, from: NodeId, granted: boolean): void {
  if (core.votes.has(from) || !isVoter(core.configuration, from)) return;
  core.votes.set(from, granted);
  const result = quorumVotes(core.configuration, core.votes);
  if (result === "lost") core.becomeFollower(core.term, NO_NODE);
  else if (result === "won" && core.role === "preCandidate") campaign(core, false);
  else if (result === "won") core.becomeLeader();
}

/**
 * Section 5.4.1: the later last term wins, then the longer log. A node without a configuration is joining an existing
 * group and takes no part in bootstrapping one.
 */
function isUpToDate(core: RaftCore, candidate: { lastLogIndex: number; lastLogTerm: number }): boolean {
  const { lastTerm, lastIndex } = core.log;
  if (candidate.lastLogIndex === 0 && core.configuration === NO_MEMBERS) return false;
  if (!mayElect(core, { lastTerm: candidate.lastLogTerm, lastIndex: candidate.lastLogIndex })) return false;
  if (candidate.lastLogTerm !== lastTerm) return candidate.lastLogTerm > lastTerm;
  return candidate.lastLogIndex >= lastIndex;
}

function otherVoters(core: RaftCore): NodeId[] {
  return membersOf(core.configuration).filter((id) => id !== core.id && isVoter(core.configuration, id));
}
