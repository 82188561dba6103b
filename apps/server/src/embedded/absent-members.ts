import { leaveGroup, shareGroupHeartbeat } from "@chronik/kafka-protocol";
import { listLocalGroups, viewOf } from "./controls/local-groups.ts";
import { withRetries } from "./controls/retry.ts";
import type { Testbed } from "./controls/testbed.ts";

const LEAVE_EPOCH = -1;

/**
 * Removes all members from the groups of a fork or a restored node. They are connected to the original and never
 * contact the copy, so a new member would otherwise wait for their partitions until their sessions expire.
 */
export function removeAbsentMembers({ nodes, signal }: Pick<Testbed, "nodes" | "signal">): Promise<void> {
  return withRetries(signal, async () => {
    for (const { groupId, coordinator } of await listLocalGroups(nodes)) {
      const { type, members } = await viewOf(nodes, groupId, coordinator);
      if (type === "share") {
        for (const { member: memberId } of members) {
          await nodes.request(coordinator, shareGroupHeartbeat, { groupId, memberId, memberEpoch: LEAVE_EPOCH });
        }
        continue;
      }
      const leaving = members.map(({ member, instance }) => ({ memberId: member, groupInstanceId: instance }));
      if (leaving.length > 0) await nodes.request(coordinator, leaveGroup, { groupId, members: leaving });
    }
  });
}
