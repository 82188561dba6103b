import { isCoordinatorTopic, type Partition } from "@chronik/broker/internal";
import { nextTurn, Scope, sleep, type Task, TaskSlot } from "@chronik/wal/internal";
import { chainKey, type Point } from "../bucket/point.ts";
import { type Failure, type PeerRequest, type ResponseTo, withEpoch } from "../messages.ts";
import type { BackupNode } from "../node.ts";
import type { Sealer } from "../sealed/sealer.ts";
import { Bases } from "./bases.ts";
import { CutLog } from "./cut-log.ts";
import { NodeUpload } from "./node-upload.ts";

/** An attempt about which the controller has been silent for this long, beyond a request to the store, is given up. */
const SILENCE_MS = 10_000;
const CHAINS_PER_TURN = 200;

type RoundRequest = Extract<PeerRequest, { attempt: string }>;
type RequestOf<Kind> = Extract<RoundRequest, { kind: Kind }>;

/** This node's part in one attempt at a round. */
interface Attempt {
  readonly request: RequestOf<"prepare">;
  readonly scope: Scope;
  /** Runs the next two. It is not `scope`, which only logs bugs: one that occurs as commits resume must stop the node. */
  readonly limits: Scope;
  /** Runs while commits are paused. */
  readonly pause: TaskSlot;
  readonly silence: TaskSlot;
  /** Undefined while it is loading. */
  point?: Point | null;
  cut?: {
    readonly monotonicMs: number;
    readonly logs: readonly CutLog[];
    readonly omitted: string | undefined;
    /** The high watermark of each local replica at the cut. A follower's is at most its leader's. */
    readonly highWatermarks: WeakMap<Partition, number>;
    readonly settled: readonly string[];
  };
  upload?: NodeUpload;
  /** Null while the upload is running. */
  part?: string | null;
  error?: string;
}

/**
 * Follows the controller through the steps of a round (`controller/rounds.ts`).
 *
 * Invariant: commits are paused for no longer than the controller's limit, and never while the store is accessed.
 */
export class Uploader {
  /** When the last cut that is known to be in a complete point was taken, by the monotonic clock. */
  coveredMs: number | null = null;
  /** For each local replica, an offset below which all records are in a complete restore point. */
  coveredOffsets = new WeakMap<Partition, number>();
  /** Why the last round stored no complete point. */
  problem: string | null = null;
  /** When the controller last sent a request. */
  contactMs = Number.NEGATIVE_INFINITY;
  readonly #node: BackupNode;
  readonly #bases: Bases;
  readonly #sealer: Sealer;
  #attempt: Attempt | null = null;

  constructor(node: BackupNode, sealer: Sealer) {
    this.#node = node;
    this.#sealer = sealer;
    this.#bases = new Bases(() => node.host.ports.clock.monotonicMs());
  }

