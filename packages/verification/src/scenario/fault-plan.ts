/** A fault in a plan. It starts `atMs` after the cluster is ready, or during startup if `atMs` is negative. */
export type FaultPlan = { readonly atMs: number } & Fault;

/**
 * The node that a fault hits. Roles are resolved when the fault starts, and the fault is skipped if no node matches.
 */
export type Target =
  | number
  /** The leader of the metadata log. */
  | "raftLeader"
  /** The leader of this partition of the clients' topic. */
  | `leaderOf${number}`
  /** A follower of this partition. */
  | `followerOf${number}`
  /** The coordinator of the first group. */
  | "coordinator"
  /** The last node that is running but not ready. */
  | "recovering"
  /** The node that most recently became a partition leader. */
  | "newLeader";

export type Fault = ProcessFault | NetworkFault | DiskFault | ClockFault | MemberFault | ClientFault | Accident;

export type FaultKind = Fault["kind"];

/** Faults that stop a process restart it after `durationMs`. */
export type ProcessFault =
  /** SIGKILL. Written data survives, whether synced or not. */
  | { readonly kind: "kill"; readonly target: Target; readonly durationMs: number }
  /** Some or all nodes lose power simultaneously. */
  | { readonly kind: "powerCut"; readonly targets: readonly Target[] | "all"; readonly durationMs: number }
  /** The process crashes at its n-th side effect (disk write, sync or network send) from now. */
  | {
      readonly kind: "crashAtEffect";
      readonly target: Target;
      readonly effects: number;
      readonly power: boolean;
      readonly durationMs: number;
    }
  /** The process is killed, and crashes again at the n-th side effect of its next start. */
  | {
      readonly kind: "crashInRecovery";
      readonly target: Target;
      readonly effects: number;
      readonly power: boolean;
      readonly durationMs: number;
    }
  /** SIGSTOP. */
  | { readonly kind: "pause"; readonly target: Target; readonly durationMs: number }
  /** The process is killed and restarted repeatedly. */
  | { readonly kind: "restartLoop"; readonly target: Target; readonly times: number; readonly durationMs: number }
  /** SIGTERM. */
  | { readonly kind: "terminate"; readonly target: Target; readonly durationMs: number };

export type NetworkFault =
  /** Blocks traffic in one direction only. */
  | { readonly kind: "oneWay"; readonly from: Target; readonly to: Target; readonly durationMs: number }
  /** Blocks all traffic to and from the node. */
  | { readonly kind: "isolate"; readonly target: Target; readonly clients: boolean; readonly durationMs: number }
  /** Blocks traffic between the two sides. */
  | { readonly kind: "split"; readonly side: readonly Target[]; readonly durationMs: number }
  /** Every node reaches only its two neighbors. */
  | { readonly kind: "ring"; readonly durationMs: number }
  /** Delays traffic to and from the node. */
  | {
      readonly kind: "slowLink";
      readonly target: Target;
      readonly latencyMs: number;
      /** 0 for no limit. */
      readonly bytesPerMs: number;
      readonly durationMs: number;
    }
  /** Resets all connections between the node and the others in mid-stream. */
  | { readonly kind: "reset"; readonly target: Target; readonly clients: boolean }
  /** Severs the node's connections without notifying either side. */
  | { readonly kind: "halfOpen"; readonly target: Target };

