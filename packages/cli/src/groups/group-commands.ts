import {
  ClientError,
  type Cluster,
  comparePartitions,
  deleteOffsets,
  describeGroup,
  findGroup,
  findGroups,
  type GroupDescription,
  hasOfflineGroups,
  jobLossOfGroupDeletion,
  jobLossOfReset,
  keyOf,
  OFFSETS_TOPIC,
  type OffsetSpec,
  offsetsToDelete,
  planOffsetReset,
  removeGroup,
  resetOffsets,
  unknownGroup,
} from "@chronik/client";
import { counted } from "@chronik/common";
import { type ConfirmFlags, confirm } from "../confirm.ts";
import { previewAndApply } from "../destructive-change.ts";
import { Failures } from "../failures.ts";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { type Columns, printTable, table } from "../table.ts";
import { type CommandFlags, withAdminCluster } from "../with-cluster.ts";
import { findShareGroup } from "./find-share-group.ts";

export interface DescribeFlags extends CommandFlags {
  readonly topic?: readonly string[];
}

export interface ResetFlags extends CommandFlags {
  readonly to: OffsetSpec;
  readonly topic: readonly string[];
  readonly partition?: readonly number[];
  readonly share?: true;
  readonly yes?: true;
}

/** `chronik groups list`. */
export function listGroupsCommand(flags: CommandFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const groups = (await findGroups(cluster)).map(({ groupId: group, groupState, groupType: type }) => {
      return { group, state: groupState || "-", type };
    });
    printTable(output, flags, groups, {
      GROUP: ({ group }) => group,
      STATE: ({ state }) => state,
      TYPE: ({ type }) => type,
    });
    if (await hasOfflineGroups(cluster)) {
      note(`groups may be missing, because a partition of ${OFFSETS_TOPIC} is offline; run chronik status`);
    }
    return 0;
  });
}

/** `chronik groups describe`. */
export function describeGroupsCommand(names: readonly string[], flags: DescribeFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    for (const name of names) {
      const found = await describeGroup(cluster, name);
      const partitions = found.partitions.filter(({ topic }) => !flags.topic?.length || flags.topic.includes(topic));
      const group = { ...found, partitions };
      printOutcome(output, flags, group.type === "share" ? shareLinesOf(group) : linesOf(group), group);
    }
    return 0;
  });
}

function totalLag({ partitions }: GroupDescription): string {
  const total = partitions.reduce((sum, each) => sum + (each.lag ?? 0), 0);
  const isPartial = partitions.some(({ lag, end }) => lag === null && end === null);
  return isPartial ? `${total} without the unavailable or deleted partitions` : String(total);
}

function shareLinesOf(description: GroupDescription): string[] {
  const { group, state, members, partitions } = description;
  const assigned = Map.groupBy(
    members.flatMap((member) => member.partitions),
    keyOf,
  );
  return [
    `share group ${group}: ${state}, ${counted(members.length, "member")}, lag ${totalLag(description)}`,
    ...table(partitions, {
      TOPIC: ({ topic }) => topic,
      PARTITION: ({ partition }) => partition,
      START: ({ committed }) => committed ?? "-",
      END: ({ end }) => end ?? "-",
      LAG: ({ lag }) => lag ?? "-",
      MEMBERS: (partition) => assigned.get(keyOf(partition))?.length ?? 0,
    }),
    "",
  ];
}

function linesOf(description: GroupDescription): string[] {
  const { group, type, state, members, partitions } = description;
  const clients = new Map<string | null, string>(members.map((each) => [each.member, `${each.client} ${each.host}`]));
  const migrating = members.filter(({ protocol }) => protocol !== type).length;
  return [
    `group ${group}: ${state}, ${counted(members.length, "member")}, lag ${totalLag(description)}`,
    ...(migrating > 0 ? [`${migrating} of ${members.length} members use the classic protocol`] : []),
    ...table(partitions, {
      TOPIC: ({ topic }) => topic,
      PARTITION: ({ partition }) => partition,
      COMMITTED: ({ committed }) => committed ?? "-",
      END: ({ end }) => end ?? "-",
      LAG: ({ lag }) => lag ?? "-",
      MEMBER: ({ member }) => clients.get(member) ?? "-",
    }),
    "",
  ];
}

