import { encodeBatch } from "@chronik/kafka-protocol";
import type { SendOperation } from "../history/operation.ts";
import type { ProducerIdentity } from "./producer-identity.ts";
import { recordBytes } from "./record-text.ts";

/** Records of one partition that are sent together. */
export class ProducerBatch {
  readonly partition: number;
  readonly sends: SendOperation[] = [];
  readonly createdAtMs: number;
  readonly #recordsMax: number;
  readonly #valueBytes: number;
  readonly #transactional: boolean;
  /** Producer identity and first sequence number. Set at the first attempt if the producer is idempotent. */
  identity: ProducerIdentity | null = null;
  baseSequence = -1;
  /** Index among the batches with the same partition and identity. */
  ordinal = -1;
  /** Whether it was sent and has no response yet. */
  inFlight = false;
  /** When the last attempt was sent. */
  sentAtMs = 0;
  /** Whether an earlier attempt may have written it, or may still write it. */
  uncertain = false;
  /** Whether its outcome has been recorded. Later responses are ignored. */
  settled = false;
  retryAtMs = 0;
  expiry: { cancel(): void } | null = null;

  constructor(options: {
    partition: number;
    createdAtMs: number;
    recordsMax: number;
    valueBytes: number;
    /** Default false. */
    transactional?: boolean;
  }) {
    this.partition = options.partition;
    this.createdAtMs = options.createdAtMs;
    this.#recordsMax = options.recordsMax;
    this.#valueBytes = options.valueBytes;
    this.#transactional = options.transactional ?? false;
  }

  get full(): boolean {
    return this.sends.length >= this.#recordsMax;
  }

  /** Encodes a fresh copy for each attempt, because the receiver may modify the bytes. */
  encode(timestamp: number): Uint8Array {
    const records = this.sends.map(({ key, value }) => ({
      timestamp,
      key: key === null ? null : recordBytes(key, 0),
      value: recordBytes(value, this.#valueBytes),
    }));
    const { identity, baseSequence } = this;
    if (identity === null) return encodeBatch({ records });
    return encodeBatch({ records, ...identity, baseSequence, transactional: this.#transactional });
  }
}
