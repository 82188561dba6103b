/** A fault of a plan. It begins `atMs` after the cluster has come to serve clients; negative: while it starts. */
export type FaultPlan = { readonly atMs: number } & Fault;

/** Which node a fault hits. Everything but a number is looked up when the fault begins; where nobody fits, it does not happen. */
export type Target =
  | number
  /** Leads the metadata log. */
  | "raftLeader"
  /** Leads the partition with this number of the clients' topic. */
  | `leaderOf${number}`
  /** Has another replica of it. */
  | `followerOf${number}`
  /** Coordinates the first group. */
  | "coordinator"
  /** Started last and does not serve clients yet. */
  | "recovering"
  /** Became leader of a partition last. */
  | "newLeader";

export type Fault = ProcessFault | NetworkFault | DiskFault | ClockFault | MemberFault | ClientFault | Accident;

export type FaultKind = Fault["kind"];

/** Those that end a process bring it back after `durationMs`. */
export type ProcessFault =
  /** SIGKILL. What was written is there, synced or not. */
  | { readonly kind: "kill"; readonly target: Target; readonly durationMs: number }
  /** The power of some nodes, or of all, is cut at one moment. */
  | { readonly kind: "powerCut"; readonly targets: readonly Target[] | "all"; readonly durationMs: number }
  /** Dies at its n-th effect (change of the disk, sync, bytes sent) from now on. */
  | {
      readonly kind: "crashAtEffect";
      readonly target: Target;
      readonly effects: number;
      readonly power: boolean;
      readonly durationMs: number;
    }
  /** Is killed, and dies again at the n-th effect of its next start. */
  | {
      readonly kind: "crashInRecovery";
      readonly target: Target;
      readonly effects: number;
      readonly power: boolean;
      readonly durationMs: number;
    }
  /** SIGSTOP. */
  | { readonly kind: "pause"; readonly target: Target; readonly durationMs: number }
  /** Killed and started again, every so often. */
  | { readonly kind: "restartLoop"; readonly target: Target; readonly times: number; readonly durationMs: number }
  /** SIGTERM. */
  | { readonly kind: "terminate"; readonly target: Target; readonly durationMs: number };

export type NetworkFault =
  /** Nothing gets from the one to the other; the way back is open. */
  | { readonly kind: "oneWay"; readonly from: Target; readonly to: Target; readonly durationMs: number }
  /** Nothing gets from or to the node. */
  | { readonly kind: "isolate"; readonly target: Target; readonly clients: boolean; readonly durationMs: number }
  /** The two sides do not reach each other. */
  | { readonly kind: "split"; readonly side: readonly Target[]; readonly durationMs: number }
  /** Every node reaches its two neighbours only. */
  | { readonly kind: "ring"; readonly durationMs: number }
  /** Bytes from and to the node take longer. */
  | {
      readonly kind: "slowLink";
      readonly target: Target;
      readonly latencyMs: number;
      /** 0 for no limit. */
      readonly bytesPerMs: number;
      readonly durationMs: number;
    }
  /** All connections between the node and the others break, in the middle of what is under way. */
  | { readonly kind: "reset"; readonly target: Target; readonly clients: boolean }
  /** The node's connections are dead, and neither side is told. */
  | { readonly kind: "halfOpen"; readonly target: Target };

export type DiskFault =
  /** Operations fail. A failed write or sync of the journal ends the process; it comes back when the fault is over. */
  | {
      readonly kind: "diskError";
      readonly target: Target;
      readonly on: "read" | "write" | "datasync";
      readonly durationMs: number;
    }
  /** So many bytes more can be written, and no more until there is room again. */
  | ({
      readonly kind: "diskFull";
      readonly target: Target;
      readonly freeBytes: number;
      readonly durationMs: number;
    } & FullDisk)
  /** Syncs take so much longer. */
  | { readonly kind: "slowDisk"; readonly target: Target; readonly syncMs: number; readonly durationMs: number }
  /** Syncs do not end before the fault does. */
  | { readonly kind: "stalledDisk"; readonly target: Target; readonly durationMs: number }
  /** The process is killed, and comes back with an empty disk. */
  | { readonly kind: "wipe"; readonly target: Target; readonly durationMs: number }
  /**
   * The process is killed, bits rot in the middle of its journal, and it starts again: it must notice, or not need them. Then the disk
   * is replaced.
   */
  | { readonly kind: "rot"; readonly target: Target; readonly durationMs: number }
  /**
   * The process is killed, a segment of one of its logs is damaged, and it starts again. It must not serve what is wrong there; the other
   * replicas make it whole, as soon as it notices.
   */
  | { readonly kind: "segmentRot"; readonly target: Target };

