import { SeededRandom } from "./random.ts";
import type { SimDisk } from "./sim-disk.ts";
import type { Survival } from "./sim-inode.ts";
import { SimScheduler } from "./sim-scheduler.ts";

/** A subject recovered after a crash. */
export interface CrashRecovery {
  /** A string that captures all observable state. */
  readonly digest: string;
  /**
   * Starts more appends. The returned function is called once the disk is idle. It returns the new digest, or throws if
   * an append was not acknowledged.
   */
  goOn(): () => string;
}

/** The system under test: anything that stores records on a disk and recovers them. */
export interface CrashSubject {
  /** Recovers from a disk. Throwing counts as a failure, since every crash must be recoverable. */
  recover(disk: SimDisk, scheduler: SimScheduler): CrashRecovery;
  /** Throws unless the digest contains all acknowledged data, optionally followed by some unacknowledged data. */
  requireAllowed(digest: string): void;
}

/** Controls how many crashes are explored. Probabilities are in `[0, 1]`. */
export interface CrashPolicy {
  /**
   * Power failures per boundary that keep a random part of the unsynced data, in addition to one that keeps none and
   * one that keeps all.
   */
  readonly draws: number;
  /** Probability of also killing the process at a boundary, which leaves unsynced data visible. */
  readonly kills: number;
  /** Probability, per nesting level, of crashing a recovery at each of its own boundaries. */
  readonly nested: readonly number[];
  /** Probability that a recovered subject does more work and is then crashed and recovered again. */
  readonly goOn: number;
  /** Probability of also attempting the first recovery on a full disk. */
  readonly full: number;
}

/** Counts of what was explored. */
export interface CrashTally {
  boundaries: number;
  /** Hashes of the distinct disk states that were recovered. */
  readonly states: Set<number>;
  kills: number;
  /** Crashes during recovery, per nesting level. */
  readonly nested: number[];
  wentOn: number;
  /** Recoveries on a full disk. */
  full: number;
}

/** The steps that led to a crash state, for error messages. */
type Trail = readonly string[];

/**
 * Crashes copies of a disk in many ways at each boundary (before each change and each sync), recovers each copy, and
 * checks the results. The original disk is not changed.
 *
 * It checks that:
 * - The recovered state is allowed, also after an interrupted recovery.
 * - After a power failure, every later recovery finds the same state, however earlier ones were interrupted.
 * - State recovered after a kill survives a later power failure.
 * - The recovered subject still works.
 * - Recovery on a full disk fails with `diskFull` or completes partly, and does not affect the next recovery.
 */
export class CrashExplorer {
  readonly tally: CrashTally = { boundaries: 0, states: new Set(), kills: 0, nested: [], wentOn: 0, full: 0 };
  readonly #subject: CrashSubject;
  readonly #policy: CrashPolicy;
  readonly #random: SeededRandom;
  /** Recovered digests, by disk hash. */
  readonly #known = new Map<number, string>();

  constructor(subject: CrashSubject, policy: CrashPolicy, random: SeededRandom) {
    this.#subject = subject;
    this.#policy = policy;
    this.#random = random;
  }

  /** Explores crashes of the disk in its current state. Throws an error that describes the first failing crash. */
  explore(disk: SimDisk): void {
    const { draws, kills } = this.#policy;
    const boundary = ++this.tally.boundaries;
    for (const survival of survivals(draws)) {
      const trail = [`the power was cut at boundary ${boundary}, and left ${survival} of what was not synced`];
      const digest = this.#failPower(disk, survival, 0, trail);
      this.#withTrail(trail, () => this.#subject.requireAllowed(digest));
    }
    if (this.#random.chance(kills)) this.#kill(disk, [`the process was killed at boundary ${boundary}`]);
  }

  /** Simulates a power failure and returns the recovered digest. */
  #failPower(from: SimDisk, survival: Survival, depth: number, trail: Trail): string {
    const disk = from.fork(IDLE);
    disk.restart(this.#random.seed(), survival);
    disk.capacityBytes = Number.POSITIVE_INFINITY;
    const state = hashOf(disk);
    const known = this.#known.get(state);
    if (known !== undefined) return known;
    this.tally.states.add(state);
    const { digest } = this.#recover(disk, depth, trail, (found, first, nextTrail) =>
      this.#requireSame(found, first, nextTrail),
    );
    this.#known.set(state, digest);
    if (depth !== LAST && this.#random.chance(this.#policy.full)) this.#recoverOnFullDisk(disk, digest, trail);
    return digest;
  }

  #kill(from: SimDisk, trail: Trail): void {
    this.tally.kills++;
    const disk = from.fork(IDLE);
    disk.restartProcess();
    disk.capacityBytes = Number.POSITIVE_INFINITY;
    // Data that was only in the page cache may be lost until recovery completes.
    const allowed = (found: string, _: string, nextTrail: Trail) =>
      this.#withTrail(nextTrail, () => this.#subject.requireAllowed(found));
    const recovered = this.#recover(disk, 0, trail, allowed);
    allowed(recovered.digest, "", trail);
    const nextTrail = [...trail, "the power was cut when it had recovered"];
    for (const survival of survivals(1)) {
      this.#requireSame(this.#failPower(recovered.disk, survival, LAST, nextTrail), recovered.digest, nextTrail);
    }
  }

