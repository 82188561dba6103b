import type { RaftCore } from "./core.ts";
import { notifyFormerMember } from "./departure.ts";
import {
  handlePreVoteRequest,
  handlePreVoteResponse,
  handleVoteRequest,
  handleVoteResponse,
  hasRecentLeaderContact,
} from "./election.ts";
import { NO_NODE } from "./entry.ts";
import { handleAppendRequest, handleHeartbeatRequest } from "./following.ts";
import { advanceTransfer, handleTimeoutNowRequest } from "./leadership-transfer.ts";
import type { Leading } from "./leading.ts";
import type { AppendRequest, HeartbeatRequest, InstallSnapshotRequest, Message } from "./message.ts";
import { isAddressedTo, isWellFormed } from "./message-check.ts";
import { handleProposeRequest } from "./propose.ts";
import { handleReadIndexRequest, handleReadIndexResponse } from "./read-index.ts";
import { handleAppendResponse, handleHeartbeatResponse } from "./replication.ts";
import { handleInstallSnapshotRequest, handleInstallSnapshotResponse } from "./snapshot-transfer.ts";
import { traceMessage } from "./tracer.ts";

/*
 * Dispatches incoming messages: first the term rules common to all of them (section 5.1), then one handler per kind.
 */

type FromLeader = AppendRequest | HeartbeatRequest | InstallSnapshotRequest;

export function stepMessage(core: RaftCore, message: Message): void {
  if (typeof message !== "object" || message === null) {
    core.refused.malformed++;
    return;
  }
  if (!isAddressedTo(message, core.id)) {
    core.refused.misrouted++;
    return;
  }
  if (!isWellFormed(message)) {
    core.refused.malformed++;
    return;
  }
  if (message.kind === "preVoteRequest") notifyFormerMember(core, message);
  if (message.term <= core.term) traceMessage(core, "Receive", message);
  else if (!admitLaterTerm(core, message)) return;
  if (message.term < core.term) {
    respondToEarlierTerm(core, message);
    return;
  }
  // The message is now either of the current term or a pre-vote for a later one.
  if (isFromLeader(message)) stepFromLeader(core, message);
  else if (core.leading !== undefined) stepLeader(core, core.leading, message);
  else stepOther(core, message);
}

/** A later term makes this server a follower, except in a pre-vote. Returns false if the message is ignored. */
function admitLaterTerm(core: RaftCore, message: Message): boolean {
  const asksForVote = message.kind === "preVoteRequest" || (message.kind === "voteRequest" && !message.transfer);
  if (asksForVote && hasRecentLeaderContact(core)) return false;
  if (message.kind === "preVoteRequest") return true;
  if (message.kind === "preVoteResponse" && message.granted) return true;
  traceMessage(core, "Receive", message);
  core.becomeFollower(message.term, isFromLeader(message) ? message.from : NO_NODE);
  return true;
}

/**
 * Sends the current term to a stale sender. A stale leader must learn it, or a server that is ahead could never rejoin,
 * because the others ignore its campaigns (etcd #9586). So must a stale candidate (etcd #8501).
 */
function respondToEarlierTerm(core: RaftCore, message: Message): void {
  const envelope = { from: core.id, to: message.from, term: core.term };
  switch (message.kind) {
    case "heartbeatRequest":
      core.send({ ...envelope, kind: "heartbeatResponse", round: 0 });
      return;
    case "appendRequest":
    case "installSnapshotRequest": {
      const matchIndex = message.kind === "appendRequest" ? message.prevLogIndex : message.snapshotIndex;
      const rejection = { accepted: false, matchIndex, hintIndex: 0, hintTerm: 0 };
      core.send({ ...envelope, ...rejection, kind: "appendResponse" });
      return;
    }
    case "preVoteRequest":
      core.send({ ...envelope, kind: "preVoteResponse", granted: false });
      return;
    case "voteRequest":
      core.send({ ...envelope, kind: "voteResponse", granted: false });
      return;
    default:
      return;
  }
}

function stepFromLeader(core: RaftCore, message: FromLeader): void {
  if (core.role === "leader" || (core.leader !== NO_NODE && core.leader !== message.from)) {
    // Two leaders in one term violate election safety. Ignore the message.
    core.refused.conflicting++;
    return;
  }
  if (core.role !== "follower") core.becomeFollower(core.term, message.from);
  core.leader = message.from;
  core.resetElectionElapsed();
  if (message.kind === "appendRequest") handleAppendRequest(core, message);
  else if (message.kind === "heartbeatRequest") handleHeartbeatRequest(core, message);
  else handleInstallSnapshotRequest(core, message);
}

function stepLeader(core: RaftCore, leading: Leading, message: Exclude<Message, FromLeader>): void {
  switch (message.kind) {
    case "appendResponse":
      handleAppendResponse(core, leading, message);
      advanceTransfer(core, leading, message.from);
      return;
    case "heartbeatResponse":
      handleHeartbeatResponse(core, leading, message);
      return;
    case "installSnapshotResponse":
      handleInstallSnapshotResponse(core, leading, message);
      return;
    case "proposeRequest":
      handleProposeRequest(core, message);
      return;
    case "readIndexRequest":
      handleReadIndexRequest(core, leading, message);
      return;
    default:
      stepOther(core, message);
      return;
  }
}

function stepOther(core: RaftCore, message: Exclude<Message, FromLeader>): void {
  switch (message.kind) {
    case "preVoteRequest":
      handlePreVoteRequest(core, message);
      return;
    case "voteRequest":
      handleVoteRequest(core, message);
      return;
    case "preVoteResponse":
      handlePreVoteResponse(core, message);
      return;
    case "voteResponse":
      handleVoteResponse(core, message);
      return;
    case "timeoutNowRequest":
      handleTimeoutNowRequest(core, message);
      return;
    case "readIndexResponse":
      handleReadIndexResponse(core, message);
      return;
    default:
      // A response meant for a leader, which this server no longer is.
      return;
  }
}

function isFromLeader(message: Message): message is FromLeader {
  return (
    message.kind === "appendRequest" || message.kind === "heartbeatRequest" || message.kind === "installSnapshotRequest"
  );
}
