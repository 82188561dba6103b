/** Runs one seed: starts the cluster and the processes, writes the input during the faults, and checks the result. */
import { RandomStreams } from "../world/random-streams.ts";
import { RunFailure } from "./failure.ts";
import { FaultInjector } from "./fault-injector.ts";
import { type Fault, planFaults } from "./fault-plan.ts";
import type { JournalEntry } from "./journal.ts";
import { type ClusterContents, Operator } from "./operator.ts";
import type { Settings } from "./settings.ts";
import { Supervisor } from "./supervisor.ts";
import type { RunResult } from "./types.ts";
import { NODES, World } from "./world.ts";

export interface Run {
  readonly seed: number;
  /** Null if the run passed. For a failed check, its `cause` is what the check threw. */
  readonly failure: RunFailure | null;
  /** The faults that were scheduled, and those of them that began. */
  readonly plan: readonly Fault[];
  readonly faults: readonly Fault[];
  readonly journal: readonly JournalEntry[];
  /** What the check saw last. Null if the run ended before that. */
  readonly contents: ClusterContents | null;
  readonly trace: string;
  readonly simulatedMs: number;
}

const POLL_MS_MIN = 500;
const POLL_MS_MAX = 10_000;

/** Returns all faults of a seed. */
export function planOf(seed: number, { faultKinds: kinds, instances, durationMs }: Settings): Fault[] {
  const processes = instances.filter(({ hasFaults }) => hasFaults).map(({ name }) => name);
  return planFaults(new RandomStreams(seed).stream("faults"), { kinds, nodes: NODES, processes, durationMs });
}

/** Rejects only if the options are invalid or the simulation is aborted. */
export async function runSeed(
  seed: number,
  plan: readonly Fault[],
  settings: Settings,
  onEntry?: (entry: JournalEntry) => void,
): Promise<Run> {
  const world = new World(seed, settings);
  world.journal.onEntry = onEntry;
  const operator = new Operator(world);
  const injector = new FaultInjector(world);
  const supervisors = settings.instances.map((instance) => new Supervisor(instance, world, injector));
  let contents: ClusterContents | null = null;

  /**
   * Waits until the groups have caught up and the check has held for `stableMs` without a fault in between. A check
   * that fails too early proves nothing, because the service may still be recovering.
   */
  async function settle(): Promise<void> {
    const inputEndMs = world.nowMs;
    const sinceFaultsMs = () => world.nowMs - Math.max(inputEndMs, injector.endMs);
    let heldAtMs = Number.NEGATIVE_INFINITY;
    for (;;) {
      while (sinceFaultsMs() < 0) await operator.wait(Math.ceil(-sinceFaultsMs()));
      contents = await operator.read();
      const isLate = sinceFaultsMs() >= settings.settleMs;
      const hasCaughtUp = contents.groups.every(({ partitions }) => partitions.every(({ lag }) => lag === 0));
      if (isLate || hasCaughtUp) {
        const failure = await check(resultOf(seed, contents, world), settings);
        if (failure !== null && isLate) throw failure;
        if (failure === null) {
          if (isLate || heldAtMs >= injector.endMs) return;
          heldAtMs = world.nowMs;
          await operator.wait(settings.stableMs);
          continue;
        }
      }
      heldAtMs = Number.NEGATIVE_INFINITY;
      await operator.wait(Math.ceil(Math.min(POLL_MS_MAX, Math.max(POLL_MS_MIN, sinceFaultsMs() / 4))));
    }
  }

  const runOf = (failure: RunFailure | null): Run => {
    const journal = [...world.journal.entries];
    const { nowMs: simulatedMs } = world;
    return { seed, failure, plan, faults: injector.begun, journal, contents, trace: world.trace.hash(), simulatedMs };
  };
  try {
    world.startCluster();
    await operator.createTopics(settings.topics);
    for (const supervisor of supervisors) supervisor.start();
    injector.start(plan, supervisors);
    await operator.writeInput(settings.topics, settings.durationMs);
    await settle();
    return runOf(null);
  } catch (error) {
    if (!(error instanceof RunFailure)) throw error;
    return runOf(error);
  } finally {
    for (const supervisor of supervisors) supervisor.kill();
    operator.close();
    world.schemaRegistry.close();
  }
}

async function check(result: RunResult, settings: Settings): Promise<RunFailure | null> {
  try {
    if ((await settings.check(result)) !== false) return null;
    return new RunFailure("check", "the check returned false");
  } catch (error) {
    return new RunFailure("check", (error as Error | undefined)?.message ?? String(error), error);
  }
}

function resultOf(seed: number, { topics, groups }: ClusterContents, { store }: World): RunResult {
  const missing = (kind: string, name: string, names: readonly string[]) =>
    new Error(`${kind} ${name} does not exist; the ${kind}s are: ${names.join(", ") || "none"}`);
  return {
    seed,
    records(topic) {
      const records = topics.get(topic);
      if (records === undefined) throw missing("topic", topic, [...topics.keys()]);
      return [...records];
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
