/**
 * The pending calls of `waitUntilFinished` for one group. Two loops serve all of them.
 *
 * One follows the outcome topic. An outcome ends a wait only once its record has been acknowledged, because only then
 * are the job's ids free and its dead letter written.
 *
 * The other checks where the jobs are. It finds the run of a job that is known only by its id, notices a job that ends
 * without an outcome, and confirms that a failed job has not been redriven.
 *
 * If the attempts of a redriven job end without an outcome, its wait rejects with the error from before the redrive.
 */
import {
  ClientError,
  type Cluster,
  isRetriableError,
  type OutcomeEntry,
  type OutcomeIndex,
  outcomeIndexOf,
  PartialRead,
  type QueueName,
  readRanges,
  type JobOutcome as StoredOutcome,
} from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { QueueError } from "../errors.ts";
import type { JobLocator } from "./job-locator.ts";
import { OutcomeWatch } from "./outcome-watch.ts";
import { spanAt } from "./partition-jobs.ts";
import { WakeableLoop } from "./wakeable-loop.ts";

interface Wait {
  readonly id: string;
  /** Null until a check has found the job. */
  runId: string | null;
  checkAtMs: number;
  /** Number of consecutive checks that found neither the job nor its outcome. */
  missCount: number;
  failingSinceMs: number | null;
  /** The last failed outcome for which a check was requested. */
  noticed: OutcomeEntry | null;
  /** An outcome after which the job has not run again. */
  confirmed: OutcomeEntry | null;
  /** An outcome whose record retention or compaction has removed. */
  unreadable: OutcomeEntry | null;
  resolve(outcome: StoredOutcome): void;
  reject(error: unknown): void;
}

/** Checks are due at multiples of this, so that waits share their requests. */
const CHECK_INTERVAL_MS = 2000;
/** A delayed job takes requests of its own, so the interval grows by this much for each wait. */
const DELAYED_CHECK_MS = 10;
/** After this pause, a second check must agree, because a node's metadata can lag. */
const RECHECK_MS = 250;
/** The pause while no fetch can wait for the next outcome, and after a failure. */
const POLL_MS = 100;

export class JobWaits {
  readonly #cluster: Cluster;
  readonly #locator: () => Promise<JobLocator>;
  readonly #timeoutMs: number;
  readonly #waits = new Set<Wait>();
  readonly #watch: OutcomeWatch;
  readonly #following = new WakeableLoop(() => this.#follow());
  readonly #checking = new WakeableLoop(() => this.#checkDueWaits());
  #failingSinceMs: number | null = null;
  /** Number of consecutive rounds that have only waited for acknowledgements. */
  #idleRounds = 0;

  /**
   * @param locator Called for each round, because the default group can change when the first worker starts.
   * @param timeoutMs How long the reads may keep failing.
   */
  constructor(cluster: Cluster, locator: () => Promise<JobLocator>, timeoutMs: number) {
    this.#cluster = cluster;
    this.#locator = locator;
    this.#timeoutMs = timeoutMs;
    this.#watch = new OutcomeWatch(cluster, () => this.#following.wake());
  }

