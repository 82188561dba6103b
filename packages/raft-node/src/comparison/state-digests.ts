import { messageOf, RaftNodeError } from "../errors.ts";
import { captureState, type StateMachine } from "../machine.ts";
import type { Replica } from "../replica.ts";
import { iterableOf } from "../snapshots/file-snapshot-store.ts";
import { sleep } from "../timing.ts";
import { digestOfSmall, digestsOfParts } from "../value-digest.ts";

/** After this much work, the event loop gets a turn. */
const TURN_MS = 2;
/** A digest of a state that was not captured is abandoned once a command has waited this long for it. */
const WAIT_MS_MAX = 50;
/** The time until the next digest, as multiples of its duration and of how long commands waited. */
const DURATION_FACTOR = 50;
const WAIT_FACTOR = 500;
/** Long enough for a time in seconds to change. */
const REPETITION_DELAY_MS = 1000;
/** Number of digests that other nodes can still ask for. */
const KEPT = 4;

/** The sums of the digests of a state's records, which do not depend on their order. */
export interface StateDigest {
  /** The index of the state's last command. */
  readonly index: number;
  /** Only digests of the same method and version can be compared. */
  readonly format: string;
  readonly values: number;
  /** Of the bytes in the records of `snapshot`. They may be a file or a serialization that differs for equal contents. */
  readonly bytes: number;
}

export interface StateDigestsOptions {
  readonly machine: StateMachine;
  readonly version: number;
  readonly replica: Replica;
  /** Whether a snapshot is due or in progress. The state machine never has two captures at once. */
  readonly isSnapshotBusy: () => boolean;
  readonly onWarning: (warning: RaftNodeError) => void;
}

/** Computes digests of the state machine's state, in the background if it can be captured. */
export class StateDigests {
  /** The latest ones, oldest first. */
  kept: readonly StateDigest[] = [];
  /** Settles once the state machine is no longer being read. Null if it is not. */
  running: Promise<unknown> | null = null;
  /** When the next digest would keep the cost low. */
  affordableAtMs = 0;
  lastProgressMs = 0;
  readonly #options: StateDigestsOptions;
  /** From when this node takes part in a digest that another one has proposed. */
  #bearableAtMs = 0;
  #isCanceled = false;

  constructor(options: StateDigestsOptions) {
    this.#options = options;
  }

  /**
   * Digests the current state. Requires an idle state machine. Resolves to null if that is not possible now.
   *
   * @param urgency Whether a node awaits the comparison, and whether commands then have to wait for all of the digest.
   */
  async compute(urgency: "none" | "urgent" | "complete"): Promise<StateDigest | null> {
    const last = this.kept.at(-1);
    if (last?.index === this.#options.replica.state.commands) return last;
    // A node that catches up passes the entries of hours in seconds.
    if (urgency === "none" && performance.now() < this.#bearableAtMs) return null;
    const digest = await this.#exclusively(() =>
      this.#pass(urgency === "complete" ? Number.POSITIVE_INFINITY : WAIT_MS_MAX),
    );
    if (digest !== null) this.kept = [...this.kept.slice(1 - KEPT), digest];
    return digest;
  }

  /** Whether one state gives the same digest twice, or null if that is not known. The state must not change. */
  isRepeatable(): Promise<boolean | null> {
    return this.#exclusively(async () => {
      const first = await this.#pass(Number.POSITIVE_INFINITY);
      await sleep(REPETITION_DELAY_MS);
      const second = this.#isCanceled ? null : await this.#pass(Number.POSITIVE_INFINITY);
      return first && second && first.values === second.values;
    });
  }

  /** Forgets the digests. Resolves once the state machine is no longer being read. */
  async cancel(): Promise<void> {
    this.#isCanceled = true;
    await this.running;
    this.kept = [];
  }

  async #exclusively<Result>(work: () => Promise<Result | null>): Promise<Result | null> {
    const { replica, isSnapshotBusy, onWarning } = this.#options;
    if (this.running !== null || isSnapshotBusy() || replica.isBehindMachine) return null;
    this.#isCanceled = false;
    const result = work().catch((cause: unknown) => {
      onWarning(new RaftNodeError("snapshotFailed", `cannot digest the state: ${messageOf(cause)}`, { cause }));
      return null;
    });
    this.running = result;
    const finished = await result;
    this.running = null;
    return this.#isCanceled ? null : finished;
  }

  async #pass(waitMsMax: number): Promise<StateDigest | null> {
    const { machine, version: own, replica } = this.#options;
    const { commands: index, version: inEffect } = replica.state;
    const method = machine.digest === undefined ? "snapshot" : "digest";
    const startMs = performance.now();
    const { state, version } = captureState(machine, { own, inEffect }, method);
    let waitMs = performance.now() - startMs;
    const release = Promise.withResolvers<void>();
    if (typeof state !== "function") replica.hold("a digest", release.promise);
    try {
      const records: unknown = await state;
      const isCaptured = typeof records === "function";
      waitMs = Math.max(waitMs, performance.now() - startMs);
      if (isCaptured) release.resolve();
      const mustStop = (): boolean => {
        this.lastProgressMs = performance.now();
        if (!isCaptured) waitMs = Math.max(waitMs, replica.waitedMs);
        return this.#isCanceled || (!isCaptured && replica.waitedMs > waitMsMax);
      };
      const sums = await sumRecords(isCaptured ? await records() : records, method === "snapshot", mustStop);
      return sums && { index, format: `${method} ${version}`, ...sums };
    } finally {
      release.resolve();
      const nowMs = performance.now();
      const restMs = Math.max(DURATION_FACTOR * (nowMs - startMs), WAIT_FACTOR * waitMs);
      this.affordableAtMs = nowMs + restMs;
      this.#bearableAtMs = nowMs + restMs / 2;
    }
  }
}

type Sums = Pick<StateDigest, "values" | "bytes">;

/** Returns null if it had to stop. */
async function sumRecords(state: unknown, separatesBytes: boolean, mustStop: () => boolean): Promise<Sums | null> {
  const sums = { values: 0, bytes: 0 };
  let turnEndMs = performance.now() + TURN_MS;
  const addBytes = separatesBytes ? (digest: number): number => (sums.bytes = (sums.bytes + digest) | 0) : undefined;
  const stopsAfterTurn = async (): Promise<boolean> => {
    await new Promise((resolve) => setImmediate(resolve));
    turnEndMs = performance.now() + TURN_MS;
    return mustStop();
  };
  const addParts = async (record: object): Promise<boolean> => {
    for (const digest of digestsOfParts(record, addBytes)) {
      sums.values = (sums.values + digest) | 0;
      if (performance.now() >= turnEndMs && (await stopsAfterTurn())) return true;
    }
    return false;
  };
  /** Returns a promise if it has to wait, which resolves to whether to stop. */
  const add = (record: unknown): Promise<boolean> | undefined => {
    const digest = digestOfSmall(record, addBytes);
    if (digest === null) return addParts(record as object);
    // A stream of bytes may be cut into any number of records.
    if (!separatesBytes || !ArrayBuffer.isView(record)) sums.values = (sums.values + digest) | 0;
    return performance.now() >= turnEndMs ? stopsAfterTurn() : undefined;
  };
  const records = iterableOf(state);
  if (Symbol.asyncIterator in records) {
    for await (const record of records) if (await add(record)) return null;
    return sums;
  }
  for (const record of records) {
    const waiting = add(record);
    if (waiting !== undefined && (await waiting)) return null;
  }
  return sums;
}
