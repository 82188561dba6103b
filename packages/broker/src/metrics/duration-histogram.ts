import type { Sample } from "./metric.ts";

/** log2 of the number of buckets per power of two of microseconds. */
const PARTS_BITS = 2;
const PARTS = 1 << PARTS_BITS;
const MICROS_MAX = 2 ** 31 - 1;
const BUCKETS = bucketOf(MICROS_MAX) + 1;
/** Quantiles cover the last one or two windows. */
const WINDOW_MS = 60_000;
/** The Prometheus bucket bounds, as powers of two of microseconds: 0.1 ms to 33 s. */
const FIRST_BOUND = 7;
const LAST_BOUND = 25;

/** Maps microseconds to a bucket. The last bucket ends at about half an hour. */
function bucketOf(micros: number): number {
  if (micros < PARTS) return micros;
  const power = 31 - Math.clz32(micros);
  return (power - 1) * PARTS + ((micros >>> (power - PARTS_BITS)) & (PARTS - 1));
}

/** The lower bound of a bucket, in microseconds. */
function floorOf(bucket: number): number {
  if (bucket < PARTS) return bucket;
  return (PARTS + (bucket % PARTS)) * 2 ** (Math.floor(bucket / PARTS) - 1);
}

function quantileOf(countIn: (bucket: number) => number, share: number): number | undefined {
  let total = 0;
  for (let bucket = 0; bucket < BUCKETS; bucket++) total += countIn(bucket);
  let left = share * total;
  for (let bucket = 0; bucket < BUCKETS && total > 0; bucket++) {
    const inBucket = countIn(bucket);
    if (left <= inBucket && inBucket > 0) {
      const floor = floorOf(bucket);
      return Math.round(floor + (floorOf(bucket + 1) - floor) * (left / inBucket)) / 1000;
    }
    left -= inBucket;
  }
  return undefined;
}

/** A snapshot of the bucket counts of a {@link DurationHistogram}. */
export type DurationCounts = Readonly<ArrayLike<number>>;

/**
 * A histogram of durations with fixed buckets, so that adding a sample takes a few instructions and no allocation.
 *
 * Quantiles are accurate to within an eighth. As in Kafka, they cover the most recent minutes that had samples, and
 * keep their value while there are no new ones.
 */
export class DurationHistogram {
  count = 0;
  sumMs = 0;
  readonly #all = new Float64Array(BUCKETS);
  #recent = new Float64Array(BUCKETS);
  #earlier = new Float64Array(BUCKETS);
  #windowEndMs = Number.NEGATIVE_INFINITY;

  /** @param nowMs Monotonic time. */
  add(durationMs: number, nowMs: number): void {
    if (nowMs >= this.#windowEndMs) this.#rotate(nowMs);
    const bucket = bucketOf(Math.min(MICROS_MAX, Math.max(0, Math.floor(durationMs * 1000))));
    this.count++;
    this.sumMs += durationMs;
    this.#all[bucket]!++;
    this.#recent[bucket]!++;
  }

  /** Returns a recent quantile in milliseconds; undefined if there are no samples. */
  quantile(share: number): number | undefined {
    return quantileOf((bucket) => this.#recent[bucket]! + this.#earlier[bucket]!, share);
  }

  /** Returns the cumulative bucket counts, for {@link quantileSince}. */
  counts(): DurationCounts {
    return this.#all.slice();
  }

  /**
   * Returns a quantile, in milliseconds, of the samples added after `before`; undefined if there are none.
   *
   * @param before Undefined to include all samples.
   */
  quantileSince(before: DurationCounts | undefined, share: number): number | undefined {
    return quantileOf((bucket) => this.#all[bucket]! - (before?.[bucket] ?? 0), share);
  }

  /** Yields the cumulative histogram in Prometheus form, in seconds. */
  *samples(labels: Sample["labels"]): Iterable<Sample> {
    let below = 0;
    let bucket = 0;
    for (let power = FIRST_BOUND; power <= LAST_BOUND; power++) {
      for (const end = bucketOf(2 ** power); bucket < end; bucket++) below += this.#all[bucket]!;
      yield { suffix: "_bucket", labels: { ...labels, le: 2 ** power / 1e6 }, value: below };
    }
    yield { suffix: "_bucket", labels: { ...labels, le: "+Inf" }, value: this.count };
    yield { suffix: "_sum", labels, value: this.sumMs / 1000 };
    yield { suffix: "_count", labels, value: this.count };
  }

  #rotate(nowMs: number): void {
    const isOver = nowMs >= this.#windowEndMs + WINDOW_MS;
    const freed = this.#earlier;
    this.#earlier = this.#recent;
    this.#recent = freed.fill(0);
    if (isOver) this.#earlier.fill(0);
    this.#windowEndMs = nowMs + WINDOW_MS;
  }
}
