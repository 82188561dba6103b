import type { Services } from "../../requests/index.ts";
import type { AddHandlers } from "../../security/index.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";
import { consumerGroupDescribeHandler } from "./consumer-group-describe.ts";
import { consumerGroupHeartbeatHandler } from "./consumer-group-heartbeat.ts";
import { deleteGroupsHandler } from "./delete-groups.ts";
import { describeGroupsHandler } from "./describe-groups.ts";
import { heartbeatHandler } from "./heartbeat.ts";
import { joinGroupHandler } from "./join-group.ts";
import { leaveGroupHandler } from "./leave-group.ts";
import { listGroupsHandler } from "./list-groups.ts";
import { offsetCommitHandler } from "./offset-commit.ts";
import { offsetDeleteHandler } from "./offset-delete.ts";
import { offsetFetchHandler } from "./offset-fetch.ts";
import { alterShareGroupOffsetsHandler } from "./share/alter-share-group-offsets.ts";
import { deleteShareGroupOffsetsHandler } from "./share/delete-share-group-offsets.ts";
import type { ShareOffsetSources } from "./share/describe-share-group-offsets.ts";
import { describeShareGroupOffsetsHandler } from "./share/describe-share-group-offsets.ts";
import { initializeShareStateHandler } from "./share/initialize-share-state.ts";
import { shareGroupDescribeHandler } from "./share/share-group-describe.ts";
import { shareGroupHeartbeatHandler } from "./share/share-group-heartbeat.ts";
import type { FindShareGroup } from "./share/share-group-lookup.ts";
import { syncGroupHandler } from "./sync-group.ts";
import { txnOffsetCommitHandler } from "./txn-offset-commit.ts";

/** Adds the APIs for the members and offsets of classic, consumer and share groups. */
export function addGroupHandlers(
  add: AddHandlers,
  services: Services,
  { groups, shareOffsets }: { readonly groups: GroupCoordinator; readonly shareOffsets: ShareOffsetSources },
): void {
  add(joinGroupHandler(groups), syncGroupHandler(groups), heartbeatHandler(groups), leaveGroupHandler(groups));
  add(consumerGroupHeartbeatHandler(groups), consumerGroupDescribeHandler(groups));
  add(offsetCommitHandler(groups), txnOffsetCommitHandler(groups));
  add(offsetFetchHandler(groups), offsetDeleteHandler(groups));
  add(describeGroupsHandler(groups), listGroupsHandler(groups), deleteGroupsHandler(groups));
  const find: FindShareGroup = (groupId, options) => groups.shareGroups.find(groupId, options);
  add(shareGroupHeartbeatHandler(find), shareGroupDescribeHandler(find, services));
  add(describeShareGroupOffsetsHandler(find, services, shareOffsets));
  add(initializeShareStateHandler(find, services));
  add(alterShareGroupOffsetsHandler(find, services), deleteShareGroupOffsetsHandler(find, services));
}
