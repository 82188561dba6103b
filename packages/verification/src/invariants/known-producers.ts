import { decodeProducerSnapshot, ProtocolError } from "@chronik/kafka-protocol";
import { producerSnapshotSize } from "@chronik/kafka-protocol/internal";
import type { PartitionLog } from "@chronik/wal";
import type { LogShadow, ShadowBatch } from "./log-shadow.ts";
import { directoryOf, type ObservedDisk } from "./observed.ts";

/** Number of batches that a replica remembers per producer. */
const REMEMBERED = 5;
const NO_PRODUCER = -1;

/** A replica has forgotten the producer's batches below `endOffset`. */
export interface ProducerExpiry {
  readonly node: number;
  readonly producerId: number;
  readonly endOffset: number;
}

/**
 * Derives the expected producer state from a log, as text: each producer's epoch and last batches, or its last marker
 * if the epoch has no batches. Batches before `startOffset` are ignored, because a replica may or may not remember
 * them.
 */
export function producersOf(shadow: LogShadow, startOffset: number, endOffset = shadow.endOffset): string {
  return textOfAll(remembered(shadow.batches, endOffset), startOffset);
}

/**
 * Like {@link producersOf}, for a replica that has expired producers. It remembers exactly the batches that a producer
 * wrote after one of its expiries, or all of them if it has replayed the log since. The snapshot decides which applies.
 */
export function expectedProducers(
  snapshot: Uint8Array,
  shadow: LogShadow,
  { startOffset, endOffset }: { readonly startOffset: number; readonly endOffset: number },
  expiries: readonly ProducerExpiry[],
): string {
  if (expiries.length === 0) return producersOf(shadow, startOffset, endOffset);
  const known = Map.groupBy(entriesIn(snapshot), ({ producerId }) => producerId);
  const expected = [...Map.groupBy(shadow.batches, ({ producerId }) => producerId)].flatMap(([producerId, batches]) => {
    const text = textOfAll(known.get(producerId) ?? [], startOffset);
    const allowed = expiries
      .filter((expiry) => expiry.producerId === producerId && expiry.endOffset <= endOffset)
      .map((expiry) => batches.filter(({ baseOffset }) => baseOffset >= expiry.endOffset))
      .map((later) => remembered(later, endOffset));
    return allowed.find((state) => textOfAll(state, startOffset) === text) ?? remembered(batches, endOffset);
  });
  return textOfAll(expected, startOffset);
}

/** Returns the offset below which the earlier batches of this batch's producer have expired, or 0. */
export function expiredBelow({ producerId, baseOffset }: ShadowBatch, expiries: readonly ProducerExpiry[]): number {
  const own = expiries.filter((expiry) => expiry.producerId === producerId && expiry.endOffset <= baseOffset);
  return Math.max(0, ...own.map(({ endOffset }) => endOffset));
}

function remembered(batches: readonly ShadowBatch[], endOffset: number): ShadowBatch[] {
  const producers = new Map<number, ShadowBatch[]>();
  for (const batch of batches) {
    const { producerId, producerEpoch } = batch;
    if (producerId === NO_PRODUCER || batch.lastOffset >= endOffset) continue;
    const known = producers.get(producerId)?.filter((other) => other.producerEpoch === producerEpoch) ?? [];
    const written = known.filter(({ lastSequence }) => lastSequence >= 0);
    if (batch.lastSequence >= 0) producers.set(producerId, [...written, batch].slice(-REMEMBERED));
    else producers.set(producerId, written.length > 0 ? written : [batch]);
  }
  return [...producers.values()].flat();
}

/**
 * Describes a batch from `fromOffset` on that repeats sequences which the replica must remember, or returns null.
 * Unlike a client, it also sees a first copy that was deleted before anyone read it.
 */