  /** Recovers. Depending on the policy, also crashes at each boundary of the recovery, or continues working. */
  #recover(
    crashed: SimDisk,
    depth: number,
    trail: Trail,
    check: (found: string, first: string, trail: Trail) => void,
  ): { digest: string; disk: SimDisk } {
    const { nested, goOn } = this.#policy;
    const scheduler = new SimScheduler(new SeededRandom(this.#random.seed()));
    const disk = crashed.fork(scheduler);
    const copies: SimDisk[] = [];
    const isCrashed = this.#random.chance(nested[depth] ?? 0);
    if (isCrashed) disk.onBoundary = () => copies.push(disk.fork(IDLE));
    const recovery = this.#withTrail(trail, () => this.#subject.recover(disk, scheduler));
    const recovered = disk.fork(IDLE);
    if (isCrashed) this.#withTrail(trail, () => scheduler.drain());
    disk.onBoundary = null;
    for (const [at, copy] of copies.entries()) {
      this.tally.nested[depth] = (this.tally.nested[depth] ?? 0) + 1;
      const nextTrail = [...trail, `again at boundary ${at + 1} of the recovery`];
      check(this.#failPower(copy, this.#random.pick(SURVIVALS), depth + 1, nextTrail), recovery.digest, nextTrail);
    }
    if (depth !== LAST && this.#random.chance(goOn)) this.#resumeWork(disk, scheduler, recovery, trail);
    return { digest: recovery.digest, disk: recovered };
  }

  #resumeWork(disk: SimDisk, scheduler: SimScheduler, recovery: CrashRecovery, trail: Trail): void {
    this.tally.wentOn++;
    const nextTrail = [...trail, "it resumed work", "the power was cut"];
    const digest = this.#withTrail(nextTrail, () => {
      const finish = recovery.goOn();
      scheduler.drain();
      return finish();
    });
    const after = this.#failPower(disk, this.#random.pick(SURVIVALS), LAST, nextTrail);
    this.#requireSame(after, digest, nextTrail);
  }

  #recoverOnFullDisk(crashed: SimDisk, digest: string, trail: Trail): void {
    this.tally.full++;
    const nextTrail = [...trail, "it was recovered on a full disk", "the power was cut"];
    const scheduler = new SimScheduler(new SeededRandom(this.#random.seed()));
    const disk = crashed.fork(scheduler);
    disk.capacityBytes = disk.usedBytes + this.#random.pick([0, 0, 500, 5000]);
    this.#withTrail(nextTrail, () => {
      try {
        this.#subject.recover(disk, scheduler);
        scheduler.drain();
      } catch (error) {
        if ((error as { code?: unknown }).code !== "diskFull") throw error;
      }
    });
    const after = this.#failPower(disk, this.#random.pick(SURVIVALS), LAST, nextTrail);
    this.#requireSame(after, digest, nextTrail);
  }

  #requireSame(found: string, first: string, trail: Trail): void {
    if (found === first) return;
    this.#withTrail(trail, () => {
      throw new Error(`recovered\n${found}\nbut expected\n${first}`);
    });
  }

  #withTrail<Result>(trail: Trail, work: () => Result): Result {
    try {
      return work();
    } catch (cause) {
      if (cause instanceof CrashFailure) throw cause;
      throw new CrashFailure(`${trail.join("; ")}: ${(cause as Error).message}`, { cause });
    }
  }
}

/** Thrown when a subject does not survive a crash. The message describes the crash and the result. */
export class CrashFailure extends Error {
  override readonly name = "CrashFailure";
}

const SURVIVALS: readonly Survival[] = ["nothing", "everything", "any", "any"];
/** Depth of a final recovery, which is not crashed again. */
const LAST = Number.POSITIVE_INFINITY;
/** Scheduler for disks with no pending operations. */
const IDLE = { complete: () => {} };

function survivals(draws: number): readonly Survival[] {
  return ["nothing", "everything", ...new Array<Survival>(draws).fill("any")];
}

/** Returns a 53-bit hash of a disk's file names and contents. */
export function hashOf(disk: SimDisk): number {
  let high = 0x9e3779b9;
  let low = 0x85ebca6b;
  const take = (word: number) => {
    high = Math.imul(high ^ word, 0x01000193) ^ (low >>> 15);
    low = Math.imul(low + word, 0xc2b2ae35) ^ (high >>> 13);
  };
  for (const [path, bytes] of disk.files()) {
    for (let at = 0; at < path.length; at++) take(path.charCodeAt(at));
    take(bytes.length);
    const words = new Uint32Array(bytes.buffer, 0, bytes.length >>> 2);
    for (const word of words) take(word);
    for (const byte of bytes.subarray(words.length * 4)) take(byte);
  }
  return (high >>> 11) * 0x1_0000_0000 + (low >>> 0);
}
