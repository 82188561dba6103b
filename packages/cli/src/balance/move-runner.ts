import { setTimeout as sleep } from "node:timers/promises";
import {
  addedReplicas,
  ClientError,
  type Cluster,
  isRetriableError,
  keyOf,
  type MoveThrottle,
  type Reassignment,
  reportedFault,
  reportedStall,
  startReassignments,
} from "@chronik/client";
import { counted, nodeClock } from "@chronik/common";
import { errorCodes } from "@chronik/kafka-protocol";
import { note } from "../note.ts";
import { isSameOrder, type NodeLayout, type Partitions, readNodes, readPartitions } from "./layout.ts";
import { isVerifying, obstacleOf, progressOf, sum } from "./move-progress.ts";
import { readFindings } from "./node-findings.ts";
import { unsafeRemovals } from "./plan.ts";
import type { ProgressBar } from "./progress-bar.ts";

export interface MoveRunnerOptions {
  /** The moves to start. `from` is the partition's replicas, or the target of its move in progress. */
  readonly planned: readonly Reassignment[];
  /** Moves in progress to wait for. */
  readonly adopted: readonly Reassignment[];
  readonly partitions: Partitions;
  readonly throttle: MoveThrottle;
  /** Bytes per second, or null for no throttle. */
  readonly rate: number | null;
  readonly batchSize: number;
  readonly stallTimeoutMs: number;
  readonly bar: ProgressBar;
}

/** The polling interval doubles while no move starts or completes. */
const POLL_MS_MIN = 100;
const POLL_MS_MAX = 1000;
/** How long a node's metadata may lag before a move that it does not show counts as canceled. */
const METADATA_LAG_MS = 3000;
const STALL_REPORT_MS = 30_000;
/** Limit for moves that copy nothing. Nodes limit their verifications themselves. */
const INSTANT_MOVES_MAX = 1000;
/** Maximum number of moves listed in a stall report. */
const NAMED_MAX = 10;

/**
 * Runs moves in batches and waits for them. It keeps no state that a later run needs: that run plans again from the
 * cluster's replicas and moves in progress. A move that is rejected, canceled or outdated stops further batches.
 */
export class MoveRunner {
  readonly #cluster: Cluster;
  readonly #options: MoveRunnerOptions;
  readonly #pending: Set<Reassignment>;
  /** The started moves, each with the time at which the cluster last showed it. */
  readonly #running: Map<Reassignment, number>;
  readonly #failures: string[] = [];
  #partitions: Partitions;
  #nodes: readonly NodeLayout[] = [];
  readonly #deletedTopics = new Set<string>();
  #completedMoves = 0;
  #completedBytes = 0;

  constructor(cluster: Cluster, options: MoveRunnerOptions) {
    this.#cluster = cluster;
    this.#options = options;
    this.#partitions = options.partitions;
    this.#pending = new Set(options.planned);
    this.#running = new Map(options.adopted.map((move) => [move, nodeClock.monotonicMs()]));
  }