/** No faults, but they make a cluster vulnerable: its quorum changes while something else goes wrong. */
export type MemberFault =
  /** A new node is started, and joins. */
  | { readonly kind: "join" }
  /** An operator asks for the node to leave for good; refused where it has replicas, or is needed. */
  | { readonly kind: "leave"; readonly target: Target };

export type ClockFault =
  | { readonly kind: "clockSkew"; readonly target: Target; readonly ppm: number; readonly durationMs: number }
  /** The wall clock jumps; the monotonic one does not. */
  | { readonly kind: "clockJump"; readonly target: Target; readonly byMs: number }
  /** The process is killed, and starts with a wall clock that is wrong: until the fault is over, or for good. */
  | {
      readonly kind: "wrongClock";
      readonly target: Target;
      readonly byMs: number;
      readonly isPutRight: boolean;
      readonly durationMs: number;
    };

/** What producers may take for the time of a record in milliseconds. */
export type OddTimestamp = "seconds" | "microseconds" | "nanoseconds" | "none" | "zero";

export type ClientFault =
  /** Producers stamp every other request so. Each is refused, or its records are kept as any others are. */
  { readonly kind: "oddTimestamps"; readonly timestamp: OddTimestamp; readonly durationMs: number };

/** How nodes stop around what happens to the folder of one of them, and how they come back. */
export interface Outage {
  readonly target: Target;
  /** Another node, which is killed at the beginning, misses what comes, and starts again with the target; null for none. */
  readonly away: Target | null;
  /** From the beginning to the accident. */
  readonly ageMs: number;
  readonly end: "terminate" | "kill" | "powerCut";
  /** Every node stops, or only the target. */
  readonly all: boolean;
  /** The target, and who was away, start so long before the others. */
  readonly aheadMs: number;
}

/** What a data folder consists of. */
export type FolderPart =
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
 * What happens to disks and data folders, by people's doing mostly. Each takes its time, in which no other fault begins. A node that refuses
 * to start with its folder is given an empty one.
 */
export type Accident =
  /** Disks are lost, so long after one another, and their nodes start with empty ones and the configuration that they had. */
  | {
      readonly kind: "loseDisks";
      readonly targets: readonly Target[];
      readonly everyMs: number;
      readonly downMs: number;
    }
  /** The folder is copied at the beginning, of a node that was stopped for it or as a snapshot of the volume, and is put back later. */
  | ({ readonly kind: "restoreFolder"; readonly copied: "stopped" | "running" } & Outage)
  /** One file is not there any more, is empty, lacks its second half, or is what it was at the beginning. */
  | ({
      readonly kind: "damageFolder";
      readonly part: FolderPart;
      readonly how: "missing" | "empty" | "half" | "old";
    } & Outage)
  /** A suspended follower's replica of a compacted topic is reassigned away, and back after `awayMs`. */
  | {
      readonly kind: "movedWhilePaused";
      readonly awayMs: number;
      /** Metadata entries written first. More than 256 fill Raft's in-flight window, so later ones are not queued. */
      readonly priorChanges: number;
    }
  /** The disk of who leads the partition is full for so long, while the other replicas are in order: somebody has to serve it. */
  | ({ readonly kind: "fullLeader"; readonly partition: number; readonly fullMs: number } & FullDisk);

const ACCIDENTS: readonly FaultKind[] = [
  "loseDisks",
  "restoreFolder",
  "damageFolder",
  "movedWhilePaused",
  "fullLeader",
];

export function isAccident<Some extends Fault>(fault: Some): fault is Some & Accident {
  return ACCIDENTS.includes(fault.kind);
}

/** How long a fault goes on, in ms; 0 for one that is over at once. */
export function durationOf(fault: Fault): number {
  return "durationMs" in fault ? fault.durationMs : 0;
}

interface FullDisk {
  /** What is written over needs room, too, as with btrfs and ZFS. Default false. */
  readonly copiesOnWrite?: boolean;
}
