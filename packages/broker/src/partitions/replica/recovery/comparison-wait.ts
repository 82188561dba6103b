import type { NodeId } from "@chronik/raft-core";
import type { TimerHandle } from "@chronik/wal";
import { awaitsComparison } from "../../../metadata/index.ts";
import type { Logger, Timers } from "../../../ports.ts";
import type { Partition } from "../partition.ts";

/** Delay before the warning, so that nodes started together have time to come up. */
const WARN_AFTER_MS = 10_000;
/** Maximum number of partitions listed in the warning. */
const NAMED_MAX = 10;

/**
 * Warns about partitions that stay leaderless after a crash because another replica must return for a log comparison.
 */
export class ComparisonWait {
  readonly #init: { readonly self: NodeId; readonly timers: Timers; readonly logger: Logger };
  readonly #waiting = new Set<Partition>();
  #timer: TimerHandle | null = null;

  constructor(init: { readonly self: NodeId; readonly timers: Timers; readonly logger: Logger }) {
    this.#init = init;
  }

  /** Called when the partition's metadata may have changed. */
  imageChanged(partition: Partition): void {
    if (!awaitsComparison(partition.image)) {
      this.#waiting.delete(partition);
      return;
    }
    this.#waiting.add(partition);
    this.#timer ??= this.#init.timers.set(WARN_AFTER_MS, () => this.#warn());
  }

  remove(partition: Partition): void {
    this.#waiting.delete(partition);
  }

  stop(): void {
    this.#timer?.cancel();
    this.#waiting.clear();
  }

  #warn(): void {
    this.#timer = null;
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
