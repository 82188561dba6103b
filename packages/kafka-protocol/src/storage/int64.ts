/** Hand-written int64 accessors. Snapshots with hundreds of thousands of values are encoded between two requests. */
import { ProtocolError } from "../error.ts";

const TWO_POW_32 = 0x1_0000_0000;

/** @throws ProtocolError `OUT_OF_RANGE` if the value is not a safe integer. */
export function setInt64(view: DataView, at: number, value: number): void {
  if (!Number.isSafeInteger(value)) throw new ProtocolError("OUT_OF_RANGE", `${value} is not a safe integer`);
  setAnyInt64(view, at, value);
}

/** @throws ProtocolError `OUT_OF_RANGE` if the value is not a safe integer. */
export function getInt64(view: DataView, at: number): number {
  const value = getAnyInt64(view, at);
  if (!Number.isSafeInteger(value)) throw new ProtocolError("OUT_OF_RANGE", `${value} is not a safe integer`);
  return value;
}

/**
 * Stores any value that a log can contain, because unwritable state would stop the node. 2^63 represents the largest
 * int64.
 */
export function setAnyInt64(view: DataView, at: number, value: number): void {
  const isLargest = value >= 2 ** 63;
  const high = Math.floor(value / TWO_POW_32);
  view.setInt32(at, isLargest ? 0x7fff_ffff : high);
  view.setUint32(at + 4, isLargest ? 0xffff_ffff : value - high * TWO_POW_32);
}

/** Reads an int64 as the nearest double. */
export function getAnyInt64(view: DataView, at: number): number {
  return view.getInt32(at) * TWO_POW_32 + view.getUint32(at + 4);
}
