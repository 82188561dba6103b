import { type BatchHeader, batchCompression } from "@chronik/kafka-protocol";
import type { StoredCompression } from "../../../config/index.ts";
import type { BrokerPorts, CompressionTarget } from "../../../ports.ts";
import type { Partition } from "../partition.ts";
import {
  type FramedBatch,
  frameProducedBatch,
  type RejectedBatch,
  type SizeLimitsOf,
  topicSizeLimits,
} from "./produced-batch.ts";

/** A batch whose callback runs after those of earlier batches. */
interface Waiting {
  /** Null until the result is ready. */
  batch: FramedBatch | RejectedBatch | null;
  readonly done: (batch: FramedBatch | RejectedBatch) => void;
}

/**
 * Recompresses produced batches to the topic's `compression.type`, before their records are validated.
 *
 * Invariant: the batches of a partition complete in arrival order, however long each takes to compress.
 *
 * A result can be a thousand times as large as the request that the memory pool has counted. A batch therefore starts
 * only while the earlier results, each counted at its topic's limit until it is known, are within a budget.
 */
export class Recompression {
  readonly #ports: Pick<BrokerPorts, "recompressor">;
  readonly #limitsOf: SizeLimitsOf;
  /** Has entries only for partitions with a compression in progress. */
  readonly #waiting = new Map<Partition, Waiting[]>();
  readonly #budgetBytes: number;
  #heldBytes = 0;
  /** The batches that wait for the budget, in arrival order. */
  readonly #starts: (() => void)[] = [];

  constructor(
    ports: Pick<BrokerPorts, "recompressor">,
    limitsOf: SizeLimitsOf = topicSizeLimits,
    budgetBytes: number = Number.POSITIVE_INFINITY,
  ) {
    this.#budgetBytes = budgetBytes;
    this.#limitsOf = limitsOf;
    this.#ports = ports;
  }

  /** Whether a batch must go through {@link run}, to be recompressed or to wait for an earlier one. */
  concerns(partition: Partition, { header }: FramedBatch): boolean {
    if (this.#ports.recompressor === undefined) return false;
    return targetOf(partition.config.compression, header) !== null || this.#waiting.has(partition);
  }

  /**
   * Calls `done` once, asynchronously. The result may be a rejection if the batch has grown too large.
   *
   * @returns A function to call after that, when the result has been acknowledged or rejected.
   */
  run(partition: Partition, batch: FramedBatch, done: Waiting["done"]): () => void {
    const target = targetOf(partition.config.compression, batch.header);
    const entry: Waiting = { batch: target === null ? batch : null, done };
    const waiting = this.#waiting.get(partition) ?? [];
    this.#waiting.set(partition, waiting);
    waiting.push(entry);
    if (target === null) return () => {};
    let ownBytes = 0;
    const hold = (bytes: number): void => {
      this.#heldBytes += bytes - ownBytes;
      ownBytes = bytes;
      while (this.#heldBytes < this.#budgetBytes && this.#starts.length > 0) this.#starts.shift()!();
    };
    this.#starts.push(() => {
      ownBytes = Math.min(this.#limitsOf(partition).maxMessageBytes, this.#budgetBytes, 2 ** 31);
      this.#heldBytes += ownBytes;
      this.#ports.recompressor!.recompress(batch.bytes, target, (bytes) => {
        entry.batch = bytes === null ? batch : this.#reframe(partition, batch, bytes);
        hold(entry.batch.kind === "framed" ? (bytes?.byteLength ?? 0) : 0);
        this.#drain(partition, waiting);
      });
    });
    hold(0);
    return () => hold(0);
  }

  /** The records have not changed, so their summary saves the event loop from decompressing the result. */
  #reframe(partition: Partition, { summary }: FramedBatch, bytes: Uint8Array): FramedBatch | RejectedBatch {
    const { maxMessageBytes: bytesMax, segmentBytes: segmentBytesMax } = this.#limitsOf(partition);
    const { logAppendTime } = partition.config;
    return frameProducedBatch(bytes, { bytesMax, segmentBytesMax, zstd: true, logAppendTime, summary });
  }

  #drain(partition: Partition, waiting: Waiting[]): void {
    for (let first = waiting[0]; first !== undefined && first.batch !== null; first = waiting[0]) {
      waiting.shift();
      first.done(first.batch);
    }
    if (waiting.length === 0) this.#waiting.delete(partition);
  }
}

/** Returns null if the batch needs no recompression. */
function targetOf(compression: StoredCompression | undefined, header: BatchHeader): CompressionTarget | null {
  if (compression === undefined || compression.type === "producer") return null;
  const codec = compression.type === "uncompressed" ? "none" : compression.type;
  if (batchCompression(header.attributes) === codec) return null;
  return { codec, level: codec === "gzip" ? compression.gzipLevel : compression.zstdLevel };
}
