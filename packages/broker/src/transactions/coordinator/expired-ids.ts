import { errorCodes } from "@chronik/kafka-protocol";
import { sleep, type Task } from "@chronik/wal/internal";
import type { TransactionOptions } from "../../config/index.ts";
import type { TransactionPorts } from "./ports.ts";
import type { TransactionMetadata } from "./transaction-metadata.ts";

/** Size limit of a tombstone batch, below any practical `max.message.bytes`. */
const BATCH_BYTES_MAX = 16_384;
const RECORD_OVERHEAD_BYTES = 64;
/** Maximum UTF-8 size of a UTF-16 code unit. */
const BYTES_PER_CODE_UNIT = 3;

export interface ExpiredIdsOptions {
  readonly ports: Pick<TransactionPorts, "retentionTime" | "expirationTimers" | "logger">;
  readonly options: Pick<TransactionOptions, "idExpirationMs" | "idExpirationIntervalMs">;
  readonly state: { readonly transactions: ReadonlyMap<string, TransactionMetadata> };
  /** Removes the ids that are not currently in use, and reports their count. */
  readonly remove: (ids: readonly string[], done: (error: number, count: number) => void) => void;
}

/** Periodically removes transactional ids that have been idle for longer than the expiration time. */
export function* expireIds({ ports, options, state, remove }: ExpiredIdsOptions): Task {
  const { logger } = ports;
  for (;;) {
    yield* sleep(options.idExpirationIntervalMs, ports.expirationTimers);
    const oldestMs = ports.retentionTime.nowMs(options.idExpirationMs) - options.idExpirationMs;
    for (const ids of batches(idleIds(state.transactions, oldestMs))) {
      remove(ids, (error, count) => {
        if (error === errorCodes.NONE) logger.info("expired transactional ids were removed", { count });
        else logger.warn("expired transactional ids could not be removed; retrying", { count, error });
      });
    }
  }
}

/** Returns the ids that have no open transaction and were last updated at or before `oldestMs`. */
function idleIds(transactions: ReadonlyMap<string, TransactionMetadata>, oldestMs: number): string[] {
  const expired: string[] = [];
  for (const [transactionalId, { status, updatedMs }] of transactions) {
    const isIdle = status === "Empty" || status === "CompleteCommit" || status === "CompleteAbort";
    if (!isIdle || updatedMs > oldestMs) continue;
    SIMULATION: globalThis.chronikSometimes?.("a transactional id expires");
    expired.push(transactionalId);
  }
  return expired;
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
