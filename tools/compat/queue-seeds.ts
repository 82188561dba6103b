/** Runs an application on `@chronik/queue` in the simulator. It removes jobs, awaits outcomes and reuses job ids. */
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

const JOB_COUNT = 18;
/** Shorter than most jobs wait and run, so that it cannot hide an id that is freed too early. */
const WINDOW_MS = 200;
/** How often the producer tries to add a job whose id is taken. */
const ADDS_MAX = 5;
/** Jobs take these options in turn. */
const OPTIONS: readonly ((number: number) => JobOptions)[] = [
  () => ({}),
  () => ({ jobId: "shared" }),
  (number) => ({ jobId: `job-${number}` }),
  () => ({ jobId: "shared-until-finished", removeOnComplete: true, removeOnFail: true }),
  () => ({ delay: 150 }),
  (number) => (number % 12 === 5 ? { jobId: "shared" } : { jobId: "shared-until-finished", removeOnComplete: true }),
];

const isHopeless = (number: number): boolean => number % 5 === 4;
const keepsOutcome = (number: number): boolean => number % OPTIONS.length !== 5;
const optionsOf = (number: number): JobOptions => ({
  ...OPTIONS[number % OPTIONS.length]!(number),
  keepOutcome: keepsOutcome(number),
});
const isShared = (number: number): boolean => optionsOf(number).jobId?.startsWith("shared") === true;

/** Resolves with null if the result of a call is unknown. */
function orUnknown<Result>(call: Promise<Result>): Promise<Result | null> {
  return call.catch((error: unknown) =>
    error instanceof QueueError && error.retriable ? null : Promise.reject(error),
  );
}

async function addAndRemove({ brokers, store }: ProcessContext): Promise<void> {
  const defaultJobOptions = { backoff: { type: "fixed", delay: 200, jitter: 0.5 } } as const;
  const queue = new Queue<number, number>("jobs", { brokers, defaultJobOptions, deduplicationWindow: WINDOW_MS });
  await queue.setup({ partitions: 2, attempts: 10, lockDuration: 15_000 });
  await store.set("ready", true);
  const calls: Promise<void>[] = [];
  const remove = async (number: number, { id }: AddedJob): Promise<void> => {
    await sleep(Math.random() * 400);
    await store.set(`removal:${number}`, "unknown");
    const isRemoved = await orUnknown(queue.remove(id));
    if (isRemoved !== null) await store.set(`removal:${number}`, isRemoved ? Date.now() : "too late");
  };
  const lookUp = async (number: number, { id }: AddedJob): Promise<void> => {
    await sleep(Math.random() * 3000);
    const outcome = await orUnknown(queue.getOutcome(id));
    const owner = outcome && (outcome.result === undefined ? Number(outcome.error!.slice(3)) : outcome.result / 2);
    await store.set(`owner:${number}`, owner);
  };
  for (let number = (await store.get<number>("next")) ?? 0; number < JOB_COUNT; number++) {
    await store.set("next", number + 1);
    await sleep(Math.random() * 500);
    let job = await orUnknown(queue.add(number, optionsOf(number)));
    for (let count = 1; job?.deduplicated && count < ADDS_MAX; count++) {
      await sleep(Math.random() * 500);
      job = await orUnknown(queue.add(number, optionsOf(number)));
    }
    if (job === null || job.deduplicated) continue;
    await store.set(`added:${number}`, { job, atMs: Date.now() });
    if (isShared(number)) calls.push(lookUp(number, job));
    else if (Math.random() < 0.6) calls.push(remove(number, job));
  }
  await Promise.all(calls);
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

const counts = { added: 0, removed: 0, "too late": 0, unknown: 0, outcomes: 0, reused: 0 };
const countsBySeed = new Map<number, typeof counts>();

/** Checks a job that has taken the id of an earlier one. */
function checkReuse(store: RunResult["store"], holder: number, number: number, addedAtMs: number): void {
  const windowMs = optionsOf(holder).removeOnComplete ? 0 : WINDOW_MS;
  const freeAtMs = (store.get<number>(`ended:${holder}`) ?? Infinity) + windowMs;
  assert.ok(freeAtMs <= addedAtMs, `job ${number} was added while job ${holder} held its id`);
  // An add with an unknown result can take effect after later ones.
  const owner = store.get<number | null>(`owner:${number}`) ?? number;
  const isEarlier = owner < number && store.get(`added:${owner}`) !== undefined;
  assert.ok(!isEarlier, `the id of job ${number} yields the outcome of job ${owner}`);
}

function check({ seed, store }: RunResult): void {
  assert.ok(store.get("done"), "the producer has not finished");
  const own = { ...counts };
  const holders = new Map<string, number>();
  for (let number = 0; number < JOB_COUNT; number++) {
    const added = store.get<{ job: AddedJob; atMs: number }>(`added:${number}`);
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
    const holder = holders.get(added.job.id);
    if (holder !== undefined) {
      checkReuse(store, holder, number, added.atMs);
      own.reused++;
    }
    if (isShared(number)) holders.set(added.job.id, number);
    if (!keepsOutcome(number)) continue;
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
console.log(`${total("reused")} jobs took the id of an earlier one`);
