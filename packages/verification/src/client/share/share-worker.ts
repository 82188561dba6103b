import type { Task } from "@chronik/wal/internal";
import type { Acquisition, SharePartition } from "../../history/share-operation.ts";
import { ClientProcess } from "../client-process.ts";
import type { ClientOptions } from "../ports.ts";
import type { HeldRecord } from "./held-records.ts";
import { ShareMembership } from "./share-membership.ts";
import { type ShareFetchOptions, ShareSession, type ShareSessionOptions } from "./share-session.ts";

/** What a worker does with its records. Percentages apply to each delivery. */
export interface HandlerOptions {
  /** Maximum duration of an ordinary handler. */
  readonly handleMs: number;
  readonly releasePercent: number;
  readonly rejectPercent: number;
  /** Probability that a handler outlasts the lock. Half of those handlers renew it. */
  readonly slowPercent: number;
  /** The record at this offset of partition 0 crashes every worker that receives it; null for none. */
  readonly poisonOffset: number | null;
}

export interface ShareWorkerOptions extends ClientOptions, ShareFetchOptions, HandlerOptions {
  readonly group: string;
  readonly topics: readonly string[];
  /** The group's lock duration. */
  readonly lockMs: number;
  /** Returns whether handlers have stopped being slow, so that the group can drain. */
  readonly isCalm: () => boolean;
  readonly leaderEpochOf: ShareSessionOptions["leaderEpochOf"];
}

const NEVER = Number.POSITIVE_INFINITY;

/**
 * Simulated member of a share group (KIP-932). It has one session with each leader of its partitions. `onIdle` is also
 * called when a poison record crashes it.
 */
export class ShareWorker extends ClientProcess<ShareWorkerOptions> {
  readonly #membership = new ShareMembership({
    ...this.options,
    cluster: this.cluster,
    onAssigned: () => this.#openSessions(),
  });
  /** The nodes with which it has a session. */
  readonly #nodes = new Set<number>();
  #sessionCount = 0;
  #isStopping = false;

  override get idle(): boolean {
    return this.cluster.lifecycle.ended;
  }

  start(): void {
    this.cluster.onMetadata(() => this.#openSessions());
    for (const topic of this.options.topics) this.cluster.follow(topic);
    this.#membership.join();
  }

  /** Closes the sessions, which releases the records of unfinished handlers, and leaves the group. */
  override stop(): void {
    if (this.#isStopping || this.idle) return;
    this.#isStopping = true;
    if (this.#nodes.size === 0) this.#leave();
  }

  #leave(): void {
    this.#membership.leave(() => this.#exitLater());
  }

  #exitLater(): void {
    // The exit has its own turn, so that no code of the worker runs after it.
    this.cluster.lifecycle.after(0, () => this.exit());
  }

  /** Returns the assigned partitions whose leaders are known, and requests metadata for the others. */
  #assigned(): { readonly where: SharePartition; readonly node: number }[] {
    const { metadata } = this.cluster;
    return this.#membership.assigned.flatMap(({ topicId, partitions }) =>
      partitions.flatMap((partition) => {
        const topic = metadata.topicNameOf(topicId);
        const node = topic === undefined ? undefined : metadata.leader(topic, partition)?.nodeId;
        if (topic !== undefined && node !== undefined) return [{ where: { topic, topicId, partition }, node }];
        this.cluster.refresh();
        return [];
      }),
    );
  }

  #openSessions(): void {
    if (this.#isStopping) return;
    for (const { node } of this.#assigned())
      if (!this.#nodes.has(node)) this.cluster.lifecycle.tasks.run(this.#runSession(node));
  }

  *#runSession(node: number): Task {
    this.#nodes.add(node);
    yield* new ShareSession({
      ...this.options,
      cluster: this.cluster,
      session: `${this.id}/${this.#sessionCount++}`,
      node,
      assigned: () => this.#assigned().flatMap((each) => (each.node === node ? [each.where] : [])),
      isStopping: () => this.#isStopping,
      handle: (acquisition) => this.#handle(acquisition),
    }).run();
    this.#nodes.delete(node);
    if (this.#isStopping && this.#nodes.size === 0) this.#leave();
    else this.#openSessions();
  }

  #handle({ partition, ranges, records }: Acquisition): HeldRecord[] {
    const { random, handleMs, poisonOffset } = this.options;
    const offsets = new Set(records.map(({ offset }) => offset));
    if (partition === 0 && poisonOffset !== null && offsets.has(poisonOffset)) {
      this.#exitLater();
      return [];
    }
    // Handlers finish at one of two times, so that acknowledgements are out of order but need few requests.
    const { nowMs } = this.cluster.lifecycle;
    const doneAtMs = [nowMs + random.below(handleMs + 1), nowMs + random.below(handleMs + 1)];
    const held: HeldRecord[] = [];
    for (const { firstOffset, lastOffset } of ranges) {
      for (let offset = firstOffset; offset <= lastOffset; offset++) {
        const ordinary = { offset, doneAtMs: random.pick(doneAtMs), renewMs: NEVER };
        if (offsets.has(offset)) held.push({ ...ordinary, type: this.#verdict(), ...this.#slowness() });
        else held.push({ ...ordinary, type: "gap" });
      }
    }
    return held;
  }

  #verdict(): HeldRecord["type"] {
    const { random, releasePercent, rejectPercent } = this.options;
    const percent = random.below(100);
    if (percent < releasePercent) return "release";
    return percent < releasePercent + rejectPercent ? "reject" : "accept";
  }

  /** Returns the timing of a slow handler, or null for an ordinary one. */
  #slowness(): Pick<HeldRecord, "doneAtMs" | "renewMs"> | null {
    const { random, slowPercent, lockMs, isCalm } = this.options;
    if (isCalm() || !random.chance(slowPercent / 100)) return null;
    const doneAtMs = this.cluster.lifecycle.nowMs + lockMs * random.pick([1, 1.5, 3]);
    return { doneAtMs, renewMs: random.pick([NEVER, lockMs / 2]) };
  }
}
