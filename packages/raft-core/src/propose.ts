import { isArrayOf, isBytes } from "./arguments.ts";
import type { RaftCore } from "./core.ts";
import { NO_NODE } from "./entry.ts";
import type { ProposeRequest } from "./message.ts";
import type { ProposeRefusal, ProposeResult } from "./status.ts";

/* Appends the commands on a leader, forwards them on a follower that knows its leader, and otherwise rejects them. */

/** @throws TypeError unless `data` is a non-empty array of byte arrays. */
export function requireCommands(data: readonly Uint8Array[]): void {
  if (isArrayOf(data, isBytes) && data.length > 0) return;
  throw new TypeError("propose takes a non-empty array of Uint8Array, such as [command]");
}

export function propose(core: RaftCore, data: readonly Uint8Array[]): ProposeResult {
  const reason = rejectionReason(core, data);
  if (reason !== undefined) return { ok: false, reason };
  if (core.leading === undefined) {
    core.send({ kind: "proposeRequest", from: core.id, to: core.leader, term: core.term, data: [...data] });
    return { ok: true, where: "leader", leader: core.leader };
  }
  const firstIndex = core.appendNew("command", data);
  core.leading.uncommittedBytes += bytesOf(data);
  return { ok: true, where: "here", firstIndex, lastIndex: firstIndex + data.length - 1, term: core.term };
}

/** Handles a forwarded proposal. It is never forwarded again, which could loop. If rejected, it is dropped. */
export function handleProposeRequest(core: RaftCore, message: ProposeRequest): void {
  if (core.leading !== undefined && message.data.length > 0) propose(core, message.data);
}

function rejectionReason(core: RaftCore, data: readonly Uint8Array[]): ProposeRefusal | undefined {
  if (data.some((bytes) => bytes.length > core.options.entryBytesMax)) return "entryTooLarge";
  const { leading } = core;
  if (leading === undefined) return core.leader === NO_NODE ? "noLeader" : undefined;
  if (leading.transferee !== NO_NODE) return "transferring";
  // Accept a proposal of any size if nothing else is uncommitted; otherwise it could never fit.
  const over = leading.uncommittedBytes + bytesOf(data) > core.options.uncommittedBytesMax;
  return over && leading.uncommittedBytes > 0 ? "uncommittedLimit" : undefined;
}

function bytesOf(data: readonly Uint8Array[]): number {
  let bytes = 0;
  for (const command of data) bytes += command.length;
  return bytes;
}
