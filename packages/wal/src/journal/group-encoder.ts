import { crc32c, crc32cConcat } from "@chronik/crc32c";
import {
  alignedToSector,
  FRAME_CHECKED_FROM,
  FRAME_CHECKSUM_AT,
  FRAME_HEADER_BYTES,
  GROUP_CHECKED_FROM,
  GROUP_CHECKSUM_AT,
  GROUP_HEADER_BYTES,
  type GroupHeader,
  SECTOR_BYTES,
  writeFrameHeader,
  writeGroupHeader,
} from "./layout.ts";

/** A frame waiting to be written. */
export interface PendingFrame {
  readonly sequence: number;
  readonly stream: number;
  readonly kind: number;
  readonly origin: number;
  readonly buffers: readonly Uint8Array[];
  readonly payloadBytes: number;
  /** Result of {@link payloadChecksum}. */
  readonly payloadChecksum: number;
  /** See `JournalAppend`. */
  readonly placed?: object | null | undefined;
  readonly done: (error: Error | null) => void;
}

/** The buffers of a group and their position in the file. */
export interface EncodedGroup {
  readonly buffers: readonly Uint8Array[];
  readonly sizeBytes: number;
  readonly position: number;
}

/** Payloads up to this size are copied next to their header, which is cheaper than a separate I/O vector. */
const COPIED_BYTES_MAX = 2048;

/**
 * Returns the checksum of a large payload, or 0 for one that will be copied. Call it at append time, when the disk is
 * usually busy with the previous group. Computing it during the write would leave the disk idle.
 */
export function payloadChecksum(buffers: readonly Uint8Array[], payloadBytes: number): number {
  let checksum = 0;
  if (payloadBytes > COPIED_BYTES_MAX) for (const bytes of buffers) checksum = crc32c(bytes, checksum);
  return checksum;
}

/**
 * Encodes a group of frames as buffers for one vectored write. Headers and small payloads go into a reused staging
 * buffer, and large payloads are passed through without copying. The result is valid until the next call.
 */
export class GroupEncoder {
  readonly #staging: Uint8Array;
  readonly #view: DataView;
  readonly #buffers: Uint8Array[] = [];
  #stagedBytes = 0;
  #flushedBytes = 0;

  /** @param stagingBytes Space for one group's headers and small payloads. Limits the number of frames per group. */
  constructor(stagingBytes: number) {
    // A group always has one frame, however small the limit is.
    const framesBytes = Math.max(stagingBytes, FRAME_HEADER_BYTES + COPIED_BYTES_MAX);
    this.#staging = new Uint8Array(framesBytes + GROUP_HEADER_BYTES + SECTOR_BYTES);
    this.#view = new DataView(this.#staging.buffer);
  }

  /**
   * Returns how many frames from the front of `queue` form the next group. The first frame may exceed `bytesMax`, but
   * the group never exceeds `spaceBytes`. Returns 0 if the first frame does not fit.
   */
  choose(queue: readonly PendingFrame[], limits: { bytesMax: number; spaceBytes: number }): number {
    const stagingMax = this.#staging.length - GROUP_HEADER_BYTES - SECTOR_BYTES;
    let groupBytes = GROUP_HEADER_BYTES;
    let stagedBytes = 0;
    let count = 0;
    for (const frame of queue) {
      groupBytes += FRAME_HEADER_BYTES + frame.payloadBytes;
      stagedBytes += FRAME_HEADER_BYTES + (frame.payloadBytes <= COPIED_BYTES_MAX ? frame.payloadBytes : 0);
      if (alignedToSector(groupBytes) > limits.spaceBytes) break;
      if (count > 0 && (groupBytes > limits.bytesMax || stagedBytes > stagingMax)) break;
      count++;
    }
    return count;
  }

  /** Encodes the frames selected by {@link choose}, padded to whole sectors. */
  encode(frames: readonly PendingFrame[], header: Omit<GroupHeader, "frameCount" | "frameBytes" | "firstSequence">) {
    const frameBytes = sizeOf(frames);
    this.#buffers.length = 0;
    this.#flushedBytes = 0;
    this.#stagedBytes = GROUP_HEADER_BYTES;
    writeGroupHeader(this.#view, 0, {
      fileNumber: header.fileNumber,
      durableSequence: header.durableSequence,
      incarnation: header.incarnation,
      firstSequence: frames[0]!.sequence,
      frameCount: frames.length,
      frameBytes,
    });
    const seed = crc32c(this.#staging.subarray(GROUP_CHECKED_FROM, GROUP_HEADER_BYTES));
    this.#view.setUint32(GROUP_CHECKSUM_AT, seed, true);
    for (const frame of frames) this.#frame(frame, seed);
    const sizeBytes = alignedToSector(GROUP_HEADER_BYTES + frameBytes);
    const paddingBytes = sizeBytes - GROUP_HEADER_BYTES - frameBytes;
    this.#staging.fill(0, this.#stagedBytes, this.#stagedBytes + paddingBytes);
    this.#stagedBytes += paddingBytes;
    this.#flushStaged();
    return { buffers: this.#buffers as readonly Uint8Array[], sizeBytes };
  }

  #frame(frame: PendingFrame, seed: number): void {
    const at = this.#stagedBytes;
    const headerEnd = at + FRAME_HEADER_BYTES;
    writeFrameHeader(this.#view, at, frame);
    if (frame.payloadBytes <= COPIED_BYTES_MAX) {
      let end = headerEnd;
      for (const bytes of frame.buffers) {
        this.#staging.set(bytes, end);
        end += bytes.length;
      }
      this.#stagedBytes = end;
      const checksum = crc32c(this.#staging.subarray(at + FRAME_CHECKED_FROM, end), seed);
      this.#view.setUint32(at + FRAME_CHECKSUM_AT, checksum, true);
      return;
    }
    const head = crc32c(this.#staging.subarray(at + FRAME_CHECKED_FROM, headerEnd), seed);
    const checksum = crc32cConcat(head, frame.payloadChecksum, frame.payloadBytes);
    this.#view.setUint32(at + FRAME_CHECKSUM_AT, checksum, true);
    this.#stagedBytes = headerEnd;
    this.#flushStaged();
    for (const bytes of frame.buffers) this.#buffers.push(bytes);
  }

  #flushStaged(): void {
    if (this.#stagedBytes > this.#flushedBytes) {
      this.#buffers.push(this.#staging.subarray(this.#flushedBytes, this.#stagedBytes));
    }
    this.#flushedBytes = this.#stagedBytes;
  }
}

/** Size of the frames in the journal, including headers. */
export function sizeOf(frames: readonly PendingFrame[]): number {
  let sizeBytes = 0;
  for (const frame of frames) sizeBytes += FRAME_HEADER_BYTES + frame.payloadBytes;
  return sizeBytes;
}
