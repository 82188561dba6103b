import { verifyBatchCrc } from "@chronik/kafka-protocol";
import type { Task } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import { isPublished, timeText } from "../bucket/catalog.ts";
import type { Chain } from "../bucket/chain.ts";
import { ChainReader, corruptSpan, mapChains } from "../bucket/chain-reader.ts";
import { BackupError, hasCode, rejected } from "../error.ts";
import type { OffsetRange } from "../messages.ts";
import { attempt } from "../task-errors.ts";
import type { RestorePlan } from "./plan.ts";
import type { VerifiedLog } from "./verify-plan.ts";

/** Consecutive offsets of a partition that cannot be read. */
export interface Damage extends OffsetRange {
  readonly topic: string;
  readonly partition: number;
  /** Names the first damaged object, and the offsets that need it. */
  readonly message: string;
}

interface DamagedRange extends OffsetRange {
  /** What is wrong with the first object. */
  readonly problem: string;
  /** How many objects the range needs, and the last of them. */
  readonly objects: number;
  readonly lastObject: string | undefined;
}

/** How far the verification of one partition has come. It survives a round trip through JSON. */
export interface PartitionProgress {
  /** Everything before this offset is checked. */
  offset: number;
  readBytes: number;
  readonly damage: DamagedRange[];
}

/** The progress of the partitions whose verification has begun, by `<topic>-<partition>`. */
export type VerifyProgress = Map<string, PartitionProgress>;

/**
 * Reads the logs, and returns their damaged ranges. Throws if the store fails, or if objects are missing because the
 * plan's point has expired meanwhile. Other points that expire do not count.
 *
 * @param progress Updated during the work. To resume, pass a copy of it from any moment of a call for the same point.
 */
export function* verifyLogs(
  { bucket, name }: Pick<RestorePlan, "bucket" | "name">,
  logs: readonly VerifiedLog[],
  onRead: (bytes: number) => void,
  progress: VerifyProgress = new Map(),
): Task<Damage[]> {
  const results = yield* mapChains(logs, function* ({ topic, partition, point, chain }, aheadFactor): Task<Damage[]> {
    const key = `${topic}-${partition}`;
    const state = progress.getOrInsertComputed(key, () => ({ offset: chain.startOffset, readBytes: 0, damage: [] }));
    while (state.offset < chain.endOffset) {
      const reader = new ChainReader(bucket, chain, state.offset, aheadFactor);
      const error = yield* attempt(readToEnd(bucket, reader, state, onRead));
      if (hasCode(error, "STORE_FAILED")) throw error;
      if (!(error instanceof BackupError)) break;
      skipDamage(chain, state, error);
    }
    if (state.damage.length > 0 && !(yield* isPublished(bucket, point))) {
      if (point !== name) return [];
      throw rejected(`the restore point of ${timeText(name.timeMs)} has just expired; verify a later one`);
    }
    return state.damage.map((range) => {
      const { firstOffset, endOffset } = range;
      return { topic, partition, firstOffset, endOffset, message: describeRange(range) };
    });
  });
  return results.flat();
}

/** Throws at the first damage. */
function* readToEnd(
  bucket: Bucket,
  reader: ChainReader,
  state: PartitionProgress,
  onRead: (bytes: number) => void,
): Task {
  for (let next = yield* reader.next(); next !== null; next = yield* reader.next()) {
    const { span, batches } = next;
    const invalid = batches.find(({ bytes }) => !verifyBatchCrc(bytes, 0))?.header.baseOffset;
    if (invalid !== undefined) throw corruptSpan(bucket, span, `invalid batch at offset ${invalid}`);
    state.offset = span.endOffset;
    state.readBytes += span.dataBytes;
    onRead(span.dataBytes);
  }
}

/** Records the damage at the current offset, and moves past it. If its end is unknown, the rest counts as damaged. */
function skipDamage(chain: Chain, state: PartitionProgress, { offsets, message }: BackupError): void {
  const firstOffset = state.offset;
  const endOffset = offsets !== undefined && offsets.endOffset > firstOffset ? offsets.endOffset : chain.endOffset;
  const lastObject = offsets?.object;
  const previous = state.damage.at(-1);
  if (previous?.endOffset === firstOffset) {
    const objects = previous.objects + (previous.lastObject === lastObject ? 0 : 1);
    state.damage.splice(-1, 1, { ...previous, endOffset, objects, lastObject });
  } else state.damage.push({ firstOffset, endOffset, problem: message, objects: 1, lastObject });
  state.offset = endOffset;
}

function describeRange({ firstOffset, endOffset, problem, objects }: DamagedRange): string {
  const others = objects === 1 ? "" : ` and ${objects - 1} more damaged ${objects === 2 ? "object" : "objects"}`;
  return `${problem}; offsets ${firstOffset} to ${endOffset - 1} need it${others}`;
}
