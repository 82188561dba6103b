import { errorCodes } from "@chronik/kafka-protocol";
import type { TimerHandle } from "@chronik/wal";
import type { TransactionOptions } from "../../config/index.ts";
import type { TransactionPorts } from "./ports.ts";
import type { TransactionMetadata } from "./transaction-metadata.ts";

/** Size limit of a tombstone batch, below any practical `max.message.bytes`. */
const BATCH_BYTES_MAX = 16_384;
const RECORD_OVERHEAD_BYTES = 64;
/** Maximum UTF-8 size of a UTF-16 code unit. */
const BYTES_PER_CODE_UNIT = 3;

export interface ExpiredIdsOptions {
  readonly ports: Pick<TransactionPorts, "retentionTime" | "timers" | "expirationTimers" | "logger">;
  readonly options: Pick<TransactionOptions, "idExpirationMs" | "idExpirationIntervalMs">;
  readonly state: { readonly transactions: ReadonlyMap<string, TransactionMetadata> };
  /** Removes the ids that are not currently in use, and reports their count. */
  readonly remove: (ids: readonly string[], done: (error: number, count: number) => void) => void;
}

/** Periodically removes transactional ids that have been idle for longer than the expiration time. */
export class ExpiredIds {
  readonly #options: ExpiredIdsOptions;
  #timer: TimerHandle;

  constructor(options: ExpiredIdsOptions) {
    this.#options = options;
    this.#timer = this.#schedule();
  }

  close(): void {
    this.#timer.cancel();
  }

  #schedule(): TimerHandle {
    const { ports, options } = this.#options;
    return (ports.expirationTimers ?? ports.timers).set(options.idExpirationIntervalMs, () => {
      this.#timer = this.#schedule();
      for (const ids of batches(this.#expired()))
        this.#options.remove(ids, (error, count) => this.#report(error, count));
    });
  }

  #expired(): readonly string[] {
    const { ports, options, state } = this.#options;
    const oldestMs = ports.retentionTime.nowMs(options.idExpirationMs) - options.idExpirationMs;
    const expired: string[] = [];
    for (const [transactionalId, { status, updatedMs }] of state.transactions) {
      const isIdle = status === "Empty" || status === "CompleteCommit" || status === "CompleteAbort";
      if (!isIdle || updatedMs > oldestMs) continue;
      SIMULATION: globalThis.chronikSometimes?.("a transactional id expires");
      expired.push(transactionalId);
    }
    return expired;
  }

  #report(error: number, count: number): void {
    const { logger } = this.#options.ports;
    if (error === errorCodes.NONE) logger.info("expired transactional ids were removed", { count });
    else logger.warn("expired transactional ids could not be removed; retrying", { count, error });
  }
}

function batches(ids: readonly string[]): string[][] {
  const result: string[][] = [];
  let bytes = Number.POSITIVE_INFINITY;
  for (const id of ids) {
    const size = RECORD_OVERHEAD_BYTES + BYTES_PER_CODE_UNIT * id.length;
    if (bytes + size > BATCH_BYTES_MAX) {
      result.push([]);
      bytes = 0;
    }
    result.at(-1)!.push(id);
    bytes += size;
  }
  return result;
}
