import {
  imageDelta,
  type MetadataImage,
  type PartitionImage,
  partitionId,
  type TopicId,
} from "../../metadata/index.ts";
import type { Clock } from "../../ports.ts";

/** How long a failure is remembered. The same as the default interval between preferred leader elections. */
const MEMORY_MS = 300_000;

/**
 * The preferred leaders whose logs have recently failed while they led. A corrupt replica that cannot be repaired hands
 * its partition over and rejoins the ISR at once (`partitions/scrubber/repairs.ts`). If it were elected again at every
 * check, a short check interval would leave the intact replica no time to serve the partition.
 */
export class FailedLeaders {
  readonly #clock: Pick<Clock, "monotonicMs">;
  /** Keyed by partition and preferred leader, in the order of expiry. */
  readonly #failures = new Map<string, { readonly isRepeated: boolean; readonly expiresAtMs: number }>();

  constructor(clock: Pick<Clock, "monotonicMs">) {
    this.#clock = clock;
  }

  /** Whether the preferred leader's log has recently failed twice. A log that fails once is usually repaired. */
  isRepeated(topicId: TopicId, partition: PartitionImage): boolean {
    this.#forgetExpired();
    return this.#failures.get(keyOf(topicId, partition))?.isRepeated === true;
  }

  imageChanged(earlier: MetadataImage, later: MetadataImage): void {
    this.#forgetExpired();
    for (const { topic, before, after } of imageDelta(earlier, later).partitionsChanged) {
      const preferred = after.replicas[0]!;
      if (before?.leader !== preferred || after.failed?.includes(preferred) !== true) continue;
      const id = keyOf(topic.topicId, after);
      const isRepeated = this.#failures.delete(id);
      this.#failures.set(id, { isRepeated, expiresAtMs: this.#clock.monotonicMs() + MEMORY_MS });
    }
  }

  #forgetExpired(): void {
    for (const [id, { expiresAtMs }] of this.#failures) {
      if (expiresAtMs > this.#clock.monotonicMs()) return;
      this.#failures.delete(id);
    }
  }
}

/** The key includes the node, so that a reassignment to another preferred leader starts without failures. */
function keyOf(topicId: TopicId, { partition, replicas }: PartitionImage): string {
  return `${partitionId({ topicId, partition })} ${replicas[0]}`;
}
