/** The log entries that nodes propose themselves. Each is the number 2 in one byte, followed by JSON. */
import type { Metadata } from "./members.ts";

const CONTROL_ENTRY = 2;

export type Control =
  /** Raises the state machine's version, and the group's level. See `versions.ts`. */
  | { readonly kind: "version"; readonly version: number }
  /** Makes every node digest its state at this position. A node that awaits its verdict names itself. */
  | { readonly kind: "digest"; readonly urgentFor: number | null }
  /** The leader's time. See `OldRequests.limitTo`. */
  | { readonly kind: "time"; readonly timeMs: number }
  /** Records a member's metadata, and drops that of nodes which are not among `members`. */
  | { readonly kind: "metadata"; readonly storage: number; readonly metadata: Metadata; readonly members: number[] };

export function encodeControl(control: Control): Buffer {
  return Buffer.concat([Buffer.of(CONTROL_ENTRY), Buffer.from(JSON.stringify(control))]);
}

/** Returns null for a batch of commands. */
export function decodeControl(data: Uint8Array): Control | null {
  return data[0] === CONTROL_ENTRY ? (JSON.parse(new TextDecoder().decode(data.subarray(1))) as Control) : null;
}
