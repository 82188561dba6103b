import type { SeededRandom } from "@chronik/testkit";
import type { Message, NodeId } from "../../src/index.ts";
import { type Conditions, linkOf, NO_FAULTS } from "./conditions.ts";
import { garble } from "./garble.ts";

/** One in-flight copy of a message. */
export interface Arrival {
  readonly message: Message;
  /** The receiver, which differs from the addressee if the message is misrouted. */
  readonly to: NodeId;
  readonly delayMs: number;
  /** If set, the receiver must drop the message and count it under this reason. */
  readonly stray?: "misrouted" | "malformed";
}

/** The simulated network. Faults apply per link; a link is one direction (see {@link linkOf}). */
export class Network {
  conditions: Conditions = { ...NO_FAULTS };
  /** Links that drop everything. */
  readonly blocked = new Set<number>();
  /** Links that drop messages with entries or snapshot chunks. */
  readonly narrow = new Set<number>();
  /** Extra delay per link, in milliseconds. */
  readonly slow = new Map<number, number>();
  /** Like {@link slow}, but not cleared by random repairs. */
  readonly late = new Map<number, number>();
  /** Links with limited bandwidth: milliseconds per snapshot chunk. Later messages queue behind a chunk, in order. */
  readonly throttled = new Map<number, number>();
  /** Bytes of snapshots that were sent, per link. */
  readonly snapshotBytes = new Map<number, number>();
  /** When the last of the messages that were sent arrives. */
  busyUntilMs = 0;
  readonly #queuedUntilMs = new Map<number, number>();
  readonly #nowMs: () => number;
  /** Extra delay of TimeoutNow messages. */
  timeoutNowLateMs = 0;
  /** Links blocked for a fixed time, with the number of overlapping blocks. */
  readonly #cut = new Map<number, number>();
  readonly #random: SeededRandom;
  readonly #nodes: readonly NodeId[];
  readonly #schedule: (delayMs: number, run: () => void) => void;

  constructor(options: {
    random: SeededRandom;
    nodes: readonly NodeId[];
    schedule: (delayMs: number, run: () => void) => void;
    nowMs: () => number;
  }) {
    this.#nowMs = options.nowMs;
    this.#random = options.random;
    this.#nodes = options.nodes;
    this.#schedule = options.schedule;
  }

  /** Calls `deliver` for every copy that will arrive, none to several. */
  carry(message: Message, deliver: (arrival: Arrival) => void): void {
    const random = this.#random;
    const { from, to } = message;
    const { lossProbability, duplicateProbability, misrouteProbability, garbleProbability } = this.conditions;
    const link = linkOf(from, to);
    if (message.kind === "installSnapshotRequest") {
      this.snapshotBytes.set(link, (this.snapshotBytes.get(link) ?? 0) + message.data.length);
    }
    if (this.blocked.has(link) || this.#cut.has(link) || random.chance(lossProbability)) return;
    if (this.narrow.has(link) && isLarge(message)) return;
    deliver({ message, to, delayMs: this.#delayMs(message, to) });
    if (duplicateProbability > 0 && random.chance(duplicateProbability)) {
      deliver({ message, to, delayMs: this.#delayMs(message, to) });
    }
    if (misrouteProbability > 0 && random.chance(misrouteProbability)) {
      const other = random.pick(this.#nodes.filter((id) => id !== to));
      deliver({ message, to: other, delayMs: this.#delayMs(message, other), stray: "misrouted" });
    }
    if (garbleProbability > 0 && random.chance(garbleProbability)) {
      deliver({ message: garble(message, random), to, delayMs: this.#delayMs(message, to), stray: "malformed" });
    }
  }

  /** Blocks these links for `ms`, regardless of repairs in the meantime. */
  cutFor(links: readonly number[], ms: number): void {
    for (const link of links) this.#cut.set(link, (this.#cut.get(link) ?? 0) + 1);
    this.#schedule(ms, () => {
      for (const link of links) {
        const left = (this.#cut.get(link) ?? 1) - 1;
        if (left === 0) this.#cut.delete(link);
        else this.#cut.set(link, left);
      }
    });
  }

  /** Ends all network faults. */
  calm(): void {
    this.conditions = { ...NO_FAULTS };
    this.blocked.clear();
    this.#cut.clear();
    this.narrow.clear();
    this.slow.clear();
    this.late.clear();
    this.throttled.clear();
    this.timeoutNowLateMs = 0;
  }

  #delayMs(message: Message, to: NodeId): number {
    const link = linkOf(message.from, to);
    const nowMs = this.#nowMs();
    let atMs = nowMs + this.#latencyMs(message, to);
    const chunkMs = this.throttled.get(link);
    if (chunkMs !== undefined) {
      const ownMs = message.kind === "installSnapshotRequest" ? chunkMs : 0;
      atMs = Math.max(atMs, this.#queuedUntilMs.get(link) ?? 0) + ownMs;
      this.#queuedUntilMs.set(link, atMs);
    }
    this.busyUntilMs = Math.max(this.busyUntilMs, atMs);
    return atMs - nowMs;
  }

  #latencyMs(message: Message, to: NodeId): number {
    const { delayMsMax, stragglerMsMax } = this.conditions;
    const straggles = stragglerMsMax > 0 && this.#random.chance(0.02);
    const link = linkOf(message.from, to);
    const lateMs = message.kind === "timeoutNowRequest" ? this.timeoutNowLateMs : (this.late.get(link) ?? 0);
    const stragglerMs = straggles ? this.#random.below(stragglerMsMax) : 0;
    return (this.slow.get(link) ?? 0) + lateMs + stragglerMs + this.#random.below(delayMsMax + 1);
  }
}

function isLarge(message: Message): boolean {
  return (message.kind === "appendRequest" && message.entries.length > 0) || message.kind === "installSnapshotRequest";
}
