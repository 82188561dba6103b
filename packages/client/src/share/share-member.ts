import { randomBytes } from "node:crypto";
import { errorCodes, type ShareGroupHeartbeatResponse, shareGroupHeartbeat } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import { type Cluster, isRetriableError, withDeadline } from "../cluster.ts";
import { Backoff, pause } from "./backoff.ts";
import { idOf } from "./record-lock.ts";
import { shareRequest } from "./share-request.ts";

export interface ShareMemberOptions {
  readonly group: string;
  readonly topics: readonly string[];
  /** Receives the ids of the assigned partitions after joining, and after every change. */
  readonly onAssignment: (partitions: ReadonlySet<string>) => void;
  readonly onError: (error: Error) => void;
}

const JOIN_EPOCH = 0;
const LEAVE_EPOCH = -1;
const LEAVE_TIMEOUT_MS = 2000;
const NOT_A_MEMBER: ReadonlySet<number> = new Set([
  errorCodes.UNKNOWN_MEMBER_ID,
  errorCodes.FENCED_MEMBER_EPOCH,
  errorCodes.GROUP_ID_NOT_FOUND,
]);

/** The membership in a share group: joins, sends heartbeats, follows the coordinator and rejoins when it is fenced. */
export class ShareMember {
  readonly id: string = randomBytes(16).toString("base64url");
  readonly #cluster: Cluster;
  readonly #options: ShareMemberOptions;
  readonly #stopped = new AbortController();
  #coordinator: number | null = null;
  #epoch = JOIN_EPOCH;
  #assigned: ReadonlySet<string> | null = null;

  constructor(cluster: Cluster, options: ShareMemberOptions) {
    this.#cluster = cluster;
    this.#options = options;
  }

  /** Sends heartbeats until {@link stop} is called. */
  async run(): Promise<void> {
    const { signal } = this.#stopped;
    const failures = new Backoff(this.#options.onError);
    const unassigned = new Backoff(this.#options.onError);
    while (!signal.aborted) {
      let delayMs: number;
      try {
        delayMs = await this.#heartbeat();
        failures.reset();
        // The coordinator assigns a partition only after initializing its state, which is much faster than an interval.
        if (this.#assigned?.size) unassigned.reset();
        else delayMs = Math.min(delayMs, unassigned.next());
      } catch (error) {
        if (signal.aborted) return;
        this.#coordinator = null;
        delayMs = failures.fail(error);
      }
      await pause(delayMs, signal);
    }
  }

  stop(): void {
    this.#stopped.abort();
  }

  /** Stops and leaves the group. If that fails, the coordinator removes the member after its session timeout. */
  async leave(): Promise<void> {
    this.stop();
    if (this.#coordinator === null && this.#assigned === null) return;
    const wasFailing = this.#coordinator === null;
    let isReachable = true;
    const attempt = async () => {
      if (this.#coordinator === null) {
        // Unlike the lookup of the coordinator, this fails at once if the whole cluster is down.
        isReachable = false;
        await this.#cluster.describe([]);
        isReachable = true;
      }
      const coordinator = this.#coordinator ?? (await this.#cluster.coordinatorOf(this.#options.group));
      this.#coordinator = null;
      const response = await this.#send(coordinator, LEAVE_EPOCH);
      if (!NOT_A_MEMBER.has(response.errorCode)) this.#check(response);
    };
    await withDeadline(LEAVE_TIMEOUT_MS, attempt, (error) => isReachable && isRetriableError(error)).catch((error) => {
      // The heartbeats have already reported that the cluster is down.
      if (isReachable || !wasFailing) throw error;
    });
  }

  /** Returns the delay before the next heartbeat. */
  async #heartbeat(): Promise<number> {
    this.#coordinator ??= await this.#cluster.coordinatorOf(this.#options.group);
    if (this.#stopped.signal.aborted) return 0;
    const response = await this.#send(this.#coordinator, this.#epoch);
    if (this.#epoch !== JOIN_EPOCH && NOT_A_MEMBER.has(response.errorCode)) {
      // Locks belong to the sessions with the leaders, and outlive the membership.
      this.#epoch = JOIN_EPOCH;
      return 0;
    }
    if (response.errorCode === errorCodes.GROUP_ID_NOT_FOUND) {
      // Joining creates a missing group, so the id belongs to a group of another type.
      const message = `group ${this.#options.group} exists, but is not a share group; use another group, or delete it`;
      throw new ClientError("REFUSED", message, { kafkaCode: response.errorCode });
    }
    this.#check(response);
    const { memberEpoch, assignment, heartbeatIntervalMs } = response;
    this.#epoch = memberEpoch;
    const known = this.#assigned;
    if (assignment === null && known !== null) return heartbeatIntervalMs;
    const ids = (assignment?.topicPartitions ?? []).flatMap(({ topicId, partitions }) =>
      partitions.map((partition) => idOf(topicId, partition)),
    );
    if (known === null || known.size !== ids.length || !ids.every((id) => known.has(id))) {
      this.#assigned = new Set(ids);
      this.#options.onAssignment(this.#assigned);
    }
    return heartbeatIntervalMs;
  }

  /** Always sends the subscription, so that the response repeats an assignment whose first response was lost. */
  #send(coordinator: number, memberEpoch: number): Promise<ShareGroupHeartbeatResponse> {
    const { group, topics } = this.#options;
    const body = { groupId: group, memberId: this.id, memberEpoch, subscribedTopicNames: topics };
    return shareRequest(this.#cluster, coordinator, shareGroupHeartbeat, body);
  }

  #check(response: ShareGroupHeartbeatResponse): void {
    const { group, topics } = this.#options;
    const isOfTopic = response.errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED;
    this.#cluster.checkResponse(
      shareGroupHeartbeat,
      isOfTopic ? `topic ${topics.join(", ")}` : `group ${group}`,
      response,
    );
  }
}
