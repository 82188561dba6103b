/** The last phase of a run, which decides whether it passes. */

import { abortable } from "@chronik/common";
import { RunFailure } from "./failure.ts";
import type { FaultInjector } from "./fault-injector.ts";
import type { ClusterContents, Operator } from "./operator.ts";
import type { DatabaseReaders } from "./postgres/simulated-postgres.ts";
import type { Settings } from "./settings.ts";
import type { Supervisor } from "./supervisor.ts";
import type { RunResult } from "./types.ts";
import type { World } from "./world.ts";

export interface SettleInit {
  readonly seed: number;
  readonly settings: Settings;
  readonly world: World;
  readonly operator: Operator;
  readonly injector: FaultInjector;
  readonly supervisors: readonly Supervisor[];
  readonly read: () => Promise<ClusterContents>;
}

const POLL_MS = 500;
/** Reading the cluster is expensive, and its contents rarely change unless a process writes. */
const IDLE_POLL_MS = 10_000;
/** A process is in a crash loop if it fails this often in the second half of `settleMs`. */
const CRASH_LOOP_FAILURES = 2;
/** A transaction may wait for a Kafka request, which takes 30 s to time out. */
const DATABASE_WAIT_MS_MAX = 60_000;

const NO_DATABASE: DatabaseReaders = {
  sql: () => Promise.reject(new TypeError("sql() needs the postgres option of simulate()")),
  database() {
    throw new TypeError("database() needs the postgres option of simulate()");
  },
};

/**
 * Resolves once the groups have caught up and the check has held for `stableMs`, without a fault or a failing process
 * in between. A check that fails early proves nothing, because the service may still be recovering, so only its result
 * after `settleMs` counts.
 *
 * @throws RunFailure
 */
export async function settle({
  seed,
  settings,
  world,
  operator,
  injector,
  supervisors,
  read,
}: SettleInit): Promise<void> {
  const { settleMs, stableMs } = settings;
  const inputEndMs = world.nowMs;
  const sinceFaultsMs = () => world.nowMs - Math.max(inputEndMs, injector.endMs);
  const lastFailureMs = () => Math.max(...supervisors.map(({ failures }) => failures.at(-1)?.atMs ?? 0));
  let heldAtMs: number | null = null;
  for (;;) {
    while (sinceFaultsMs() < 0) await operator.wait(Math.min(POLL_MS, Math.ceil(-sinceFaultsMs())));
    requireProgress();
    // The database is held meanwhile, so that the check sees rows and records of the same moment.
    const outcome = await (world.postgres?.read(observe, waitForDatabase) ?? observe(NO_DATABASE));
    if (outcome instanceof RunFailure) throw outcome;
    if (outcome === "passed") return;
    const holds = outcome === "holds";
    if (holds && heldAtMs !== null && heldAtMs >= Math.max(injector.endMs, lastFailureMs())) return;
    heldAtMs = holds ? world.nowMs : null;
    await (holds ? operator.wait(stableMs) : waitForChange());
  }

  /** Only the last check passes or fails the run. */
  async function observe(readers: DatabaseReaders): Promise<RunFailure | "passed" | "holds" | "pending"> {
    const contents = await read();
    const runCheck = () => check(resultOf(seed, contents, world, readers), settings);
    if (sinceFaultsMs() >= settleMs) {
      return crashLoop(supervisors, world.nowMs - settleMs / 2) ?? (await runCheck()) ?? "passed";
    }
    const hasCaughtUp = contents.groups.every(({ partitions }) => partitions.every(({ lag }) => lag === 0));
    return hasCaughtUp && (await runCheck()) === null ? "holds" : "pending";
  }

  function requireProgress(): void {
    const waitMs = Math.min(DATABASE_WAIT_MS_MAX, settleMs / 2);
    if (sinceFaultsMs() >= waitMs) world.postgres?.requireProgress(world.nowMs - waitMs);
  }

  function waitForDatabase(durationMs: number): Promise<void> {
    requireProgress();
    return operator.wait(durationMs);
  }

  /** Waits until the processes have written something and then been quiet for a moment. */
  async function waitForChange(): Promise<void> {
    const startMs = world.nowMs;
    const endMs = startMs + Math.min(IDLE_POLL_MS, settleMs - sinceFaultsMs());
    for (;;) {
      await operator.wait(POLL_MS);
      const writeMs = Math.max(...supervisors.map(({ lastWriteMs }) => lastWriteMs));
      if (world.nowMs >= endMs || (writeMs > startMs - POLL_MS && writeMs < world.nowMs - POLL_MS)) return;
    }
  }
}

function crashLoop(supervisors: readonly Supervisor[], sinceMs: number): RunFailure | undefined {
  const looping = supervisors.find(({ failures }) => (failures.at(-CRASH_LOOP_FAILURES)?.atMs ?? -1) >= sinceMs);
  return looping?.failures.at(-1)?.failure;
}

async function check(result: RunResult, settings: Settings): Promise<RunFailure | null> {
  try {
    if ((await abortable(settings.check(result), settings.signal)) !== false) return null;
    return new RunFailure("check", "the check returned false");
  } catch (error) {
    settings.signal?.throwIfAborted();
    return new RunFailure("check", (error as Error | undefined)?.message ?? String(error), error);
  }
}

function resultOf(
  seed: number,
  { topics, groups }: ClusterContents,
  { store, requests }: World,
  readers: DatabaseReaders,
): RunResult {
  const missing = (kind: string, name: string, names: readonly string[]) =>
    new Error(`${kind} ${name} does not exist; the ${kind}s are: ${names.join(", ") || "none"}`);
  return {
    seed,
    ...readers,
    topics: [...topics.keys()].sort(),
    records(topic) {
      const records = topics.get(topic);
      if (records === undefined) throw missing("topic", topic, [...topics.keys()]);
      return [...records];
    },
    requests(name) {
      const sent = requests.get(name);
      if (sent === undefined) throw missing("request list", name, [...requests.keys()]);
      return [...sent];
    },
    group(id) {
      const group = groups.find((each) => each.id === id);
      if (group === undefined)
        throw missing(
          "group",
          id,
          groups.map((each) => each.id),
        );
      return group;
    },
    store: { get: (key) => store.get(key), entries: (prefix) => store.entries(prefix) },
  };
}
