/** What the backup tests share: a bucket in a temporary directory, and nodes of the built package in this process. */
import * as fs from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join, sep } from "node:path";
import { pathToFileURL } from "node:url";
import type { ClusterStatus } from "@chronik/cli/testing";
import { Cluster, findOffsets, type IsolationLevel, LATEST } from "@chronik/client";
import { errorCodes, fetch } from "@chronik/kafka-protocol";
import { Kafka, logLevel, type Producer } from "kafkajs";
import { test as base, expect, onTestFinished, type TestAPI, vi } from "vitest";
import type {
  ClusterOptions,
  KafkaLogger,
  NodeOptions,
  RunningCluster,
  RunningKafka,
  RunningNode,
} from "../src/embedded/types.ts";
import { type CommandResult, chronik } from "./chronik-in-process.ts";
import { ChronikProcess, eventually } from "./chronik-process.ts";
import { sendRequest } from "./send-request.ts";

// Only the bundle has the worker thread of the object store.
const built: typeof import("../src/embedded/start.ts") = createRequire(import.meta.url)("../dist/index.cjs");

type Configs = NonNullable<NodeOptions["configs"]>;

/** The settings of a topic whose records leave the disks at the next retention check, and never expire. */
export const TIERED: Configs = {
  "remote.storage.enable": true,
  "local.retention.ms": 1,
  "retention.ms": -1,
  "segment.ms": 1,
};

/** The settings of a node that deletes a restore point about a second after it has stored the next one. */
export const SHORT_RETENTION: Configs = { "remote.backup.max.age.ms": 1000, "remote.backup.retention.ms": 1000 };

export const WITH_AUTHORIZER: Configs = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "allow.everyone.if.no.acl.found": true,
};

/** A directory that serves as an object store. */
export class TestBucket {
  readonly path: string;
  readonly url: string;
  /** The settings of a node that stores a restore point only when it becomes the controller, and on request. */
  readonly configs: Configs;

  constructor(path: string) {
    this.path = path;
    this.url = pathToFileURL(path).href;
    this.configs = {
      "remote.storage.url": this.url,
      "remote.backup.max.age.ms": 3_600_000,
      "remote.backup.shutdown.timeout.ms": 0,
      "log.retention.check.interval.ms": 100,
    };
  }

  /** Returns the paths of all objects, or of those in one directory of the backup, in order. */
  files(directory?: "data" | "holds" | "points" | "segments"): string[] {
    const all = fs.readdirSync(this.path, { recursive: true, withFileTypes: true });
    const paths = all.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
    const isWanted = (path: string) =>
      directory === undefined || path.slice(this.path.length).split(sep)[2] === directory;
    return paths.filter(isWanted).sort();
  }

  /** Returns the size and the modification time of every object, except those that are omitted. */
  snapshot(omitted: readonly string[] = []): Record<string, number[]> {
    const files = this.files().filter((file) => !omitted.includes(file));
    return Object.fromEntries(files.map((file) => [file, [fs.statSync(file).size, fs.statSync(file).mtimeMs]]));
  }

  /** Returns the index object of each restore point, oldest first. */
  indexes(): string[] {
    return this.files("points").map((marker) => join(marker, "../..", fs.readFileSync(marker, "utf8").trim()));
  }

  packWith(text: string): string {
    return this.#find("data", text);
  }

  segmentWith(text: string): string {
    return this.#find("segments", text);
  }

  #find(directory: "data" | "segments", text: string): string {
    const found = this.files(directory).find((file) => fs.readFileSync(file).includes(text));
    if (found === undefined) throw new Error(`no object under ${directory}/ contains "${text}"`);
    return found;
  }
}

/** Records what retention has done. */
export class RetentionLog implements KafkaLogger {
  /** The topics of which retention has deleted records. */
  readonly deleted: Set<unknown> = new Set();
  /** By topic, the last offset that has left the disks. */
  readonly #moved = new Map<unknown, number>();

  debug(): void {}
  warn(_message: string): void {}
  error(): void {}

  info(message: string, fields?: Readonly<Record<string, unknown>>): void {
    if (message === "records moved to remote storage") this.#moved.set(fields?.topic, Number(fields?.lastOffset));
    if (message === "records deleted by retention") this.deleted.add(fields?.topic);
  }

