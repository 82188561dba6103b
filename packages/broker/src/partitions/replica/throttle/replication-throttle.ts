/**
 * Enforces replication throttles on what this node sends as a leader. Leaders push batches, so they also enforce the
 * followers' rates, each for its share (`throttled-flows.ts`).
 *
 * Invariants:
 * - A follower that the high watermark waits for is never throttled, and its bytes do not count.
 * - Every throttled byte is charged to all budgets of its flow. A grant is charged in advance and corrected afterwards.
 * - The waiting flow that has been sent the fewest bytes is served first, so batch sizes do not affect the shares.
 * - The timer runs only while a flow waits.
 */
import type { NodeId } from "@chronik/raft-core";
import type { Batches, PartitionKey, SourceThrottle, TimerHandle, Timers } from "@chronik/wal";
import { PartitionMap } from "@chronik/wal/internal";
import { type MetadataImage, storedTopic } from "../../../metadata/index.ts";
import type { Clock } from "../../../ports.ts";
import { ByteBudget } from "./byte-budget.ts";
import { type Flow, type Limit, type Side, sharesOf, throttledFlows } from "./throttled-flows.ts";

/** Bounds how far one flow gets ahead of the others at a high rate. */
const GRANT_BYTES_MAX = 4 * 1024 * 1024;
/** Keeps the delay of a tiny rate within the range of a timer. */
const DELAY_MS_MAX = 60_000;

/** Receives the throttled bytes of each side. */
export type ThrottleMeters = Readonly<Record<Side, { add(bytes: number, nowMs: number): void }>>;

export interface ReplicationThrottleOptions {
  readonly self: NodeId;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly timers: Timers;
  readonly meters: ThrottleMeters | undefined;
  readonly rebalanceBytesPerS: () => number;
  /** Whether the follower is in the ISR or proposed for it. */
  readonly waitsFor: (node: NodeId, key: PartitionKey) => boolean;
  /** Called when a follower of the partition may be sent more. */
  readonly resume: (key: PartitionKey) => void;
}

/** A flow that this node sends. */
interface Outgoing {
  readonly flow: Flow;
  readonly budgets: readonly ByteBudget[];
  /** Charged to the budgets but not sent yet. */
  grantedBytes: number;
  /** Orders the waiting flows. */
  servedBytes: number;
}

export class ReplicationThrottle implements SourceThrottle {
  readonly #options: ReplicationThrottleOptions;
  /** Null while no rate is set anywhere. */
  #image: MetadataImage | null = null;
  #outgoing = new PartitionMap<Outgoing[]>();
  /** The partitions that this node receives under a follower-side limit. */
  #incoming = new PartitionMap<Flow>();
  #budgets = new Map<string, ByteBudget>();
  readonly #waiting = new Set<Outgoing>();
  /** The `servedBytes` at which a flow starts to wait, so that it cannot claim the time in which it was idle. */
  #servedBytesMin = 0;
  #timer: TimerHandle | null = null;
  /** Whether the timer was set without a delay. */
  #isGrantDue = false;

  constructor(options: ReplicationThrottleOptions) {
    this.#options = options;
  }

