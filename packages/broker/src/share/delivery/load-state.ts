import { errorCodes } from "@chronik/kafka-protocol";
import { Scope, sleep, type Task } from "@chronik/wal/internal";
import { handleLookupError, TieredLookup } from "../../partitions/index.ts";
import type { ShareState } from "../ports.ts";
import { coordinatorKey } from "../state/coordinator-key.ts";
import type { PartitionContext } from "./context.ts";
import { isFenced, retryLater } from "./retry.ts";
import { rewindLostRecords } from "./rewind.ts";

/** Interval at which a new leader checks whether it knows the high watermark. */
const HIGH_WATERMARK_POLL_MS = 20;

/**
 * Reads the stored state of a share partition. If it has no start offset yet, applies `share.auto.offset.reset` and
 * stores the result first: a later leader would choose another offset, and could skip records.
 *
 * Retries until it succeeds or the share partition is closed; `done` is called only on success.
 */
export function loadState(context: PartitionContext, done: (state: ShareState) => void): void {
  const { ports, key, leaderEpoch } = context;
  const stallId = `load ${coordinatorKey(key)}`;
  const fail = (error: number): void => {
    // The store reports its own failures, and the partition those of the disk.
    if (error === errorCodes.CORRUPT_MESSAGE) ports.stalls.recordFailure(stallId, { ...key, error });
    if (isFenced(error) || error === errorCodes.CORRUPT_MESSAGE) context.close(error);
    else retryLater(context, () => loadState(context, done));
  };
  const finish = (state: ShareState): void => {
    ports.stalls.clear(stallId);
    done(state);
  };
  const store = (state: ShareState): void =>
    ports.store.write(key, state, (error) => {
      if (context.isClosed) return;
      if (error === errorCodes.NONE) finish(state);
      else fail(error);
    });
  const read = (): void =>
    ports.store.read(key, leaderEpoch, (stored) => {
      if (context.isClosed) return;
      if (typeof stored === "number") return fail(stored);
      if (stored.startOffset >= 0) return finish(stored);
      const { stateEpoch } = stored;
      findStartOffset(context, fail, (startOffset) =>
        store({ stateEpoch, leaderEpoch, startOffset, deliveryCompleteCount: 0, batches: [] }),
      );
    });
  rewindLostRecords(context, fail, read);
}

function findStartOffset(context: PartitionContext, fail: (error: number) => void, done: (offset: number) => void) {
  const scope: Scope = new Scope(context.ports.timers, {
    beforeResume: () => {
      if (context.isClosed) scope.close();
    },
  });
  scope.runCatching(search(context), (result) => {
    if (result instanceof Error) fail(handleLookupError(context.partition, result));
    else done(result);
  });
}

function* search(context: PartitionContext): Task<number> {
  const { ports, key, partition } = context;
  const { offsetReset } = ports.settings(key);
  if (offsetReset === "earliest") return partition.startOffset;
  while (!isHighWatermarkKnown(context)) yield* sleep(HIGH_WATERMARK_POLL_MS);
  const { highWatermark } = partition;
  if (offsetReset === "latest") return highWatermark;
  const timestampMs = Math.max(0, ports.clientClock.nowMs() - offsetReset.durationMs);
  const found = yield* new TieredLookup(ports.decompression).first(partition, timestampMs, highWatermark);
  return found?.offset ?? highWatermark;
}

/** A new leader's high watermark may be behind that of the previous leader (KIP-207). */
function isHighWatermarkKnown({ partition }: PartitionContext): boolean {
  return partition.highWatermark >= (partition.epochStartOffset ?? 0);
}