  hasMoved(topic: string, lastOffset: number): boolean {
    return (this.#moved.get(topic) ?? -1) >= lastOffset;
  }

  /** Resolves when the records up to this offset are only in the bucket. */
  untilMoved(topic: string, lastOffset: number): Promise<void> {
    return eventually(`offset ${lastOffset} of ${topic} to be moved`, async () => this.hasMoved(topic, lastOffset));
  }
}

interface Fixtures {
  /** A temporary directory. */
  cwd: string;
  bucket: TestBucket;
  /** The URL of the bucket. */
  url: string;
  logger: RetentionLog;
  /** A node that backs up to the bucket. It has the topics `orders`, with the records "one" and "two", and `users`. */
  kafka: RunningNode;
}

export const test: TestAPI<Fixtures> = base.extend<Fixtures>({
  // biome-ignore lint/correctness/noEmptyPattern: Vitest reads the dependencies of a fixture from this pattern.
  cwd: async ({}, use) => {
    const cwd = fs.mkdtempSync(join(tmpdir(), "chronik-backup-"));
    // `chronik backup verify` keeps its checkpoints there.
    vi.stubEnv("XDG_CACHE_HOME", join(cwd, "cache"));
    await use(cwd);
    vi.unstubAllEnvs();
    await Promise.all(running.splice(0).map((kafka) => kafka.close()));
    fs.rmSync(cwd, { recursive: true });
  },
  bucket: ({ cwd }, use) => use(new TestBucket(join(cwd, "bucket"))),
  url: ({ bucket }, use) => use(bucket.url),
  // biome-ignore lint/correctness/noEmptyPattern: Vitest reads the dependencies of a fixture from this pattern.
  logger: ({}, use) => use(new RetentionLog()),
  kafka: async ({ bucket, logger }, use) => {
    const configs = { ...bucket.configs, "log.roll.hours": 100 };
    await use(await start({ configs, logger, topics: [{ name: "orders", records: ["one", "two"] }, "users"] }));
  },
});

/** The nodes of the current test. They are closed before its directory is deleted. */
const running: RunningKafka[] = [];

/** Starts a node for the rest of the test, in memory unless it has a data directory. */
export async function start(options: NodeOptions): Promise<RunningNode> {
  const node = await built.startNode({ memory: options.dataDir === undefined, ...options });
  running.push(node);
  return node;
}

/** Starts a cluster for the rest of the test, in memory unless it has a data directory. */
export async function startCluster(options: ClusterOptions): Promise<RunningCluster> {
  const cluster = await built.startCluster({ memory: options.dataDir === undefined, ...options });
  running.push(cluster);
  return cluster;
}

/** Runs a command in a process of its own. */
export async function spawn(cwd: string, line: string): Promise<CommandResult> {
  const child = new ChronikProcess(line.split(" "), { cwd });
  return { code: await child.exited(), output: child.stdout + child.stderr };
}

/** Runs a command that must succeed, and returns its output. */
export async function succeed(kafka: Pick<RunningKafka, "brokers">, line: string): Promise<string> {
  const { code, output } = await chronik(kafka, line);
  expect(code, `chronik ${line}: ${output}`).toBe(0);
  return output;
}

/** Stores a restore point, and returns its time. */
export async function backUp(kafka: Pick<RunningKafka, "brokers">, { full = false } = {}): Promise<string> {
  return JSON.parse(await succeed(kafka, `backup now --json${full ? " --full" : ""}`)).time;
}

/** Moves an object away as soon as the topic is created. Then resolves with a function that puts it back. */
export function stallRestore(logger: KafkaLogger, topic: string, object: string, cwd: string): Promise<() => void> {
  const away = join(cwd, "object");
  return new Promise((resolve) => {
    const spy = vi.spyOn(logger, "info").mockImplementation((message, fields) => {
      if (message !== "topic created" || fields?.topic !== topic) return;
      spy.mockRestore();
      fs.renameSync(object, away);
      resolve(() => fs.renameSync(away, object));
    });
  });
}

export async function values(kafka: RunningKafka, topic: string): Promise<unknown[]> {
  return (await kafka.records(topic)).map(({ value }) => value);
}

/** Resolves when partition 0 has no open transaction. The markers are written after the response to a commit. */
export async function untilTransactionsEnd({ brokers }: Pick<RunningKafka, "brokers">, topic: string): Promise<void> {
  const cluster = new Cluster(brokers.map((each) => ({ host: "127.0.0.1", port: Number(each.split(":")[1]) })));
  const endOf = async (isolation: IsolationLevel) =>
    [...(await findOffsets(cluster, [{ topic, partition: 0 }], LATEST, isolation)).values()][0]!;
  const haveEnded = async () => (await endOf("read_uncommitted")) <= (await endOf("read_committed"));
  await eventually(`the transactions in ${topic} to end`, haveEnded).finally(() => cluster.close());
}

/** Returns the values that a consumer with `read_committed` receives once all transactions have ended. */
export async function committedValues(kafka: Pick<RunningKafka, "brokers">, topic: string): Promise<string[]> {
  await untilTransactionsEnd(kafka, topic);
  return (await succeed(kafka, `consume ${topic} --isolation-level read_committed`)).split("\n").slice(0, -1);
}

/**
 * Resolves when a fetch of partition 0 fails with KAFKA_STORAGE_ERROR. `chronik consume` would retry for 30 seconds.
 */
export function untilUnreadable({ port }: RunningNode, topic: string, fetchOffset: number): Promise<void> {
  const topics = [{ topic, partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 100_000 }] }];
  const request = { maxWaitMs: 10_000, minBytes: 1, maxBytes: 100_000, topics };
  return eventually(`an error at offset ${fetchOffset} of ${topic}`, async () => {
    const { responses } = await sendRequest({ host: "127.0.0.1", port }, fetch, request, 11);
    const { errorCode, records } = responses[0]!.partitions[0]!;
    expect(records?.length ?? 0).toBe(0);
    return errorCode === errorCodes.KAFKA_STORAGE_ERROR;
  });
}

/** Returns the messages of the findings of one kind that `chronik status` shows, with their advice. */
export async function findings(kafka: Pick<RunningKafka, "brokers">, kind: string): Promise<string[]> {
  const status: ClusterStatus = JSON.parse((await chronik(kafka, "status --json")).output);
  return status.findings.filter((each) => each.kind === kind).map(({ message, advice }) => `${message}; ${advice}`);
}

/** Connects a transactional producer for the rest of the test. */
export async function connectProducer(
  { brokers }: Pick<RunningKafka, "brokers">,
  transactionalId = "t",
): Promise<Producer> {
  const client = new Kafka({ brokers, logLevel: logLevel.NOTHING, retry: { initialRetryTime: 50, retries: 10 } });
  const producer = client.producer({ transactionalId, idempotent: true, maxInFlightRequests: 1 });
  await producer.connect();
  onTestFinished(() => producer.disconnect());
  return producer;
}

/** Writes a transaction of one record, which takes two offsets with its marker. */
export async function transact(
  producer: Producer,
  topic: string,
  value: string,
  end: "commit" | "abort",
): Promise<void> {
  const transaction = await producer.transaction();
  await transaction.send({ topic, messages: [{ value }] });
  await transaction[end]();
}
