import { type Configuration, encodeConfiguration, isJoint, isVoter, isWitness } from "./configuration.ts";
import {
  areWellFormed,
  changeConfiguration,
  changesIdentity,
  changesWitnessRole,
  leaveJoint,
  type MemberChange,
  type Transition,
} from "./configuration-change.ts";
import type { RaftCore } from "./core.ts";
import { NO_NODE, type NodeId } from "./entry.ts";
import type { Leading } from "./leading.ts";
import { quorumActive } from "./quorum.ts";
import { replicate } from "./replication.ts";

/*
 * Membership changes (thesis, chapter 4). A configuration is a log entry and takes effect when it is appended. Changes
 * happen one at a time: the leader accepts none until the previous one is committed, or until it has committed an entry
 * of its own term (the flaw in the originally published algorithm, Ongaro 2015).
 */

/** The result of a membership change. The change is final once the entry at `index` is committed. */
export type MembershipResult =
  { readonly ok: true; readonly index: number } | { readonly ok: false; readonly reason: MembershipRefusal };

/** Why a membership change was rejected. A rejected change has no effect. */
export type MembershipRefusal =
  /** This node is not the leader; call the leader. */
  | "notLeader"
  /** Nothing of this term is committed yet; try again. */
  | "notReady"
  /** The last configuration is not committed yet; try again. */
  | "pending"
  /** The configuration is joint; call `leaveJoint` first. */
  | "joint"
  /** There is no joint configuration to leave. */
  | "notJoint"
  /** The change is empty or malformed, leaves no voter, or leaves more witnesses than full voters. */
  | "invalid"
  /** A member would switch between witness and full member. Its removal must be committed first. */
  | "witness"
  /** A member's identity would change. Its removal must be committed first. */
  | "identity"
  /**
   * The voters that have recently responded would not be a majority, so the group would stop committing. Add the node
   * as a learner first, or remove the failed voter.
   */
  | "noQuorum"
  /** A leadership transfer is in progress. */
  | "transferring"
  /** The message loop has stopped. */
  | "stopped";

/** Options of a membership change. */
export interface MembershipOptions {
  /** Accepts a change that would be rejected with `noQuorum`. The group stops until enough new voters respond. */
  readonly force?: boolean;
}

export function changeMembership(
  core: RaftCore,
  changes: readonly MemberChange[],
  transition: Transition,
  options: MembershipOptions | undefined,
): MembershipResult {
  if (!areWellFormed(changes, transition)) return { ok: false, reason: "invalid" };
  const reason = rejectionReason(core);
  if (reason !== undefined) return { ok: false, reason };
  if (isJoint(core.configuration)) return { ok: false, reason: "joint" };
  if (changesWitnessRole(core.configuration, changes)) return { ok: false, reason: "witness" };
  if (changesIdentity(core.configuration, changes)) return { ok: false, reason: "identity" };
  const next = changeConfiguration(core.configuration, changes, transition);
  if (next !== undefined && options?.force !== true && !hasReachableQuorum(core, next)) {
    return { ok: false, reason: "noQuorum" };
  }
  return append(core, next);
}

export function leaveJointMembership(core: RaftCore): MembershipResult {
  const reason = rejectionReason(core);
  if (reason !== undefined) return { ok: false, reason };
  if (!isJoint(core.configuration)) return { ok: false, reason: "notJoint" };
  return append(core, leaveJoint(core.configuration));
}

/**
 * Called when the commit index may have advanced. The leader leaves a committed joint configuration, and steps down if
 * it is no longer a voter.
 */
export function followCommittedConfiguration(core: RaftCore, leading: Leading): void {
  if (core.history.latestIndex > core.commit) return;
  const { configuration } = core;
  if (configuration.autoLeave && core.committedInTerm && leading.transferee === NO_NODE) {
    append(core, leaveJoint(configuration));
    return;
  }
  if (isVoter(configuration, core.id)) return;
  // Send the commit index first: in a group of two, the remaining node could not learn it alone (etcd #10563).
  replicate(core, leading);
  const successor = mostAdvanced(core, leading);
  if (successor !== NO_NODE) core.send({ kind: "timeoutNowRequest", from: core.id, to: successor, term: core.term });
  core.becomeFollower(core.term, NO_NODE);
}

function rejectionReason(core: RaftCore): MembershipRefusal | undefined {
  if (core.leading === undefined) return "notLeader";
  if (core.leading.transferee !== NO_NODE) return "transferring";
  if (!core.committedInTerm) return "notReady";
  return core.history.latestIndex > core.commit ? "pending" : undefined;
}

/**
 * A configuration takes effect before it is committed. Without a majority for it, the leader could commit nothing more,
 * not even a change that takes it back.
 */
function hasReachableQuorum(core: RaftCore, configuration: Configuration): boolean {
  return quorumActive(configuration, (id) => {
    if (id === core.id) return true;
    const progress = core.leading?.progress.get(id);
    if (progress === undefined || progress.departure !== undefined) return false;
    return progress.hasResponded && progress.ticksSinceContact < core.options.electionTimeoutTicks;
  });
}

function append(core: RaftCore, configuration: Configuration | undefined): MembershipResult {
  if (configuration === undefined) return { ok: false, reason: "invalid" };
  return { ok: true, index: core.appendNew("configuration", [encodeConfiguration(configuration)]) };
}

function mostAdvanced(core: RaftCore, leading: Leading): NodeId {
  let best: NodeId = NO_NODE;
  let bestMatch = core.history.latestIndex - 1;
  for (const [id, progress] of leading.progress) {
    if (!isVoter(core.configuration, id) || isWitness(core.configuration, id) || progress.match <= bestMatch) continue;
    best = id;
    bestMatch = progress.match;
  }
  return best;
}
