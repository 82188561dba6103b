import { setTimeout as sleep } from "node:timers/promises";
import { describeGroups, errorCodes, leaveGroup, listGroups } from "@chronik/kafka-protocol";
import type { LocalNodes } from "./controls/local-nodes.ts";

const POLL_MS = 5;

/**
 * Removes all members from the consumer groups of a fork. They are connected to the original and never contact the
 * fork, so a new member would otherwise have to wait for their sessions to expire.
 */
export async function removeAbsentMembers(nodes: LocalNodes): Promise<void> {
  await Promise.all(nodes.responsive.map((nodeId) => removeFrom(nodes, nodeId)));
}

/** Removes the members of the groups that this node coordinates. */
async function removeFrom(nodes: LocalNodes, nodeId: number): Promise<void> {
  const listed = await loadedGroups(nodes, nodeId);
  if (listed.length === 0) return;
  const { groups } = await nodes.ask(nodeId, describeGroups, { groups: listed });
  for (const { groupId, members } of groups) {
    const leaving = members.map(({ memberId, groupInstanceId }) => ({ memberId, groupInstanceId }));
    if (leaving.length > 0) await nodes.ask(nodeId, leaveGroup, { groupId, members: leaving });
  }
}

async function loadedGroups(nodes: LocalNodes, nodeId: number): Promise<string[]> {
  for (;;) {
    const { errorCode, groups } = await nodes.ask(nodeId, listGroups, {});
    if (errorCode !== errorCodes.COORDINATOR_LOAD_IN_PROGRESS) return groups.map(({ groupId }) => groupId);
    await sleep(POLL_MS);
  }
}
