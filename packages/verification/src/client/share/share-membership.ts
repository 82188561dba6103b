import { errorCodes, shareGroupHeartbeat } from "@chronik/kafka-protocol";
import type { ClusterClient } from "../cluster-client.ts";
import { CoordinatorLink } from "../coordinator-link.ts";
import { errorName, isRetriable } from "../produce-errors.ts";

export interface ShareMembershipOptions {
  readonly cluster: ClusterClient;
  readonly group: string;
  readonly topics: readonly string[];
  readonly onAssigned: () => void;
}

const JOIN_EPOCH = 0;
const LEAVE_EPOCH = -1;
/** Errors after which the member joins again. */
const EXPELLED: ReadonlySet<number> = new Set([
  errorCodes.UNKNOWN_MEMBER_ID,
  errorCodes.FENCED_MEMBER_EPOCH,
  errorCodes.GROUP_ID_NOT_FOUND,
]);

/** Keeps a client in a share group with ShareGroupHeartbeat. The member id is the client id. */
export class ShareMembership {
  assigned: readonly { readonly topicId: string; readonly partitions: readonly number[] }[] = [];
  readonly #options: ShareMembershipOptions;
  readonly #coordinator: CoordinatorLink;
  #epoch = JOIN_EPOCH;
  /** Whether the last heartbeat succeeded. Otherwise the next one repeats the subscription, to get the assignment. */
  #isInSync = false;
  #isLeaving = false;

  constructor(options: ShareMembershipOptions) {
    this.#options = options;
    this.#coordinator = new CoordinatorLink(options.cluster, options.group);
  }

  join(): void {
    this.#heartbeat();
  }

  /** Makes one attempt to leave. If it fails, the member's session times out. */
  leave(done: () => void): void {
    const { cluster, group: groupId } = this.#options;
    this.#isLeaving = true;
    const body = () => ({ groupId, memberId: cluster.id, memberEpoch: LEAVE_EPOCH });
    this.#coordinator.send({ api: shareGroupHeartbeat, body, done });
  }

  #heartbeat(): void {
    if (this.#isLeaving) return;
    const { cluster, group: groupId, topics, onAssigned } = this.#options;
    const subscribedTopicNames = this.#isInSync ? null : [...topics];
    this.#isInSync = false;
    this.#coordinator.send({
      api: shareGroupHeartbeat,
      body: () => ({ groupId, memberId: cluster.id, memberEpoch: this.#epoch, subscribedTopicNames }),
      done: (response) => {
        if (response.kind !== "responded") return this.#heartbeatAfter(cluster.retryBackoffMs);
        const { errorCode, memberEpoch, assignment, heartbeatIntervalMs } = response.body;
        if (errorCode !== errorCodes.NONE) return this.#onError(errorCode);
        this.#isInSync = true;
        this.#epoch = memberEpoch;
        this.#heartbeatAfter(heartbeatIntervalMs);
        if (assignment !== null) this.assigned = assignment.topicPartitions;
        onAssigned();
      },
    });
  }

  #onError(error: number): void {
    const { cluster } = this.#options;
    this.#coordinator.noteError(error);
    if (EXPELLED.has(error)) {
      this.#epoch = JOIN_EPOCH;
      this.assigned = [];
    } else if (!isRetriable(error)) cluster.report("unexpected-error", `ShareGroupHeartbeat: ${errorName(error)}`);
    this.#heartbeatAfter(cluster.retryBackoffMs);
  }

  #heartbeatAfter(delayMs: number): void {
    this.#options.cluster.lifecycle.after(delayMs, () => this.#heartbeat());
  }
}
