/**
 * Deduplicates proposals, so that each takes effect at most once.
 *
 * A proposer resends until it sees its proposal applied, and the network may delay or duplicate it. Most commands are
 * their own compare-and-set, but a deleted topic must not reappear, nor an older setting replace a newer one. So only
 * the first entry with a request id is applied.
 *
 * Memory is bounded: a proposal names the last entry that its proposer had applied (its basis), and is accepted only
 * within {@link WINDOW_ENTRIES} entries of it. Any earlier entry with the same id comes after the basis, so it is still
 * in the window. A later proposal is expired and has no effect; if its proposer has not seen it applied, it never was.
 *
 * The window is replicated state: a function of the log alone, and part of every snapshot.
 */
import type { RequestId } from "./proposal-codec.ts";

/** How many entries after its basis a proposal may still be applied: about 15 seconds at 500 changes per second. */
export const WINDOW_ENTRIES = 8_192;

export type Verdict = "fresh" | "duplicate" | "expired";

export interface AppliedRequest {
  readonly requestId: RequestId;
  readonly index: number;
}

export class RequestWindow {
  /** By key, in order of their index. */
  readonly #applied = new Map<string, AppliedRequest>();

  constructor(applied: Iterable<AppliedRequest> = []) {
    for (const request of applied) this.#applied.set(keyOf(request.requestId), request);
  }

  /** Classifies a proposal at `index`, and remembers it if it is fresh. */
  admit(request: { readonly requestId: RequestId; readonly basisIndex: number }, index: number): Verdict {
    this.#forgetBefore(index - WINDOW_ENTRIES);
    const key = keyOf(request.requestId);
    if (this.#applied.has(key)) return "duplicate";
    if (request.basisIndex < index - WINDOW_ENTRIES) return "expired";
    this.#applied.set(key, { requestId: request.requestId, index });
    return "fresh";
  }

  /** The requests that could still be duplicated, in index order. */
  applied(): Iterable<AppliedRequest> {
    return this.#applied.values();
  }

  #forgetBefore(index: number): void {
    for (const [key, request] of this.#applied) {
      if (request.index >= index) return;
      this.#applied.delete(key);
    }
  }
}

function keyOf({ proposer, incarnation, sequence }: RequestId): string {
  return `${proposer} ${sequence} ${incarnation}`;
}
