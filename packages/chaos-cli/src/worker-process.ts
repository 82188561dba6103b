// A worker of the `queue` scenario, in its own process so that it can be killed. Takes its options as the first
// argument, and closes gracefully when its parent sends a message.
import { setTimeout as sleep } from "node:timers/promises";
import { type Job, UnrecoverableError, Worker } from "@chronik/queue";
import { kindOf, LONG_JOB_MS, REPEATING_JOB } from "./queue/jobs.ts";
import { machineTimeMs, openJournal } from "./queue/journal.ts";
import type { WorkerMessage, WorkerProcessOptions } from "./queue/worker-pool.ts";

const CONCURRENCY = 8;
/** Long enough that a kill usually interrupts some jobs. */
const JOB_MS = 30;
const TICK_MS = 10;

const { brokers, topic, journalFile } = JSON.parse(process.argv[2]!) as WorkerProcessOptions;
const record = openJournal(journalFile);
const send = (message: WorkerMessage): void => void process.send?.(message);

// A delivery can wait in a socket while this process is blocked, and another worker can complete the job meanwhile.
// The event loop polls its sockets between two ticks, so a delivery has arrived after the tick before the last.
let lastTickMs = machineTimeMs();
let previousTickMs = lastTickMs;
setInterval(() => {
  previousTickMs = lastTickMs;
  lastTickMs = machineTimeMs();
}, TICK_MS).unref();

async function handle(received: Job<number>): Promise<void> {
  const { data: job, id: jobId, partition, offset, deliveryCount, attemptsMade } = received;
  const id = `${partition}:${offset}`;
  const start = { job, id, atMs: previousTickMs, wallMs: Date.now(), ...(attemptsMade > 0 && { isRetry: true }) };
  // The id of an occurrence is `<schedule id>:<due time>`.
  if (job === REPEATING_JOB) return record({ event: "repeated", ...start, dueMs: Number(jobId.split(":")[1]) });
  record({ event: "started", ...start });
  const kind = kindOf(job);
  await sleep(kind === "slow" ? LONG_JOB_MS : JOB_MS);
  if (kind === "rejected") throw new UnrecoverableError("rejected on purpose");
  if (kind === "alwaysFails" || (kind === "failsOnce" && deliveryCount === 1)) throw new Error("failed on purpose");
  if (kind === "blocks" && deliveryCount === 1)
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, LONG_JOB_MS);
  record({ event: "succeeded", job, id, atMs: machineTimeMs() });
}

const worker = new Worker(topic, handle, { brokers, concurrency: CONCURRENCY });
worker.on("ready", () => send({ kind: "ready" }));
worker.on("completed", ({ data: job, partition, offset }) => {
  if (job === REPEATING_JOB) return;
  record({ event: "confirmed", job, id: `${partition}:${offset}`, atMs: machineTimeMs() });
  send({ kind: "completed", partition });
});
worker.on("failed", (_job, { message }) => send({ kind: "error", message }));
worker.on("lockLost", () => send({ kind: "lockLost" }));
worker.on("error", ({ message }) => send({ kind: "error", message }));
process.on("message", () => void worker.close());
process.on("disconnect", () => process.exit(1));
// Only the worker keeps the process alive, as in an application.
process.channel?.unref();
