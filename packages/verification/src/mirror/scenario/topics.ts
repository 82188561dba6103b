/** The topics and the group of the workload. */

export const TOPICS = {
  /** Has transactions, is trimmed by DeleteRecords, and gains partitions. */
  events: "events",
  /** Is compacted, and has transactions and tombstones. */
  table: "table",
  /** Has a short retention and LogAppendTime. */
  rolling: "rolling",
  /** The group reads it, and writes to the output. */
  input: "input",
  output: "output",
  /** May lose records in an unclean election. */
  lossy: "lossy",
  /** May be deleted, and created again. */
  temporary: "temporary",
  /** Is created while the mirror runs. */
  added: "added",
} as const;

export const GROUP = "processor";

/** Begins the id of every record whose producer never commits it. */
export const ABORTED = "aborted";
