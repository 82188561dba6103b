import { errorCodes } from "@chronik/kafka-protocol";
import { SHARE_GROUP_ID_LENGTH_MAX, SHARE_GROUP_ID_TOO_LONG } from "../../share/index.ts";
import type { HostedShareGroups } from "./hosted-share-groups.ts";
import type { ShareGroup } from "./share-group.ts";
import { GroupFailure, type ShareGroupSummary } from "./share-messages.ts";

interface Shard {
  readonly shareGroups: HostedShareGroups;
}

/** The loaded shards of a group coordinator. */
interface Shards {
  /** Returns an error code if the group's shard is loading or on another node. */
  shardOf(groupId: string): Shard | number;
  shards(): Iterable<Shard>;
}

/** Looks up the share groups that this node coordinates. */
export class ShareGroupDirectory {
  readonly #shards: Shards;

  constructor(shards: Shards) {
    this.#shards = shards;
  }

  /** Returns the group, which is valid only in this event loop turn, or the error for the client. */
  find(groupId: string, options: { readonly create: boolean } = { create: false }): ShareGroup | GroupFailure {
    if (groupId.length > SHARE_GROUP_ID_LENGTH_MAX) {
      return new GroupFailure(errorCodes.INVALID_GROUP_ID, SHARE_GROUP_ID_TOO_LONG);
    }
    const shard = groupId === "" ? errorCodes.INVALID_GROUP_ID : this.#shards.shardOf(groupId);
    return typeof shard === "number" ? new GroupFailure(shard) : shard.shareGroups.find(groupId, options);
  }

  has(groupId: string): boolean {
    return !(this.find(groupId) instanceof GroupFailure);
  }

  /** Yields the loaded groups. The iteration may span several event loop turns. */
  *summaries(): IterableIterator<ShareGroupSummary> {
    for (const shard of this.#shards.shards()) for (const group of shard.shareGroups.all()) yield group.summary;
  }
}
