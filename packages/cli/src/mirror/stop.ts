import { describeMirror, stopMirror } from "@chronik/client";
import { counted } from "@chronik/common";
import { type Output, printOutcome } from "../output.ts";
import { type CommandFlags, withCluster } from "../with-cluster.ts";
import { hasLateWrites } from "./health.ts";
import { listNames, section } from "./lines.ts";

/** `chronik mirror stop`. It deletes no record, so it asks for no confirmation. */
export function stopMirrorCommand(flags: CommandFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const { state, topics } = await describeMirror(cluster);
    const { readOnlyTopicCount } = await stopMirror(cluster);
    const names = topics.filter((topic) => topic.state !== "promoted").map(({ name }) => name);
    // The cluster forgets these with the mirror, so this is their last report.
    const lateWrites = (readOnlyTopicCount > 0 ? [] : topics.filter(hasLateWrites)).map(({ name, reason }) => ({
      name,
      reason,
    }));
    const readOnly = [
      `stopped the mirror; ${counted(readOnlyTopicCount, "topic")} will stay read-only${names.length > 0 ? ":" : ""} ${listNames(names)}`,
      "To resume it, run chronik mirror start. To make topics writable as they are, run chronik mirror promote --force.",
    ];
    const ended = state === "none" ? "this cluster has no mirror" : "removed the mirror; no topic is read-only";
    const lines = [
      ...(readOnlyTopicCount > 0 ? readOnly : [ended]),
      ...section(
        "Late writes, which are no longer reported:",
        lateWrites.map(({ name, reason }) => `${name}: ${reason}`),
      ),
    ];
    const result = readOnlyTopicCount > 0 ? "stopped" : state === "none" ? "none" : "removed";
    printOutcome(output, flags, lines, { result, readOnlyTopicCount, lateWrites });
    return 0;
  });
}
