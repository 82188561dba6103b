import type { KafkaReplica } from "./kafka-log-dir.ts";
import { neededSegments } from "./segment-files.ts";
import { SegmentReader } from "./segment-reader.ts";

/** The end of a replica's log. */
export interface LogEnd {
  /** Leader epoch of the last batch, or −1 for an empty log. */
  readonly epoch: number;
  readonly endOffset: number;
}

/** Orders log ends by leader epoch, then by offset. */
export function compareEnds(left: LogEnd, right: LogEnd): number {
  return left.epoch - right.epoch || left.endOffset - right.endOffset;
}

/**
 * Returns the most advanced replica by leader epoch and end offset. If any replica has all acknowledged records, this
 * one does.
 */
export function furthestReplica(replicas: readonly KafkaReplica[]): KafkaReplica | null {
  if (replicas.length < 2) return replicas[0] ?? null;
  const ended = replicas.map((replica) => ({ replica, end: endOf(replica) }));
  ended.sort((left, right) => compareEnds(right.end, left.end));
  return ended[0]!.replica;
}

function endOf(replica: KafkaReplica): LogEnd {
  const { owner, recoveryPoint, epochs } = replica;
  if (!owner.isClean) return lastBatch(replica);
  // After a clean shutdown the recovery point is the log end offset.
  const epoch = epochs.findLast(({ startOffset }) => startOffset < recoveryPoint)?.epoch ?? -1;
  return { epoch, endOffset: recoveryPoint };
}

function lastBatch(replica: KafkaReplica): LogEnd {
  for (const { path, baseOffset } of neededSegments(replica).reverse()) {
    let end: LogEnd | null = null;
    for (const { header } of new SegmentReader(path)) {
      end = { epoch: header.partitionLeaderEpoch, endOffset: header.baseOffset + header.lastOffsetDelta + 1 };
    }
    if (end !== null) return end;
    if (baseOffset === 0) break;
  }
  return { epoch: -1, endOffset: 0 };
}
