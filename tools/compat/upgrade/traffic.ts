/** Runs all workloads that a release supports. */
import { setTimeout as sleep } from "node:timers/promises";
import { during } from "./expect.ts";
import { type Release, supports } from "./releases.ts";
import { consumerProtocol, offsets } from "./workloads/groups.ts";
import { delayedJobs, pausedQueues, shareGroups } from "./workloads/jobs.ts";
import { compaction, records, tiering } from "./workloads/logs.ts";
import { accessControl, nodeConfigs, topicConfigs } from "./workloads/metadata.ts";
import { schemas } from "./workloads/schemas.ts";
import { transactions } from "./workloads/transactions.ts";
import type { Context, RunningWorkload, Target } from "./workloads/workload.ts";

const WORKLOADS = [
  records,
  compaction,
  tiering,
  topicConfigs,
  nodeConfigs,
  accessControl,
  offsets,
  consumerProtocol,
  transactions,
  schemas,
  shareGroups,
  delayedJobs,
  pausedQueues,
];
/** Enough to use every codec, and to fill several segments. */
const ROUNDS = 12;
const ROUND_PAUSE_MS = 200;

interface Entry {
  readonly name: string;
  readonly running: RunningWorkload;
  rounds: number;
}

export class Traffic {
  readonly #entries: Entry[] = [];
  readonly #signal: AbortSignal;

  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  async start(release: Release, context: Context): Promise<void> {
    for (const { name, needs, start } of WORKLOADS) {
      if (needs !== undefined && !supports(release, needs)) continue;
      this.#entries.push({ name, running: await during(name, () => start(context)), rounds: 0 });
    }
  }

  /** Writes a fixed number of rounds. */
  write(): Promise<void> {
    return this.#forEach(async (entry) => {
      for (let round = 0; round < ROUNDS; round++) await entry.running.write?.(entry.rounds++);
    });
  }

  /** Writes from before the work starts until after it has ended. */
  async writeDuring(work: () => Promise<unknown>): Promise<void> {
    let isWorking = true;
    const writing = this.#forEach(async (entry) => {
      for (let isLast = false; !isLast; await sleep(ROUND_PAUSE_MS)) {
        isLast = !isWorking;
        await entry.running.write?.(entry.rounds++);
      }
    });
    await allOf([
      work().finally(() => {
        isWorking = false;
      }),
      writing,
    ]);
  }

  check(target: Target): Promise<void> {
    return this.#forEach(({ running }) => running.check(target));
  }

  finish(): Promise<void> {
    return this.#forEach(async ({ running }) => running.finish?.());
  }

  async close(): Promise<void> {
    await Promise.all(this.#entries.map(({ running }) => running.close?.()));
  }

  #forEach(work: (entry: Entry) => Promise<void>): Promise<void> {
    this.#signal.throwIfAborted();
    return allOf(this.#entries.map((entry) => during(entry.name, () => work(entry))));
  }
}

/** Waits for all of the promises, and reports every failure. */
async function allOf(promises: readonly Promise<unknown>[]): Promise<void> {
  const errors = (await Promise.allSettled(promises)).flatMap((each) =>
    each.status === "rejected" ? [each.reason as Error] : [],
  );
  if (errors.length > 0) throw new AggregateError(errors, errors.map(({ message }) => message).join("\n"));
}
