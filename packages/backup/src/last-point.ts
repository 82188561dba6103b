/**
 * Stores a last restore point when a node shuts down cleanly. The node requests it like `chronik backup now` does, but
 * never takes over a backup, uploads everything again or finalizes an upgrade.
 *
 * If no later point can have the records of a partition (`departures.ts`), the node repeats its request until a complete
 * point has them all, and otherwise the shutdown fails.
 *
 * A node that is stopped while it starts exits with code 0, whatever its last run has left out of the backup.
 */

import { NO_LEADER, type Partition } from "@chronik/broker/internal";
import { sleep, type Task } from "@chronik/wal/internal";
import { type Departures, isStalled } from "./departures.ts";
import { BackupError, hasCode, rejected } from "./error.ts";
import type { BackupNode } from "./node.ts";
import { attempt } from "./task-errors.ts";

const POLL_MS = 20;
const RETRY_MS = 300;
/** Enough rounds to outlast a change of leaders. A problem that persists longer must not delay the shutdown. */
const ROUNDS_MAX = 5;
/** The share of the time limit that the node waits for its records to be committed. */
const COMMIT_SHARE = 0.5;

const ADVICE =
  "the newest records may be only on the nodes' disks; before you delete a data directory, run chronik backup now " +
  "while the cluster is running";

type Peers = Pick<
  Departures,
  "begin" | "refresh" | "isCommitting" | "unsaved" | "unsavedToLog" | "followsLastNode" | "isEnding"
>;

export class LastPoint {
  readonly #node: BackupNode;
  readonly #limitMs: number;
  readonly #coveredMs: () => number | null;
  readonly #departures: Peers;
  /** Only a cut after this time, by the monotonic clock, has the node's records. */
  #sinceMs = Number.POSITIVE_INFINITY;
  /** The ends of the logs at that time. */
  #ends = new Map<Partition, number>();
  /** What delays the point. */
  #waitsFor = "the upload is in progress";
  /** A partition whose last records were not committed in time. */
  #uncommitted: string | null = null;

  /** @param coveredMs Returns when this node took its last cut that is in a complete point, by the monotonic clock. */
  constructor(node: BackupNode, limitMs: number, coveredMs: () => number | null, departures: Peers) {
    this.#departures = departures;
    this.#node = node;
    this.#limitMs = limitMs;
    this.#coveredMs = coveredMs;
  }

