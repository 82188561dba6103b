import { FRAME_APPEND } from "../frames.ts";
import { type JournalSource, scanJournal } from "../journal/scan.ts";
import { splitBatches } from "../log/batches.ts";
import type { CorruptRange } from "../log/corrupt-ranges.ts";
import type { BatchFraming } from "../ports.ts";

/**
 * Returns the batches of a range as the journal has them, or null if it lacks some. Reads the journal synchronously.
 *
 * @throws CorruptionError if the journal is corrupt too, or the disk's error.
 */
export function journaledCopy(
  source: JournalSource,
  { stream, framing }: { readonly stream: number; readonly framing: BatchFraming },
  range: CorruptRange,
): Uint8Array | null {
  const copy = new Uint8Array(range.endPosition - range.position);
  /** The position in the copy of each batch that was found, and of the next one. */
  const positions = new Map([[range.offset, 0]]);
  scanJournal(source, ({ payload, ...frame }) => {
    if (frame.stream !== stream || frame.kind !== FRAME_APPEND) return;
    let from = 0;
    for (const { baseOffset, lastOffset, sizeBytes } of splitBatches(framing, payload) ?? []) {
      // After a truncation, later frames replace earlier ones.
      const position = positions.get(baseOffset);
      if (position !== undefined && position + sizeBytes <= copy.length) {
        copy.set(payload.subarray(from, from + sizeBytes), position);
        positions.set(lastOffset + 1, position + sizeBytes);
      }
      from += sizeBytes;
    }
  });
  return positions.get(range.endOffset) === copy.length ? copy : null;
}
