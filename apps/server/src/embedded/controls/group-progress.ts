import { describeGroups, findCoordinator, listGroups, offsetFetch } from "@chronik/kafka-protocol";
import type { LocalNodes } from "./local-nodes.ts";
import { hasUnreadRecords } from "./read-records.ts";
import { expectNoError } from "./retry.ts";
import { readableParts } from "./topic-offsets.ts";
import { partitionsOf } from "./topic-partitions.ts";

/** The last version that identifies topics by name. */
const OFFSET_FETCH_VERSION = 9;

/**
 * Describes what a consumer group has not consumed yet, or returns null if it has consumed everything.
 *
 * @param topic Default: the topics that its members subscribe to or that it has committed offsets for.
 */
export async function describeUnconsumed(nodes: LocalNodes, group: string, topic?: string): Promise<string | null> {
  const coordinator = await coordinatorOf(nodes, group);
  const committed = await committedBy(nodes, group, coordinator);
  const subscribed = topic === undefined ? await subscribedBy(nodes, group, coordinator) : [topic];
  const topics = new Set([...subscribed, ...(topic === undefined ? committed.keys() : [])]);
  if (topics.size === 0) return "it has no members and no committed offsets";
  const missing: string[] = [];
  for (const each of topics) {
    for (const part of await readableParts(nodes, await partitionsOf(nodes, each))) {
      const { partition, start, end } = part;
      const offset = committed.get(each)?.get(partition);
      if (!(await hasUnreadRecords(nodes, part, Math.max(offset ?? 0, start)))) continue;
      const name = `${each}-${partition}`;
      if (offset === undefined) missing.push(`nothing of ${name}, which has ${end - start} records`);
      else missing.push(`${name} up to offset ${offset} of ${end}`);
    }
  }
  return missing.length === 0 ? null : `it has committed ${missing.join(", ")}`;
}

/** Resolves when all changes to groups so far are stored and visible in responses. */
export async function untilGroupsSettled(nodes: LocalNodes): Promise<void> {
  for (const nodeId of nodes.responsive) {
    const { groups } = await nodes.ask(nodeId, listGroups, {});
    for (const { groupId } of groups) await committedBy(nodes, groupId, nodeId);
  }
}

/** @throws ControlError NOT_NOW if the group has no coordinator yet. */
export async function untilCoordinated(nodes: LocalNodes, group: string): Promise<void> {
  await committedBy(nodes, group, await coordinatorOf(nodes, group));
}

async function coordinatorOf(nodes: LocalNodes, group: string): Promise<number> {
  const response = await nodes.askAny(findCoordinator, { keyType: 0, coordinatorKeys: [group] });
  const found = response.coordinators[0]!;
  expectNoError(`group ${group} has no coordinator`, found);
  return found.nodeId;
}

/** Returns the committed offsets by topic and partition. */
async function committedBy(
  nodes: LocalNodes,
  groupId: string,
  coordinator: number,
): Promise<ReadonlyMap<string, ReadonlyMap<number, number>>> {
  const body = { groups: [{ groupId, topics: null }], requireStable: true };
  const response = await nodes.ask(coordinator, offsetFetch, body, OFFSET_FETCH_VERSION);
  const found = response.groups[0]!;
  expectNoError(`cannot fetch the offsets of group ${groupId}`, found);
  return new Map(
    found.topics.map(({ name, partitions }) => [
      name,
      new Map(partitions.map(({ partitionIndex, committedOffset }) => [partitionIndex, committedOffset])),
    ]),
  );
}

/** Returns the topics that the members subscribe to. Empty if the group does not use the consumer protocol. */
async function subscribedBy(nodes: LocalNodes, group: string, coordinator: number): Promise<ReadonlySet<string>> {
  const response = await nodes.ask(coordinator, describeGroups, { groups: [group] });
  const found = response.groups[0]!;
  if (found.protocolType !== "consumer") return new Set();
  return new Set(found.members.flatMap(({ memberMetadata }) => topicsIn(memberMetadata)));
}

/**
 * Reads the topics of a `ConsumerProtocolSubscription`, which come first in every version. Nothing else is parsed,
 * because `@platformatic/kafka` omits fields of the version that it declares.
 */
function topicsIn(subscription: Uint8Array): string[] {
  if (subscription.length === 0) return [];
  const bytes = Buffer.from(subscription.buffer, subscription.byteOffset, subscription.byteLength);
  const topics: string[] = [];
  let at = 6;
  for (let count = bytes.readInt32BE(2); count > 0; count--) {
    const end = at + 2 + bytes.readInt16BE(at);
    topics.push(bytes.toString("utf8", at + 2, end));
    at = end;
  }
  return topics;
}
