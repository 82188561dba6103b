import { type Cluster, clientFinding, type HealthFinding } from "@chronik/client";
import { findHiddenTopics, topicOf } from "../balance/hidden-topics.ts";
import type { LogDirs } from "./log-dirs.ts";

/**
 * Returns a finding if a node stores a topic that the user may not describe. Metadata omits such a topic without an
 * error, but DescribeLogDirs lists it.
 *
 * @param logDirs The responses of the live nodes, with all their replicas; null for a node that did not respond.
 */
export async function checkHiddenTopics(
  cluster: Cluster,
  visible: readonly { readonly topic: string }[],
  logDirs: readonly (LogDirs | null)[],
): Promise<HealthFinding[]> {
  const unlisted = new Set(logDirs.flatMap((response) => [...(response?.sizes.keys() ?? [])].map(topicOf)));
  for (const { topic } of visible) unlisted.delete(topic);
  // An unlisted topic may also be new or deleted. One name usually decides, and the node logs a denial for each name.
  const names = [...unlisted];
  const includesHidden = async (some: readonly string[]) => (await findHiddenTopics(cluster, some)).size > 0;
  if (!(await includesHidden(names.slice(0, 1))) && !(await includesHidden(names.slice(1)))) return [];
  // A health report covers all topics. Without one, a hidden partition could be offline unnoticed.
  const isChecked = logDirs.some((response) => response?.health !== undefined);
  const consequence = isChecked ? "their partitions and lag are not counted" : "their health is unknown";
  return [
    clientFinding("hiddenTopics", {
      isProblem: !isChecked,
      message: `some topics are not visible to this user, so ${consequence}`,
      advice: "repeat the check as a user with the Describe permission on all topics, and on all groups to see the lag",
    }),
  ];
}

/**
 * Returns whether a finding of the status is about a hidden topic that is out of sync. Visible topics do not have this
 * finding, because the status lists their partitions. It is the only sign of a hidden topic whose nodes are all down.
 */
export function isHiddenOutOfSync({ kind }: HealthFinding): boolean {
  return kind === "outOfSync";
}
