import { fork, type Scope, sleep, type Task, wait } from "@chronik/wal/internal";
import { listPoints, requireOwn } from "../bucket/catalog.ts";
import { requireListed } from "../bucket/listing-checks.ts";
import { isDamage } from "../error.ts";
import type { NowRequest, NowResponse } from "../messages.ts";
import { type BackupNode, liveNodes } from "../node.ts";
import type { Ownership } from "../ownership/ownership.ts";
import { sourcesInUse } from "../restore/topic-source.ts";
import { Semaphore } from "../semaphore.ts";
import { roundIntervalMs } from "../settings.ts";
import { FinalAudit, type FinalDamage } from "../sweep/final-audit.ts";
import { Sweeper } from "../sweep/sweeper.ts";
import { attempt } from "../task-errors.ts";
import type { Obstacle } from "./final-points.ts";
import { type RoundResult, Rounds } from "./rounds.ts";

/** The limit of the first pause, and of one after several attempts that failed. */
const PAUSE_MS = { first: 100, max: 1000 };
const RETRY_MS = 250;
/** Fewer consecutive failures are usual while leaders change, and are not logged. */
const FAILURES_LOGGED_FROM = 4;
const FAILURES_PER_LOG_LINE = 15;
/** A client's request fails after this many rounds that stored nothing complete and were not merely behind. */
const REQUEST_FAILURES_MAX = 6;
const REQUESTS_MAX = 100;
/** How often the latest point is looked up as a restore would, if no client asks for a point. */
const LISTING_CHECK_MS = 600_000;
const SWEEPS_PER_RETENTION = 28;
const SWEEP_FAILURES_REPORTED_FROM = 3;
const SWEEP_INTERVAL_MS = { first: 600_000, max: 6 * 3_600_000 };

/** A `chronik backup now`, or a restore that waits for the final point of a deleted topic. */
interface Request {
  readonly topicId: string | undefined;
  /** Cleared once a round has applied them. */
  flags: Pick<NowRequest, "full" | "takeOver">;
  failures: number;
  result: NowResponse | { readonly error: string };
}

/** Schedules the rounds and the sweeps while this node is the controller. */
export class Coordinator {
  readonly #node: BackupNode;
  readonly #scope: Scope;
  readonly #rounds: Rounds;
  readonly #requests = new Map<string, Request>();
  readonly #startMs: number;
  /** Starts the next round within this time. Null while one is running. */
  #wake: ((delayMs: number) => void) | null = null;
  /** The rounds that have begun since a deleted topic last changed. */
  #deletionRounds = 0;
  /** Consecutive rounds without a complete point. */
  #failures = 0;
  /** When the latest point was last found in a listing, by the monotonic clock. */
  #listedMs: number | null = null;
  readonly #sweeper: Sweeper;
  readonly #finalAudit = new FinalAudit();
  readonly #ownership: Ownership;
  readonly #sweeps = new Semaphore(1);
  #sweepFailures = 0;
  #sweepFailure: string | null = null;
  /** When the running sweep began, by the monotonic clock. */
  #sweepStartMs: number | null = null;
  readonly #damage: Record<"round" | "sweep", string | null> = { round: null, sweep: null };

