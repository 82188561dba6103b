import { decodeProducerSnapshot, ProtocolError } from "@chronik/kafka-protocol";
import { producerSnapshotSize } from "@chronik/kafka-protocol/internal";
import type { PartitionLog } from "@chronik/wal";
import type { LogShadow, ShadowBatch } from "./log-shadow.ts";
import { directoryOf, type ObservedDisk } from "./observed.ts";

/** Number of batches that a replica remembers per producer. */
const REMEMBERED = 5;
const NO_PRODUCER = -1;

/**
 * Derives the expected producer state from a log, as text: each producer's epoch and last batches, or its last marker
 * if the epoch has no batches. Batches before `startOffset` are ignored, because a replica may or may not remember
 * them.
 */
export function producersOf(shadow: LogShadow, startOffset: number, endOffset = shadow.endOffset): string {
  const producers = new Map<number, ShadowBatch[]>();
  for (const batch of shadow.batches) {
    const { producerId, producerEpoch } = batch;
    if (producerId === NO_PRODUCER || batch.lastOffset >= endOffset) continue;
    const known = producers.get(producerId)?.filter((other) => other.producerEpoch === producerEpoch) ?? [];
    const written = known.filter(({ lastSequence }) => lastSequence >= 0);
    if (batch.lastSequence >= 0) producers.set(producerId, [...written, batch].slice(-REMEMBERED));
    else producers.set(producerId, written.length > 0 ? written : [batch]);
  }
  return textOfAll([...producers.values()].flat(), startOffset);
}

/**
 * Describes a batch from `fromOffset` on that repeats sequences which the replica must remember, or returns null.
 * Unlike a client, it also sees a first copy that was deleted before anyone read it.
 */
export function repeatedBatch(shadow: LogShadow, fromOffset: number): string | null {
  const { batches, rebuiltFromOffset } = shadow;
  const baseSequenceOf = ({ lastSequence, lastOffset, baseOffset }: ShadowBatch) =>
    lastSequence - (lastOffset - baseOffset);
  for (const batch of batches.slice(shadow.indexAt(fromOffset))) {
    if (batch.producerId === NO_PRODUCER || baseSequenceOf(batch) < 0) continue;
    const before = batches.findLast(
      (other) => other.producerId === batch.producerId && other.baseOffset < batch.baseOffset && !other.isControl,
    );
    if (before?.producerEpoch !== batch.producerEpoch || before.lastOffset < rebuiltFromOffset) continue;
    if (before.lastSequence >= baseSequenceOf(batch)) return `${textOf(batch)} follows ${textOf(before)}`;
  }
  return null;
}

/** Formats the producer state in a snapshot like {@link producersOf}. */
export function producersIn(snapshot: Uint8Array, startOffset: number): string {
  // The transaction state follows the producers.
  const producers = snapshot.subarray(0, producerSnapshotSize(snapshot));
  const entries = decodeProducerSnapshot(producers).map(({ lastOffset, offsetDelta, ...producer }) => {
    return { ...producer, lastOffset, baseOffset: lastOffset - offsetDelta };
  });
  return textOfAll(entries, startOffset);
}

/** Describes a snapshot at or below the log end whose producers differ from the log's, or returns null. */
export function wrongSnapshot(disk: ObservedDisk, log: PartitionLog, shadow: LogShadow): string | null {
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
    const expected = producersOf(shadow, log.logStartOffset, endOffset);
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
