import { encodeBatch } from "@chronik/kafka-protocol";
import type { History } from "../history/history.ts";
import type { SendOperation } from "../history/operation.ts";
import type { ProducerIdentity } from "./producer-identity.ts";
import { recordBytes } from "./record-text.ts";

interface BatchFormat {
  /** Minimum size of a record value. */
  readonly valueBytes: number;
  readonly transactional: boolean;
}

/** Records of one partition that are sent together. */
export class ProducerBatch {
  readonly partition: number;
  readonly sends: SendOperation[];
  readonly createdAtMs: number;
  readonly #format: BatchFormat;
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

  constructor(partition: number, sends: SendOperation[], createdAtMs: number, format: BatchFormat) {
    this.partition = partition;
    this.sends = sends;
    this.createdAtMs = createdAtMs;
    this.#format = format;
  }

  /** Records that the batch is in the log. `baseOffset` is negative if the broker has not reported it. */
  succeed(history: History, baseOffset: number): void {
    this.#settle();
    for (const [delta, send] of this.sends.entries()) {
      history.ok(send, { offset: baseOffset < 0 ? null : baseOffset + delta });
    }
  }

  /** Records that the batch is not sent again. */
  abandon(history: History, reason: string): void {
    this.#settle();
    for (const send of this.sends) history.failOrInfo(send, reason, this.uncertain || this.inFlight);
  }

  #settle(): void {
    this.settled = true;
    this.expiry?.cancel();
  }

  /** Encodes a fresh copy for each attempt, because the receiver may modify the bytes. */
  encode(timestamp: number): Uint8Array {
    const records = this.sends.map(({ key, value }) => ({
      timestamp,
      key: key === null ? null : recordBytes(key, 0),
      value: recordBytes(value, this.#format.valueBytes),
    }));
    const { identity, baseSequence } = this;
    if (identity === null) return encodeBatch({ records });
    return encodeBatch({ records, ...identity, baseSequence, transactional: this.#format.transactional });
  }
}
