import { Cluster, RecordSender, readConfigs } from "@chronik/client";
import {
  type ConnectionOptions,
  type Handler,
  type Job,
  Queue,
  type QueueOptions,
  Worker,
  type WorkerOptions,
} from "@chronik/queue";
import { type NodeOptions, type RunningNode, startNode } from "@chronik/server";
import { onTestFinished, vi } from "vitest";

/** Allows short locks, and makes assignments change quickly. */
export const FAST = {
  "group.share.min.record.lock.duration.ms": 1000,
  "group.share.min.heartbeat.interval.ms": 100,
  "group.share.heartbeat.interval.ms": 100,
};

/** Starts a node that is closed after the test. */
export async function openNode(options: NodeOptions = {}): Promise<RunningNode> {
  const kafka = await startNode({ ...options, configs: { ...FAST, ...options.configs } });
  onTestFinished(() => kafka.close());
  return kafka;
}

export function adminOf({ port }: Pick<RunningNode, "port">): Cluster {
  const cluster = new Cluster([{ host: "127.0.0.1", port }]);
  onTestFinished(() => cluster.close());
  return cluster;
}

/** Returns the values that are set on a topic or a group itself. */
export async function ownConfigs(kafka: RunningNode, type: "topic" | "group", name: string): Promise<object> {
  const own = (await readConfigs(adminOf(kafka), { type, name })).filter(({ source }) => source === type);
  return Object.fromEntries(own.map(({ name, value }) => [name, value]));
}

/** Collects the messages of process warnings until the test ends. */
export function captureWarnings(): string[] {
  const messages: string[] = [];
  const spy = vi.spyOn(process, "emitWarning").mockImplementation((message) => void messages.push(String(message)));
  onTestFinished(() => spy.mockRestore());
  return messages;
}

export function openQueue<Data>(topic: string, options: QueueOptions<Data>): Queue<Data> {
  const queue = new Queue(topic, options);
  onTestFinished(() => queue.close(true));
  return queue;
}

/** Adds a job as another producer does. The names of the headers lack the prefix `chronik-`. */
export function addByHeaders(kafka: RunningNode, topic: string, data: unknown, fields: object): Promise<unknown> {
  const headers = Object.entries(fields).map(([name, text]) => ({
    key: `chronik-${name}`,
    value: Buffer.from(`${text}`),
  }));
  const record = { key: null, value: Buffer.from(JSON.stringify(data)), headers };
  return new RecordSender(adminOf(kafka), topic, "none").send(record);
}

export interface ObservedWorker<Data> {
  readonly worker: Worker<Data>;
  readonly completed: Job<Data>[];
  readonly failed: [Job<Data | undefined>, Error][];
  readonly lost: Job<Data | undefined>[];
  readonly errors: Error[];
}

/** Starts a worker that records its events and is closed after the test. */
export function openWorker<Data>(
  topic: string,
  handler: Handler<Data>,
  options: WorkerOptions<Data>,
): ObservedWorker<Data> {
  const worker = new Worker(topic, handler, options);
  const observed: ObservedWorker<Data> = { worker, completed: [], failed: [], lost: [], errors: [] };
  worker.on("completed", (job) => observed.completed.push(job));
  worker.on("failed", (job, error) => observed.failed.push([job, error]));
  worker.on("lockLost", (job) => observed.lost.push(job));
  worker.on("error", (error) => observed.errors.push(error));
  onTestFinished(() => worker.close(true));
  return observed;
}

/** Long enough for a loaded machine. */
export const WAIT = { timeoutMs: 90_000 };

export function until(holds: () => unknown): Promise<unknown> {
  return vi.waitUntil(holds, { timeout: WAIT.timeoutMs, interval: 5 });
}

/** A handler whose calls finish when the test says so. */
export function manualHandler<Data>(): { handler: Handler<Data>; calls: { job: Job<Data>; finish(): void }[] } {
  const calls: { job: Job<Data>; finish(): void }[] = [];
  return { calls, handler: (job) => new Promise<void>((finish) => calls.push({ job, finish })) };
}

export function numberedJobs(count: number): { data: number }[] {
  return Array.from({ length: count }, (_, data) => ({ data }));
}

/** Adds one job, and waits until a worker has completed it. */
export async function roundTrip(topic: string, options: ConnectionOptions & QueueOptions): Promise<void> {
  const data = "x".repeat(5000);
  await openQueue(topic, options).add(data);
  const { completed } = openWorker(topic, () => {}, options);
  await until(() => completed[0]?.data === data);
}
