import { setTimeout as sleep } from "node:timers/promises";
import { findFreePorts } from "../free-ports.ts";
import { formatLocations, Locations, locationsMember, type ProblemLocation } from "../locations.ts";
import { ms, type RunResult } from "../report.ts";
import type { CommittedRecord } from "../transactions/committed-fetch.ts";
import { CommittedReader } from "../transactions/committed-reader.ts";
import { waitFor } from "../wait-for.ts";
import { awaitSuccessor } from "./failover.ts";
import type { RunContext, Scenario } from "./scenario.ts";

const TOPIC = "_schemas";
const WRITERS_PER_NODE = 2;
/** Registrations that must be acknowledged before the scenario moves on to its next fault. */
const ACKS_PER_PHASE = 20;
const PAUSE_MS = 50;
const TIMEOUT_MS = 60_000;
const SUBJECTS_SHOWN_MAX = 10;

/** Registers schemas on all nodes while the leader of `_schemas` is killed repeatedly, then verifies every id. */
export function schemas(kills: number): Scenario {
  return {
    name: "schemas",
    stepCount: 2 + kills,
    minutesMax: 5 + kills,
    measure: "longest gap between acknowledged registrations",
    run: (context) => run(context, kills),
  };
}

async function run(context: RunContext, kills: number): Promise<RunResult> {
  const { cluster, steps, signal } = context;
  const basePort = await findFreePorts(cluster.nodeIds.length, cluster.ports);
  const addressOf = (nodeId: number) => `127.0.0.1:${basePort + nodeId - 1}`;
  cluster.configure((nodeId) => [`chronik.schema.registry.listener=${addressOf(nodeId)}`]);
  const urls = cluster.nodeIds.map((nodeId) => `http://${addressOf(nodeId)}`);
  steps.step(`start three nodes with schema registries: ${urls.join(", ")}`);
  await cluster.start();

  const load = new Registrations(urls);
  const progress = () => {
    const target = load.acked.size + ACKS_PER_PHASE;
    const limits = { what: "registrations to be acknowledged", timeoutMs: TIMEOUT_MS, signal };
    return waitFor(limits, async () => load.acked.size >= target || undefined);
  };
  try {
    for (let kill = 0; kill < kills; kill++) {
      await progress();
      const before = (await cluster.waitForSync(TOPIC))[0]!;
      const sinceMs = performance.now();
      await cluster.kill([before.leader]);
      const [after] = await awaitSuccessor(cluster, { topic: TOPIC, before, sinceMs });
      await progress();
      await cluster.start([before.leader]);
      steps.step(`kill -9 of node ${before.leader}; node ${after.leader} leads; ${load.acked.size} acknowledged`);
    }
    await progress();
  } finally {
    await load.stop();
  }

  const { lostSubjects, sharingSubjects, sharedIds } = await audit(load, urls, signal);
  const { acked, subjects, reads, staleSubjects, longestGapMs } = load;
  const lost = lostSubjects.length;
  const staleReads = staleSubjects.length;
  const affected = { lost: lostSubjects, conflicting: sharingSubjects, stale: [...new Set(staleSubjects)] };
  const log: CommittedRecord[] = [];
  const unreadable: string[] = [];
  if (lost + sharedIds + staleReads > 0) {
    await new CommittedReader({ cluster, topic: TOPIC, signal })
      .readOn((_partition, record) => log.push(record))
      .catch((error: Error) => unreadable.push(`${TOPIC} could not be read: ${error.message}`));
  }
  const { phrases, ...found } = locateSubjects(affected, log);
  const unacknowledged = subjects.length - acked.size;
  const counts =
    `${acked.size} acknowledged, ${unacknowledged} unacknowledged, ${lost} lost, ${sharedIds} ids with two schemas, ` +
    `${staleReads} of ${reads} reads on other nodes stale`;
  steps.step(`read every subject on every node: ${counts}`);
  return {
    passed: lost + sharedIds + staleReads === 0 && reads > 0,
    ...(lost + sharedIds + staleReads > 0 && { failure: "data" }),
    summary: [counts, ...phrases, ...unreadable, `at most ${ms(longestGapMs)} without an acknowledgment`].join("; "),
    tookMs: longestGapMs,
    details: { kills, acked: acked.size, unacknowledged, lost, sharedIds, reads, staleReads, affected, ...found },
  };
}

/**
 * Finds the records of subjects in the registry's log. The HTTP API does not return offsets, so that of a subject whose
 * record is gone is unknown.
 *
 * @param affected The subjects that have each problem.
 */
