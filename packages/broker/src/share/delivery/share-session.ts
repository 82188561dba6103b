import { errorCodes } from "@chronik/kafka-protocol";
import type { Partition } from "../../partitions/index.ts";
import type { SharePartitionKey } from "../ports.ts";
import { clientError } from "./errors.ts";
import type { SharePartition } from "./share-partition.ts";
import { partitionId, type SharePartitions } from "./share-partitions.ts";

const EPOCH_MAX = 2 ** 31 - 1;

/** A partition that a session fetches from. */
export class SessionPartition {
  readonly key: SharePartitionKey;
  /** The error that the previous fetch found. */
  lastError: number = errorCodes.NONE;
  readonly #partitions: SharePartitions;
  #attached: SharePartition | null = null;
  #ticket = 0;

  constructor(key: SharePartitionKey, partitions: SharePartitions) {
    this.key = key;
    this.#partitions = partitions;
  }

  /** Whether the session may acquire records from the share partition that {@link attach} returned. */
  get isAdmitted(): boolean {
    return this.#attached?.admits(this.#ticket) === true;
  }

  /**
   * Returns the share partition of a partition that this node leads, or the error with which the previous one failed.
   * One that only became obsolete is replaced without an error.
   */
  attach(partition: Partition): SharePartition | number {
    const previous = this.#attached;
    if (previous !== null) {
      const error = previous.closeError;
      if (error === null) return previous;
      this.detach();
      const isObsolete = error === errorCodes.FENCED_STATE_EPOCH || error === errorCodes.NOT_LEADER_OR_FOLLOWER;
      if (!isObsolete) return clientError(error);
    }
    this.#attached = this.#partitions.open(this.key, partition);
    this.#ticket = this.#attached.attach();
    return this.#attached;
  }

  detach(): void {
    this.#attached?.detach();
    this.#attached = null;
  }
}

/** The partitions that one member fetches from this node, and the position in its sequence of requests. */
export class ShareSession {
  readonly groupId: string;
  /** Identifies the principal, group and member. Locks belong to it, so they survive when the session is replaced. */
  readonly owner: string;
  /** The epoch of the next request. */
  epoch = 1;
  isClosed = false;
  /** The latest fetch, until it responds. */
  pendingFetch: { stopWaiting(): void } | null = null;
  readonly #sharePartitions: SharePartitions;
  /** The partition that returned records least recently is first. */
  readonly #partitions = new Map<string, SessionPartition>();

  constructor(groupId: string, owner: string, sharePartitions: SharePartitions) {
    this.groupId = groupId;
    this.owner = owner;
    this.#sharePartitions = sharePartitions;
  }

  get size(): number {
    return this.#partitions.size;
  }

  partitions(): Iterable<SessionPartition> {
    return this.#partitions.values();
  }

  /** Starts the next request. An earlier fetch stops waiting, because its response would hold up this one. */
  advance(): void {
    this.epoch = this.epoch === EPOCH_MAX ? 1 : this.epoch + 1;
    this.pendingFetch?.stopWaiting();
  }

  add(topicId: string, partition: number): void {
    const id = partitionId(topicId, partition);
    if (this.#partitions.has(id)) return;
    const key = { groupId: this.groupId, topicId, partition };
    this.#partitions.set(id, new SessionPartition(key, this.#sharePartitions));
  }

  /** Stops fetching from the partition. The member keeps its locks and can still acknowledge the records. */
  forget(topicId: string, partition: number): void {
    const id = partitionId(topicId, partition);
    this.#partitions.get(id)?.detach();
    this.#partitions.delete(id);
  }

  /** Gives the other partitions precedence in the next fetch. */
  moveToEnd(served: SessionPartition): void {
    const id = partitionId(served.key.topicId, served.key.partition);
    if (this.#partitions.delete(id)) this.#partitions.set(id, served);
  }

  close(): void {
    this.isClosed = true;
    for (const partition of this.#partitions.values()) partition.detach();
    this.#partitions.clear();
    this.pendingFetch?.stopWaiting();
  }
}