  /** @throws ClientError if a move failed or nothing progressed within the stall timeout. */
  async run(): Promise<void> {
    const { throttle, rate, adopted, bar, stallTimeoutMs } = this.#options;
    if (rate !== null) await throttle.apply(adopted, rate);
    let progressMs = nodeClock.monotonicMs();
    let leastLeft = Number.POSITIVE_INFINITY;
    let reports = 0;
    for (let pollMs = POLL_MS_MIN; ; pollMs = Math.min(POLL_MS_MAX, 2 * pollMs)) {
      const completed = this.#completedMoves;
      const pending = this.#pending.size;
      const outage = await this.#step().then(() => null, retriableOrThrow);
      if (this.#running.size === 0 && (this.#pending.size === 0 || this.#failures.length > 0)) break;
      const left = this.#showProgress();
      const hasAdvanced = this.#completedMoves > completed || this.#pending.size < pending;
      if (hasAdvanced) pollMs = POLL_MS_MIN;
      // The bytes left, unlike the bytes copied, also reveal a replica that copies more slowly than producers write.
      const isDue = nodeClock.monotonicMs() - progressMs > Math.min(stallTimeoutMs, STALL_REPORT_MS * 2 ** reports);
      if (hasAdvanced || left < leastLeft || (isDue && outage === null && (await this.#isVerifying()))) {
        [progressMs, leastLeft, reports] = [nodeClock.monotonicMs(), left, 0];
      }
      const stalledMs = nodeClock.monotonicMs() - progressMs;
      if (stalledMs > stallTimeoutMs) throw new ClientError("TIMED_OUT", await this.#describeStall(stalledMs, outage));
      if (stalledMs > STALL_REPORT_MS * 2 ** reports) {
        reports++;
        bar.clear();
        note(await this.#describeStall(stalledMs, outage));
      }
      await sleep(pollMs);
    }
    if (this.#failures.length === 0) return;
    const moves = counted(adopted.length + this.#options.planned.length, "move");
    const summary = `stopped after ${this.#completedMoves} of ${moves}; run the command again to plan the rest`;
    throw new ClientError("REFUSED", [`${summary}:`, ...this.#failures.slice(0, NAMED_MAX)].join("\n  "));
  }

  async #step(): Promise<void> {
    const topics = new Set([...this.#running.keys(), ...this.#pending].map(({ topic }) => topic));
    this.#partitions = await readPartitions(this.#cluster, [...topics]);
    this.#nodes = await readNodes(this.#cluster);
    const areAllShown = await this.#collectFinished();
    if (areAllShown && this.#failures.length === 0) await this.#start(this.#nextBatch());
  }

  /** Returns false if the cluster does not show a started move, which may have been canceled. */
  async #collectFinished(): Promise<boolean> {
    const nowMs = nodeClock.monotonicMs();
    const finishedTopics = new Set<string>();
    let areAllShown = true;
    for (const [move, shownMs] of this.#running) {
      const partition = this.#partitions.get(keyOf(move));
      const hasTarget = partition !== undefined && isSameOrder(partition.replicas, move.to);
      if (hasTarget && partition.move !== null) this.#running.set(move, nowMs);
      else if (!hasTarget && nowMs - shownMs < METADATA_LAG_MS) areAllShown = false;
      else {
        this.#running.delete(move);
        finishedTopics.add(move.topic);
        if (hasTarget) this.#complete(move);
        else if (partition === undefined) this.#skipDeleted(move);
        else this.#failures.push(`${keyOf(move)}: the move was canceled or replaced`);
      }
    }
    const { throttle, rate } = this.#options;
    if (rate !== null && finishedTopics.size > 0) await throttle.releaseTopics([...finishedTopics]);
    return areAllShown;
  }

  #nextBatch(): Reassignment[] {
    const { batchSize } = this.#options;
    // Refill only a half-empty batch, because each refill changes the throttle settings.
    if (this.#running.size > batchSize / 2) return [];
    const slots = { copying: batchSize - this.#running.size, instant: INSTANT_MOVES_MAX };
    const batch: Reassignment[] = [];
    for (const move of this.#pending) {
      const kind = addedReplicas(move).length > 0 ? "copying" : "instant";
      if (slots[kind] === 0 || obstacleOf(move, this.#partitions, this.#nodes) !== null) continue;
      const conflict = this.#conflictOf(move);
      if (conflict !== null) {
        this.#failures.push(`${keyOf(move)}: ${conflict}`);
        return [];
      }
      slots[kind]--;
      batch.push(move);
    }
    return batch;
  }

  /** Returns how the cluster has changed since the move was planned, or null. */
  #conflictOf(move: Reassignment): string | null {
    const replicas = this.#partitions.get(keyOf(move))?.replicas ?? move.from;
    // The replicas equal the target if an earlier request took effect but its response was lost.
    if (isSameOrder(replicas, move.to)) return null;
    if (!isSameOrder(replicas, move.from)) return "its replicas have changed since the plan was made";
    const closed = this.#nodes.find(
      ({ nodeId, state }) => state === "cordoned" && addedReplicas(move).includes(nodeId),
    );
    return closed === undefined ? null : `node ${closed.nodeId} is being drained, or its disk is full`;
  }

  async #start(batch: readonly Reassignment[]): Promise<void> {
    const { throttle, rate } = this.#options;
    // Corruption may have been found since the plan was approved.
    this.#failures.push(...(await unsafeRemovals(this.#cluster, batch, this.#partitions)));
    if (this.#failures.length > 0) return;
    // A new target applies to the original replicas, so those are the sources of the copy.
    const copies = batch.map((move) => ({ ...move, from: this.#partitions.get(keyOf(move))?.move?.from ?? move.from }));
    if (rate !== null) await throttle.apply(copies, rate);
    for (const [index, { error }] of (await startReassignments(this.#cluster, batch)).entries()) {
      const move = batch[index]!;
      const isDeleted = error?.kafkaCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
      if (!isDeleted && isRetriableError(error)) continue;
      this.#pending.delete(move);
      if (isDeleted) this.#skipDeleted(move);
      else if (error === null) this.#running.set(move, nodeClock.monotonicMs());
      else this.#failures.push(error.message);
    }
  }

  /** Not a failure, so that the deletion of one topic does not stop the moves of the others. */
  #skipDeleted(move: Reassignment): void {
    this.#complete(move);
    if (this.#deletedTopics.has(move.topic)) return;
    this.#deletedTopics.add(move.topic);
    this.#options.bar.clear();
    note(`topic ${move.topic} was deleted, so its remaining moves count as done`);
  }

  #complete(move: Reassignment): void {
    this.#completedMoves++;
    this.#completedBytes += progressOf(move, this.#partitions).bytes;
  }

  /** Returns the bytes that the running moves still have to copy. */
  #showProgress(): number {
    const running = [...this.#running.keys()].map((move) => progressOf(move, this.#partitions));
    const pending = [...this.#pending].map((move) => progressOf(move, this.#partitions));
    this.#options.bar.show({
      moves: this.#options.adopted.length + this.#options.planned.length,
      completedMoves: this.#completedMoves,
      bytes: this.#completedBytes + sum([...running, ...pending].map(({ bytes }) => bytes)),
      copiedBytes: this.#completedBytes + sum(running.map(({ copiedBytes }) => copiedBytes)),
    });
    return sum(running.map(({ bytes, copiedBytes }) => bytes - copiedBytes));
  }

  /** Nodes do not report the progress of a verification, only what blocks it. */
  async #isVerifying(): Promise<boolean> {
    const moves = [...this.#running.keys()].filter(
      (move) => isVerifying(move, this.#partitions) && obstacleOf(move, this.#partitions, this.#nodes) === null,
    );
    const findings = moves.length === 0 ? null : await readFindings(this.#cluster, this.#nodes);
    // A finding without a topic stands for further stalled moves.
    const mayBlockAll = findings?.some(({ kind, topic }) => kind === "noQuorum" || (kind === "stalledMove" && !topic));
    if (findings === null || mayBlockAll) return false;
    return moves.some((move) => (reportedStall(move, findings) ?? reportedFault(move, findings)) === null);
  }

  async #describeStall(stalledMs: number, outage: ClientError | null): Promise<string> {
    const summary = `no progress for ${Math.round(stalledMs / 1000)} s`;
    if (outage !== null) return `${summary}: ${outage.message}`;
    const findings = (await readFindings(this.#cluster, this.#nodes)) ?? [];
    const hint =
      this.#options.rate === null ? "see chronik status" : "is the throttle below the rate of the producers?";
    const causeOf = (move: Reassignment) =>
      obstacleOf(move, this.#partitions, this.#nodes) ??
      reportedStall(move, findings) ??
      reportedFault(move, findings) ??
      `the new replicas are not catching up; ${hint}`;
    const stalled = this.#running.size > 0 ? [...this.#running.keys()] : [...this.#pending];
    const lines = stalled.slice(0, NAMED_MAX).map((move) => `${keyOf(move)}: ${causeOf(move)}`);
    const advice = "started moves continue until you run chronik partitions cancel";
    return [`${summary} in ${counted(stalled.length, "move")}; ${advice}:`, ...lines].join("\n  ");
  }
}

function retriableOrThrow(error: unknown): ClientError {
  if (isRetriableError(error)) return error as ClientError;
  throw error;
}
