import type { FaultKind, FaultPlan } from "./fault-plan.ts";
import { suitsLostTail } from "./lost-tail-plan.ts";
import { mayLoseRecords, movesPartitions, type Plan } from "./plan.ts";

/** The cluster's state when a fault is about to start. */
export interface Situation {
  /** Whether all nodes see every partition with a leader and a full ISR, and no ISR change is pending. */
  readonly isrComplete: boolean;
  /** Whether any fault is active. A node that it isolated may be about to leave an ISR. */
  readonly faultsInProgress: boolean;
  /** Whether a node has lost its disk or a log and has not been fully re-replicated yet. */
  readonly diskBeingReplaced: boolean;
}

/**
 * A limit of the system's guarantees, which runs must not exceed. When a limit is lifted, remove its entry and runs
 * will cover that case.
 */
export interface GuaranteeLimit {
  readonly limit: string;
  readonly reason: string;
  /** Returns whether a plan may contain the fault. */
  readonly keeps?: (fault: FaultPlan, plan: Plan) => boolean;
  /** Returns whether the fault may start now. Otherwise it is skipped. */
  readonly allows?: (fault: FaultPlan, situation: Situation) => boolean;
  /** Returns whether the cluster may stay unavailable, even after all faults end, until an operator intervenes. */
  readonly mayWait?: (disks: { readonly voters: number; readonly intact: number }) => boolean;
}

const DIRECTORY_FAULTS: ReadonlySet<FaultKind> = new Set(["loseDisks", "restoreFolder", "damageFolder"]);
const changesDirectory = ({ kind }: FaultPlan) => DIRECTORY_FAULTS.has(kind);

const DISK_LOSSES: ReadonlySet<FaultKind> = new Set(["wipe", "rot", "raftRot", "segmentRot"]);

/** Faults after which a node restarts with some or all of its data missing. */
const losesDisk = (fault: FaultPlan) => DISK_LOSSES.has(fault.kind) || changesDirectory(fault);

const CLOCK_FAULTS: ReadonlySet<FaultKind> = new Set(["clockSkew", "clockJump", "wrongClock"]);

/** Running nodes adopt a corrected time at different moments. */
const keepsClocksEqual = (fault: FaultPlan) =>
  fault.kind === "wrongClock" && fault.hitsAll === true && !fault.isPutRight;

/** Nothing prevents a node from leaving before any topic exists. */
const leavesEarly = ({ kind, atMs }: FaultPlan) => kind === "leave" && atMs < 0;