  handle(request: RoundRequest): object {
    this.contactMs = this.#node.host.ports.clock.monotonicMs();
    if (request.kind === "prepare" && request.attempt !== this.#attempt?.request.attempt) this.#begin(request);
    const attempt = request.attempt === this.#attempt?.request.attempt ? this.#attempt : null;
    if (request.kind === "outcome") return this.#conclude(attempt, request.problem);
    if (attempt === null) return { error: "it has restarted or given up the round" };
    attempt.silence.start(this.#awaitController(attempt));
    if (attempt.error !== undefined) return { error: attempt.error };
    switch (request.kind) {
      case "prepare":
        return { isReady: attempt.point !== undefined };
      case "pause":
        return this.#pause(attempt, request.limitMs);
      case "resume":
        return this.#resume(attempt);
      case "upload":
        return this.#upload(attempt);
    }
  }

  stop(): void {
    this.#end();
    this.#bases.dropInvalid(Number.POSITIVE_INFINITY);
  }

  #begin(request: RequestOf<"prepare">): void {
    this.#end();
    const limits = new Scope(this.#node.host.ports.timers);
    const attempt: Attempt = {
      request,
      scope: this.#node.createScope(),
      limits,
      pause: new TaskSlot(limits),
      silence: new TaskSlot(limits),
    };
    this.#attempt = attempt;
    attempt.scope.runCatching(this.#load(request), (point) => {
      if (point instanceof Error) attempt.error = this.#node.describe(point);
      else attempt.point = point;
    });
  }

  *#load({ base, full }: RequestOf<"prepare">): Task<Point | null> {
    this.#bases.dropInvalid(full || base === null ? Number.POSITIVE_INFINITY : 0);
    if (base === null) return null;
    // The commit of a full point also drops sealed records, to which this round must not refer again.
    if (!full && this.#node.head?.object !== base) yield* this.#node.syncMetadata();
    const point = yield* this.#node.point(base);
    this.#bases.dropInvalid(point.header.floor);
    const led = this.#node.host.partitions().filter(({ leadingEpoch }) => leadingEpoch !== undefined);
    for (const [at, { key }] of led.entries()) {
      point.chain(chainKey(key));
      if (at % CHAINS_PER_TURN === CHAINS_PER_TURN - 1) yield* nextTurn();
    }
    return point;
  }

  #pause(attempt: Attempt, limitMs: number): object {
    if (attempt.cut !== undefined) return {};
    const { host } = this.#node;
    attempt.pause.start(this.#pauseCommits(limitMs));
    const { clock } = host.ports;
    const logs: CutLog[] = [];
    let omitted: string | undefined;
    const highWatermarks = new WeakMap<Partition, number>();
    for (const partition of host.partitions()) {
      highWatermarks.set(partition, partition.highWatermark);
      if (CutLog.isReady(partition)) logs.push(new CutLog(partition, this.#node, attempt.request.full));
      else if (partition.leadingEpoch !== undefined && !partition.config.isDeleted) {
        omitted ??= `${partition.topic}-${partition.key.partition}`;
      }
    }
    const settled = host.image().deletedTopics === undefined ? [] : host.settledDeletions();
    attempt.cut = { monotonicMs: clock.monotonicMs(), logs, omitted, highWatermarks, settled };
    return {};
  }

  /** Commits resume when the limit has passed or the task is canceled. */
  *#pauseCommits(limitMs: number): Task {
    const { host } = this.#node;
    host.pauseCommits(true);
    try {
      yield* sleep(limitMs);
    } finally {
      host.pauseCommits(false);
    }
  }

  #resume(attempt: Attempt): ResponseTo<RequestOf<"resume">> | Failure {
    const wasPaused = attempt.pause.isRunning;
    attempt.pause.cancel();
    const { round, full } = attempt.request;
    // A log whose leader epoch has ended may have been truncated, so it cannot be compared with its chain.
    const logs = (attempt.cut?.logs ?? []).filter((log) => log.partition.leadingEpoch === log.leaderEpoch);
    const bases = this.#bases;
    bases.dropInvalid();
    const point = attempt.point ?? null;
    attempt.upload ??= new NodeUpload({ node: this.#node, bases, sealer: this.#sealer, round, full, point }, logs);
    // A new point would not refer to those records, even if their objects were put back.
    const gap = full ? attempt.upload.tieredGap : null;
    if (gap !== null) return { error: gap };
    const digest = logs
      .filter(({ isDeleted }) => !isDeleted)
      .reduce((sum, { partition, leaderEpoch }) => withEpoch(sum, partition.key, leaderEpoch), 0);
    const hasDeleted = this.#node.host.image().deletedTopics !== undefined;
    return {
      wasPaused,
      digest,
      omitted: attempt.cut?.omitted,
      hasWork: attempt.upload.hasWork,
      floor: bases.floor(round),
      ...(hasDeleted && { ends: endsOf(logs), settled: attempt.cut?.settled ?? [] }),
    };
  }

  #upload(attempt: Attempt): ResponseTo<RequestOf<"upload">> {
    if (attempt.part === undefined) {
      attempt.part = null;
      attempt.scope.runCatching(attempt.upload!.run(), (part) => {
        if (part instanceof Error) attempt.error = this.#node.describe(part);
        else attempt.part = part;
        release(attempt);
      });
    }
    return { part: attempt.part };
  }

  #conclude(attempt: Attempt | null, problem: string | null): object {
    this.problem = problem;
    this.#bases.dropInvalid();
    if (attempt === null) return {};
    if (problem === null && attempt.cut !== undefined) {
      this.coveredMs = attempt.cut.monotonicMs;
      const { highWatermarks } = attempt.cut;
      // A point is complete without the last records of a deleted topic. They count as unsaved until it is purged.
      for (const partition of this.#node.host.partitions().filter(({ config }) => config.isDeleted)) {
        highWatermarks.set(partition, this.coveredOffsets.get(partition) ?? partition.startOffset);
      }
      this.coveredOffsets = highWatermarks;
    }
    this.#end();
    return {};
  }

  /**
   * An attempt holds nothing before its cut and after its upload. It may then wait for any time, while other nodes
   * download the last point or upload over a slow link.
   */
  *#awaitController(attempt: Attempt): Task {
    yield* sleep(SILENCE_MS + this.#node.settings.requestTimeoutMs);
    if (attempt.cut === undefined) return;
    if (attempt.upload?.hasWork !== false && typeof attempt.part !== "string") this.#end();
  }

  #end(): void {
    const attempt = this.#attempt;
    if (attempt === null) return;
    this.#attempt = null;
    attempt.limits.close();
    attempt.scope.close();
    release(attempt);
  }
}

/** Returns what the controller needs to recognize the final point of a deleted topic. */
function endsOf(logs: readonly CutLog[]): Record<string, [number, number]> {
  const needed = logs.filter(({ isDeleted, partition }) => isDeleted || isCoordinatorTopic(partition.topic));
  return Object.fromEntries(needed.map(({ key, leaderEpoch, endOffset }) => [key, [leaderEpoch, endOffset]]));
}

function release({ cut }: Attempt): void {
  for (const log of cut?.logs ?? []) log.release();
}
