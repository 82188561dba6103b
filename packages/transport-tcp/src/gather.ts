import type { Frame } from "./frame.ts";

/**
 * Chunks up to this size are coalesced. Measured over loopback: between 1 and 4 KiB, copying costs as much as one more
 * buffer in a vectored write. Below that it saves most of a message's cost, and at 16 KiB it doubles it.
 */
export const COPY_BYTES_MAX = 2048;

/**
 * Converts frames to the buffers of one write, in order. Runs of small chunks are copied into one buffer; large chunks
 * are passed through.
 */
export function gather(frames: readonly Frame[]): Uint8Array[] {
  const buffers: Uint8Array[] = [];
  let run: Uint8Array[] = [];
  let runByteCount = 0;
  const endRun = (): void => {
    if (run.length > 0) buffers.push(run.length === 1 ? run[0]! : concatenate(run, runByteCount));
    run = [];
    runByteCount = 0;
  };
  for (const frame of frames) {
    for (const chunk of frame.chunks) {
      if (chunk.byteLength > COPY_BYTES_MAX) {
        endRun();
        buffers.push(chunk);
      } else if (chunk.byteLength > 0) {
        run.push(chunk);
        runByteCount += chunk.byteLength;
      }
    }
  }
  endRun();
  return buffers;
}

/** Returns the frame, or a copy without `zeroCopy`, that calls `onSent` when it is written. */
export function frameToQueue(frame: Frame, zeroCopy: boolean, onSent: (() => void) | undefined): Frame {
  const queued = zeroCopy ? frame : copyOfFrame(frame);
  return typeof onSent === "function" ? { ...queued, onWritten: onSent } : queued;
}

/** Returns a frame that shares no bytes with the message that it encodes. */
function copyOfFrame(frame: Frame): Frame {
  // The first chunk, the header, always belongs to the frame.
  return frame.chunks.length === 1 ? frame : { ...frame, chunks: [concatenate(frame.chunks, frame.byteCount)] };
}

function concatenate(chunks: readonly Uint8Array[], byteCount: number): Uint8Array {
  const whole = Buffer.allocUnsafe(byteCount);
  let offset = 0;
  for (const chunk of chunks) {
    whole.set(chunk, offset);
    offset += chunk.byteLength;
  }
  return whole;
}
