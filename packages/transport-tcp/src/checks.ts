/**
 * Validators for the numbers and byte strings in a peer's messages. Protobuf guarantees only a 64-bit number; these
 * check that it is in range for its field and exact as a JavaScript number.
 */
import { TransportError } from "./errors.ts";

type Field = number | null | undefined;

/** The highest node id, partition index and leader epoch: all of them are int32 in Kafka's protocol. */
export const INT32_MAX = 0x7fff_ffff;

/** An index, offset, term or size: an integer in `[0, 2^53)`. */
export function naturalOf(value: Field, name: string): number {
  if (Number.isSafeInteger(value) && value! >= 0) return value!;
  throw violation(`${name} is ${value}`);
}

/** An integer in `[1, 2^53)`. */
export function positiveOf(value: Field, name: string): number {
  if (Number.isSafeInteger(value) && value! > 0) return value!;
  throw violation(`${name} is ${value}`);
}

/** A partition index. */
export function partitionOf(value: Field, name: string): number {
  if (Number.isInteger(value) && value! >= 0 && value! <= INT32_MAX) return value!;
  throw violation(`${name} is ${value}`);
}

/** A leader epoch, or −1 for none. */
export function epochOf(value: Field, name: string): number {
  if (Number.isInteger(value) && value! >= -1 && value! <= INT32_MAX) return value!;
  throw violation(`${name} is ${value}`);
}

/** Splits `payload` into copies of the given sizes, which must add up to its length. */
export function piecesOf(payload: Uint8Array, sizes: readonly number[]): Uint8Array[] {
  const pieces: Uint8Array[] = [];
  let offset = 0;
  for (const size of sizes) {
    if (size > payload.byteLength - offset) throw violation(`payload of ${payload.byteLength} bytes is too short`);
    pieces.push(retainable(payload.subarray(offset, offset + size)));
    offset += size;
  }
  if (offset !== payload.byteLength)
    throw violation(`payload of ${payload.byteLength} bytes; ${offset} are accounted for`);
  return pieces;
}

/** Returns a part of a received frame. Unless it nearly fills its buffer, it is copied, so as not to retain that. */
export function retainable(part: Uint8Array): Uint8Array {
  const { buffer, byteOffset, length } = part;
  return length >= 0.9 * buffer.byteLength ? new Uint8Array(buffer, byteOffset, length) : new Uint8Array(part);
}

export function expectNoPayload(payload: Uint8Array): void {
  if (payload.byteLength > 0) throw violation(`unexpected payload of ${payload.byteLength} bytes`);
}

export function violation(message: string, cause?: unknown): TransportError {
  return new TransportError("protocolViolation", message, { cause });
}
