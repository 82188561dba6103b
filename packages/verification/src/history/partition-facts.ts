import type { Evidence, FinalLog, LossEvidence, TopicPartition } from "./evidence.ts";
import type { Operation, PollOperation, SendOperation } from "./operation.ts";
import { awaitsCommit } from "./operation.ts";

/* Indexes the client history and the final logs by partition, for the read, write and group checks. */

/** An observation of a value at an offset. */
export interface Observation {
  readonly offset: number;
  readonly key: string | null;
  readonly value: string;
  readonly by: string;
  readonly operation: Operation | null;
}

/** Everything that is known about one partition. */
export interface PartitionFacts {
  readonly topic: string;
  readonly partition: number;
  /** `topic-partition`. */
  readonly name: string;
  readonly sends: SendOperation[];
  readonly polls: PollOperation[];
  readonly log: FinalLog | null;
  /** The values and offsets in the final log. */
  readonly logValues: ReadonlySet<string>;
  readonly logOffsets: ReadonlySet<number>;
  /** Returns whether the record is transactional and no read_committed consumer received it. */
  readonly isAborted: (value: string) => boolean;
  /**
   * Returns whether compaction may have removed a record: the final log has a later record with its key, or its
   * transaction was aborted, or what replaced it was lost.
   */
  readonly mayBeCompacted: (record: KeyedRecord) => boolean;
}

interface KeyedRecord {
  readonly key: string | null;
  readonly value: string;
  readonly offset?: number | null;
}

/**
 * Groups the evidence by partition. Topics with a deletion attempt are omitted, because all their records may be gone.
 */
export function partitionFacts(evidence: Evidence): PartitionFacts[] {
  const { history, logs, compacted = false } = evidence;
  const deleted = new Set(history.of("delete-topic").map(({ topic }) => topic));
  const isAborted = abortedIn(evidence);
  const byName = new Map<string, PartitionFacts>();
  const factsOf = (topic: string, partition: number): PartitionFacts => {
    const name = `${topic}-${partition}`;
    let facts = byName.get(name);
    if (facts === undefined) {
      const log = logs.find((candidate) => candidate.topic === topic && candidate.partition === partition) ?? null;
      const replacing = compacted ? (log?.records ?? []).filter(({ value }) => !isAborted(value)) : [];
      const last = new Map(replacing.map(({ key, offset }) => [key, offset]));
      const mayBeCompacted: PartitionFacts["mayBeCompacted"] = ({ key, value, offset }) =>
        (last.get(key) ?? -1) > (offset ?? -1) ||
        (compacted && isAborted(value)) ||
        evidence.isOrphaned?.({ topic, partition }, offset ?? -1) === true;
      const logValues = new Set(log?.records.map(({ value }) => value));
      const logOffsets = new Set(log?.records.map(({ offset }) => offset));
      facts = { topic, partition, name, sends: [], polls: [], log, isAborted, mayBeCompacted, logValues, logOffsets };
      byName.set(name, facts);
    }
    return facts;
  };
  for (const { topic, partition } of logs) factsOf(topic, partition);
  for (const operation of history.operations) {
    if (operation.f === "send") factsOf(operation.topic, operation.partition).sends.push(operation);
    else if (operation.f === "poll") factsOf(operation.topic, operation.partition).polls.push(operation);
  }
  return [...byName.values()].filter(({ topic }) => !deleted.has(topic));
}

/** Returns a predicate for values that were sent in a transaction and never observed as committed. */
function abortedIn({ history, committedLogs }: Evidence): (value: string) => boolean {
  const uncommitted = new Set<string>();
  for (const { transaction, value } of history.of("send")) if (transaction !== undefined) uncommitted.add(value);
  if (uncommitted.size === 0) return () => false;
  for (const { records } of committedLogs ?? []) for (const { value } of records) uncommitted.delete(value);
  for (const { readCommitted, records } of history.of("poll")) {
    if (readCommitted === true) for (const { value } of records) uncommitted.delete(value);
  }
  return (value) => uncommitted.has(value);
}

/** Returns whether this record was committed and then lost. A new record at the same offset is not. */
export function isLost(
  { topic, partition }: TopicPartition,
  { offset, value }: Omit<KeyedRecord, "key">,
  evidence: LossEvidence,
): boolean {
  return typeof offset === "number" && evidence.isDiscarded?.({ topic, partition, offset, value }) === true;
}

/** Returns whether any committed record at the offset was lost, so that the offset can stand for several. */
export function isDiscarded(
  { topic, partition }: TopicPartition,
  offset: number | null | undefined,
  evidence: Evidence,
): boolean {
  return typeof offset === "number" && evidence.isDiscarded?.({ topic, partition, offset }) === true;
}

/** Returns whether the acknowledgment guarantees durability: the send was replicated, or no fault excuses its loss. */
export function isBinding(send: SendOperation, evidence: Evidence): boolean {
  if (send.type !== "ok" || isLost(send, send, evidence)) return false;
  if (awaitsCommit(send)) return true;
  return evidence.mayLoseUnreplicated?.(send) === false;
}

/** See {@link Evidence.compactedAtMs}. */
export function compactedAtMs(where: TopicPartition, offset: number, evidence: Evidence): number {
  return evidence.compactedAtMs?.(where, offset) ?? Number.POSITIVE_INFINITY;
}

/** Returns every observed value with its offset, from polls, binding acknowledgments and the final log. */
export function observations(facts: PartitionFacts, evidence: Evidence): Observation[] {
  const seen: Observation[] = [];
  for (const { offset, key, value } of facts.log?.records ?? []) {
    seen.push({ offset, key, value, by: "the final log", operation: null });
  }
  for (const operation of facts.polls) {
    for (const record of operation.records) {
      if (!isLost(facts, record, evidence)) seen.push({ ...record, by: operation.process, operation });
    }
  }
  for (const operation of facts.sends) {
    const { offset, key, value } = operation;
    if (typeof offset !== "number" || !isBinding(operation, evidence)) continue;
    seen.push({ offset, key, value, by: `the response to ${operation.process}`, operation });
  }
  return seen;
}