export type DiskFault =
  /** Disk operations fail. A failed journal write or sync stops the process, which restarts when the fault ends. */
  | {
      readonly kind: "diskError";
      readonly target: Target;
      readonly on: "read" | "write" | "datasync";
      readonly durationMs: number;
    }
  /** Only `freeBytes` more bytes can be written until the fault ends. */
  | ({
      readonly kind: "diskFull";
      readonly target: Target;
      readonly freeBytes: number;
      readonly durationMs: number;
    } & FullDisk)
  /** Syncs take `syncMs` longer. */
  | { readonly kind: "slowDisk"; readonly target: Target; readonly syncMs: number; readonly durationMs: number }
  /** Syncs block until the fault ends. */
  | { readonly kind: "stalledDisk"; readonly target: Target; readonly durationMs: number }
  /** The process is killed and restarts with an empty disk. */
  | { readonly kind: "wipe"; readonly target: Target; readonly durationMs: number }
  /**
   * The process is killed, bits flip in the middle of its journal, and it restarts. It must detect the corruption or
   * not need the data. The disk is then replaced.
   */
  | { readonly kind: "rot"; readonly target: Target; readonly durationMs: number }
  /**
   * The process is killed, a log segment is corrupted, and it restarts. It must not serve corrupt data, and the other
   * replicas repair the log once it detects the corruption. With `live`, the node keeps running and a bit flips in a
   * sealed segment, where only a read or the scrubber finds it.
   */
  | { readonly kind: "segmentRot"; readonly target: Target; readonly live?: boolean }
  /**
   * A bit flips in the metadata log of a running node, which is killed and restarted when the fault ends. It must keep
   * all durable entries, or detect the corruption and fetch the metadata again. It must keep its partition logs.
   */
  | {
      readonly kind: "raftRot";
      readonly target: Target;
      readonly part: "entries" | "snapshot";
      readonly durationMs: number;
    }
  /** Flips a bit in an index of a running node. Readers and the scrubber rebuild the index. */
  | { readonly kind: "indexRot"; readonly target: Target };

/** Membership changes. They are not faults, but a cluster is more vulnerable if its quorum changes during one. */
export type MemberFault =
  /** A new node starts and joins. */
  | { readonly kind: "join" }
  /**
   * An operator requests the node's permanent removal. This is rejected if the node has replicas or is still needed.
   */
  | { readonly kind: "leave"; readonly target: Target };

export type ClockFault =
  | { readonly kind: "clockSkew"; readonly target: Target; readonly ppm: number; readonly durationMs: number }
  /** The wall clock jumps; the monotonic one does not. */
  | { readonly kind: "clockJump"; readonly target: Target; readonly byMs: number }
  /** The process is killed and restarts with a wrong wall clock, either until the fault ends or permanently. */
  | {
      readonly kind: "wrongClock";
      readonly target: Target;
      /** Whether all other nodes do the same at once, so that they agree on the wrong time. Default false. */
      readonly hitsAll?: boolean;
      readonly byMs: number;
      readonly isPutRight: boolean;
      readonly durationMs: number;
    };

/** Values that producers may mistakenly use in place of a millisecond timestamp. */
export type OddTimestamp = "seconds" | "microseconds" | "nanoseconds" | "none" | "zero";

export type ClientFault =
  /**
   * Producers use such timestamps in every other request. Each request is either rejected, or its records are retained
   * like any others.
   */
  { readonly kind: "oddTimestamps"; readonly timestamp: OddTimestamp; readonly durationMs: number };

/** How nodes stop before, and restart after, an accident that affects one data directory. */
export interface Outage {
  readonly target: Target;
  /**
   * Another node that is killed at the start, misses the following writes, and restarts with the target. Null for none.
   */
  readonly away: Target | null;
  /** Time from the start until the accident. */
  readonly ageMs: number;
  readonly end: "terminate" | "kill" | "powerCut";
  /** Whether all nodes stop, or only the target. */
  readonly all: boolean;
  /** The target and the `away` node start this long before the others. */
  readonly aheadMs: number;
}

/** The kinds of file in a data directory. */
export type DirectoryPart =
  | "journal"
  | "raftJournal"
  | "checkpoint"
  | "segment"
  | "index"
  | "snapshot"
  | "epochs"
  | "partitionMetadata"
  | "meta"
  | "memory";

/**
 * Accidents that affect disks and data directories, mostly through operator error. No other fault starts during one. A
 * node that rejects its directory at startup is given an empty one.
 */
