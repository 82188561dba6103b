import type { PartitionLog, Wal } from "@chronik/wal";
import { makeBatch } from "../../../packages/wal/test/kafka-batch.ts";
import type { Run } from "./run.ts";
import type { TurnClock } from "./turn-clock.ts";

const HEADER_BYTES = 61;

export interface LoadShape {
  readonly batchBytes: number;
  readonly inFlight: number;
  readonly partitions: number;
}

/**
 * Closed-loop load: `inFlight` single-batch appends are in flight at all times, round-robin over the partitions. Each
 * producer reuses one batch and updates its offset before every send.
 */
export class Load {
  readonly logs: readonly PartitionLog[];
  readonly #clock: TurnClock;
  readonly #producers: readonly Producer[];
  #nextLog = 0;
  #left = 0;
  #inFlight = 0;
  #latenciesMs: number[] = [];
  #onEnd: () => void = () => {};
  #failure: Error | null = null;

  constructor(wal: Wal, clock: TurnClock, shape: LoadShape) {
    this.#clock = clock;
    this.logs = Array.from({ length: shape.partitions }, (_, partition) =>
      wal.createPartition({ topicId: "00112233445566778899aabbccddeeff", topic: "bench", partition }),
    );
    this.#producers = Array.from({ length: shape.inFlight }, () => new Producer(this, shape.batchBytes));
  }

  /** The buffers of all in-flight batches. */
  get group(): readonly Uint8Array[] {
    return this.#producers.map(({ bytes }) => bytes);
  }

  /** Runs until `appends` more appends are durable. */
  async run(appends: number): Promise<Run> {
    this.#left = appends;
    this.#latenciesMs = [];
    const startMs = performance.now();
    await new Promise<void>((resolve) => {
      this.#onEnd = resolve;
      this.#clock.turn(() => {
        for (const producer of this.#producers) this.#next(producer);
      });
    });
    const ms = performance.now() - startMs;
    if (this.#failure !== null) throw this.#failure;
    return { ms, appends, bytes: appends * this.#producers[0]!.bytes.length, latenciesMs: this.#latenciesMs };
  }

  /** @internal */
  durable(producer: Producer, error: Error | null): void {
    this.#inFlight--;
    this.#failure ??= error;
    this.#latenciesMs.push(performance.now() - producer.sentMs);
    this.#next(producer);
    if (this.#inFlight === 0) this.#onEnd();
  }

  #next(producer: Producer): void {
    if (this.#left === 0 || this.#failure !== null) return;
    this.#left--;
    this.#inFlight++;
    producer.send(this.logs[this.#nextLog++ % this.logs.length]!);
  }
}

class Producer {
  readonly bytes: Uint8Array;
  sentMs = 0;
  readonly #view: DataView;
  readonly #done: (error: Error | null) => void;

  constructor(load: Load, batchBytes: number) {
    this.bytes = makeBatch({ baseOffset: 0, payloadBytes: batchBytes - HEADER_BYTES, fill: 42, maxTimestamp: 1 }).bytes;
    this.#view = new DataView(this.bytes.buffer);
    this.#done = (error) => load.durable(this, error);
  }

  send(log: PartitionLog): void {
    const { bytes } = this;
    const baseOffset = log.logEndOffset;
    // The base offset is not covered by the batch checksum.
    this.#view.setBigInt64(0, BigInt(baseOffset));
    this.sentMs = performance.now();
    log.appendAsLeader([{ bytes, baseOffset, lastOffset: baseOffset, leaderEpoch: 0, maxTimestamp: 1 }], this.#done);
  }
}
