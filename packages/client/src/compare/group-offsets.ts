/** Compares the committed offsets of groups, and the start offsets of share groups. */
import { describeCluster } from "@chronik/kafka-protocol";
import { ACL_OPERATIONS } from "../access/acl.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { linkTo } from "../groups/group-description.ts";
import { type GroupOffset, readCommitted } from "../groups/group-offsets.ts";
import { findGroups, hasOfflineGroups, type ListedGroup } from "../groups/groups.ts";
import { readShareOffsets } from "../share/admin-offsets.ts";
import { keyOf } from "../topics/partitions.ts";
import { unlessUnsupported } from "../unsupported.ts";
import { type Both, mapBoth, type PartReport, readBoth, SIDES, type Side } from "./comparison.ts";
import { forEachConcurrently } from "./concurrently.ts";

export async function compareGroups(
  clusters: Both<Cluster>,
  includesTopic: (topic: string) => boolean,
  report: PartReport,
): Promise<void> {
  const incomplete = new Set<Side>();
  const groups = await readBoth(clusters, async (cluster, side) => {
    const omission = await withRetries(() => findOmission(cluster));
    if (omission !== null) {
      incomplete.add(side);
      report.addUnchecked("unlisted groups", `the ${side} cluster ${omission}`);
    }
    return new Map((await findGroups(cluster)).map((group) => [group.groupId, group]));
  });
  await forEachConcurrently(new Set([...groups.first.keys(), ...groups.other.keys()]), (id) => {
    const listed = mapBoth(groups, (own) => own.get(id));
    return report.attempt(`group ${id}`, async () => {
      const hiding = SIDES.find((side) => listed[side] === undefined && incomplete.has(side));
      if (hiding !== undefined) return report.addUnchecked(`group ${id}`, `the ${hiding} cluster does not list it`);
      const sharing = SIDES.filter((side) => listed[side]?.groupType === "share");
      if (sharing.length === 1 && (listed.first === undefined || listed.other === undefined)) {
        return report.addNote(`share group ${id}`, `not compared, because only the ${sharing[0]} cluster has it`);
      }
      const offsets = await readBoth(clusters, async (cluster, side) => {
        const all = await readOffsets(cluster, listed[side]);
        const wanted = all.filter(({ topic, offset }) => offset !== null && includesTopic(topic));
        const type = sharing.includes(side) ? "share group" : "group";
        return new Map(wanted.map((each) => [`${type} ${id} in ${keyOf(each)}`, `offset ${each.offset}`]));
      });
      const before = report.differences.length;
      report.compareValues(offsets);
      if (report.differences.length === before) return;
      for (const side of SIDES.filter((each) => listed[each]?.groupState === "Stable")) {
        report.addNote(`group ${id}`, `has members in the ${side} cluster, so its offsets may still be changing`);
      }
    });
  });
}

/** Asks only about a listed group, because looking up a coordinator makes a broker create its offsets topic. */
async function readOffsets(cluster: Cluster, group: ListedGroup | undefined): Promise<readonly GroupOffset[]> {
  if (group === undefined) return [];
  const { groupId, groupType } = group;
  if (groupType !== "share") return readCommitted(cluster, groupId);
  return withRetries(async () =>
    readShareOffsets(linkTo(cluster, await cluster.coordinatorOf(groupId), groupId), groupId),
  );
}

/** Returns why the list of groups may be incomplete, or null. Brokers omit groups without an error. */
async function findOmission(cluster: Cluster): Promise<string | null> {
  if (await hasOfflineGroups(cluster)) return "has an offline partition of __consumer_offsets";
  const body = { includeClusterAuthorizedOperations: true };
  const response = await unlessUnsupported(cluster.request("any", describeCluster, body));
  if (response === null) return null;
  cluster.checkResponse(describeCluster, "the cluster", response);
  if ((response.clusterAuthorizedOperations & (1 << ACL_OPERATIONS.DESCRIBE)) !== 0) return null;
  return "lists only the groups that this user may describe; grant Describe on the cluster";
}
