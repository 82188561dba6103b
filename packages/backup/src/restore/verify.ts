import { verifyBatchCrc } from "@chronik/kafka-protocol";
import { mapTasks, type Task } from "@chronik/wal/internal";
import { hasExpired, timeText } from "../bucket/catalog.ts";
import type { Chain } from "../bucket/chain.ts";
import { ChainReader, corruptSpan, damageEnd } from "../bucket/chain-reader.ts";
import { BackupError, hasCode, rejected } from "../error.ts";
import { attempt } from "../task-errors.ts";
import { chainsOf, type RestorePlan } from "./plan.ts";

const PARTITIONS_AT_ONCE = 8;

export interface Damage {
  readonly topic: string;
  readonly partition: number;
  /** Names the object, and the offsets that need it. */
  readonly message: string;
}

/**
 * Reads everything that a restore would, and returns the first damage in each partition. Throws if the store fails, or
 * if objects are missing because the point has expired meanwhile.
 */
export function* verifyPoint(plan: RestorePlan, onRead: (bytes: number) => void): Task<Damage[]> {
  const { bucket, point } = plan;
  function* verify(chain: Chain): Task {
    const reader = new ChainReader(bucket, chain);
    for (let next = yield* reader.next(); next !== null; next = yield* reader.next()) {
      const invalid = next.batches.find(({ bytes }) => !verifyBatchCrc(bytes, 0))?.header.baseOffset;
      if (invalid !== undefined) throw corruptSpan(bucket, next.span, `invalid batch at offset ${invalid}`);
      onRead(next.span.dataBytes);
    }
  }
  const logs = plan.topics.flatMap((topic) =>
    chainsOf(point, topic).map((chain, partition) => ({ topic: topic.name, partition, chain })),
  );
  const results = yield* mapTasks(logs, PARTITIONS_AT_ONCE, function* ({ topic, partition, chain }): Task<Damage[]> {
    const error = yield* attempt(verify(chain));
    if (hasCode(error, "STORE_FAILED")) throw error;
    if (!(error instanceof BackupError)) return [];
    const { offsets, message } = error;
    if (offsets === undefined) return [{ topic, partition, message }];
    const lastOffset = (yield* damageEnd(bucket, chain, offsets)) - 1;
    return [{ topic, partition, message: `${message}; offsets ${offsets.baseOffset} to ${lastOffset} need it` }];
  });
  const damage = results.flat();
  if (damage.length > 0 && (yield* hasExpired(bucket, plan.name))) {
    throw rejected(`the restore point of ${timeText(plan.name.timeMs)} has just expired; verify a later one`);
  }
  return damage;
}
