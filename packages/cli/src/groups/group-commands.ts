import {
  ClientError,
  type Cluster,
  commitOffsets,
  describeGroup,
  findGroup,
  findGroups,
  type GroupDescription,
  type OffsetSpec,
  planOffsetReset,
  removeGroup,
  unknownGroup,
  withRetries,
} from "@chronik/client";
import { type ConfirmFlags, confirm } from "../confirm.ts";
import { Failures } from "../failures.ts";
import { type Output, printOutcome } from "../output.ts";
import { printTable, table } from "../table.ts";
import { type CommandFlags, withCluster } from "../with-cluster.ts";

export interface DescribeFlags extends CommandFlags {
  readonly topic?: readonly string[];
}

export interface ResetFlags extends CommandFlags {
  readonly to: OffsetSpec;
  readonly topic: readonly string[];
  readonly partition?: number;
  readonly yes?: true;
}

/** `chronik groups list`. */
export function listGroupsCommand(flags: CommandFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const groups = (await findGroups(cluster)).map(({ groupId: group, groupState, groupType: type }) => {
      return { group, state: groupState || "-", type };
    });
    printTable(output, flags, groups, {
      GROUP: ({ group }) => group,
      STATE: ({ state }) => state,
      TYPE: ({ type }) => type,
    });
    return 0;
  });
}

/** `chronik groups describe`. */
export function describeGroupsCommand(names: readonly string[], flags: DescribeFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    for (const name of names) {
      const found = await describeGroup(cluster, name);
      const partitions = found.partitions.filter(({ topic }) => !flags.topic?.length || flags.topic.includes(topic));
      const group = { ...found, partitions };
      printOutcome(output, flags, linesOf(group), group);
    }
    return 0;
  });
}

function linesOf({ group, type, state, members, partitions }: GroupDescription): string[] {
  const clients = new Map<string | null, string>(members.map((each) => [each.member, `${each.client} ${each.host}`]));
  const lag = partitions.reduce((sum, each) => sum + (each.lag ?? 0), 0);
  const migrating = members.filter(({ protocol }) => protocol !== type).length;
  return [
    `group ${group}: ${state}, ${members.length} members, lag ${lag}`,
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
  return withCluster(flags, async (cluster) => {
    const what = names.length === 1 ? `group ${names[0]} and its` : `groups ${names.join(", ")} and their`;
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

/** `chronik groups reset`. */
export function resetGroup(group: string, flags: ResetFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const offsets = await planOffsetReset(cluster, group, { ...flags, topics: flags.topic });
    if (flags.yes) await withRetries(() => commitOffsets(cluster, { group, offsets }));
    const changes = offsets.map(({ topic, partition, from, offset: to }) => {
      return { group, topic, partition, from, to, isChanged: flags.yes === true };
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
