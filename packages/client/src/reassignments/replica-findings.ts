/** Relates the findings of health reports to partitions. Only a finding's message names its partition. */
import type { ResponseOf } from "@chronik/kafka-protocol";
import type { describeHealth } from "@chronik/kafka-protocol/internal";
import type { TopicPartition } from "../topics/partitions.ts";

/** A finding as a node reports it. */
export type ReportedFinding = NonNullable<ResponseOf<typeof describeHealth>["health"]>["findings"][number];

/** Returns the partition that a finding about a replica or a move names, or null. */
export function partitionOfFinding({ topic, message }: ReportedFinding): TopicPartition | null {
  const named = /^the (?:replica|move) of \S+-(\d+) /.exec(message)?.[1];
  return topic && named !== undefined ? { topic, partition: Number(named) } : null;
}

/** A finding counts unless it names another partition. The one that sums up a long report names none. */
export function mayConcern(finding: ReportedFinding, { topic, partition }: TopicPartition): boolean {
  if (finding.topic && finding.topic !== topic) return false;
  return (partitionOfFinding(finding)?.partition ?? partition) === partition;
}

export function isReplicaFault({ kind }: ReportedFinding): boolean {
  return kind === "corruptReplica" || kind === "failedReplica";
}

/**
 * Whether no other replica has the corrupt records, so that canceling a move cannot delete a copy of them. If the
 * replica has other corrupt records that may be repaired, its node reports those in a second finding.
 */
export function isBeyondRepair({ kind, commands }: ReportedFinding): boolean {
  return kind === "corruptReplica" && commands.some(({ args }) => args.includes("--drop-corrupt"));
}

/**
 * Replaces the cancellation that a stalled move suggests with its dry run if a repair may need the move's copy. The
 * node that reports the move does not know the other nodes' findings.
 */
export function withCheckedCancellation(finding: ReportedFinding, all: readonly ReportedFinding[]): ReportedFinding {
  const move = finding.kind === "stalledMove" && finding.commands.length > 0 ? partitionOfFinding(finding) : null;
  if (move === null) return finding;
  if (!all.some((each) => isReplicaFault(each) && !isBeyondRepair(each) && mayConcern(each, move))) return finding;
  const remedy = finding.advice.replace(/, or cancel the move.*/, "");
  return {
    ...finding,
    advice: `${remedy}. The move cannot be canceled while a repair may need its copy; to check`,
    commands: finding.commands.map(({ args }) => ({ args: args.toSpliced(2, 0, "--dry-run") })),
  };
}

/** Returns why a move is stalled according to the nodes' findings, or null if they do not show that it is. */
export function reportedStall(move: TopicPartition, findings: readonly ReportedFinding[]): string | null {
  const own = findingsAbout(move, findings);
  // No new replica can copy past records that are lost.
  const blocking = own.find((each) => each.kind === "pausedCopy" || isBeyondRepair(each));
  if (blocking !== undefined) return blocking.message;
  const stall = own.find(({ kind }) => kind === "stalledMove");
  return stall === undefined ? null : (reportedFault(move, own) ?? stall.message.replace(/^.*? is stalled: /, ""));
}

/** Describes a corrupt or failed replica of the partition, or returns null. It need not stall the move. */
export function reportedFault(move: TopicPartition, findings: readonly ReportedFinding[]): string | null {
  return findingsAbout(move, findings).find(isReplicaFault)?.message ?? null;
}

function findingsAbout({ topic, partition }: TopicPartition, findings: readonly ReportedFinding[]): ReportedFinding[] {
  return findings.filter((each) => each.topic === topic && partitionOfFinding(each)?.partition === partition);
}
