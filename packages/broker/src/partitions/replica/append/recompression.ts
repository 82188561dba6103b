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
 */
export class Recompression {
  readonly #ports: Pick<BrokerPorts, "recompressor">;
  readonly #limitsOf: SizeLimitsOf;
  /** Has entries only for partitions with a compression in progress. */
  readonly #waiting = new Map<Partition, Waiting[]>();

  constructor(ports: Pick<BrokerPorts, "recompressor">, limitsOf: SizeLimitsOf = topicSizeLimits) {
    this.#limitsOf = limitsOf;
    this.#ports = ports;
  }

  /** Whether a batch must go through {@link run}, to be recompressed or to wait for an earlier one. */
  concerns(partition: Partition, { header }: FramedBatch): boolean {
    if (this.#ports.recompressor === undefined) return false;
    return targetOf(partition.config.compression, header) !== null || this.#waiting.has(partition);
  }

  /** Calls `done` once. The result may be a rejection if the batch has grown too large. */
  run(partition: Partition, batch: FramedBatch, done: Waiting["done"]): void {
    const target = targetOf(partition.config.compression, batch.header);
    const entry: Waiting = { batch: target === null ? batch : null, done };
    const waiting = this.#waiting.get(partition) ?? [];
    this.#waiting.set(partition, waiting);
    waiting.push(entry);
    if (target === null) return;
    this.#ports.recompressor!.recompress(batch.bytes, target, (bytes) => {
      entry.batch = bytes === null ? batch : this.#reframe(partition, bytes);
      this.#drain(partition, waiting);
    });
  }

  #reframe(partition: Partition, bytes: Uint8Array): FramedBatch | RejectedBatch {
    const { maxMessageBytes: bytesMax, segmentBytes: segmentBytesMax } = this.#limitsOf(partition);
    const { logAppendTime } = partition.config;
    return frameProducedBatch(bytes, { bytesMax, segmentBytesMax, zstd: true, logAppendTime });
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
