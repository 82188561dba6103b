import { errorCodes, errorInfo, readBatches } from "@chronik/kafka-protocol";
import type { TopicImage } from "../metadata/index.ts";
import type { AppendResult } from "../partitions/index.ts";
import type { ScheduleLog } from "./schedule-log.ts";
import type { ScheduleState } from "./schedule-state.ts";
import type { ScheduleServices } from "./services.ts";
import type { OutboxBatch, StoredOutbox } from "./stored-records.ts";

/** How long a round waits for a slow partition before it continues with the others. */
const WAIT_MS_MAX = 250;
const RETRY_MS_MIN = 20;
const RETRY_MS_MAX = 1000;

/** A batch of the outbox, and what this leader knows about its append. */
export interface Delivery {
  readonly batch: OutboxBatch;
  readonly recordCount: number;
  /** The earliest due time of its records, or of the round that took them. */
  readonly dueMs: number;
  /** `rejected`: the target has not appended it, and never will. */
  state: "unsent" | "sending" | "appended" | "rejected";
  /** Its times are monotonic. */
  failure: { readonly problem: string; readonly sinceMs: number; readonly retryAtMs: number } | null;
}

export interface OutboxSenderOptions {
  readonly services: ScheduleServices;
  readonly state: ScheduleState;
  readonly log: ScheduleLog;
  /** Called if a result arrives after its round has stopped waiting. */
  readonly wake: () => void;
}

/** Appends the batches of the stored outbox to the target. Each partition proceeds, fails and retries on its own. */
export class OutboxSender {
  readonly #options: OutboxSenderOptions;
  #outbox: StoredOutbox | null = null;
  /** By partition, producer and sequence number, which stay the same when a batch is carried over. */
  #deliveries = new Map<string, Delivery>();

  constructor(options: OutboxSenderOptions) {
    this.#options = options;
  }

  /** The batches that the target is not known to have committed. */
  get pending(): Delivery[] {
    this.adopt();
    return [...this.#deliveries.values()].filter(({ state }) => state !== "appended");
  }

  /** The time until a batch is to be sent, which can be negative; Infinity if there is none. */
  get waitMs(): number {
    const nowMs = this.#options.services.ports.clock.monotonicMs();
    const unsent = this.pending.filter(({ state }) => state === "unsent");
    return unsent.reduce((least, { failure }) => Math.min(least, (failure?.retryAtMs ?? nowMs) - nowMs), Infinity);
  }

  /** Follows a change of the stored outbox. `dueMs` applies to its new batches, and defaults to that of the whole. */
  adopt(dueMs?: number): void {
    const { outbox } = this.#options.state;
    if (outbox === this.#outbox) return;
    const earlier = this.#deliveries;
    this.#outbox = outbox;
    this.#deliveries = new Map();
    for (const batch of outbox?.batches ?? []) {
      const [first] = readBatches(batch.bytes);
      const { producerId, baseSequence, recordsCount: recordCount } = first!.header;
      const id = `${batch.partition}:${producerId}:${baseSequence}`;
      const created: Delivery = { batch, recordCount, dueMs: dueMs ?? outbox!.dueMs, state: "unsent", failure: null };
      this.#deliveries.set(id, earlier.get(id) ?? created);
    }
  }

  /**
   * Sends the batches whose time has come. The outbox must be committed. Calls `done` once, unless leadership ends. A
   * target that was deleted and created again also gets the batches that the deleted one had not confirmed.
   */
  send(target: TopicImage, done: () => void): void {
    const { services, log, wake } = this.#options;
    const { clock, timers } = services.ports;
    const nowMs = clock.monotonicMs();
    const ready = this.pending.filter(({ state, failure }) => state === "unsent" && (failure?.retryAtMs ?? 0) <= nowMs);
    // A partition that has already failed is not waited for.
    const awaited = new Set(ready.filter(({ failure }) => failure === null));
    let isWaiting = true;
    let isSending = true;
    const stopWaiting = () => {
      isWaiting = false;
      timer.cancel();
      if (log.isLed) done();
    };
    const timer = timers.set(WAIT_MS_MAX, stopWaiting);
    for (const delivery of ready) {
      const { partition, bytes } = delivery.batch;
      const onResult = (result: AppendResult) => {
        if (!log.isLed) return;
        this.#settle(delivery, target, result);
        awaited.delete(delivery);
        if (!isWaiting) wake();
        else if (!isSending && awaited.size === 0) stopWaiting();
      };
      delivery.state = "sending";
      // The target may have been created again with fewer partitions.
      if (partition >= target.partitions.length) onResult({ error: errorCodes.INVALID_RECORD, message: null });
      // A copy, because the log of a local target keeps the bytes and changes them.
      else services.appender.append({ topicId: target.topicId, partition, batch: bytes.slice() }, onResult);
    }
    isSending = false;
    if (awaited.size === 0) stopWaiting();
  }

  #settle(delivery: Delivery, target: TopicImage, { error, message }: AppendResult): void {
    if (error === errorCodes.NONE || error === errorCodes.DUPLICATE_SEQUENCE_NUMBER) delivery.state = "appended";
    else if (error === errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER || error === errorCodes.INVALID_RECORD) {
      delivery.state = "rejected";
    } else {
      const nowMs = this.#options.services.ports.clock.monotonicMs();
      const sinceMs = delivery.failure?.sinceMs ?? nowMs;
      const cause = message ?? errorInfo(error)?.name ?? error;
      const problem = `cannot write to ${target.name}-${delivery.batch.partition}: ${cause}`;
      const retryAtMs = nowMs + Math.min(Math.max(nowMs - sinceMs, RETRY_MS_MIN), RETRY_MS_MAX);
      delivery.state = "unsent";
      delivery.failure = { problem, sinceMs, retryAtMs };
    }
  }
}
