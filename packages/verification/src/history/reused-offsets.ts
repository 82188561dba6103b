import type { Anomaly, Evidence } from "./evidence.ts";
import type { PolledRecord } from "./operation.ts";
import { awaitsCommit } from "./operation.ts";
import { compactedAtMs, isDiscarded } from "./partition-facts.ts";
import type { ShareFacts } from "./share-facts.ts";
import { inPartition } from "./share-facts.ts";

/**
 * skipped-after-loss: the share group passed a record at a reused offset without receiving it, and too few responses
 * were lost for it to have reached the delivery limit. Records are told apart by their values.
 *
 * An unclean election can also bring back an old record that was never committed. That one is not new, and the group
 * may take it for the record that it received at that offset.
 */
export function skippedAfterLoss(share: ShareFacts, evidence: Evidence): Anomaly[] {
  const { history } = evidence;
  const reset = history.of("share-reset").at(-1);
  const fetches = history.of("share-fetch").filter(({ invoked }) => invoked > (reset?.completed ?? -1));
  return share.logs.flatMap((log) => {
    const reused = log.records.filter(({ offset }) => isDiscarded(log, offset, evidence));
    const isOfLog = inPartition(log);
    const lostCount = share.lostFetches.filter(({ partitions }) => partitions.some(isOfLog)).length;
    if (reused.length === 0 || lostCount >= share.deliveryLimit) return [];
    const deliveries = fetches.flatMap((fetch) =>
      (fetch.acquired ?? []).filter(isOfLog).flatMap(({ records }) => records.map((record) => ({ fetch, ...record }))),
    );
    const firstOffset = share.offsetReset === "latest" ? Math.min(...deliveries.map(({ offset }) => offset)) : 0;
    const startOffset = reset?.startOffsets?.[log.partition] ?? firstOffset;
    const isSkipped = ({ offset, value }: PolledRecord): boolean => {
      const here = deliveries.filter((each) => each.offset === offset);
      if (offset < startOffset || here.some((each) => each.value === value)) return false;
      const send = history.of("send").find((each) => each.value === value);
      // Replicas compact independently, so the final log can have a record that an earlier leader had removed.
      const removedAtMs = compactedAtMs(log, offset, evidence);
      if (Number.isFinite(removedAtMs) && removedAtMs > (send?.invokedAtMs ?? -1)) return false;
      const wasCommitted = send?.type === "ok" && awaitsCommit(send) && send.offset === offset;
      return wasCommitted || !here.some(({ fetch }) => send !== undefined && send.invoked < fetch.completed);
    };
    const skipped = reused.find(isSkipped);
    if (skipped === undefined) return [];
    const detail = `${log.topic}-${log.partition}@${skipped.offset} is ${skipped.value}, which was never delivered`;
    const operations = deliveries.filter(({ offset }) => offset === skipped.offset).map(({ fetch }) => fetch);
    return [{ name: "skipped-after-loss", detail, operations }];
  });
}
