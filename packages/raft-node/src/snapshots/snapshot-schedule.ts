import { decodeStoredSnapshot, type MessageLoop, type RaftError, type RaftLog } from "@chronik/raft-core";
import type { Call } from "../calls.ts";
import { messageOf, RaftNodeError } from "../errors.ts";
import { compareIds, type Member, type NodeId } from "../members.ts";
import type { Counters } from "../metrics.ts";
import type { NodeEvents } from "../node-events.ts";
import { appendDurably } from "../ports.ts";
import type { SnapshotInfo } from "../status.ts";
import { sleep } from "../timing.ts";
import type { SnapshotTimes } from "./file-snapshot-store.ts";

/** A snapshot that holds back commands for longer is reported. */
const PAUSE_MS_MAX = 250;

export interface SnapshotScheduleOptions {
  readonly id: NodeId;
  readonly log: RaftLog;
  readonly loop: () => MessageLoop;
  readonly members: () => readonly Member[];
  /** When a snapshot times out unless it makes further progress. */
  readonly deadlineMs: () => number;
  /** Whether the state machine cannot be captured now. */
  readonly mustWait: () => boolean;
  readonly events: NodeEvents;
  readonly counters: Counters;
}

/** Decides when a node takes its snapshots, and reports them. */
export class SnapshotSchedule {
  readonly #options: SnapshotScheduleOptions;
  /** The calls whose timeout starts again with every progress. */
  readonly #openEnded = new Set<Call<SnapshotInfo>>();
  #isTaking = false;
  #requestCount = 0;
  /** How long the last snapshot took to write, until it has been reported. */
  #durationMs = 0;

  constructor(options: SnapshotScheduleOptions) {
    this.#options = options;
  }

  /** Whether the message loop has been asked for a snapshot, which it takes once the state machine is idle. */
  get isRequested(): boolean {
    return this.#requestCount > 0;
  }

  /** Every member sees the same growth, and takes its snapshots at its own fraction of the interval. */
  onGrowth(before: number, after: number): void {
    const members = this.#options.members();
    let rank = 0;
    for (const { id } of members) if (compareIds(id, this.#options.id) < 0) rank++;
    const phase = rank / Math.max(1, members.length);
    if (this.#isTaking || Math.floor(after + phase) === Math.floor(before + phase)) return;
    this.#isTaking = true;
    // The message loop reports a failure, and the next interval tries again.
    const finish = (): void => {
      this.#isTaking = false;
    };
    this.#take().then(finish, finish);
  }

  /** Takes a snapshot for the application. With `isOpenEnded`, the call times out only for a lack of progress. */
  async request(call: Call<SnapshotInfo>, isOpenEnded: boolean): Promise<void> {
    while (!call.isSettled && this.#options.loop().basicStatus().applied === 0) await sleep(5);
    if (call.isSettled) return;
    if (isOpenEnded) this.#openEnded.add(call);
    call.waitingFor = "the snapshot is still being written";
    try {
      call.resolve(await this.#take());
    } catch (error) {
      call.fail("snapshotFailed", messageOf(error), error);
    }
  }

  tick(): void {
    for (const call of this.#openEnded) {
      if (call.isSettled) this.#openEnded.delete(call);
      else call.deadlineMs = Math.max(call.deadlineMs, this.#options.deadlineMs());
    }
  }

  onWritten({ durationMs, pauseMs, isCaptured }: SnapshotTimes): void {
    const { loop, counters, events } = this.#options;
    if (loop().basicStatus().applied === 0) return; // The initial state.
    this.#durationMs = Math.max(1, Math.round(durationMs));
    counters.snapshots++;
    if (pauseMs <= PAUSE_MS_MAX) return;
    const advice = isCaptured
      ? "snapshot() took that long to capture the state. Copy less in it, and leave the rest to the function it returns"
      : "To write it in the background, capture the state in snapshot() and return a function that returns the records";
    const message = `commands waited for more than ${PAUSE_MS_MAX} ms during a snapshot. ${advice}`;
    events.warn(new RaftNodeError("machineSlow", message));
  }

  onError({ message, cause }: RaftError): void {
    this.#options.counters.snapshotFailures++;
    this.#options.events.warn(new RaftNodeError("snapshotFailed", message, { cause }));
  }

  /** Resolves once the log's reference to the snapshot is durable too. */
  async #take(): Promise<SnapshotInfo> {
    const { log, events, mustWait } = this.#options;
    const loop = this.#options.loop();
    while (loop.running && mustWait()) await sleep(5);
    this.#requestCount++;
    const error = await new Promise<RaftError | null>((resolve) => loop.takeSnapshot(resolve));
    this.#requestCount--;
    if (error !== null) throw error;
    const { snapshotIndex } = loop.status();
    // The loop holds back a write while too many are in flight.
    while (loop.running && (log.snapshot()?.index ?? 0) < snapshotIndex) await sleep(5);
    if (!loop.running) throw new Error("the node has stopped");
    const snapshot = log.snapshot()!;
    const durationMs = this.#durationMs;
    this.#durationMs = 0;
    // Writes become durable in order.
    await appendDurably(log, { entries: [] });
    const info = { index: snapshot.index, bytes: decodeStoredSnapshot(snapshot).sizeBytes, durationMs };
    if (durationMs > 0) events.emit("snapshot", info);
    return info;
  }
}
