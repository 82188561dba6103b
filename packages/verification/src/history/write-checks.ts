import type { Anomaly, Evidence } from "./evidence.ts";
import type { SendOperation } from "./operation.ts";
import { awaitsCommit } from "./operation.ts";
import { isBinding, isLost, observations, type PartitionFacts } from "./partition-facts.ts";

/**
 * lost-write: an acknowledged record is not in the log. Without a final log, a record is lost if a consumer read past
 * its offset and no consumer saw it.
 */
export function lostWrites(facts: PartitionFacts, evidence: Evidence): Anomaly[] {
  const polled = new Set(facts.polls.flatMap(({ records }) => records.map(({ value }) => value)));
  const highest = facts.polls.reduce((max, { records }) => Math.max(max, records.at(-1)?.offset ?? -1), -1);
  const isMissing = (send: SendOperation): boolean => {
    const { value, offset } = send;
    if (facts.mayBeCompacted(send)) return false;
    if (facts.log !== null) return !facts.logValues.has(value) && (offset ?? 0) >= facts.log.startOffset;
    return typeof offset === "number" && offset < highest && !polled.has(value);
  };
  return facts.sends
    .filter((send) => isBinding(send, evidence) && isMissing(send))
    .map((send) => ({
      name: "lost-write",
      detail: `${facts.name}: ${send.value}, acknowledged at ${send.offset}, is not in the log`,
      operations: [send],
    }));
}

/**
 * duplicate: a record is in the log twice. This is allowed if a non-idempotent producer retried it. It is also allowed
 * if the leader that wrote the later copy could not know the earlier one; see {@link Evidence.forgottenBelow}.
 */
export function duplicates(facts: PartitionFacts, evidence: Evidence): Anomaly[] {
  const observed = Map.groupBy(observations(facts, evidence), ({ value }) => value);
  return facts.sends.flatMap((send) => {
    const found = new Set(observed.get(send.value)?.map(({ offset }) => offset));
    if (found.size < 2) return [];
    const ascending = [...found].sort((a, b) => a - b);
    const isForgotten = ascending.slice(1).every((copy, at) => ascending[at]! < forgottenBelow(facts, copy, evidence));
    if ((send.attempts ?? 0) > 1 && (!send.idempotent || isForgotten)) return [];
    const where = ascending.join(" and ");
    return [{ name: "duplicate", detail: `${facts.name}: ${send.value} is at ${where}`, operations: [send] }];
  });
}

/**
 * nonmonotonic-send: the log reorders two records of a producer that guarantees ordering. The exception is the second
 * copy that {@link duplicates} allows: its first copy preceded the later record, and the leader had forgotten both.
 */
export function nonmonotonicSends(facts: PartitionFacts, evidence: Evidence): Anomaly[] {
  const last = new Map<string, SendOperation>();
  const anomalies: Anomaly[] = [];
  for (const send of facts.sends) {
    const keepsOrder = send.idempotent || send.inFlightMax === 1;
    if (!keepsOrder || send.type !== "ok" || typeof send.offset !== "number") continue;
    // Without replication, the log may have been truncated and rewritten in between.
    if (!awaitsCommit(send) || isLost(facts, send, evidence)) continue;
    const before = last.get(send.process);
    const mayFollowCopy = (before?.attempts ?? 0) > 1 && send.offset < forgottenBelow(facts, before!.offset!, evidence);
    if (before !== undefined && before.offset! >= send.offset && !mayFollowCopy) {
      const detail =
        `${facts.name}: ${send.value} at ${send.offset} was sent after ` + `${before.value} at ${before.offset}`;
      anomalies.push({ name: "nonmonotonic-send", detail, operations: [before, send] });
    }
    last.set(send.process, send);
  }
  return anomalies;
}

function forgottenBelow(facts: PartitionFacts, offset: number, evidence: Evidence): number {
  return evidence.forgottenBelow?.(facts, offset) ?? 0;
}
