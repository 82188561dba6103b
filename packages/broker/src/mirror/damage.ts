import { dropNotes } from "@chronik/wal/internal";
import type { ReplicaServices, Scrubber } from "../partitions/index.ts";
import { mirrorTopics } from "./settings.ts";

/**
 * Returns the mirror topics of which this node has a corrupt replica, or one from which a repair has dropped records.
 */
export function findDamagedTopics(
  { image, ports, options }: ReplicaServices,
  scrubber: Pick<Scrubber, "findings">,
): string[] {
  const names = mirrorTopics(image()).map(({ name }) => name);
  const damaged = new Set(scrubber.findings.flatMap((finding) => (finding.kind === "replica" ? finding.topic : [])));
  try {
    for (const { name } of dropNotes(ports.disk, options.dataDir)) damaged.add(name.replace(/-\d+$/, ""));
  } catch {
    // Any of them may lack records. `chronik status` reports why the notes cannot be read.
    return names;
  }
  return names.filter((name) => damaged.has(name));
}
