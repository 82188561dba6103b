import type { Anomaly, Evidence } from "./evidence.ts";
import { earlyExpiries } from "./expiry-checks.ts";
import { committedOffsets, fencedCommits, twoOwners, unseenRecords } from "./group-checks.ts";
import { partitionFacts } from "./partition-facts.ts";
import { inconsistentOffsets, pollOrder, unsentReads, vanishedReads } from "./read-checks.ts";
import { shareGroup } from "./share-checks.ts";
import { topicConfigs, topics } from "./topic-checks.ts";
import { transactionOffsets, transactions, zombieWrites } from "./transaction-checks.ts";
import { duplicates, lostWrites, nonmonotonicSends } from "./write-checks.ts";

const PARTITION_CHECKS = [
  lostWrites,
  duplicates,
  nonmonotonicSends,
  inconsistentOffsets,
  vanishedReads,
  unsentReads,
  pollOrder,
] as const;

const RUN_CHECKS = [
  earlyExpiries,
  twoOwners,
  fencedCommits,
  committedOffsets,
  unseenRecords,
  transactions,
  transactionOffsets,
  zombieWrites,
  topics,
  topicConfigs,
  shareGroup,
] as const;

/** Checks the clients' history against the final state and returns all anomalies. Has no side effects. */
export function checkHistory(evidence: Evidence): Anomaly[] {
  const partitions = partitionFacts(evidence);
  const reports = evidence.history.of("report").map((operation) => ({
    name: operation.name,
    detail: `${operation.process}: ${operation.detail}`,
    operations: [operation],
  }));
  return [
    ...reports,
    ...partitions.flatMap((facts) => PARTITION_CHECKS.flatMap((check) => check(facts, evidence))),
    ...RUN_CHECKS.flatMap((check) => check(evidence)),
  ];
}
