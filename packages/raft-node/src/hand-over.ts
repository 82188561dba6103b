import type { MessageLoop } from "@chronik/raft-core";

/** On a leader, starts a transfer to the reachable voter with the longest log. Returns whether there is one. */
export function startHandOver(loop: MessageLoop): boolean {
  const successors = [...loop.status().peers].filter(([, { voter, recentActive }]) => voter && recentActive);
  const [best] = successors.sort(([, a], [, b]) => b.match - a.match || a.ticksSinceContact - b.ticksSinceContact);
  return best !== undefined && loop.transferLeadership(best[0]).ok;
}
