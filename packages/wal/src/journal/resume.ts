import type { DiskFile } from "../ports.ts";
import type { PendingFrame } from "./group-encoder.ts";
import { CONTROL_RESUME, ORIGIN_JOURNAL } from "./layout.ts";

/** Returns the frame that starts a new incarnation of the journal. */
export function resumeFrame(sequence: number): PendingFrame {
  const nothing = { buffers: [], payloadBytes: 0, payloadChecksum: 0, done: () => {} };
  return { sequence, stream: 0, kind: CONTROL_RESUME, origin: ORIGIN_JOURNAL, ...nothing };
}

/** Rewrites a range of a file unchanged, so that the next sync is sure to cover it. */
export function rewrite(file: DiskFile, { from, to }: { from: number; to: number }): void {
  const bytes = new Uint8Array(to - from);
  const sizeBytes = file.read(bytes, from);
  if (sizeBytes > 0) file.write([bytes.subarray(0, sizeBytes)], from);
}
