import { topicIdIn } from "../log/find-logs.ts";
import { logDirectoryName, uniqueDirectoryName } from "../log/kafka-files.ts";
import type { Disk } from "../ports.ts";
import type { LogPlan } from "./replay-plan.ts";

/**
 * Repairs a defect of earlier versions, which put topics that differ only in case into the same directory on a
 * case-insensitive disk. The log that owns the directory keeps it. Each other log gets its own directory and is rebuilt
 * from the journal. If the journal lacks some of its data, that log is quarantined.
 */
export function separateCaseCollisions(disk: Disk, directory: string, logs: readonly LogPlan[]): void {
  const sharing = Map.groupBy(logs, (log) => logDirectoryName(log.identity).toLowerCase());
  for (const colliding of sharing.values()) {
    if (colliding.length < 2) continue;
    const owner = colliding.find(
      ({ identity }) => topicIdIn(disk, `${directory}/${logDirectoryName(identity)}`) === identity.topicId,
    );
    for (const other of colliding) {
      if (other === (owner ?? colliding[0])) continue;
      other.identity = {
        ...other.identity,
        folderName: uniqueDirectoryName(logDirectoryName(other.identity), other.stream),
      };
    }
  }
}
