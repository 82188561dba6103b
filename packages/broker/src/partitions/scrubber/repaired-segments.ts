import { segmentFileName, type Task } from "@chronik/wal/internal";
import { partitionId } from "../../metadata/index.ts";
import { fieldsOf, type Partition } from "../replica/partition.ts";
import type { CorruptReplica } from "./findings.ts";
import { SCAN_RETRY_MS, type ScanRunner } from "./scan-runner.ts";

export interface RepairedSegment {
  readonly partition: Partition;
  readonly baseOffset: number;
  readonly endOffset: number;
  /** The offset that was repaired. */
  readonly offset: number;
}

/**
 * Verifies the whole segment after a batch in it has been overwritten. Until then the replica still counts as corrupt,
 * because damage comes in clusters, and a move must not delete the intact copy between the repairs of two batches.
 */
export class RepairedSegments {
  readonly #runner: ScanRunner;
  readonly #scan: (segment: RepairedSegment) => Task<unknown>;
  readonly #onVerified: (segment: RepairedSegment) => void;
  #queue: RepairedSegment[] = [];

  constructor(
    runner: ScanRunner,
    scan: (segment: RepairedSegment) => Task<unknown>,
    onVerified: (segment: RepairedSegment) => void,
  ) {
    this.#runner = runner;
    this.#scan = scan;
    this.#onVerified = onVerified;
  }

  get pending(): readonly RepairedSegment[] {
    return this.#queue;
  }

  /** Returns one finding for each replica that has none among `known`. */
  findings(known: readonly CorruptReplica[]): CorruptReplica[] {
    const findings: CorruptReplica[] = [];
    for (const { partition, offset, baseOffset } of this.#queue) {
      const file = segmentFileName(baseOffset, "log");
      const fields = fieldsOf(partition);
      const isSame = (other: CorruptReplica) => other.topic === fields.topic && other.partition === fields.partition;
      if (known.some(isSame) || findings.some(isSame)) continue;
      const { replicas } = partition.image;
      findings.push({ kind: "replica", ...fields, offset, file, obstacle: null, isOnlyCopy: false, replicas });
    }
    return findings;
  }

  add(partition: Partition, offset: number): void {
    const segment = partition.replica.log.segments().findLast((one) => one.baseOffset <= offset);
    if (segment === undefined) return;
    const { baseOffset, endOffset } = segment;
    const id = partitionId(partition.key);
    if (this.#queue.some((other) => other.baseOffset === baseOffset && partitionId(other.partition.key) === id)) return;
    if (this.#queue.push({ partition, baseOffset, endOffset, offset }) === 1) this.#scanFirst();
  }

  stop(): void {
    this.#runner.stop();
    this.#queue = [];
  }

  #scanFirst(delayMs = 0): void {
    const [segment] = this.#queue;
    if (segment === undefined) return;
    this.#runner.run(this.#scan(segment), delayMs, (outcome) => {
      this.#queue.shift();
      if (outcome instanceof Error) {
        this.#queue.push(segment);
        return this.#scanFirst(SCAN_RETRY_MS);
      }
      this.#scanFirst();
      this.#onVerified(segment);
    });
  }
}
