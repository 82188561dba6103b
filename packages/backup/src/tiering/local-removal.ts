/**
 * The checks before the store gets the only copy of some records: they are sealed, they have been read back, and the
 * leader and its followers all reach the cluster's own backup.
 */
import type { Partition } from "@chronik/broker/internal";
import type { Task } from "@chronik/wal/internal";
import { clip } from "../bucket/chain.ts";
import { chainOfSpans, readBack } from "../bucket/chain-reader.ts";
import { isDamage } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { resealFromLog } from "../repair/repairs.ts";
import { isBorrowed, sealedIndexOf } from "../sealed/sealed-index.ts";
import type { Sealer } from "../sealed/sealer.ts";
import { attempt } from "../task-errors.ts";
import { followersCanRead } from "./store-probe.ts";
import type { LocalRemoval } from "./tiered-retention.ts";

export class VerifiedRemoval implements LocalRemoval {
  readonly #node: BackupNode;
  readonly #sealer: Sealer;

  constructor(node: BackupNode, sealer: Sealer) {
    this.#node = node;
    this.#sealer = sealer;
  }

  *prepare(partition: Partition, endOffset: number): Task<(() => boolean) | null> {
    const node = this.#node;
    if (node.head === null || !(yield* followersCanRead(node, partition))) return null;
    yield* this.#sealer.checkStore();
    if (!(yield* this.#sealer.sealThrough(partition, endOffset))) return null;
    const range = { baseOffset: partition.replica.logStartOffset, endOffset };
    const spansOf = () => clip(sealedIndexOf(node, partition).spans, range.baseOffset, endOffset);
    if (spansOf()[0]?.baseOffset !== range.baseOffset || spansOf().some((span) => isBorrowed(span, partition)))
      return null;
    const error = yield* attempt(readBack(node.retryingBucket, chainOfSpans(spansOf())));
    if (isDamage(error)) {
      const fields = { topic: partition.topic, partition: partition.key.partition, reason: error.message };
      node.host.ports.logger.warn("a segment in remote storage is damaged; uploading its records again", fields);
      yield* resealFromLog(this.#sealer, partition, range);
      yield* readBack(node.retryingBucket, chainOfSpans(spansOf()));
    } else if (error instanceof Error) throw error;
    // If tiering was turned off meanwhile, a full backup may have dropped the sealed records.
    return () => {
      const spans = spansOf();
      return spans.at(-1)?.endOffset === endOffset && spans[0]!.baseOffset <= partition.replica.logStartOffset;
    };
  }
}
