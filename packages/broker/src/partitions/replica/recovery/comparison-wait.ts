import type { NodeId } from "@chronik/raft-core";
import { type Scope, sleep, TaskSlot } from "@chronik/wal/internal";
import { awaitsComparison } from "../../../metadata/index.ts";
import type { Logger } from "../../../ports.ts";
import type { Partition } from "../partition.ts";

/** Delay before the warning, so that nodes started together have time to come up. */
const WARN_AFTER_MS = 10_000;
/** Maximum number of partitions listed in the warning. */
const NAMED_MAX = 10;

interface ComparisonWaitInit {
  readonly self: NodeId;
  readonly scope: Scope;
  readonly logger: Logger;
}

/**
 * Warns about partitions that stay leaderless after a crash because another replica must return for a log comparison.
 */
export class ComparisonWait {
  readonly #init: ComparisonWaitInit;
  readonly #waiting = new Set<Partition>();
  readonly #warning: TaskSlot;

  constructor(init: ComparisonWaitInit) {
    this.#init = init;
    this.#warning = new TaskSlot(init.scope);
  }

  /** Called when the partition's metadata may have changed. */
  imageChanged(partition: Partition): void {
    if (!awaitsComparison(partition.image)) {
      this.#waiting.delete(partition);
      return;
    }
    this.#waiting.add(partition);
    this.#warning.startIfIdle(sleep(WARN_AFTER_MS), () => this.#warn());
  }

  remove(partition: Partition): void {
    this.#waiting.delete(partition);
  }

  #warn(): void {
    if (this.#waiting.size === 0) return;
    const partitions = [...this.#waiting];
    const missing = new Set(partitions.flatMap(({ image }) => [...image.isr, ...(image.elr ?? [])]));
    missing.delete(this.#init.self);
    const named = partitions.slice(0, NAMED_MAX).map(({ topic, key }) => `${topic}-${key.partition}`);
    this.#init.logger.warn(
      "partitions have no leader: after a crash their logs must be compared with another in-sync replica. " +
        "Start the missing nodes; if those are permanently lost, run chronik partitions elect --unclean",
      { count: partitions.length, partitions: named.join(), nodes: [...missing].join() },
    );
  }
}