export function locateSubjects(
  affected: Readonly<Record<string, readonly string[]>>,
  log: readonly Pick<CommittedRecord, "offset" | "value">[],
): { readonly phrases: string[]; readonly locations?: readonly ProblemLocation[] } {
  const offsets = new Map(log.map(({ value, offset }) => [/"subject":"(\w+)"/.exec(value)?.[1], offset]));
  const locations = new Locations();
  const phrases: string[] = [];
  for (const [problem, subjects] of Object.entries(affected).filter(([, { length }]) => length > 0)) {
    for (const subject of subjects)
      locations.add(problem, { topic: TOPIC, partition: 0, offset: offsets.get(subject) });
    const more = subjects.length > SUBJECTS_SHOWN_MAX ? `, … (${subjects.length} in all)` : "";
    const names = `${subjects.slice(0, SUBJECTS_SHOWN_MAX).join(", ")}${more}`;
    phrases.push(`${problem}: ${names} at ${formatLocations(locations.list(), problem)}`);
  }
  return { phrases, ...locationsMember(locations) };
}

/** Finds the acknowledged schemas that some node lacks, and the ids that were seen with more than one schema. */
async function audit({ subjects, acked }: Registrations, urls: readonly string[], signal: AbortSignal) {
  const schemasById = new Map<number, Set<string>>();
  const note = (id: number, schema: string) => schemasById.getOrInsertComputed(id, () => new Set()).add(schema);
  const lostSubjects: string[] = [];
  for (const subject of subjects) {
    const limits = { what: `subject ${subject} to be readable`, timeoutMs: TIMEOUT_MS, signal };
    const versions = await Promise.all(urls.map((url) => waitFor(limits, () => readVersion(url, subject))));
    for (const version of versions) if (version !== null) note(version.id, version.schema);
    const id = acked.get(subject);
    if (id === undefined) continue;
    note(id, schemaOf(subject));
    if (!versions.every((version) => matches(version, subject, id))) lostSubjects.push(subject);
  }
  const shared = [...schemasById.values()].filter(({ size }) => size > 1);
  const sharedSchemas = new Set(shared.flatMap((each) => [...each]));
  const sharingSubjects = subjects.filter((subject) => sharedSchemas.has(schemaOf(subject)));
  return { lostSubjects, sharingSubjects, sharedIds: shared.length };
}

/** Writers on every node. Each registers new schemas under new subjects, and reads them back on the other nodes. */
class Registrations {
  /** Every subject for which a registration was sent. */
  readonly subjects: string[] = [];
  /** The acknowledged id of each subject's schema. */
  readonly acked = new Map<string, number>();
  reads = 0;
  /** The subject of each read that did not return the acknowledged schema. */
  readonly staleSubjects: string[] = [];
  longestGapMs = 0;
  #lastAckMs: number | undefined;
  #isStopped = false;
  readonly #writers: Promise<void>[];

  constructor(urls: readonly string[]) {
    this.#writers = urls.flatMap((url) => {
      const others = urls.filter((other) => other !== url);
      return Array.from({ length: WRITERS_PER_NODE }, () => this.#write(url, others));
    });
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#writers);
  }

  /** Requests fail while a node is down. A failed registration counts as unacknowledged. */
  async #write(url: string, others: readonly string[]): Promise<void> {
    while (!this.#isStopped) {
      const subject = `s${this.subjects.length}`;
      this.subjects.push(subject);
      const [result] = await Promise.allSettled([register(url, subject)]);
      if (result.status === "fulfilled") await this.#acknowledged(subject, result.value, others);
      await sleep(result.status === "fulfilled" ? PAUSE_MS : 5 * PAUSE_MS);
    }
  }

  async #acknowledged(subject: string, id: number, others: readonly string[]): Promise<void> {
    const nowMs = performance.now();
    this.longestGapMs = Math.max(this.longestGapMs, nowMs - (this.#lastAckMs ?? nowMs));
    this.#lastAckMs = nowMs;
    this.acked.set(subject, id);
    for (const read of await Promise.allSettled(others.map((url) => readVersion(url, subject)))) {
      if (read.status === "rejected") continue;
      this.reads++;
      if (!matches(read.value, subject, id)) this.staleSubjects.push(subject);
    }
  }
}

interface Version {
  readonly id: number;
  readonly schema: string;
}

/** Returns an Avro schema that is unique to the subject, in the form in which a registry stores it. */
function schemaOf(subject: string): string {
  return JSON.stringify({ type: "record", name: subject, fields: [{ name: "value", type: "long" }] });
}

function matches(version: Version | null, subject: string, id: number): boolean {
  return version?.id === id && version.schema === schemaOf(subject);
}

async function register(url: string, subject: string): Promise<number> {
  const response = await fetch(`${url}/subjects/${subject}/versions`, {
    method: "POST",
    headers: { "content-type": "application/vnd.schemaregistry.v1+json" },
    body: JSON.stringify({ schema: schemaOf(subject) }),
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`status ${response.status}: ${text}`);
  return (JSON.parse(text) as Version).id;
}

/** Resolves to null if the node does not know the subject. */
async function readVersion(url: string, subject: string): Promise<Version | null> {
  const response = await fetch(`${url}/subjects/${subject}/versions/latest`, {
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  const text = await response.text();
  if (response.status === 404) return null;
  if (!response.ok) throw new Error(`status ${response.status}: ${text}`);
  return JSON.parse(text) as Version;
}
