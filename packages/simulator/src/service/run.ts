/** Runs one seed: starts the cluster and the processes, writes the input during the faults, and checks the result. */

import { abortable } from "@chronik/common";
import { RandomStreams } from "../world/random-streams.ts";
import { RunFailure } from "./failure.ts";
import { FaultInjector } from "./fault-injector.ts";
import { type Fault, planFaults } from "./fault-plan.ts";
import type { JournalEntry } from "./journal.ts";
import { type ClusterContents, Operator } from "./operator.ts";
import type { Databases } from "./postgres/databases.ts";
import type { Wait } from "./postgres/wait.ts";
import { REQUEST_SENDER, requestSender } from "./requests.ts";
import type { Settings } from "./settings.ts";
import { settle } from "./settle.ts";
import { Supervisor } from "./supervisor.ts";
import { NODES, World } from "./world.ts";

const REQUESTS_POLL_MS = 100;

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
  /** When the simulator began to read `contents`. They may lack what was written later. */
  readonly readAtMs: number;
  /** A wait for an advisory lock that had not ended. */
  readonly lockWait?: Wait | undefined;
  readonly trace: string;
  readonly simulatedMs: number;
}

/** The settings, and what all runs of a simulation share. */
export interface Simulation extends Settings {
  readonly database?: Databases | undefined;
}

/** Returns all faults of a seed. */
export function planOf(seed: number, settings: Settings): Fault[] {
  const { faultKinds: kinds, instances, durationMs, hasHttpCallers, requests } = settings;
  const processes = instances.filter(({ hasFaults }) => hasFaults).map(({ name }) => name);
  const httpCallers = [...(hasHttpCallers ? processes : []), ...(requests.length > 0 ? [REQUEST_SENDER] : [])];
  return planFaults(new RandomStreams(seed).stream("faults"), {
    kinds,
    nodes: NODES,
    processes,
    httpCallers,
    durationMs,
  });
}

/** Rejects only if the options are invalid, `beforeRun` throws, the signal aborts, or the database has crashed before. */
export async function runSeed(
  seed: number,
  plan: readonly Fault[],
  settings: Simulation,
  onEntry?: (entry: JournalEntry) => void,
): Promise<Run> {
  await abortable(settings.beforeRun({ seed }), settings.signal);
  await settings.database?.reset(seed);
  const world = new World(seed, settings, settings.database?.engines);
  world.journal.onEntry = onEntry;
  const operator = new Operator(world, settings);
  const injector = new FaultInjector(world);
  const supervisors = settings.instances.map((instance) => new Supervisor(instance, world, injector));
  const sender = new Supervisor(requestSender(world, settings), world, injector);
  let contents: ClusterContents | null = null;
  let readAtMs = 0;

  const read = async () => {
    const startMs = world.nowMs;
    contents = await operator.read();
    readAtMs = startMs;
    return contents;
  };
  const runOf = (failure: RunFailure | null): Run => {
    const journal = [...world.journal.entries];
    const { nowMs: simulatedMs } = world;
    const trace = world.trace.hash();
    const lockWait = world.postgres?.lockWait;
    return { seed, failure, plan, faults: injector.begun, journal, contents, readAtMs, lockWait, trace, simulatedMs };
  };
  try {
    world.startCluster();
    await operator.createTopics(settings.topics);
    for (const supervisor of supervisors) supervisor.start();
    injector.start(plan, supervisors);
    if (settings.requests.length > 0) sender.start();
    await operator.writeInput(settings.topics, settings.durationMs);
    while (sender.process !== null) await operator.wait(REQUESTS_POLL_MS);
    await settle({ seed, settings, world, operator, injector, supervisors, read });
    return runOf(null);
  } catch (error) {
    if (!(error instanceof RunFailure)) throw error;
    return runOf(error);
  } finally {
    for (const supervisor of [...supervisors, sender]) supervisor.kill();
    operator.close();
    world.close();
  }
}
