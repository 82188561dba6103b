import type { RaftCore } from "./core.ts";
import { NO_NODE } from "./entry.ts";
import type { Leading } from "./leading.ts";
import type { ReadIndexRequest, ReadIndexResponse } from "./message.ts";
import type { PendingRead } from "./read-queue.ts";
import { broadcastHeartbeat } from "./replication.ts";

/*
 * Linearizable reads without a log entry (thesis, section 6.4). The leader records its commit index, confirms that it
 * was still the leader after the read began, and allows the read once that index is applied. It first has to commit an
 * entry of its own term, because until then its commit index may be stale (etcd #7331).
 */

/** Why a read was rejected. */
export type ReadIndexRefusal =
  /** No leader is known. Retry. */
  | "noLeader"
  /** This node has no state machine to read. */
  | "witness"
  /** `pendingReadsMax` reads are pending. Retry later. */
  | "readLimit"
  /** The message loop has stopped. */
  | "stopped";

/** Whether the read was accepted. If so, a {@link ReadResult} follows. */
export type ReadIndexResult = { readonly ok: true } | { readonly ok: false; readonly reason: ReadIndexRefusal };

/** The caller chooses `readId`, which must be unique among pending reads and is returned in the {@link ReadResult}. */
export function readIndex(core: RaftCore, readId: number): ReadIndexResult {
  if (core.options.witness) return { ok: false, reason: "witness" };
  if (core.leading !== undefined) {
    return admit(core, core.leading, { from: core.id, readId }) ? { ok: true } : { ok: false, reason: "readLimit" };
  }
  if (core.leader === NO_NODE) return { ok: false, reason: "noLeader" };
  if (core.forwardedReads.count >= core.options.pendingReadsMax) return { ok: false, reason: "readLimit" };
  const id = core.forwardedReads.add(readId);
  core.send({ kind: "readIndexRequest", from: core.id, to: core.leader, term: core.term, readId: id });
  return { ok: true };
}

/** Handles a forwarded read. If the queue is full, the read is dropped and times out on the follower. */
export function handleReadIndexRequest(core: RaftCore, leading: Leading, message: ReadIndexRequest): void {
  const progress = leading.progress.get(message.from);
  // A departing node may never receive the entries up to the read index.
  if (progress === undefined || progress.departure !== undefined) return;
  admit(core, leading, { from: message.from, readId: message.readId });
}

export function handleReadIndexResponse(core: RaftCore, message: ReadIndexResponse): void {
  if (message.from !== core.leader) return;
  const readId = core.forwardedReads.resolve(message.readId);
  if (readId !== undefined) core.readResults.push({ ok: true, readId, readIndex: message.readIndex });
}

/** Times out forwarded reads, because the request or the response may be lost. */
export function tickForwardedReads(core: RaftCore): void {
  for (const readId of core.forwardedReads.tick(core.options.electionTimeoutTicks)) {
    core.readResults.push({ ok: false, readId, reason: "timeout" });
  }
}

/** Completes the confirmed reads, and starts a heartbeat round for the waiting ones. */
export function confirmReads(core: RaftCore, leading: Leading): void {
  if (leading.reads.idle) return;
  const acked = (id: number) => (id === core.id ? leading.heartbeatRound : (leading.progress.get(id)?.ackedRound ?? 0));
  for (const { read, readIndex } of leading.reads.confirmed(core.configuration, acked)) respond(core, read, readIndex);
  if (!core.committedInTerm || !leading.reads.roundDue) return;
  broadcastHeartbeat(core, leading);
  // A single voter is its own quorum.
  for (const { read, readIndex } of leading.reads.confirmed(core.configuration, acked)) respond(core, read, readIndex);
}

function admit(core: RaftCore, leading: Leading, read: PendingRead): boolean {
  if (core.committedInTerm && leading.transferee === NO_NODE && leading.reads.leaseValid) {
    respond(core, read, core.commit);
    return true;
  }
  return leading.reads.add(read);
}

function respond(core: RaftCore, read: PendingRead, readIndex: number): void {
  const { from, readId } = read;
  if (from === core.id) core.readResults.push({ ok: true, readId, readIndex });
  else core.send({ kind: "readIndexResponse", from: core.id, to: from, term: core.term, readId, readIndex });
}
