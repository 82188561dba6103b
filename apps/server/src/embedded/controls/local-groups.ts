import {
  type GroupCoordinatorLink,
  type GroupOffset,
  type GroupView,
  readGroupView,
  readShareOffsets,
} from "@chronik/client";
import { errorCodes, findCoordinator, listGroups, offsetFetch, type ResponseOf } from "@chronik/kafka-protocol";
import type { LocalNodes } from "./local-nodes.ts";
import { expectNoError } from "./retry.ts";

/** The last version that identifies topics by name. */
const OFFSET_FETCH_VERSION = 9;

export type LocalGroup = ResponseOf<typeof listGroups>["groups"][number] & { readonly coordinator: number };

/**
 * Lists the groups of the responsive nodes.
 *
 * @throws ControlError NOT_NOW while a coordinator is loading.
 */
export async function listLocalGroups(nodes: LocalNodes): Promise<LocalGroup[]> {
  const lists = nodes.responsive.map(async (coordinator) => {
    const response = await nodes.request(coordinator, listGroups, {});
    expectNoError(`cannot list the groups of node ${coordinator}`, response);
    return response.groups.map((group) => ({ ...group, coordinator }));
  });
  return (await Promise.all(lists)).flat();
}

export function viewOf(nodes: LocalNodes, group: string, coordinator: number): Promise<GroupView> {
  return readGroupView(linkTo(nodes, group, coordinator), group);
}

export function shareOffsetsOf(nodes: LocalNodes, group: string, coordinator: number): Promise<GroupOffset[]> {
  return readShareOffsets(linkTo(nodes, group, coordinator), group);
}

function linkTo(nodes: LocalNodes, group: string, coordinator: number): GroupCoordinatorLink {
  return {
    request: (api, body, version) => nodes.request(coordinator, api, body, version),
    check: (_api, result) => expectNoError(`cannot describe group ${group}`, result),
  };
}

/** Resolves when all changes to groups so far are stored and visible in responses. */
export async function untilGroupsSettled(nodes: LocalNodes): Promise<void> {
  for (const nodeId of nodes.responsive) {
    // A loading node lists no groups. Do not wait for it: loading may depend on a node that the test has stopped.
    const { groups } = await nodes.request(nodeId, listGroups, {});
    for (const { groupId, groupType } of groups) {
      await (groupType === "share" ? viewOf : committedBy)(nodes, groupId, nodeId);
    }
  }
}

/** @throws ControlError NOT_NOW if the group has no coordinator yet. */
export async function untilCoordinated(nodes: LocalNodes, group: string): Promise<void> {
  await committedBy(nodes, group, await coordinatorOf(nodes, group));
}

export async function coordinatorOf(nodes: LocalNodes, group: string): Promise<number> {
  const response = await nodes.requestAny(findCoordinator, { keyType: 0, coordinatorKeys: [group] });
  const found = response.coordinators[0]!;
  expectNoError(`group ${group} has no coordinator`, found);
  return found.nodeId;
}

/** Returns the committed offsets by topic and partition. A share group has none. */
export async function committedBy(
  nodes: LocalNodes,
  groupId: string,
  coordinator: number,
): Promise<ReadonlyMap<string, ReadonlyMap<number, number>>> {
  const body = { groups: [{ groupId, topics: null }], requireStable: true };
  const response = await nodes.request(coordinator, offsetFetch, body, OFFSET_FETCH_VERSION);
  const found = response.groups[0]!;
  if (found.errorCode === errorCodes.GROUP_ID_NOT_FOUND) return new Map();
  expectNoError(`cannot fetch the offsets of group ${groupId}`, found);
  return new Map(
    found.topics.map(({ name, partitions }) => [
      name,
      new Map(partitions.map(({ partitionIndex, committedOffset }) => [partitionIndex, committedOffset])),
    ]),
  );
}
