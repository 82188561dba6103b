import type { NodeId } from "@chronik/raft-core";
import type { Disk, PartitionKey, Wal } from "@chronik/wal";
import { ALL_LOGS, truncatedLogs, unmarkTruncated } from "@chronik/wal/internal";
import { type MetadataImage, partitionId, replicasOfNode, type UnsyncedReplica } from "../../../metadata/index.ts";
import type { Logger } from "../../../ports.ts";

/**
 * The local replicas that `chronik log repair` or `chronik journal reset` truncated. The registration reports them like
 * replicas that lost unsynced records, so the metadata records a loss before any of them leads.
 *
 * Invariant: a mark is removed only after a registration has reported the log's end. Reporting it twice is harmless,
 * since the second report names the end of the log at that time.
 */
export class TruncatedReplicas {
  readonly #init: TruncatedReplicasInit;
  #marked: readonly PartitionKey[];

  /** Throws if the directory cannot be listed. */
  constructor(init: TruncatedReplicasInit) {
    this.#init = init;
    this.#marked = truncatedLogs(init.disk, init.dataDir);
  }

  /** Returns the marked replicas with their log end offsets. After a journal reset, these are all of the node's. */
  list(image: MetadataImage, self: NodeId): UnsyncedReplica[] {
    const named = this.#marked.filter(({ topicId }) => topicId !== ALL_LOGS.topicId);
    const others = named.length < this.#marked.length ? replicasOfNode(image, self) : [];
    const keys = [...new Map([...named, ...others].map((key) => [partitionId(key), key])).values()];
    return keys.map((key) => ({ ...key, endOffset: this.#init.wal.partition(key)?.logEndOffset ?? 0 }));
  }

  /** Called once this process is registered. A failed log keeps its mark, because it has not led yet. */
  registered(): void {
    const { disk, dataDir, wal, logger } = this.#init;
    for (const key of this.#marked) {
      if ((wal.partition(key)?.state ?? "online") !== "online") continue;
      try {
        unmarkTruncated(disk, dataDir, key);
      } catch (error) {
        const fields = { ...key, reason: (error as Error).message };
        logger.warn("cannot remove the mark of a repaired log; the next start reports the repair again", fields);
      }
    }
    this.#marked = [];
  }
}

export interface TruncatedReplicasInit {
  readonly disk: Disk;
  readonly dataDir: string;
  readonly wal: Pick<Wal, "partition">;
  readonly logger: Logger;
}
