/** Compares what a read_committed consumer finds in a restored cluster with the history of the original. */

import type { FinalLog, History, LossEvidence } from "../../history/index.ts";
import { awaitsCommit } from "../../history/index.ts";
import type { SendOperation } from "../../history/operation.ts";
import { demand } from "../../invariants/index.ts";
import type { CutTime } from "./sim-backup.ts";

export interface RestoredPoint {
  readonly topic: string;
  readonly logs: readonly FinalLog[];
  readonly cut: CutTime;
  readonly history: History;
  readonly isCompacted: boolean;
  /** What the original has lost. */
  readonly losses: Required<LossEvidence>;
  /** The highest log start offset that the original ever had. */
  readonly deletedOffset: (partition: number) => number;
}

/** Requires everything that was acknowledged before the cut, nothing from after it, and whole transactions. */
export function checkPoint(point: RestoredPoint): void {
  const { logs, cut, history } = point;
  const sends = history.of("send").filter(({ topic }) => topic === point.topic);
  const byValue = new Map(sends.map((send) => [send.value, send]));
  const restored = new Set<string>();
  for (const { partition, records, startOffset } of logs) {
    const deleted = point.deletedOffset(partition);
    demand(startOffset <= deleted, "a restored log lacks its beginning", () => `${startOffset}, not ${deleted}`);
    for (const { offset, value } of records) {
      const send = byValue.get(value);
      const isSent = send?.partition === partition && send.invokedAtMs <= cut.untilMs;
      demand(isSent, "a restored record was not sent before the cut", () => `${value} at ${partition}:${offset}`);
      restored.add(value);
    }
  }
  const isMissing = (send: SendOperation) => !restored.has(send.value) && !mayBeMissing(point, send);
  const isBeforeCut = ({ type, completedAtMs }: Pick<SendOperation, "type" | "completedAtMs">) =>
    type === "ok" && completedAtMs < cut.fromMs;
  const parts = Map.groupBy(sends, ({ transaction }) => transaction);
  const lost = parts.get(undefined)?.find((send) => awaitsCommit(send) && isBeforeCut(send) && isMissing(send));
  demand(lost === undefined, "a restore point lacks an acknowledged record", () => JSON.stringify({ lost, cut }));
  for (const transaction of history.of("transaction")) {
    const own = (parts.get(transaction.name) ?? []).filter((send) => !point.losses.isUndecided(send));
    const seen = own.find(({ value }) => restored.has(value));
    const missing = own.find(isMissing);
    const detail = () => JSON.stringify({ transaction, seen, missing, cut });
    demand(seen === undefined || transaction.type !== "fail", "an aborted transaction is restored", detail);
    demand(seen === undefined || missing === undefined, "a restored transaction is torn", detail);
    demand(missing === undefined || !isBeforeCut(transaction), "a restore point lacks a committed transaction", detail);
  }
}

function mayBeMissing({ logs, isCompacted, losses }: RestoredPoint, send: SendOperation): boolean {
  const { partition, key } = send;
  const log = logs[partition];
  if (log === undefined) return false;
  const offset = send.offset ?? -1;
  if (losses.isDiscarded({ ...send, offset }) || losses.isOrphaned(send, offset)) return true;
  if (log.startOffset > 0 && offset < log.startOffset) return true;
  return (
    isCompacted && offset < log.endOffset && log.records.some((other) => other.key === key && other.offset > offset)
  );
}

/** Describes the first difference in content, or returns null. Of a compacted topic, only the last values count. */
export function differenceOf(
  expected: readonly FinalLog[],
  actual: readonly FinalLog[],
  isCompacted: boolean,
): string | null {
  if (expected.length !== actual.length) return `${actual.length} partitions instead of ${expected.length}`;
  for (const [partition, log] of expected.entries()) {
    const other = actual[partition]!;
    if (other.endOffset !== log.endOffset) return `${partition} ends at ${other.endOffset}, not ${log.endOffset}`;
    const [wanted, found] = [log, other].map(({ records }) => {
      const retained = records.filter(({ offset }) => offset >= log.startOffset);
      const last = isCompacted ? [...new Map(retained.map((record) => [record.key, record])).values()] : retained;
      // A tombstone reads as an empty value.
      const live = last.filter(({ value }) => value !== "");
      return new Set(live.map(({ offset, value, timestamp }) => `${value} at ${offset}, from ${timestamp}`));
    });
    const missing = [...wanted!].find((record) => !found!.has(record));
    if (missing !== undefined) return `partition ${partition} lacks ${missing}`;
    const surplus = [...found!].find((record) => !wanted!.has(record));
    if (surplus !== undefined) return `partition ${partition} also has ${surplus}`;
  }
  return null;
}
