/** Runs an application on `@chronik/queue` in the simulator. It removes jobs, awaits outcomes and reuses a job id. */
import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import {
  type AddedJob,
  JobFailedError,
  type JobOptions,
  Queue,
  QueueError,
  UnrecoverableError,
  Worker,
} from "../../packages/queue/src/index.ts";
import { type ProcessContext, type RunResult, simulate } from "../../packages/simulator/src/index.ts";
import { parseFlags, positiveInteger } from "../command.ts";

const USAGE = `Usage: npm run verify queue -- [--seeds <n>] [--first <seed>]

  --seeds <n>     Number of simulated runs (default: 30)
  --first <seed>  The first seed (default: 1)`;

const JOB_COUNT = 16;
/** These jobs share an id, which each holds until it has finished. */
const isExclusive = (number: number): boolean => number % 4 === 3;
const isHopeless = (number: number): boolean => number % 5 === 4;

function optionsOf(number: number): JobOptions {
  if (isExclusive(number)) return { jobId: "exclusive", removeOnComplete: true, removeOnFail: true };
  return [{}, { jobId: `job-${number}` }, { delay: 150 }][number % 4]!;
}

/** Resolves with null if the result of a call is unknown. */
function orUnknown<Result>(call: Promise<Result>): Promise<Result | null> {
  return call.catch((error: unknown) =>
    error instanceof QueueError && error.retriable ? null : Promise.reject(error),
  );
}

async function addAndRemove({ brokers, store }: ProcessContext): Promise<void> {
  const defaultJobOptions = { keepOutcome: true, backoff: { type: "fixed", delay: 200, jitter: 0.5 } } as const;
  const queue = new Queue<number>("jobs", { brokers, defaultJobOptions });
  await queue.setup({ partitions: 2, attempts: 10, lockDuration: 15_000 });
  await store.set("ready", true);
  const removals: Promise<void>[] = [];
  const remove = async (number: number, { id }: AddedJob): Promise<void> => {
    await sleep(Math.random() * 400);
    await store.set(`removal:${number}`, "unknown");
    const isRemoved = await orUnknown(queue.remove(id));
    if (isRemoved !== null) await store.set(`removal:${number}`, isRemoved ? Date.now() : "too late");
  };
  for (let number = (await store.get<number>("next")) ?? 0; number < JOB_COUNT; number++) {
    await store.set("next", number + 1);
    await sleep(Math.random() * 500);
    const job = await orUnknown(queue.add(number, optionsOf(number)));
    if (job === null || job.deduplicated) continue;
    await store.set(`added:${number}`, { job, atMs: Date.now() });
    if (!isExclusive(number) && Math.random() < 0.6) removals.push(remove(number, job));
  }
  await Promise.all(removals);
  await store.set("done", true);
  await queue.close();
}

async function work({ brokers, store }: ProcessContext): Promise<void> {
  while (!(await store.get("ready"))) await sleep(100);
  const worker = new Worker<number, number>(
    "jobs",
    async ({ data: number, attemptsMade }) => {
      await store.set(`started:${number}`, Date.now());
      await sleep(Math.random() * 900);
      if (number % 3 === 0 && attemptsMade === 0) throw new Error("try again");
      if (!(await store.get(`ended:${number}`))) await store.set(`ended:${number}`, Date.now());
      if (isHopeless(number)) throw new UnrecoverableError(`no ${number}`);
      return number * 2;
    },
    { brokers },
  );
  for (const event of ["error", "failed", "lockLost"] as const) worker.on(event, () => {});
}

/** Waits in another process than the one that has added the job. */
async function awaitOutcomes({ brokers, store }: ProcessContext): Promise<void> {
  const queue = new Queue<number>("jobs", { brokers });
  const awaited = new Set<string>();
  const wait = async (key: string, job: AddedJob): Promise<void> => {
    const describe = (error: unknown) => {
      if (error instanceof JobFailedError) return `failed: ${error.message}`;
      if (!(error instanceof QueueError)) throw error;
      return error.retriable ? null : `none: ${error.message}`;
    };
    const outcome = await queue.waitUntilFinished(job).catch(describe);
    if (outcome === null) awaited.delete(key);
    else await store.set(key.replace("added", "outcome"), outcome);
  };
  for (; ; await sleep(300)) {
    for (const { key, value } of await store.entries<{ job: AddedJob }>("added:")) {
      if (awaited.has(key) || (await store.get(key.replace("added", "outcome"))) !== undefined) continue;
      awaited.add(key);
      void wait(key, value.job);
    }
  }
}

const counts = { added: 0, removed: 0, "too late": 0, unknown: 0, outcomes: 0 };
const countsBySeed = new Map<number, typeof counts>();

function check({ seed, store }: RunResult): void {
  assert.ok(store.get("done"), "the producer has not finished");
  const own = { ...counts };
  let holder: number | null = null;
  for (let number = 0; number < JOB_COUNT; number++) {
    const added = store.get<{ atMs: number }>(`added:${number}`);
    if (added === undefined) continue;
    own.added++;
    const removal = store.get<number | "too late" | "unknown">(`removal:${number}`);
    const outcome = store.get<number | string>(`outcome:${number}`);
    const hasNone = String(outcome).startsWith("none: ");
    if (removal !== undefined) own[typeof removal === "number" ? "removed" : removal]++;
    if (typeof removal === "number") {
      assert.ok((store.get<number>(`started:${number}`) ?? 0) < removal, `job ${number} started after its removal`);
    }
    // A removed job has an outcome if an earlier attempt was interrupted after it had stored one.
    if (hasNone && removal !== undefined && removal !== "too late") continue;
    if (isExclusive(number)) {
      const isFree: boolean = holder === null || (store.get<number>(`ended:${holder}`) ?? Infinity) <= added.atMs;
      assert.ok(isFree, `job ${number} was added while job ${holder} held its id`);
      holder = number;
    }
    assert.strictEqual(outcome, isHopeless(number) ? `failed: no ${number}` : number * 2, `job ${number}: ${outcome}`);
    own.outcomes++;
  }
  countsBySeed.set(seed, own);
}

const { values } = parseFlags(USAGE, {
  options: { seeds: { type: "string", default: "30" }, first: { type: "string", default: "1" } },
});
const first = positiveInteger("first", values.first);
const seeds = Array.from({ length: positiveInteger("seeds", values.seeds) }, (_, at) => first + at);
const processes = { producer: addAndRemove, worker: { run: work, instances: 2 }, waiter: awaitOutcomes };
await simulate({ processes, check, seeds, stableMs: 1000 });
const total = (name: keyof typeof counts) => [...countsBySeed.values()].reduce((sum, each) => sum + each[name], 0);
console.log(`${seeds.length} seeds passed; ${total("added")} jobs, ${total("outcomes")} outcomes awaited`);
console.log(`removals: ${total("removed")} confirmed, ${total("too late")} too late, ${total("unknown")} unknown`);
