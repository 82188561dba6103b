import { mapTasks, type Task } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import type { PointName } from "../bucket/catalog.ts";
import { Point } from "../bucket/point.ts";
import { BackupError, hasCode, isDamage, rejected } from "../error.ts";
import { attempt } from "../task-errors.ts";

export const REQUESTS_AT_ONCE = 32;

export type KeptPoint = Pick<PointName, "object" | "round">;

/** What the parts of one sweep share. */
export class SweepPass {
  readonly bucket: Bucket;
  readonly head: Point;
  /** Oldest first. The last is the head. */
  kept: readonly KeptPoint[] = [];
  /** Whether to skip all deletions. */
  isCheckOnly = false;
  readonly #headObject: string;
  #deletedCount = 0;
  #headDamage: BackupError | null = null;
  #earlierDamage: BackupError | null = null;

  private constructor(bucket: Bucket, head: Point, headObject: string) {
    this.bucket = bucket;
    this.head = head;
    this.#headObject = headObject;
  }

  static *begin(bucket: Bucket, { object }: PointName): Task<SweepPass> {
    return new SweepPass(bucket, yield* Point.read(bucket, object), object);
  }

  /** The first kept point at or after each round that has not extended its predecessor. */
  get restarts(): KeptPoint[] {
    const rounds = (this.head.header.restarts ?? []).filter((round) => round > this.kept[0]!.round);
    return rounds.map((round) => this.kept.find((point) => point.round >= round)!);
  }

  /** Returns `missing` if the point is already out of reach, and `corrupt` if what it refers to is not known. */
  *read({ object }: KeptPoint): Task<Point | "missing" | "corrupt"> {
    return object === this.#headObject ? this.head : yield* this.tolerate(Point.read(this.bucket, object), false);
  }

  /** Records damage instead of throwing it. */
  *tolerate<Value>(read: Task<Value>, isHead: boolean): Task<Value | "missing" | "corrupt"> {
    const result = yield* attempt(read);
    if (!(result instanceof BackupError)) return result;
    if (!isDamage(result)) throw result;
    if (isHead) this.#headDamage ??= result;
    else if (hasCode(result, "OBJECT_CORRUPT")) this.#earlierDamage ??= result;
    return result.code === "OBJECT_MISSING" ? "missing" : "corrupt";
  }

  /**
   * Checks the objects of the head that a listing lacks. It may be stale, so only a read proves that one is missing.
   */
  *confirmMissing(keys: readonly string[]): Task {
    for (const key of keys) {
      if (this.#headDamage !== null) return;
      yield* this.tolerate(
        this.bucket.get(key, { position: 0, size: 1 }, () => true),
        true,
      );
    }
  }

  *delete(keys: readonly string[]): Task {
    if (this.isCheckOnly) return;
    yield* mapTasks(keys, REQUESTS_AT_ONCE, (key) => this.bucket.delete(key));
    this.#deletedCount += keys.length;
  }

  /** Returns the number of deleted objects. Throws if damage was found. */
  finish(): number {
    if (this.#headDamage !== null) throw this.#headDamage;
    if (this.#earlierDamage === null) return this.#deletedCount;
    // The corruption may be in transit only. A full backup would not help.
    const advice = "put that object back, or delete it once chronik backup verify finds the latest point intact";
    throw rejected(`an earlier restore point: ${this.#earlierDamage.message}; ${advice}`);
  }
}
