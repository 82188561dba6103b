/**
 * The replicated state that applies a retried command once (Raft thesis, section 6.3). It is part of every snapshot,
 * and its limits are constants because all nodes must forget the same things.
 */
import type { BatchHeader } from "./batch.ts";
import type { Encoded } from "./values.ts";

/** What `apply` gave for a command: its encoded result, a rejection, or null if the result could not be kept. */
export type KeptResult = Encoded | KeptRejection | null;

export interface KeptRejection {
  readonly message: string;
  readonly code?: string | number | undefined;
  /** Set if the error is the node's, and not that of `apply`. */
  readonly failure?: "requestIdReused" | "requestExpired" | "resultUnavailable";
}

/** Stands for a rejection that is no longer kept. */
export const REJECTED: KeptRejection = { message: "the command was rejected, and the reason is no longer kept" };
/** Stands for the outcome of a command that a state machine on disk had already stored. */
export const UNKNOWN: KeptRejection = {
  failure: "resultUnavailable",
  message: "the command was applied or rejected before this node restarted; retry on another node to learn which",
};

export function isKeptRejection(result: KeptResult): result is KeptRejection {
  return typeof result === "object" && result !== null && "message" in result;
}

/** Returns what remains of a result that is not kept: whether the command had an effect. */
export function withoutDetails(result: KeptResult): KeptRejection | null {
  if (!isKeptRejection(result)) return null;
  return result.failure === undefined ? REJECTED : result;
}

/** The progress of one node's current process. */
export interface Session {
  readonly storage: number;
  readonly session: number;
  /** The only sequence that can be applied next, so that retransmissions neither repeat nor reorder commands. */
  next: number;
  /** The results for which the node may still wait. It needs them if it receives its commands inside a snapshot. */
  readonly batches: KeptBatch[];
}

export interface KeptBatch {
  readonly sequence: number;
  readonly results: KeptResult[];
  /** The size of the results. */
  bytes: number;
  /** What the session's earlier batches have left of its limit. */
  readonly bytesMax: number;
}

/** Maximum size of a session's results. They are in every snapshot until its next batch, which may never come. */
const SESSION_BYTES_MAX = 1024 * 1024;

export function keepResult(batch: KeptBatch, result: KeptResult): void {
  const bytes = batch.bytes + sizeOf(result);
  if (bytes <= batch.bytesMax) batch.bytes = bytes;
  batch.results.push(bytes <= batch.bytesMax ? result : withoutDetails(result));
}

export class Sessions {
  readonly #byStorage: Map<number, Session>;

  constructor(sessions: readonly Session[] = []) {
    this.#byStorage = new Map(sessions.map((session) => [session.storage, session]));
  }

  get(storage: number): Session | undefined {
    return this.#byStorage.get(storage);
  }

  all(): Session[] {
    return [...this.#byStorage.values()];
  }

  /** Returns the record of the batch if it is to be applied, and null if it is a duplicate or out of order. */
  admit({ storage, session: id, sequence, floor }: BatchHeader): KeptBatch | null {
    let session = this.#byStorage.get(storage);
    if (session === undefined || id > session.session) {
      session = { storage, session: id, next: 1, batches: [] };
      this.#byStorage.set(storage, session);
    }
    // The callers of an earlier process are gone, and its record no longer shows what was applied.
    if (id < session.session) return null;
    session.next = Math.max(session.next, floor);
    while (session.batches.length > 0 && session.batches[0]!.sequence < floor) session.batches.shift();
    if (sequence !== session.next) return null;
    const bytesMax = session.batches.reduce((left, { bytes }) => left - bytes, SESSION_BYTES_MAX);
    const batch = { sequence: session.next++, results: [], bytes: 0, bytesMax };
    session.batches.push(batch);
    return batch;
  }
}

export function sizeOf(result: KeptResult): number {
  if (result === null) return 0;
  return isKeptRejection(result) ? result.message.length : result.length;
}
