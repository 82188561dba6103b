import { errorCodes } from "@chronik/kafka-protocol";
import type { CoordinatorPorts, LedPartition, ShardWriter } from "../../coordinator/index.ts";
import type { ListedGroup } from "../group-messages.ts";
import type { HostedGroups } from "../hosted-groups.ts";
import type { ShardImage } from "../shard-image.ts";
import type { StoredRecord } from "../stored-record.ts";
import type { TopicNames } from "../topic-names.ts";
import type { ShareGroupPorts, ShareGroupServices } from "./ports.ts";
import { ShareGroup } from "./share-group.ts";
import { GroupFailure, groupNotFound, wrongTypeMessage } from "./share-messages.ts";
import type { StoredShareGroup } from "./stored-share-group.ts";

/**
 * The share groups of one shard.
 *
 * Invariant: a group id is in use either here or for a group of another type, never both. A share group stays hosted
 * until its deletion is committed.
 */
export class HostedShareGroups {
  readonly #ports: ShareGroupPorts;
  readonly #others: Pick<HostedGroups, "get">;
  readonly #groups = new Map<string, ShareGroup>();
  #isClosed = false;

  constructor(setup: {
    at: LedPartition;
    image: ShardImage;
    writer: ShardWriter<StoredRecord>;
    ports: CoordinatorPorts;
    shares: ShareGroupServices;
    topics: TopicNames;
    /** The groups of other types. */
    others: Pick<HostedGroups, "get">;
  }) {
    const { at, writer, topics } = setup;
    const { clock, timers, logger, log } = setup.ports;
    this.#others = setup.others;
    this.#ports = {
      ...setup.shares,
      clock,
      timers,
      logger,
      topics,
      logEndOffset: () => (this.#isClosed ? 0 : log.logEndOffset(at.partition)),
      persist: (records, done) => writer.append(records, done),
    };
    for (const [groupId, stored] of setup.image.shareGroups) this.#open(groupId, stored).maintain();
  }

  all(): Iterable<ShareGroup> {
    return this.#groups.values();
  }

  *listed(): IterableIterator<ListedGroup> {
    for (const { groupId, summary } of this.all()) {
      yield { groupId, protocolType: "share", state: summary.state, type: "share" };
    }
  }

  has(groupId: string): boolean {
    return this.#groups.has(groupId);
  }

  find(groupId: string, { create }: { readonly create: boolean }): ShareGroup | GroupFailure {
    const group = this.#groups.get(groupId);
    if (group !== undefined) return group;
    if (this.#others.get(groupId) !== undefined) {
      return new GroupFailure(errorCodes.GROUP_ID_NOT_FOUND, wrongTypeMessage(groupId, "share"));
    }
    return create ? this.#open(groupId, null) : groupNotFound(groupId);
  }

  /** Deletes a group that is hosted here. Responds with 0 or an error code. */
  delete(groupId: string, respond: (error: number) => void): void {
    this.#groups.get(groupId)!.delete((error) => {
      if (error === errorCodes.NONE) this.#groups.delete(groupId);
      respond(error);
    });
  }

  /** Called when topics were deleted or got more partitions. */
  topicsChanged(): void {
    for (const group of this.#groups.values()) group.maintain();
  }

  close(): void {
    this.#isClosed = true;
    for (const group of this.#groups.values()) group.close(errorCodes.NOT_COORDINATOR);
  }

  #open(groupId: string, stored: StoredShareGroup | null): ShareGroup {
    const group = new ShareGroup(groupId, stored, this.#ports);
    this.#groups.set(groupId, group);
    return group;
  }
}