  /** Calls one of the functions, unless the returned function is called first. */
  add(id: string, runId: string | null, resolve: Wait["resolve"], reject: Wait["reject"]): () => void {
    const remove = () => {
      const wasPending = this.#waits.delete(wait);
      // Lets the loops end, so that their timers do not keep the process alive.
      if (this.#waits.size === 0) for (const loop of [this.#following, this.#checking]) loop.wake();
      return wasPending;
    };
    const wait: Wait = {
      id,
      runId,
      checkAtMs: runId === null ? 0 : nextCheckMs(0),
      missCount: 0,
      failingSinceMs: null,
      noticed: null,
      confirmed: null,
      unreadable: null,
      resolve: (outcome) => void (remove() && resolve(outcome)),
      reject: (error) => void (remove() && reject(error)),
    };
    this.#waits.add(wait);
    this.#following.wake();
    this.#checking.wake();
    return remove;
  }

  rejectAll(error: unknown): void {
    for (const wait of this.#waits) wait.reject(error);
  }

  async #follow(): Promise<number | null> {
    if (this.#waits.size === 0) {
      this.#failingSinceMs = null;
      return null;
    }
    try {
      const { queue } = await this.#locator();
      const index = await this.#refresh(queue);
      const isAwaitingAcknowledgement = await this.#deliver(queue, index);
      this.#failingSinceMs = null;
      const isWatching = this.#watch.start(queue.topic, index);
      if (isAwaitingAcknowledgement) return Math.min(2 ** this.#idleRounds++, CHECK_INTERVAL_MS);
      this.#idleRounds = 0;
      return isWatching ? CHECK_INTERVAL_MS : POLL_MS;
    } catch (error) {
      this.#failingSinceMs ??= nodeClock.monotonicMs();
      if (this.#isFatal(error, this.#failingSinceMs)) this.rejectAll(error);
      return POLL_MS;
    }
  }

  /** Ends the waits whose outcome is final. Returns whether another outcome only lacks its acknowledgement. */
  async #deliver(queue: QueueName, index: OutcomeIndex): Promise<boolean> {
    const candidates = [...this.#waits].flatMap((wait) => {
      const entry = wait.runId === null ? null : outcomeOf(wait, index);
      return entry === null ? [] : { wait, entry };
    });
    const acknowledged = await this.#findAcknowledged(
      queue,
      candidates.map(({ entry }) => entry),
    );
    const ended = candidates.filter(({ entry }) => acknowledged.has(entry));
    const final = ended.filter(({ wait, entry }) => entry.state === "completed" || isSame(entry, wait.confirmed));
    const outcomes = await index.load(final.map(({ entry }) => entry));
    for (const { wait, entry } of final) {
      if (outcomes.has(entry)) wait.resolve(outcomes.get(entry)!);
      else wait.unreadable = entry;
    }
    for (const { wait, entry } of ended) {
      if (!this.#waits.has(wait) || isSame(entry, wait.noticed)) continue;
      Object.assign(wait, { noticed: entry, checkAtMs: 0 });
      this.#checking.wake();
    }
    if (final.length > 0) this.#idleRounds = 0;
    return ended.length < candidates.length;
  }

  /** Skips an unavailable partition, which the checks report. */
  async #findAcknowledged(queue: QueueName, entries: readonly OutcomeEntry[]): Promise<Set<OutcomeEntry>> {
    const byPartition = Map.groupBy(entries, ({ jobPartition }) => jobPartition);
    const keys = Array.from(byPartition.keys(), (partition) => ({ ...queue, partition }));
    const partial = new PartialRead();
    const found = (await partial.findOnline(this.#cluster, keys)).map(async (key) => {
      const ranges = await partial.read(key, () => readRanges(this.#cluster, key));
      return ranges ? byPartition.get(key.partition)!.filter(({ jobOffset }) => !spanAt(ranges, jobOffset)) : [];
    });
    return new Set((await Promise.all(found)).flat());
  }

  async #checkDueWaits(): Promise<number | null> {
    const due = [...this.#waits].filter(({ checkAtMs }) => checkAtMs <= nodeClock.monotonicMs());
    if (due.length > 0) {
      const opening = this.#locator().then(async (locator) => ({ locator, index: await this.#refresh(locator.queue) }));
      const check = async (wait: Wait) => {
        wait.checkAtMs = Number.POSITIVE_INFINITY;
        const checkAtMs = await opening
          .then(({ locator, index }) => this.#check(wait, locator, index))
          .catch((error: unknown) => this.#onCheckFailure(wait, error));
        // An outcome that has arrived meanwhile needs a check of its own.
        wait.checkAtMs = Math.min(wait.checkAtMs, checkAtMs);
      };
      await Promise.all(due.map(check));
    }
    if (this.#waits.size === 0) return null;
    let firstAtMs = Number.POSITIVE_INFINITY;
    for (const { checkAtMs } of this.#waits) firstAtMs = Math.min(firstAtMs, checkAtMs);
    return firstAtMs - nodeClock.monotonicMs();
  }

  /** Returns the time of the next check. */
  async #check(wait: Wait, locator: JobLocator, index: OutcomeIndex): Promise<number> {
    const { id, runId } = wait;
    const name = `job ${id} of ${locator.queue.topic}`;
    // A job frees its id before it is acknowledged, so it must not be mistaken for the next job with that id.
    const earlier = runId === null ? index.newest(id) : index.get(id, runId);
    const place = await locator.locate({ id, runId, except: earlier });
    if (place === null) await this.#refresh(locator.queue);
    wait.failingSinceMs = null;
    if (place !== null) {
      if (place.runId === null) throw notKept(name);
      // A failed outcome stays valid, because this may be an earlier attempt's record that is yet to be acknowledged.
      if (runId === null) this.#following.wake();
      Object.assign(wait, { runId: place.runId, missCount: 0 });
      return nextCheckMs(place.state === "delayed" && !place.isSent ? this.#waits.size * DELAYED_CHECK_MS : 0);
    }
    const entry = outcomeOf(wait, index);
    if (entry === null) {
      if (wait.missCount++ > 0) throw noOutcome(name);
      return nodeClock.monotonicMs() + RECHECK_MS;
    }
    Object.assign(wait, { runId: entry.runId, confirmed: entry, missCount: 0 });
    this.#following.wake();
    return nextCheckMs(0);
  }

  #onCheckFailure(wait: Wait, error: unknown): number {
    wait.failingSinceMs ??= nodeClock.monotonicMs();
    if (this.#isFatal(error, wait.failingSinceMs)) wait.reject(error);
    return nodeClock.monotonicMs() + RECHECK_MS;
  }

  #isFatal(error: unknown, failingSinceMs: number): boolean {
    return !isRetriableError(error) || nodeClock.monotonicMs() - failingSinceMs >= this.#timeoutMs;
  }

  async #refresh(queue: QueueName): Promise<OutcomeIndex> {
    const index = outcomeIndexOf(this.#cluster, queue);
    const [missing] = (await index.refresh()).missing;
    if (missing !== undefined) throw new ClientError("NOT_NOW", `cannot read the outcomes: ${missing.reason}`);
    return index;
  }
}

export function notKept(name: string): QueueError {
  const message = `${name} keeps no outcome; add it with the option keepOutcome: true to wait for it`;
  return new QueueError(message, { retriable: false, code: "OUTCOME_NOT_KEPT" });
}

function noOutcome(name: string): QueueError {
  const causes =
    "it was removed or canceled, the broker made it a dead letter after crashes, it was added without keepOutcome, " +
    "its worker is too old or reported an error, its outcome has expired, or there never was such a job";
  const message = `${name} is not in the queue and has no outcome: ${causes}`;
  return new QueueError(message, { retriable: false, code: "NO_OUTCOME" });
}

function outcomeOf({ id, runId, unreadable }: Wait, index: OutcomeIndex): OutcomeEntry | null {
  const entry = index.get(id, runId);
  return entry === null || isSame(entry, unreadable) ? null : entry;
}

/** The index creates new entries for the same records after a change of leader. */
function isSame(a: OutcomeEntry, b: OutcomeEntry | null): boolean {
  return a.partition === b?.partition && a.offset === b.offset && a.timeMs === b.timeMs;
}

function nextCheckMs(extraMs: number): number {
  return (Math.floor((nodeClock.monotonicMs() + extraMs) / CHECK_INTERVAL_MS) + 1) * CHECK_INTERVAL_MS;
}
