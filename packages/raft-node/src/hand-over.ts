import type { MessageLoop } from "@chronik/raft-core";

/** On a leader, starts a transfer to the reachable voter with the longest log. Returns whether there is one. */
export function startHandOver(loop: MessageLoop, isEligible: (storage: number) => boolean = () => true): boolean {
  const successors = [...loop.status().peers].filter(([id, peer]) => peer.voter && peer.recentActive && isEligible(id));
  const [best] = successors.sort(([, a], [, b]) => b.match - a.match || a.ticksSinceContact - b.ticksSinceContact);
  return best !== undefined && loop.transferLeadership(best[0]).ok;
}
