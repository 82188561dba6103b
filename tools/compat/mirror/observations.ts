/** Reads the state of both clusters and of the applications, and waits for it to change. */
import assert from "node:assert/strict";
import { waitFor } from "../../../packages/chaos-cli/src/wait-for.ts";
import {
  type Cluster,
  findOffsets,
  findPartitions,
  keyOf,
  LATEST,
  readCommitted,
} from "../../../packages/client/src/index.ts";
import { linesOf, matches, type Run, same } from "../clients/checks.ts";
import { APPLICATION, INTERN } from "./access.ts";
import { CONSUMERS, COUNTERS, EVENTS, type Host, PARTITIONS, receivedBy } from "./applications.ts";
import type { Destination, Source } from "./clusters.ts";
import type { Site } from "./site.ts";
import { FINAL_COUNTS, PRIVATE, STAMPED } from "./topics.ts";

export const WAIT_S = 300;
const GROUPS = [...CONSUMERS, ...COUNTERS];

export interface Migration {
  readonly source: Source;
  readonly destination: Destination;
  readonly host: Host;
  /** Runs a program as a part of the current step. */
  readonly run: Run;
  /** Prints the result of a step. @throws Error if it fails. */
  readonly step: (what: string, body: () => Promise<unknown>) => Promise<void>;
  readonly signal: AbortSignal;
}

export async function checkDenial({ run }: Migration, site: Site): Promise<void> {
  const allowed = await run(site.command(INTERN, `consume ${STAMPED}`));
  same(`the allowed records on ${site.name}`, linesOf(allowed.stdout).length, FINAL_COUNTS[STAMPED]);
  const { code, stdout, stderr } = await run(site.command(INTERN, `consume ${PRIVATE}`), { anyExit: true });
  same(`the exit code and the denied records on ${site.name}`, [code, stdout], [1, ""]);
  matches("the error", stderr, /authorization failed/);
}

/** Waits until every group, as the observed cluster has it, has passed the present end of the events. */
export async function awaitProgress(migration: Migration, active: Cluster, observed: Cluster = active): Promise<void> {
  const ends = await until(migration, "the end of the events", () => endsOfEvents(active));
  for (const group of GROUPS) {
    await until(migration, `the offsets of ${group} to pass ${ends}`, async () => {
      const offsets = await readCommitted(observed, group);
      const ahead = offsets.filter(({ topic, partition, offset }) => topic === EVENTS && offset > ends[partition]!);
      return ahead.length === PARTITIONS || undefined;
    });
  }
}

/** Waits until every application has processed at least this many events. */
export async function awaitEvents(migration: Migration, count: number): Promise<void> {
  for (const group of GROUPS) {
    await until(migration, `${group} to process ${count} events`, async () => {
      const processed = COUNTERS.includes(group)
        ? (await consume(migration, migration.destination.site, group)).length
        : new Set(receivedBy(migration.host, group)).size;
      assert(processed >= count, `it has processed ${processed}`);
      return true;
    });
  }
}

export async function endsOfEvents(cluster: Cluster): Promise<number[]> {
  const partitions = await findPartitions(cluster, EVENTS);
  const ends = await findOffsets(cluster, partitions, LATEST);
  return partitions.map((partition) => ends.get(keyOf(partition))!);
}

export async function consume({ run }: Migration, site: Site, words: string): Promise<string[]> {
  return linesOf((await run(site.command(APPLICATION, `consume ${words} --isolation-level read_committed`))).stdout);
}

/** Runs a command as Chronik's administrator, and returns its output. */
export async function chronik({ run, destination: { site, admin } }: Migration, words: string): Promise<string> {
  const { stdout, stderr } = await run(site.command(admin, words), { timeoutMs: 2 * WAIT_S * 1000 });
  return stdout + stderr;
}

export function until<Result>(
  { signal }: Migration,
  what: string,
  poll: () => Promise<Result | undefined>,
): Promise<Result> {
  return waitFor({ what, timeoutMs: WAIT_S * 1000, pollMs: 1000, signal }, poll);
}
