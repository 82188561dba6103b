/** Corruption that a node has found on its own disk and has not repaired yet. */
export type StorageFinding = CorruptReplica | CorruptJournal;

/** The obstacle of a repair for which no copy fits, and no other replica can be the source of a refill. */
export const NO_INTACT_SOURCE = "no other in-sync replica has confirmed an intact log";

/** A replica that is in service although a part of its log is unreadable. */
export interface CorruptReplica {
  readonly kind: "replica";
  readonly topic: string;
  readonly partition: number;
  /** The first unreadable offset. */
  readonly offset: number;
  readonly file: string;
  /** Why the node cannot repair the replica now; null while the repair is in progress. */
  readonly obstacle: string | null;
  /** Whether no other replica has the records, so that only `chronik log repair --drop-corrupt` removes the error. */
  readonly isOnlyCopy: boolean;
  /** All replicas of the partition. */
  readonly replicas: readonly number[];
}

/** Corruption in a file that the node reads at its next start. */
export interface CorruptJournal {
  readonly kind: "journal" | "metadataLog";
  readonly file: string;
}