  /** See `BackupService.storeLastPoint`. */
  store(done: (failure: string | null) => void): ((reason: string) => void) | null {
    if (this.#limitMs === 0) return null;
    const node = this.#node;
    const { timers } = node.host.ports;
    this.#departures.begin();
    const beganMs = node.host.ports.clock.monotonicMs();
    const scope = node.createScope();
    let isOver = false;
    const finish = (problem: string | null): void => {
      if (isOver) return;
      isOver = true;
      deadline.cancel();
      scope.close();
      const failure = this.#conclude(problem, beganMs);
      // The caller may be inside the Raft message loop.
      timers.defer(() => done(failure));
    };
    const deadline = timers.set(this.#limitMs, () => {
      finish(`remote.backup.shutdown.timeout.ms=${this.#limitMs} has passed: ${this.#waitsFor}`);
    });
    scope.runCatching(this.#run(), (result) => finish(result instanceof Error ? node.describe(result) : null));
    return finish;
  }

  /**
   * Whether any round has stored the node's records. When all nodes are stopped together, the first request starts a
   * round, and the others would wait for the next one, by which time the first node has left.
   */
  get #isCovered(): boolean {
    return (this.#coveredMs() ?? Number.NEGATIVE_INFINITY) > this.#sinceMs;
  }

  *#run(): Task {
    const { host } = this.#node;
    // Lets the caller give up before anything is sent.
    yield* sleep(0);
    const departures = this.#departures;
    const { clock } = host.ports;
    const commitsUntilMs = clock.monotonicMs() + this.#limitMs * COMMIT_SHARE;
    yield* departures.refresh();
    yield* this.#awaitCommits(commitsUntilMs);
    this.#sinceMs = clock.monotonicMs();
    this.#ends = new Map(host.partitions().map((partition) => [partition, partition.replica.logEndOffset]));
    for (let rounds = 1; ; rounds++) {
      while (departures.isCommitting && clock.monotonicMs() < commitsUntilMs) yield* sleep(POLL_MS);
      const problem = yield* this.#requestRound();
      if (problem === null) {
        // Other nodes may have begun to stop during the round.
        yield* sleep(POLL_MS);
        yield* departures.refresh();
        if (departures.unsaved === null) return;
        this.#waitsFor = `the last records of ${departures.unsaved} are not committed, or cannot be uploaded`;
        if (rounds === ROUNDS_MAX) throw rejected(this.#waitsFor);
        this.#sinceMs = clock.monotonicMs();
        continue;
      }
      // No point is complete while a partition is offline. The one round has stored the others in a partial point.
      if (rounds === ROUNDS_MAX || this.#hasOfflinePartition()) throw rejected(problem);
      this.#waitsFor = problem;
      yield* sleep(RETRY_MS);
    }
  }

  /** A cut ends at the high watermarks, but a record that was written with acks=1 is acknowledged before that. */
  *#awaitCommits(untilMs: number): Task {
    const { host } = this.#node;
    const partitions = host.partitions().filter(({ config }) => !config.isDeleted);
    let pending = partitions.map((partition) => ({ partition, endOffset: partition.replica.logEndOffset }));
    for (;;) {
      pending = pending.filter(
        ({ partition, endOffset }) => partition.leadingEpoch !== undefined && partition.highWatermark < endOffset,
      );
      if (pending.every(({ partition }) => isStalled(partition)) || host.ports.clock.monotonicMs() >= untilMs) break;
      yield* sleep(POLL_MS);
    }
    const [first] = pending;
    if (first !== undefined) this.#uncommitted = `${first.partition.topic}-${first.partition.key.partition}`;
  }

  /** Returns null once a complete point is stored, or else why the round has failed. */
  *#requestRound(): Task<string | null> {
    const node = this.#node;
    const request = { kind: "now", id: node.host.ports.random.uuid() } as const;
    for (; !this.#isCovered; yield* sleep(POLL_MS)) {
      const response = yield* attempt(node.ask(node.host.controllerId(), request));
      // The controller may be shutting down too. Its successor starts a round for the same request.
      if (hasCode(response, "CLUSTER_UNAVAILABLE")) this.#waitsFor = response.message;
      else if (response instanceof BackupError) throw response;
      else if (response.timeMs !== null) return null;
      else if (response.waitsFor !== null) return response.waitsFor;
    }
    return null;
  }

  #hasOfflinePartition(): boolean {
    const topics = [...this.#node.host.image().topics.values()];
    return topics.some(({ partitions }) => partitions.some(({ leader }) => leader === NO_LEADER));
  }

  /** Returns why the shutdown fails, or logs the outcome and returns null. */
  #conclude(problem: string | null, beganMs: number): string | null {
    const { logger } = this.#node.host.ports;
    const { unsavedToLog: unsaved, followsLastNode, isEnding } = this.#departures;
    const isMissing = problem !== null && !this.#isCovered;
    // Without a quorum, no later point can have the last changes of the metadata either. Those are in the point of a
    // node that stops at the same time, and in the partial one that an offline partition allows.
    const hasMetadata = !isMissing || (this.#coveredMs() ?? -Infinity) > beganMs || this.#hasOfflinePartition();
    if (unsaved !== null || (isEnding && !followsLastNode && !hasMetadata)) {
      const what = unsaved === null ? "" : ` with every acknowledged record of ${unsaved}`;
      return `no complete restore point${what} was stored before the shutdown (${problem ?? this.#waitsFor}): ${ADVICE}`;
    }
    if (isMissing && isEnding) logger.info("the last restore point already has the records of this node");
    else if (isMissing) {
      logger.warn("no complete restore point was stored before the shutdown; the other nodes continue the backup", {
        reason: problem,
      });
    } else if (this.#uncommitted !== null) {
      const reason = `the last records of ${this.#uncommitted} are not committed`;
      logger.warn(`stored a last restore point without the uncommitted records: ${ADVICE}`, { reason });
    } else if ([...this.#ends].some(([{ replica }, endOffset]) => replica.logEndOffset > endOffset)) {
      logger.info(`stored a last restore point, but clients are still writing: ${ADVICE}`);
    } else logger.info("stored a last restore point");
    return null;
  }
}
