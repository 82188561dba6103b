import { errorCodes } from "@chronik/kafka-protocol";
import type { Timers } from "../../ports.ts";
import type { SharePartitionKey, ShareStateSummary } from "../../share/ports.ts";
import type { ShareGroupServices } from "../share/ports.ts";

type States = ShareGroupServices["states"];

/** Fake share coordinators, whose calls can fail or be delayed. */
export class FakeShareStates implements States {
  readonly stored = new Map<string, ShareStateSummary>();
  /** If not null, changes are collected here instead of being applied. */
  held: (() => void)[] | null = null;
  fails: (key: SharePartitionKey) => boolean = () => false;
  readonly #timers: Timers;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  summarize(key: SharePartitionKey, done: (result: ShareStateSummary | null | number) => void): void {
    this.#timers.defer(() => done(this.stored.get(idOf(key)) ?? null));
  }

  initialize(
    key: SharePartitionKey,
    state: { stateEpoch: number; startOffset: number },
    done: (error: number) => void,
  ) {
    const summary = { ...state, leaderEpoch: 0, deliveryCompleteCount: 0 };
    this.#change(key, state.stateEpoch, () => this.stored.set(idOf(key), summary), done);
  }

  delete(key: SharePartitionKey, done: (error: number) => void, stateEpoch = Number.POSITIVE_INFINITY): void {
    this.#change(key, stateEpoch, () => this.stored.delete(idOf(key)), done);
  }

  #change(key: SharePartitionKey, stateEpoch: number, apply: () => void, done: (error: number) => void): void {
    const run = () => {
      if (this.fails(key)) return done(errorCodes.COORDINATOR_NOT_AVAILABLE);
      if ((this.stored.get(idOf(key))?.stateEpoch ?? 0) > stateEpoch) return done(errorCodes.FENCED_STATE_EPOCH);
      apply();
      done(errorCodes.NONE);
    };
    if (this.held === null) this.#timers.defer(run);
    else this.held.push(run);
  }
}

function idOf({ groupId, topicId, partition }: SharePartitionKey): string {
  return `${groupId} ${topicId} ${partition}`;
}

/** Returns services with Kafka's default timeouts, for groups of at most eight members. */
export function shareServices(timers: Timers): ShareGroupServices & { readonly states: FakeShareStates } {
  const settings = { sessionTimeoutMs: 45_000, heartbeatIntervalMs: 5000 };
  return { states: new FakeShareStates(timers), sizeMax: 8, settingsOf: () => settings };
}
