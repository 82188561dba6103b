import type { GroupContext } from "./committed-offsets.ts";
import { Reader, type ReaderOptions } from "./consumer.ts";
import { CoordinatorLink } from "./coordinator-link.ts";
import { OffsetCommitter } from "./offset-committer.ts";

/** Times are in simulated milliseconds. Without a committed offset, a member starts at the beginning of the log. */
export interface GroupClientOptions extends ReaderOptions {
  readonly group: string;
  /** Its `group.instance.id`, which makes it a static member (KIP-345). Default null. */
  readonly groupInstanceId?: string | null;
  /** Default 500. */
  readonly commitIntervalMs?: number;
}

/**
 * A member of a consumer group, with either protocol.
 *
 * Invariant: it commits only offsets that the history records as polled.
 */
export abstract class GroupClient<Options extends GroupClientOptions = GroupClientOptions> extends Reader<Options> {
  protected readonly link = new CoordinatorLink(this.cluster, this.options.group);
  protected readonly context: GroupContext = { ...this.options, cluster: this.cluster, link: this.link };
  protected readonly committer = new OffsetCommitter(this.context);
  protected readonly groupInstanceId = this.options.groupInstanceId ?? null;
  /** Incremented whenever the member gives up its assignment. Responses for an older attempt are ignored. */
  protected attempt = 0;
  /** Whether it has been stopped, and is committing and leaving the group. */
  protected isLeaving = false;

  /** Whether it is reading exactly the partitions that the group has assigned to it. */
  abstract get stable(): boolean;

  /** The partitions that it owns. */
  abstract get assigned(): readonly number[];

  override kill(): void {
    this.attempt++;
    super.kill();
  }

  protected get isActive(): boolean {
    return this.running && !this.isLeaving;
  }

  /** Stops reading and returns the number of the new attempt. */
  protected dropPositions(): number {
    this.fetcher.revokeAll();
    this.committer.forget();
    return ++this.attempt;
  }

  /** Repeats an action until the member leaves. */
  protected every(intervalMs: number, action: () => void): void {
    this.cluster.lifecycle.after(intervalMs, () => {
      if (!this.isActive) return;
      action();
      this.every(intervalMs, action);
    });
  }
}
