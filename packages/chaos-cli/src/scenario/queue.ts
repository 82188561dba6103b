import { setTimeout as sleep } from "node:timers/promises";
import { counted } from "@chronik/common";
import { Queue } from "@chronik/queue";
import { SeededRandom } from "@chronik/testkit";
import type { RecordPosition } from "../locations.ts";
import { JobSender } from "../queue/job-sender.ts";
import { LOCK_MS } from "../queue/jobs.ts";
import { Progress } from "../queue/progress.ts";
import { auditQueue, formatQueueVerdict } from "../queue/queue-audit.ts";
import { REPEAT_MS, ScheduleSender } from "../queue/schedule-sender.ts";
import { fetchShareLag } from "../queue/share-lag.ts";
import { WorkerPool } from "../queue/worker-pool.ts";
import { ms, type RunResult } from "../report.ts";
import { CommittedReader } from "../transactions/committed-reader.ts";
import { waitFor, within } from "../wait-for.ts";
import type { RunContext, Scenario } from "./scenario.ts";

const PARTITION_COUNT = 3;
/** Two for each partition, so that they compete for its jobs. */
const WORKER_COUNT = 6;
const ATTEMPTS = 5;
/** Jobs that every partition must complete before the next round of kills. */
const JOBS_PER_ROUND = 50;
/** Upper limit of the time for which a node stays down, and of the time from its kill to that of a worker. */
const DELAY_MS_MAX = 2000;
/** One round in this many kills all nodes. */
const ROUNDS_PER_OUTAGE = 10;
const TIMEOUT_MS = 120_000;
const LAG_POLL_MS = 200;
const PROGRESS_MS = 10_000;
const MINUTES_PER_KILL_MAX = 0.5;

export interface QueueOptions {
  /** Number of SIGKILLs, of nodes and workers together. */
  readonly kills: number;
  /** Seed for the choice of faults. */
  readonly seed: number;
}

interface Load {
  readonly topic: string;
  readonly jobs: Queue<number>;
  readonly sender: JobSender;
  readonly scheduler: ScheduleSender;
  readonly workers: WorkerPool;
  readonly progress: Progress;
}

/** Kills nodes and workers while jobs flow through a share group, and verifies that none is lost, revived or early. */
export function queue(options: QueueOptions): Scenario {
  return {
    name: "queue",
    stepCount: 4,
    minutesMax: 10 + options.kills * MINUTES_PER_KILL_MAX,
    overrides: [
      // Few partitions make restarts cheaper.
      "offsets.topic.num.partitions=3",
      "share.coordinator.state.topic.num.partitions=6",
      // Makes the share coordinator write snapshots and prune its topic during the run.
      "share.coordinator.snapshot.update.records.per.snapshot=50",
      `group.share.min.record.lock.duration.ms=${LOCK_MS}`,
      // A killed worker keeps its partitions until its session expires, which takes 45 s by default.
      "group.share.session.timeout.ms=4000",
      "group.share.heartbeat.interval.ms=500",
    ],
    measure: "longest gap in a partition's completed jobs",
    run: (context) => run(context, options),
  };
}

async function run(context: RunContext, options: QueueOptions): Promise<RunResult> {
  const { cluster, steps, run: name, signal } = context;
  const { bootstrapServers: brokers, directory } = cluster;
  const topic = `queue-${name}`;
  steps.step(`start three nodes: ${brokers.join(", ")}`);
  await cluster.start();
  const jobs = new Queue<number>(topic, { brokers });
  const progress = new Progress(PARTITION_COUNT);
  const onCompleted = (partition: number) => progress.noteCompletion(partition);
  const workers = new WorkerPool({ brokers, topic, directory, signal, onCompleted });
  try {
    const setup = jobs.setup({ partitions: PARTITION_COUNT, attempts: ATTEMPTS, lockDuration: LOCK_MS });
    await within({ what: "the queue to be set up", timeoutMs: TIMEOUT_MS, signal }, setup);
    await Promise.all(Array.from({ length: WORKER_COUNT }, () => workers.start()));
    const sender = new JobSender(jobs);
    const scheduler = new ScheduleSender(jobs, () => sender.sentCount++);
    return await runUnderLoad(context, { topic, jobs, sender, scheduler, workers, progress }, options);
  } finally {
    // Closing the queue also ends the senders.
    await Promise.all([jobs.close(true), workers.killAll()]);
  }
}

