/* Starts the contenders for a group of cases, measures the cases and stops the contenders. */
import { existsSync, mkdtempDisposableSync, statfsSync } from "node:fs";
import { join } from "node:path";
import type { ITopicConfig } from "kafkajs";
import type { Command } from "../../../../packages/chaos-cli/src/chronik-command.ts";
import { createTopics } from "../../../servers/create-topics.ts";
import type { Case } from "./cases.ts";
import {
  BASELINE,
  type BrokerOptions,
  CHRONIK,
  type Contender,
  startChronik,
  startKafka,
  THREADED,
} from "./contenders.ts";
import { DISK, FLOOR, measureDisk, startFloor } from "./references.ts";
import type { Results, Turn, WarmUp } from "./results.ts";
import { measureCase, type Schedule, type Side } from "./turns.ts";

const TMPFS = "/dev/shm";
const JOURNAL_BYTES_MAX = 2e9;
/** Short retention, so that the disk does not fill up. */
const TOPIC_CONFIGS = { "segment.bytes": 2 ** 26, "retention.bytes": 2 ** 26 };

/** The contenders that a run can leave out. */
export const OPTIONAL = ["kafka", "threads", DISK, FLOOR, "variants"] as const;

export interface MeasureOptions extends Schedule {
  readonly directory: string;
  /** Names the clusters in the table. */
  readonly name: string;
  readonly baseline: Command | undefined;
  /** Further settings of this checkout's nodes, each as name=value. */
  readonly ownSettings: readonly string[];
  readonly without: ReadonlySet<(typeof OPTIONAL)[number]>;
}

/** Returns the same name for all cases that can run on the same clusters. */
export function clustersNameOf({ name, nodes, ownCluster }: Case): string {
  return ownCluster === undefined ? `${nodes === 1 ? "1 node" : `${nodes} nodes`}, shared clusters` : name;
}

/** Measures cases with the same {@link clustersNameOf} on one cluster of each broker. */
export async function measureCases(cases: readonly Case[], context: MeasureOptions): Promise<Results> {
  const { directory, baseline, ownSettings, without, libs, signal } = context;
  const { nodes, ownCluster } = cases[0]!;
  const settings = [
    `offsets.topic.replication.factor=${nodes}`,
    "log.retention.check.interval.ms=1000",
    "log.segment.delete.delay.ms=1000",
    ...(ownCluster?.settings ?? []),
  ];
  const isSecure = ownCluster?.isSecure ?? false;
  const options = { directory, nodes, settings, hasTls: cases.some((each) => each.hasTls), isSecure, signal };
  const ownOptions = { ...options, settings: [...settings, ...ownSettings] };
  await using running = new AsyncDisposableStack();
  const brokers = [running.use(await startChronik(CHRONIK, ownOptions))];
  if (!without.has("threads") && (ownCluster === undefined || cases[0]!.suite === "paths")) {
    const threaded = [...ownOptions.settings, "num.network.threads=2"];
    brokers.push(running.use(await startChronik(THREADED, { ...options, settings: threaded })));
  }
  if (baseline !== undefined) brokers.push(running.use(await startChronik(BASELINE, options, baseline)));
  if (libs !== undefined && ownCluster === undefined && !without.has("kafka")) {
    brokers.push(running.use(await startKafka(libs, options)));
  }
  const topics = topicsOf(cases);
  if (topics.length > 0) {
    for (const { bootstrapServers } of brokers) await createTopics(bootstrapServers[0]!, topics, signal);
  }
  const references = without.has(DISK) ? [] : [diskSide(directory)];
  if (!without.has(FLOOR) && cases.some((each) => each.reference === FLOOR)) {
    references.push(running.use(await startFloor(directory, nodes)));
  }

  const turns: Turn[] = [];
  const warmUps: WarmUp[] = [];
  const memoryBytes = new Map<string, number>();
  for (const [index, each] of cases.entries()) {
    // A variant runs only during its own case, because thousands of partitions use CPU while idle.
    await using duringCase = new AsyncDisposableStack();
    const variantOptions = { ...ownOptions, directory: join(directory, `case-${index}`), hasTls: false };
    const variants = without.has("variants") ? [] : await startVariants(each, variantOptions, duringCase);
    const sides = [...brokers, ...variants, ...references.filter(({ name }) => name === each.reference)];
    const measured = await measureCase(each, sides, context);
    turns.push(...measured.turns);
    warmUps.push(...measured.warmUps);
    for (const { name, memoryBytes: peakBytes } of sides) {
      if (peakBytes !== undefined) memoryBytes.set(name, Math.max(memoryBytes.get(name) ?? 0, peakBytes()));
    }
  }
  return { name: context.name, nodes, turns, warmUps, memoryBytes };
}

/** Starts the variant of the case, if it has one that can run here. `cleanup` stops it. */
async function startVariants(each: Case, options: BrokerOptions, cleanup: AsyncDisposableStack): Promise<Contender[]> {
  if (each.variant === undefined) return [];
  const { name, topics = [], hasTmpfsJournal } = each.variant;
  const settings = [...options.settings];
  if (hasTmpfsJournal) {
    const { bavail = 0, bsize = 0 } = existsSync(TMPFS) ? statfsSync(TMPFS) : {};
    if (bavail * bsize < JOURNAL_BYTES_MAX) {
      console.error(`skipping the ${name}: ${TMPFS} lacks ${JOURNAL_BYTES_MAX / 1e9} GB of free space`);
      return [];
    }
    settings.push(`journal.dir=${cleanup.use(mkdtempDisposableSync(`${TMPFS}/chronik-bench-`)).path}`);
  }
  const variant = cleanup.use(await startChronik(name, { ...options, settings }));
  await createTopics(variant.bootstrapServers[0]!, [...topicsOf([each]), ...topics], options.signal);
  return [variant];
}

function diskSide(directory: string): Side {
  return {
    name: DISK,
    bootstrapServers: [],
    cpuMs: () => 0,
    run: async (_, { seconds }) => ({ value: (await measureDisk(directory, seconds)) / 1e6, bytes: Number.NaN }),
    async [Symbol.asyncDispose]() {},
  };
}

function topicsOf(cases: readonly Case[]): ITopicConfig[] {
  // Several cases can share a topic.
  const byName = new Map(cases.flatMap(({ topic }) => (topic === undefined ? [] : [[topic.name, topic]])));
  return Array.from(byName.values(), (topic) => ({
    topic: topic.name,
    numPartitions: topic.partitions,
    replicationFactor: cases[0]!.nodes,
    configEntries: Object.entries({ ...TOPIC_CONFIGS, ...topic.configs }).map(([name, value]) => ({
      name,
      value: `${value}`,
    })),
  }));
}