/** `chronik groups delete`. */
export function deleteGroupsCommand(
  names: readonly string[],
  flags: CommandFlags & ConfirmFlags,
  output: Output,
): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const what = names.length === 1 ? `group ${names[0]} and its` : `groups ${names.join(", ")} and their`;
    for (const name of names) for (const warning of await jobLossOfGroupDeletion(cluster, name)) note(warning);
    if (!flags.dryRun) await confirm(`Delete ${what} committed offsets?`, flags, { proceedsInScripts: true });
    const [verb, result] = flags.dryRun ? ["would delete", "wouldDelete"] : ["deleted", "deleted"];
    const failures = new Failures();
    for (const name of names) {
      const error = await (flags.dryRun ? checkDeletion : removeGroup)(cluster, name);
      if (error === null) printOutcome(output, flags, `${verb} group ${name}`, { group: name, result });
      else failures.add(error);
    }
    failures.end();
    return 0;
  });
}

/** Returns the reason why the coordinator would not delete a group, or null. */
async function checkDeletion(cluster: Cluster, group: string): Promise<ClientError | null> {
  const { exists, members } = await findGroup(cluster, group);
  if (!exists) return unknownGroup(group);
  if (members.length === 0) return null;
  return new ClientError("REFUSED", `group ${group} has active members (${members.length}); stop them first`);
}

/** `chronik groups delete-offsets`. */
export function deleteOffsetsCommand(
  group: string,
  names: readonly string[],
  flags: CommandFlags & ConfirmFlags,
  output: Output,
): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const topics = [...new Set(names)];
    const items = offsetsToDelete(group, await findGroup(cluster, group), topics)
      .map(({ topic, partition, offset }) => ({ group, topic, partition, offset }))
      .sort(comparePartitions);
    const columns: Columns<(typeof items)[number]> = {
      TOPIC: ({ topic }) => topic,
      PARTITION: ({ partition }) => partition,
      OFFSET: ({ offset }) => offset ?? "-",
    };
    const what = `the offsets of group ${group} for ${topics.join(", ")}`;
    for (const warning of await jobLossOfGroupDeletion(cluster, group, topics)) note(warning);
    const apply = () => deleteOffsets(cluster, group, topics);
    return previewAndApply({ verb: "Delete", what, items, columns, apply }, flags, output);
  });
}

/** `chronik groups reset`. */
export function resetGroup(group: string, flags: ResetFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    if (flags.share) await findShareGroup(cluster, group);
    const reset = { to: flags.to, topics: flags.topic, partitions: flags.partition };
    const { exists, offsets, notes } = await planOffsetReset(cluster, group, reset);
    const creates = exists ? undefined : flags.share ? "share" : "consumer";
    if (creates !== undefined) {
      const hint = flags.share ? "" : " (--share creates a share group)";
      note(`group ${group} does not exist; the reset creates it as a ${creates} group${hint}`);
    }
    for (const sentence of [...notes, ...(await jobLossOfReset(cluster, group, offsets, creates === "share"))])
      note(sentence);
    if (flags.yes) await resetOffsets(cluster, group, offsets, creates);
    const changes = offsets.map(({ topic, partition, from, offset: to, clamped }) => {
      return { group, topic, partition, from, to, isChanged: flags.yes === true, creates, clamped };
    });
    printTable(output, flags, changes, {
      TOPIC: ({ topic }) => topic,
      PARTITION: ({ partition }) => partition,
      FROM: ({ from }) => from ?? "-",
      TO: ({ to }) => to,
    });
    if (!flags.yes && !flags.json) output.line("Dry run: nothing was changed. Add --yes to reset the offsets.");
    return 0;
  });
}