export type Accident =
  /** Disks are lost `everyMs` apart, and their nodes restart with empty disks and unchanged configuration. */
  | {
      readonly kind: "loseDisks";
      readonly targets: readonly Target[];
      readonly everyMs: number;
      readonly downMs: number;
    }
  /** The directory is copied at the start, either from a stopped node or as a volume snapshot, and restored later. */
  | ({ readonly kind: "restoreFolder"; readonly copied: "stopped" | "running" } & Outage)
  /** One file is deleted, emptied, truncated to half its size, or reverted to its version at the start. */
  | ({
      readonly kind: "damageFolder";
      readonly part: DirectoryPart;
      readonly how: "missing" | "empty" | "half" | "old";
    } & Outage)
  /**
   * A topic with groups loses committed records, in offline repairs of its only replica or in unclean elections. A
   * cluster that cannot spare a node for the elections gets repairs instead.
   */
  | { readonly kind: "lostTail"; readonly how: "repair" | "election"; readonly times: number }
  /** A partition of the clients' topic loses committed records (`unclean-election.ts`). */
  | {
      readonly kind: "uncleanElection";
      readonly partition: number;
      /** How long the partition continues after each follower has left the ISR. */
      readonly staleMs: number;
      /** What happens to the last in-sync replica. If there are several, all are only down. */
      readonly leader: "down" | "lostDisk" | "quarantined";
      /** Time from the election until the replicas that are down return. */
      readonly awayMs: number;
      /** Whether the elected replicas fail in turn, so that those win another election. */
      readonly isReversed: boolean;
    }
  /** A suspended follower's replica of a compacted topic is reassigned away, and back after `awayMs`. */
  | {
      readonly kind: "movedWhilePaused";
      readonly awayMs: number;
      /** Metadata entries written first. More than 256 fill Raft's in-flight window, so later ones are not queued. */
      readonly priorChanges: number;
    }
  /** Bits flip in committed batches of running replicas, each in another batch (`batch-rot.ts`). */
  | {
      readonly kind: "batchRot";
      readonly partition: number;
      readonly replicas: "leader" | "follower" | "two" | "all";
      /** A replica without a closed segment is corrupted in the active one. */
      readonly segment: "active" | "closed";
      /** What else happens to the first corrupt replica. `moreReplicas` raises the replication factor. */
      readonly during: "nothing" | "move" | "moreReplicas" | "lowSpace" | "crash";
      /** Whether the scrubber, if there is one, gets time to find the corruption before the accident reads it. */
      readonly waitsForScrubber: boolean;
    }
  /**
   * A disk stalls while all others are healthy, or all disks stall together (`stalled-disks.ts`). The partition must
   * remain available in the first case, and nothing may move in the second.
   */
  | {
      readonly kind: "stalledNode";
      readonly victim: "leader" | "follower" | "controller" | "all";
      readonly partition: number;
      /** With `slow`, every write completes, but takes longer than the session timeout. */
      readonly how: "stalled" | "slow";
      /** What happens to a single victim's process just before its disk recovers. */
      readonly end: "nothing" | "kill" | "terminate";
    }
  /**
   * The partition leader's disk is full for `fullMs` while the other replicas are healthy. The partition must remain
   * available.
   */
  | ({ readonly kind: "fullLeader"; readonly partition: number; readonly fullMs: number } & FullDisk);

const ACCIDENTS: readonly FaultKind[] = [
  "loseDisks",
  "restoreFolder",
  "damageFolder",
  "movedWhilePaused",
  "lostTail",
  "uncleanElection",
  "fullLeader",
  "stalledNode",
  "batchRot",
];

export function isAccident<Some extends Fault>(fault: Some): fault is Some & Accident {
  return ACCIDENTS.includes(fault.kind);
}

/** Returns a fault's duration in milliseconds, or 0 if it is instantaneous. */
export function durationOf(fault: Fault): number {
  return "durationMs" in fault ? fault.durationMs : 0;
}

interface FullDisk {
  /** Whether overwrites also need free space, as on btrfs and ZFS. Default false. */
  readonly copiesOnWrite?: boolean;
}
