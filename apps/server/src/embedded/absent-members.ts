import { leaveGroup } from "@chronik/kafka-protocol";
import { listLocalGroups, viewOf } from "./controls/local-groups.ts";
import { withRetries } from "./controls/retry.ts";
import type { Testbed } from "./controls/testbed.ts";

/**
 * Removes all members from the consumer groups of a fork. They are connected to the original and never contact the
 * fork, so a new member would otherwise have to wait for their sessions to expire.
 */
export function removeAbsentMembers({ nodes, signal }: Pick<Testbed, "nodes" | "signal">): Promise<void> {
  return withRetries(signal, async () => {
    for (const { groupId, coordinator } of await listLocalGroups(nodes)) {
      const { members } = await viewOf(nodes, groupId, coordinator);
      const leaving = members.map(({ member, instance }) => ({ memberId: member, groupInstanceId: instance }));
      if (leaving.length > 0) await nodes.ask(coordinator, leaveGroup, { groupId, members: leaving });
    }
  });
}
