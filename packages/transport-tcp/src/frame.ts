/**
 * The unit on the wire:
 *
 * ```
 * offset  size
 *      0     4  length of all that follows, big-endian
 *      4     1  frame type
 *      5     3  length of the header, big-endian
 *      8        header: one protobuf message, determined by the frame type
 *               payload: raw bytes up to the end of the frame
 * ```
 *
 * Payloads (record batches, the data of Raft entries) are never copied into protobuf: a sender hands its own buffers
 * to the socket, and a receiver gets a view of what arrived.
 */
import type { Writer } from "protobufjs";
import protobuf from "./protobuf.ts";

export const FRAME_TYPE = {
  hello: 1,
  welcome: 2,
  refusal: 3,
  ping: 4,
  raft: 5,
  replication: 6,
  request: 7,
  response: 8,
} as const;

/** Length, type and header length. */
export const PREAMBLE_BYTES = 8;

/** Size of the length field, which the length excludes. */
export const LENGTH_FIELD_BYTES = 4;

/** Maximum header size. No valid message comes close, and decoding a header can take many times its size in memory. */
export const HEADER_BYTES_MAX = 4 << 20;

/** A frame ready to be written. The chunks must not change until they are written out. */
export interface Frame {
  readonly chunks: readonly Uint8Array[];
  /** Sum of the chunks' lengths. */
  readonly byteCount: number;
  /** False if the header or the length does not fit its field. Such a frame must not be sent. */
  readonly representable: boolean;
  /** Called when the kernel has accepted the chunks, and never if the frame is dropped. */
  readonly onWritten?: () => void;
}

/** Returns a writer with space reserved for the preamble. Encode the header into it, then call {@link finishFrame}. */
export function beginFrame(): Writer {
  return protobuf.Writer.create().fixed32(0).fixed32(0);
}

export function finishFrame(type: number, writer: Writer, payload: readonly Uint8Array[] = []): Frame {
  // `true` avoids a copy, which is safe because the writer is not used again.
  const head = writer.finish(true);
  let payloadByteCount = 0;
  for (const chunk of payload) payloadByteCount += chunk.byteLength;
  const headerByteCount = head.byteLength - PREAMBLE_BYTES;
  const byteCount = head.byteLength + payloadByteCount;
  const length = byteCount - LENGTH_FIELD_BYTES;
  head[0] = length >>> 24;
  head[1] = length >>> 16;
  head[2] = length >>> 8;
  head[3] = length;
  head[4] = type;
  head[5] = headerByteCount >>> 16;
  head[6] = headerByteCount >>> 8;
  head[7] = headerByteCount;
  const representable = headerByteCount <= HEADER_BYTES_MAX && length <= 0xffff_ffff;
  const chunks = payloadByteCount === 0 ? [head] : [head, ...payload];
  return { chunks, byteCount, representable };
}

/** Returns the payload of a whole frame, or null unless that is a replication message. Does not check the header. */
export function replicationPayloadOf(frame: Uint8Array): Uint8Array | null {
  if (frame[4] !== FRAME_TYPE.replication) return null;
  return frame.subarray(PREAMBLE_BYTES + ((frame[5]! << 16) | (frame[6]! << 8) | frame[7]!));
}

/** A keepalive frame without header or payload. */
export const PING: Frame = finishFrame(FRAME_TYPE.ping, beginFrame());

/** A ping whose sender has received nothing for a while. Older versions ignore the payload of a ping. */
export const OVERDUE_PING: Frame = finishFrame(FRAME_TYPE.ping, beginFrame(), [Uint8Array.of(1)]);