export const GUARANTEE_LIMITS: readonly GuaranteeLimit[] = [
  {
    limit: "before a topic exists, nodes leave only if enough remain for its replicas",
    reason: "a topic is not created with fewer replicas than requested",
    keeps: (fault, { knobs, faults }) =>
      !leavesEarly(fault) || faults.filter(leavesEarly).length <= knobs.nodeCount - knobs.replicationFactor,
  },
  {
    limit: "a disk or log is lost only if every partition has another replica",
    reason: "data that existed only on that disk is lost",
    keeps: (fault, { knobs }) => !losesDisk(fault) || (knobs.nodeCount >= 3 && knobs.replicationFactor >= 2),
  },
  {
    limit: "a disk or log is lost only while all replicas are stably in sync",
    reason: "the last in-sync replica is the only one that may lead",
    allows: (fault, { isrComplete, faultsInProgress }) => !losesDisk(fault) || (isrComplete && !faultsInProgress),
  },
  {
    limit: "a directory is modified only if every acknowledged record is on the disks of all in-sync replicas",
    reason: "after a crash or an unclean election, a record may exist only in that directory",
    keeps: (fault, { knobs }) => !changesDirectory(fault) || !mayLoseRecords(knobs),
  },
  {
    limit: "the metadata quorum detects a restored live snapshot only while a more up-to-date node is up",
    reason: "it looks like a crash, and after a crash a majority waits only 3 s for the other nodes",
    keeps: (fault) =>
      fault.kind !== "restoreFolder" || fault.copied === "stopped" || fault.away === null || fault.aheadMs < 3000,
  },
  {
    limit: "a partition survives a full disk on its leader only with enough other replicas and no reassignment",
    reason: "the full node cannot acknowledge anything, and new replicas must catch up first",
    keeps: (fault, { knobs, clients }) =>
      fault.kind !== "fullLeader" ||
      (knobs.replicationFactor > knobs.minInsyncReplicas && !movesPartitions({ knobs, clients })),
    allows: (fault, { isrComplete, faultsInProgress }) =>
      fault.kind !== "fullLeader" || (isrComplete && !faultsInProgress),
  },
  {
    limit: "a partition survives a stalled disk only with enough other replicas and no reassignment",
    reason: "the stalled node cannot acknowledge anything, and new replicas must catch up first",
    keeps: (fault, plan) =>
      fault.kind !== "stalledNode" ||
      fault.victim === "all" ||
      (plan.knobs.replicationFactor > plan.knobs.minInsyncReplicas && !movesPartitions(plan)),
    allows: (fault, { isrComplete, faultsInProgress }) =>
      fault.kind !== "stalledNode" || (isrComplete && !faultsInProgress),
  },
  {
    limit: "a corrupt batch is repaired only if another replica has it intact and is not reassigned away or lost",
    reason: "no node knows that it holds the last intact copy of a batch before the corruption is found",
    keeps: (fault, plan) => fault.kind !== "batchRot" || !(movesPartitions(plan) || mayLoseRecords(plan.knobs)),
    allows: (fault, { isrComplete, faultsInProgress }) =>
      fault.kind !== "batchRot" || (isrComplete && !faultsInProgress),
  },
  {
    limit: "a compacted partition is repaired only if one replica is entirely intact",
    reason: "replicas compact independently, so another replica may not have the same batch",
    keeps: (fault, { knobs }) =>
      fault.kind !== "batchRot" || !knobs.compacted || fault.replicas === "leader" || fault.replicas === "follower",
  },
  {
    limit: "the only copy stays in service with a corrupt batch only while its node keeps running",
    reason: "a start quarantines a log that it cannot recover, and `chronik log repair` must then drop the batch",
    keeps: (fault, { knobs }) => fault.kind !== "batchRot" || fault.during !== "crash" || knobs.replicationFactor > 1,
  },
  {
    limit: "a topic loses its tail only without compaction, reassignments and wrong clocks",
    reason: "the check follows the records by offset on fixed nodes, and needs the committed offset to be retained",
    keeps: (fault, plan) => fault.kind !== "lostTail" || suitsLostTail(plan),
  },
  {
    limit: "the clients' topic has an unclean election only if its settings or an operator allow one",
    reason: "otherwise it waits for an in-sync replica, however long that takes",
    keeps: (fault, { knobs }) => fault.kind !== "uncleanElection" || knobs.uncleanTopic !== undefined,
  },
  {
    limit: "state lasts for an expiry period of seconds only if the clocks agree",
    reason:
      "one node stamps the state and another may expire it, and nodes tolerate differences that exceed the period",
    keeps: (fault, { knobs }) => knobs.expiry === undefined || !CLOCK_FAULTS.has(fault.kind) || keepsClocksEqual(fault),
  },
  {
    limit: "a cluster that has lost the disks of at least half of its voters may need an operator to recover",
    reason: "the remaining voters cannot know whether the others committed something without them",
    mayWait: ({ voters, intact }) => 2 * intact <= voters,
  },
  {
    limit: "no other fault starts until the lost data has been re-replicated",
    reason: "until then, the cluster is short of one replica and one voter",
    allows: (_, { diskBeingReplaced }) => !diskBeingReplaced,
  },
];

/** Removes the faults that exceed the guarantees. */
export function withinGuarantees(plan: Plan): Plan {
  const faults = plan.faults.filter((fault) =>
    GUARANTEE_LIMITS.every(({ keeps }) => keeps === undefined || keeps(fault, plan)),
  );
  return { ...plan, faults };
}

/** Returns whether the fault may start in this situation. */
export function mayBegin(fault: FaultPlan, situation: Situation): boolean {
  return GUARANTEE_LIMITS.every(({ allows }) => allows === undefined || allows(fault, situation));
}

/** Returns whether a cluster with this many voters and intact disks may wait for an operator. */
export function mayWaitForOperator(disks: { readonly voters: number; readonly intact: number }): boolean {
  return GUARANTEE_LIMITS.some(({ mayWait }) => mayWait?.(disks) === true);
}