export function repeatedBatch(
  shadow: LogShadow,
  fromOffset: number,
  expiries: readonly ProducerExpiry[],
): string | null {
  const { batches, rebuiltFromOffset } = shadow;
  const baseSequenceOf = ({ lastSequence, lastOffset, baseOffset }: ShadowBatch) =>
    lastSequence - (lastOffset - baseOffset);
  for (const batch of batches.slice(shadow.indexAt(fromOffset))) {
    if (batch.producerId === NO_PRODUCER || baseSequenceOf(batch) < 0) continue;
    const before = batches.findLast(
      (other) => other.producerId === batch.producerId && other.baseOffset < batch.baseOffset && !other.isControl,
    );
    if (before?.producerEpoch !== batch.producerEpoch || before.lastOffset < rebuiltFromOffset) continue;
    if (before.lastOffset < expiredBelow(batch, expiries)) continue;
    if (before.lastSequence >= baseSequenceOf(batch)) return `${textOf(batch)} follows ${textOf(before)}`;
  }
  return null;
}

/** Formats the producer state in a snapshot like {@link producersOf}. */
export function producersIn(snapshot: Uint8Array, startOffset: number): string {
  return textOfAll(entriesIn(snapshot), startOffset);
}

/** Describes one of the batches that the snapshot lacks, or returns null. */
export function forgottenBatch(snapshot: Uint8Array, batches: readonly ShadowBatch[]): string | null {
  const known = new Set(entriesIn(snapshot).map(textOf));
  return batches.map(textOf).find((text) => !known.has(text)) ?? null;
}

export function producerIdsIn(snapshot: Uint8Array): Set<number> {
  return new Set(entriesIn(snapshot).map(({ producerId }) => producerId));
}

function entriesIn(snapshot: Uint8Array): Produced[] {
  // The transaction state follows the producers.
  const producers = snapshot.subarray(0, producerSnapshotSize(snapshot));
  return decodeProducerSnapshot(producers).map(({ lastOffset, offsetDelta, ...producer }) => {
    return { ...producer, lastOffset, baseOffset: lastOffset - offsetDelta };
  });
}

/** Describes a snapshot at or below the log end whose producers differ from the log's, or returns null. */
export function wrongSnapshot(
  disk: ObservedDisk,
  log: PartitionLog,
  shadow: LogShadow,
  expiries: readonly ProducerExpiry[],
): string | null {
  for (const name of disk.list(directoryOf(log))) {
    const endOffset = name.endsWith(".snapshot") ? Number.parseInt(name, 10) : Number.POSITIVE_INFINITY;
    if (endOffset > shadow.endOffset) continue;
    const path = `${directoryOf(log)}/${name}`;
    let known: string;
    try {
      known = producersIn(disk.contents(path), log.logStartOffset);
    } catch (error) {
      // The snapshot is torn or corrupt, which the node also detects.
      if (error instanceof ProtocolError) continue;
      throw error;
    }
    const range = { startOffset: log.logStartOffset, endOffset };
    const expected = expectedProducers(disk.contents(path), shadow, range, expiries);
    if (known !== expected)
      return `${path} has ${known || "no producers"}, but the log has ` + `${expected || "no producers"}`;
  }
  return null;
}

type Produced = Pick<ShadowBatch, "producerId" | "producerEpoch" | "lastSequence" | "baseOffset" | "lastOffset">;

/** After a deletion, a marker proves nothing, because the replica may still remember earlier batches of its epoch. */
function textOfAll(known: readonly Produced[], startOffset: number): string {
  const counting = known.filter(
    ({ baseOffset, lastSequence }) => baseOffset >= startOffset && (lastSequence >= 0 || startOffset === 0),
  );
  return counting.map(textOf).sort().join("; ");
}

function textOf(batch: Produced): string {
  const { producerId, producerEpoch, lastSequence, baseOffset, lastOffset } = batch;
  return (
    `producer ${producerId} epoch ${producerEpoch} up to ${lastSequence} at offsets ` + `${baseOffset} to ${lastOffset}`
  );
}