  imageChanged(image: MetadataImage): void {
    const flows = throttledFlows(image, this.#options.rebalanceBytesPerS);
    if (flows === null && this.#image === null) return;
    this.#image = flows === null ? null : image;
    this.#replaceFlows(flows ?? []);
    for (const { flow } of this.#waiting) this.#options.resume(flow.key);
    this.#waiting.clear();
  }

  allowance(node: NodeId, key: PartitionKey): number {
    if (this.#image === null || this.#options.waitsFor(node, key)) return Number.POSITIVE_INFINITY;
    const outgoing = this.#find(node, key);
    if (outgoing === undefined) {
      // A follower may learn of its new assignment first. It waits until this node knows whether it is throttled.
      const replicas = storedTopic(this.#image, key.topicId)?.partitions[key.partition]?.replicas;
      return replicas?.includes(node) === false ? 0 : Number.POSITIVE_INFINITY;
    }
    if (outgoing.grantedBytes > 0 || this.#waiting.has(outgoing)) return outgoing.grantedBytes;
    SIMULATION: globalThis.chronikSometimes?.("a follower waits for a replication throttle");
    outgoing.servedBytes = Math.max(outgoing.servedBytes, this.#servedBytesMin);
    this.#waiting.add(outgoing);
    this.#grantAfter(0);
    return 0;
  }

  sent(node: NodeId, key: PartitionKey, sent: { readonly sizeBytes: number; readonly hasMore: boolean }): void {
    const { meters, clock } = this.#options;
    const outgoing = this.#find(node, key)!;
    if (outgoing.flow.limits.some(({ kind }) => kind === "leader"))
      meters?.leader.add(sent.sizeBytes, clock.monotonicMs());
    outgoing.servedBytes += sent.sizeBytes;
    outgoing.grantedBytes -= sent.sizeBytes;
    if (sent.hasMore && outgoing.grantedBytes > 0) return;
    for (const budget of outgoing.budgets) budget.take(-outgoing.grantedBytes);
    outgoing.grantedBytes = 0;
    if (this.#waiting.size > 0) this.#grantAfter(0);
  }

  /** Measures the batches that this node receives as a follower. */
  received(batches: Batches): void {
    if (this.#image === null || !this.#incoming.has(batches)) return;
    this.#options.meters?.follower.add(batches.payload.byteLength, this.#options.clock.monotonicMs());
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
  }

  /** Budgets and progress carry over, or each metadata change would forgive a debt. */
  #replaceFlows(flows: readonly Flow[]): void {
    const { self, clock } = this.#options;
    const shares = sharesOf(flows, self);
    const budgets = new Map<string, ByteBudget>();
    const budgetOf = (limit: Limit) => {
      const name = `${limit.kind} ${limit.node}`;
      const budget = budgets.get(name) ?? this.#budgets.get(name) ?? new ByteBudget();
      if (!budgets.has(name)) budget.setRate(shares.get(limit)!, clock.monotonicMs());
      budgets.set(name, budget);
      return budget;
    };
    const outgoing = new PartitionMap<Outgoing[]>();
    this.#incoming = new PartitionMap();
    for (const flow of flows) {
      const { key, leader, follower, limits } = flow;
      if (follower === self && limits.some(({ kind }) => kind !== "leader")) this.#incoming.set(key, flow);
      if (leader !== self) continue;
      const { grantedBytes = 0, servedBytes = 0 } = this.#find(follower, key) ?? {};
      const replaced = { flow, budgets: limits.map(budgetOf), grantedBytes, servedBytes };
      outgoing.set(key, [...(outgoing.get(key) ?? []), replaced]);
    }
    // A debt outlives its flows, or each partition that is moved in turn would get its last batch for free.
    for (const [name, budget] of this.#budgets) if (budget.bytes < 0 && !budgets.has(name)) budgets.set(name, budget);
    this.#outgoing = outgoing;
    this.#budgets = budgets;
  }

  #find(node: NodeId, key: PartitionKey): Outgoing | undefined {
    return this.#outgoing.get(key)?.find(({ flow }) => flow.follower === node);
  }

  #grantAfter(delayMs: number): void {
    // Replacing an immediate timer again and again could postpone it forever.
    if (this.#timer !== null && this.#isGrantDue) return;
    this.#timer?.cancel();
    this.#isGrantDue = delayMs === 0;
    this.#timer = this.#options.timers.set(delayMs, () => this.#grant());
  }

  #grant(): void {
    this.#timer = null;
    const nowMs = this.#options.clock.monotonicMs();
    for (const budget of this.#budgets.values()) budget.refill(nowMs);
    let nextMs = DELAY_MS_MAX;
    for (const outgoing of [...this.#waiting].sort((one, other) => one.servedBytes - other.servedBytes)) {
      const { budgets } = outgoing;
      const delayMs = Math.max(...budgets.map((budget) => budget.delayMs));
      if (delayMs > 0) {
        nextMs = Math.min(nextMs, delayMs);
        continue;
      }
      outgoing.grantedBytes = Math.ceil(Math.min(GRANT_BYTES_MAX, ...budgets.map(({ bytes }) => bytes)));
      for (const budget of budgets) budget.take(outgoing.grantedBytes);
      this.#servedBytesMin = Math.max(this.#servedBytesMin, outgoing.servedBytes);
      this.#waiting.delete(outgoing);
      this.#options.resume(outgoing.flow.key);
    }
    if (this.#waiting.size > 0) this.#grantAfter(Math.ceil(nextMs));
  }
}