async function runUnderLoad(context: RunContext, load: Load, options: QueueOptions): Promise<RunResult> {
  const { cluster, steps, signal } = context;
  const { topic, sender, scheduler, workers, progress } = load;
  steps.step(
    `${WORKER_COUNT} workers process jobs; ${counted(options.kills, "kill")}, chosen by --seed ${options.seed}`,
  );
  const killed = await injectFaults(context, load, options);
  const tookMs = progress.longestStallMs;
  const kills = `${counted(killed.nodes, "kill")} of nodes and ${killed.workers} of workers`;
  steps.step(`${kills}; stop adding jobs and drain the group`);
  const faultsEndedMs = Date.now();
  await Promise.all([sender.stop(), scheduler.stop()]);
  await awaitDueJobs(context, load);
  const hasKeptSchedule = await scheduler.stopRepeating();
  const lag = await drain(context, topic);
  const journal = await workers.close();
  const deadLetters: string[] = [];
  const deadLetterPositions: RecordPosition[] = [];
  const deadLetterTopic = `dlq.${topic}`;
  await new CommittedReader({ cluster, topic: deadLetterTopic, signal }).readOn((partition, { value, offset }) => {
    deadLetters.push(value);
    deadLetterPositions.push({ topic: deadLetterTopic, partition, offset });
  });
  const { sentCount, acked } = sender;
  const { unexpectedExits, lostLocks, errors } = workers;
  const verdict = auditQueue({
    topic,
    sentCount,
    acked,
    journal,
    deadLetters,
    deadLetterPositions,
    lag,
    unexpectedExits,
    scheduling: { delayed: scheduler.jobs, hasKeptSchedule, faultsEndedMs },
  });
  steps.step(`read the journals of the workers and the dead-letter topic; workers reported ${lostLocks} lost locks`);
  return {
    passed: verdict.passed,
    summary: `${formatQueueVerdict(verdict)} after ${kills}; longest stall of a partition ${ms(tookMs)}`,
    tookMs,
    details: { seed: options.seed, killed, lostLocks, errors: Object.fromEntries(errors), verdict },
  };
}

/** Each round kills one node or all of them, and then a worker, during the outage or after it. */
async function injectFaults(context: RunContext, load: Load, { kills, seed }: QueueOptions) {
  const { cluster, steps, signal } = context;
  const { workers, sender } = load;
  const random = new SeededRandom(seed);
  const delay = () => sleep(random.between(0, DELAY_MS_MAX), undefined, { signal });
  const killed = { nodes: 0, workers: 0 };
  const left = () => kills - killed.nodes - killed.workers;
  const killNodes = async (nodeIds: readonly number[], downtime: Promise<void>) => {
    killed.nodes += nodeIds.length;
    await Promise.all([cluster.kill(nodeIds), downtime]);
    await cluster.start(nodeIds);
  };
  const killWorker = async (index: number) => {
    killed.workers++;
    await delay();
    await workers.kill(index);
    await workers.start();
  };
  let printedMs = performance.now();
  await awaitFlow(context, load);
  while (left() > 0) {
    const killsAll = random.between(1, ROUNDS_PER_OUTAGE) === 1 && left() > cluster.nodeIds.length;
    const faults = [killNodes(killsAll ? cluster.nodeIds : [random.pick(cluster.nodeIds)], delay())];
    if (left() > 0) faults.push(killWorker(random.between(0, WORKER_COUNT - 1)));
    // Both must end before a failure is reported, or the other could start a process after the cleanup.
    await Promise.allSettled(faults);
    await Promise.all(faults);
    await awaitFlow(context, load);
    if (performance.now() - printedMs < PROGRESS_MS) continue;
    printedMs = performance.now();
    steps.progress(`${kills - left()} of ${kills} killed, ${sender.acked.size} jobs added`);
  }
  return killed;
}

/** Waits until all replicas are in sync and every partition completes jobs. */
async function awaitFlow({ cluster, signal }: RunContext, { topic, sender, progress }: Load): Promise<void> {
  await cluster.waitForSync(topic);
  const targets = progress.counts.map((count) => count + JOBS_PER_ROUND);
  const flowing = waitFor({ what: "every partition to complete jobs", timeoutMs: TIMEOUT_MS, signal }, async () =>
    progress.counts.every((count, partition) => count >= targets[partition]!) ? true : undefined,
  );
  // Reports the error of a sender that has failed, which is the cause of the timeout.
  await flowing.catch(async (error: unknown) => {
    if (!signal.aborted) await sender.stop();
    throw error;
  });
}

/** Waits until every delayed job has been delivered, and the repeating job has run again. */
async function awaitDueJobs({ signal }: RunContext, { jobs, scheduler }: Load): Promise<void> {
  const until = (what: string, holds: () => Promise<boolean>) =>
    waitFor({ what, timeoutMs: TIMEOUT_MS, signal }, async () => (await holds()) || sleep(LAG_POLL_MS, undefined));
  await until("the delayed jobs to become due", async () => (await jobs.getJobCounts()).delayed === 0);
  // A job is no longer counted while it is being delivered. Deliveries are in order, so a later occurrence follows it.
  const laterMs = Date.now() + 3 * REPEAT_MS;
  await until("the repeating job to run", async () => ((await scheduler.nextRepetitionMs()) ?? laterMs) >= laterMs);
}

/** Waits for a lag of 0 until the timeout, and returns the last lag. */
async function drain({ cluster, signal }: RunContext, topic: string): Promise<number | undefined> {
  const deadlineMs = performance.now() + TIMEOUT_MS;
  for (;;) {
    const lag = await fetchShareLag(cluster, topic, PARTITION_COUNT);
    if (lag === 0 || performance.now() >= deadlineMs) return lag;
    await sleep(LAG_POLL_MS, undefined, { signal });
  }
}