  constructor(node: BackupNode, ownership: Ownership) {
    this.#node = node;
    this.#ownership = ownership;
    this.#scope = node.createScope();
    this.#sweeper = new Sweeper(node.host.ports.random.below(2 ** 31));
    this.#rounds = new Rounds(node, ownership, () => this.#sweeper.oldestRound);
    this.#startMs = node.host.ports.clock.monotonicMs();
    for (const task of [this.#runRounds(), this.#runSweeps()]) {
      this.#scope.run(task);
    }
  }

  /** The damage that the last round or sweep found in the latest point. */
  get damage(): string | null {
    return this.#damage.round ?? this.#damage.sweep;
  }

  /** The damage that the last sweep found in the final point of a deleted topic. */
  get finalDamage(): FinalDamage | null {
    return this.#finalAudit.damage;
  }

  /** Why deletion has fallen behind: several consecutive sweeps have failed, or one has outlasted its interval. */
  get sweepProblem(): string | null {
    if (this.#sweepFailures >= SWEEP_FAILURES_REPORTED_FROM) return this.#sweepFailure;
    const runningMs = this.#node.host.ports.clock.monotonicMs() - (this.#sweepStartMs ?? Number.POSITIVE_INFINITY);
    const isLate = runningMs > Math.max(this.#sweepIntervalMs, SWEEP_INTERVAL_MS.first);
    return isLate ? `its deletion has been running for ${Math.round(runningMs / 60_000)} minutes` : null;
  }

  get #sweepIntervalMs(): number {
    const { retentionMs, ageMsMax } = this.#node.settings;
    return Math.min(SWEEP_INTERVAL_MS.max, Math.max(retentionMs / SWEEPS_PER_RETENTION, ageMsMax));
  }

  stop(): void {
    this.#scope.close();
  }

  /** Starts a round for a new request, and returns the state of a known one. */
  request({ id, full, takeOver, topicId }: NowRequest): Request["result"] {
    const known = this.#requests.get(id);
    // A restore that is tried again may have the same id.
    if (topicId !== undefined && known !== undefined && "error" in known.result) this.#requests.delete(id);
    if (known !== undefined) return known.result;
    if (this.#requests.size >= REQUESTS_MAX) this.#requests.delete(this.#requests.keys().next().value!);
    const result = { timeMs: null, waitsFor: null };
    this.#requests.set(id, { topicId, flags: { full, takeOver }, failures: 0, result });
    if (topicId !== undefined) this.#deletionRounds = 0;
    this.#wake?.(0);
    return { ...result, isNew: true };
  }

  /** Call it when a topic is deleted, or a deleted one changes. The delay lets the leaders apply the change first. */
  deletionChanged(): void {
    this.#deletionRounds = 0;
    this.#wake?.(RETRY_MS);
  }

  get #pending(): Request[] {
    return [...this.#requests.values()].filter(({ result }) => "timeMs" in result && result.timeMs === null);
  }

  *#runRounds(): Task {
    const { clock } = this.#node.host.ports;
    const intervalMs = roundIntervalMs(this.#node.settings);
    // The caller may be inside the Raft message loop.
    yield* sleep(0);
    for (;;) {
      const startMs = clock.monotonicMs();
      const requests = this.#pending;
      this.#deletionRounds++;
      const isBehind = yield* this.#round(requests);
      const pending = this.#pending;
      const forPoints = pending.filter(({ topicId }) => topicId === undefined);
      const failures = Math.min(this.#failures, ...forPoints.map((request) => request.failures));
      const retryMs = Math.min(intervalMs, RETRY_MS * 2 ** Math.min(failures - 1, 10));
      const regularMs = this.#failures > 0 ? retryMs : intervalMs - (clock.monotonicMs() - startMs);
      const deletionMs = RETRY_MS * 2 ** Math.min(Math.max(0, this.#deletionRounds - 1), 20);
      const delayMs = this.#node.host.image().deletedTopics ? Math.min(regularMs, deletionMs) : regularMs;
      yield* this.#idle(isBehind || pending.some((request) => !requests.includes(request)) ? 0 : delayMs);
    }
  }

  #idle(delayMs: number): Task {
    return wait((done, { timers }) => {
      const resume = () => {
        this.#wake = null;
        done();
      };
      const { clock } = this.#node.host.ports;
      let timer = timers.set(Math.max(0, delayMs), resume);
      let dueMs = clock.monotonicMs() + delayMs;
      this.#wake = (withinMs) => {
        if (clock.monotonicMs() + withinMs >= dueMs) return;
        dueMs = clock.monotonicMs() + withinMs;
        timer.cancel();
        timer = timers.set(withinMs, resume);
      };
      return () => timer.cancel();
    });
  }

  /** Returns whether nodes ran out of time. */
  *#round(requests: readonly Request[]): Task<boolean> {
    const node = this.#node;
    const id = node.host.ports.random.uuid();
    const full = requests.some(({ flags }) => flags.full === true);
    const takeOver = requests.some(({ flags }) => flags.takeOver === true);
    const pauseMsMax = Math.min(PAUSE_MS.max, PAUSE_MS.first * 2 ** Math.floor(this.#failures / 2));
    let result: RoundResult;
    try {
      result = yield* this.#rounds.run({ attempt: id, pauseMsMax, full, takeOver, isRequested: requests.length > 0 });
      for (const request of requests) request.flags = {};
      if (takeOver) this.#ownership.refreshHolds();
      if (result.isPostponed) this.#deletionRounds = 0;
      this.#damage.round = null;
      if (full) this.#damage.sweep = null;
      // Tiered records are not uploaded again, so damage may remain.
      // After the damage that the last sweep found is repaired, the finding should not persist for minutes.
      const hasFinding =
        (this.#damage.sweep ?? this.finalDamage) !== null || this.#sweepFailures >= SWEEP_FAILURES_REPORTED_FROM;
      if (full || (requests.length > 0 && hasFinding && !this.#sweeps.isBusy)) yield* fork(this.#sweep());
      if (result.gaps.length === 0) yield* this.#checkListing(requests.length > 0);
    } catch (error) {
      result = { timeMs: 0, gaps: [node.describe(error as Error)], isBehind: false };
      if (isDamage(error)) this.#damage.round = error.message;
    }
    const problem = result.gaps.length === 0 ? null : result.gaps.join("; ");
    const nodes = liveNodes(node.host.image());
    // A node that misses the outcome reports a higher age, and releases its logs after a timeout.
    for (const each of nodes) yield* fork(attempt(node.ask(each, { kind: "outcome", attempt: id, problem })));
    this.#log(problem, result.isBehind);
    for (const request of requests) {
      const obstacle = this.#obstacleOf(request, result, problem);
      request.failures = result.isBehind || obstacle?.isExpected ? 0 : request.failures + 1;
      if (obstacle === null) request.result = { timeMs: result.timeMs, waitsFor: null };
      else if (request.failures >= REQUEST_FAILURES_MAX) request.result = { error: obstacle.reason };
      else request.result = { timeMs: null, waitsFor: obstacle.reason };
    }
    return result.isBehind;
  }

  /** Returns null if the round has fulfilled the request. */
  #obstacleOf({ topicId }: Request, { obstacles }: RoundResult, problem: string | null): Obstacle | null {
    if (topicId === undefined) return problem === null ? null : { reason: problem, isExpected: false };
    if (!this.#node.host.image().deletedTopics?.has(topicId)) return null;
    return obstacles?.get(topicId) ?? { reason: problem ?? "the upload is in progress", isExpected: false };
  }

  *#checkListing(isRequested: boolean): Task {
    const { host, bucket, head, settings } = this.#node;
    const nowMs = host.ports.clock.monotonicMs();
    const isDue = isRequested || nowMs - (this.#listedMs ?? this.#startMs) >= LISTING_CHECK_MS;
    if (head === null || !isDue) return;
    yield* requireListed(bucket, head, settings.requestTimeoutMs / 4);
    this.#listedMs = nowMs;
  }

  #log(problem: string | null, isBehind: boolean): void {
    const { logger } = this.#node.host.ports;
    if (problem === null && this.#failures >= FAILURES_LOGGED_FROM) logger.info("the backup is up to date again");
    this.#failures = problem === null ? 0 : this.#failures + 1;
    if (problem === null || (this.#failures - FAILURES_LOGGED_FROM) % FAILURES_PER_LOG_LINE !== 0) return;
    if (isBehind) logger.info("the backup is catching up", { reason: problem });
    else logger.warn("cannot store a complete restore point; retrying", { reason: problem });
  }

  *#runSweeps(): Task {
    const intervalMs = this.#sweepIntervalMs;
    const retryMs = Math.min(intervalMs, SWEEP_INTERVAL_MS.first);
    for (let delayMs = retryMs; ;) {
      yield* sleep(delayMs);
      delayMs = (yield* this.#sweep()) ? intervalMs : retryMs;
    }
  }

  /** Returns whether it succeeded, and found no damage. */
  *#sweep(): Task<boolean> {
    try {
      yield* this.#sweeps.run(this.#deleteExpired());
      this.#damage.sweep = null;
      this.#sweepFailures = 0;
      return this.finalDamage === null;
    } catch (error) {
      const reason = this.#node.describe(error as Error);
      const { logger } = this.#node.host.ports;
      // Damage has its own finding, and keeps only the objects that it affects.
      if (isDamage(error)) {
        this.#damage.sweep = reason;
        this.#sweepFailures = 0;
        logger.warn("the backup is damaged", { reason });
      } else {
        this.#sweepFailures++;
        this.#sweepFailure = reason;
        logger.warn("cannot delete the expired part of the backup; retrying later", { reason });
      }
      return false;
    } finally {
      this.#sweepStartMs = null;
    }
  }

  *#deleteExpired(): Task {
    const node = this.#node;
    const { host, retryingBucket: bucket, settings, head } = node;
    if (head === null) return;
    this.#sweepStartMs = host.ports.clock.monotonicMs();
    const objects = yield* this.#sweeper.sweep({
      bucket,
      settings,
      head,
      nowMs: (ageMs) => host.retentionNowMs(ageMs),
      mayDelete: this.#ownership.mayDelete,
      inUse: () => sourcesInUse(host.image(), node.directory),
      *requireOwn(points) {
        // Rounds continue meanwhile, and each of their points was committed before it was listed.
        yield* node.syncMetadata();
        requireOwn(points, node.head, bucket.url);
      },
    });
    if (objects > 0) host.ports.logger.info("deleted expired objects of the backup", { objects });
    yield* this.#finalAudit.run(bucket, yield* listPoints(bucket));
  }
}
