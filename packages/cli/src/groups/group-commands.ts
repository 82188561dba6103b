import type { OffsetSpec } from "@chronik/client";
import {
  ClientError,
  commitOffsets,
  describeGroup,
  findGroup,
  findGroups,
  findPartitions,
  type GroupDescription,
  type GroupState,
  keyOf,
  resolveOffsets,
  type TopicPartition,
  unknownGroup,
  withRetries,
} from "@chronik/client";
import { deleteGroups, errorCodes } from "@chronik/kafka-protocol";
import { Failures } from "../failures.ts";
import { type Output, printOutcome } from "../output.ts";
import { table } from "../table.ts";
import { type ClusterFlags, withCluster } from "../with-cluster.ts";

export interface ListFlags extends ClusterFlags {
  readonly json?: true;
}

export type DescribeFlags = ListFlags;
export type DeleteFlags = ListFlags;

export interface ResetFlags extends ListFlags {
  readonly to: OffsetSpec;
  readonly topic: readonly string[];
  readonly partition?: number;
  readonly yes?: true;
}

/** `chronik groups list`. */
export function listGroupsCommand(flags: ListFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const groups = (await findGroups(cluster)).map(({ groupId: group, groupState }) => {
      return { group, state: groupState || "-" };
    });
    if (flags.json) for (const group of groups) output.json(group);
    else
      for (const line of table(
        ["GROUP", "STATE"],
        groups.map(({ group, state }) => [group, state]),
      ))
        output.line(line);
    return 0;
  });
}

/** `chronik groups describe`. */
export function describeGroupsCommand(names: readonly string[], flags: DescribeFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    for (const name of names) {
      const group = await describeGroup(cluster, name);
      if (flags.json) output.json(group);
      else for (const line of linesOf(group)) output.line(line);
    }
    return 0;
  });
}

function linesOf({ group, state, members, partitions }: GroupDescription): string[] {
  const rows = partitions.map(({ topic, partition, committed, end, lag, member }) => {
    const owner = members.find((each) => each.member === member);
    return [topic, partition, committed ?? "-", end ?? "-", lag ?? "-", owner ? `${owner.client} ${owner.host}` : "-"];
  });
  const lag = partitions.reduce((sum, each) => sum + (each.lag ?? 0), 0);
  return [
    `group ${group}: ${state}, ${members.length} members, lag ${lag}`,
    ...table(["TOPIC", "PARTITION", "COMMITTED", "END", "LAG", "MEMBER"], rows),
    "",
  ];
}

/** `chronik groups delete`. */
export function deleteGroupsCommand(names: readonly string[], flags: DeleteFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const failures = new Failures();
    for (const name of names) {
      const coordinator = await cluster.coordinatorOf(name);
      const { results } = await cluster.request(coordinator, deleteGroups, { groupsNames: [name] });
      const { errorCode, errorMessage } = results[0]!;
      if (errorCode === errorCodes.NONE)
        printOutcome(output, flags, `deleted group ${name}`, { group: name, result: "deleted" });
      else if (errorCode === errorCodes.GROUP_ID_NOT_FOUND) failures.add(unknownGroup(name));
      else failures.add(cluster.responseError(deleteGroups, `group ${name}`, errorCode, errorMessage));
    }
    failures.end();
    return 0;
  });
}

/** `chronik groups reset`. */
export function resetGroup(group: string, flags: ResetFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const { members, committed } = await findGroup(cluster, group);
    if (members.length > 0) throw hasMembers(group, members);
    if (flags.topic.length === 0 && committed.length === 0) throw unknownGroup(group);
    const topics = flags.topic.length > 0 ? flags.topic : [...new Set(committed.map(({ topic }) => topic))];
    const all = (await Promise.all(topics.map((topic) => findPartitions(cluster, topic)))).flat();
    const partitions = all.filter(({ partition }) => flags.partition === undefined || partition === flags.partition);
    const targets = await resolveOffsets(cluster, partitions, flags.to);
    const before = new Map(committed.map((each) => [keyOf(each), each.offset]));
    const offsets = partitions.map((each) => ({ ...each, offset: targets.get(keyOf(each))! }));
    if (flags.yes) await withRetries(() => commitOffsets(cluster, { group, offsets }));
    if (flags.json) {
      for (const { topic, partition, offset: to } of offsets) {
        const from = before.get(keyOf({ topic, partition })) ?? null;
        output.json({ group, topic, partition, from, to, isChanged: flags.yes === true });
      }
      return 0;
    }
    for (const line of resetTable(offsets, before)) output.line(line);
    if (!flags.yes) output.line("Dry run: nothing was changed. Add --yes to reset the offsets.");
    return 0;
  });
}

/** Active members would overwrite the reset with their own positions. */
function hasMembers(group: string, members: GroupState["members"]): ClientError {
  const message = `group ${group} has active members (${members.length}); stop them before resetting its offsets`;
  return new ClientError("REFUSED", message);
}

function resetTable(
  offsets: readonly (TopicPartition & { offset: number })[],
  before: ReadonlyMap<string, number>,
): string[] {
  const rows = offsets.map(({ topic, partition, offset }) => {
    return [topic, partition, before.get(keyOf({ topic, partition })) ?? "-", offset];
  });
  return table(["TOPIC", "PARTITION", "FROM", "TO"], rows);
}
