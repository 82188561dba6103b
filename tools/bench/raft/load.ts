import type { NodeId } from "@chronik/raft-core";

/** Distinct buffers, so that consecutive proposals differ. They are allocated before timing starts. */
const PAYLOAD_COUNT = 1024;

/**
 * A closed-loop workload: `inFlight` proposals are outstanding at any time, each in its own call. The next one is sent
 * when the leader applies an earlier one.
 */
export class Load {
  readonly #inFlight: number;
  readonly #payloads: readonly Uint8Array[];
  #target = 0;
  #proposed = 0;
  readonly #applied = new Map<NodeId, number>();

  constructor(inFlight: number, payloadBytes: number) {
    this.#inFlight = inFlight;
    this.#payloads = Array.from({ length: PAYLOAD_COUNT }, () => new Uint8Array(payloadBytes));
  }

  /** Adds `count` proposals to the workload. */
  extend(count: number): void {
    this.#target += count;
  }

  /** Returns the next proposal, or undefined if all clients are waiting for `leader` to respond. */
  next(leader: NodeId): Uint8Array | undefined {
    if (this.#proposed >= this.#target || this.#proposed - this.#appliedBy(leader) >= this.#inFlight) return undefined;
    return this.#payloads[this.#proposed++ % PAYLOAD_COUNT];
  }

  /** Records that a node has applied `count` more proposals. */
  applied(node: NodeId, count: number): void {
    this.#applied.set(node, this.#appliedBy(node) + count);
  }

  isDone(node: NodeId): boolean {
    return this.#appliedBy(node) === this.#target;
  }

  #appliedBy(node: NodeId): number {
    return this.#applied.get(node) ?? 0;
  }
}
