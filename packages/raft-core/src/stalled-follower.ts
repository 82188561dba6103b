import type { RaftCore } from "./core.ts";
import type { NodeId } from "./entry.ts";

/**
 * Leader: keeps a follower up to date whose storage has stalled.
 *
 * Such a follower appends and applies committed entries in memory, but acknowledges none, so the window of appends
 * fills up. After an election it cannot store the new term either, and sends nothing at all. The application therefore
 * passes on its commit index, and replication continues from there.
 *
 * That index promises nothing about the follower's storage. It never changes `match`, and so commits nothing.
 */
export function reportStalled(core: RaftCore, id: NodeId, commit: number): void {
  const progress = core.leading?.progress.get(id);
  if (progress === undefined || progress.departure !== undefined) return;
  progress.ticksSinceContact = 0;
  if (commit >= core.commit) return;
  if (progress.state === "replicate" && !progress.inflights.full) return;
  if (progress.transfer !== undefined && commit < progress.transfer.snapshot.index) return;
  progress.becomeProbe();
  progress.next = Math.max(progress.next, commit + 1);
}
