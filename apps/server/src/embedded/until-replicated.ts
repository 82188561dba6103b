import { setTimeout as sleep } from "node:timers/promises";
import type { BrokerNode } from "@chronik/broker";

type Member = Pick<BrokerNode, "status">;

const POLL_MS = 5;
/** By then, the other nodes have continued without an unresponsive one. */
const WAIT_MS_MAX = 5000;

/** Resolves when all current records have reached every in-sync replica. */
export async function untilReplicated(members: readonly Member[]): Promise<void> {
  const wanted = members.map((member) => ({ member, endOffsets: ledBy(member, "logEndOffset") }));
  await until(() =>
    wanted.every(({ member, endOffsets }) => {
      const reached = ledBy(member, "highWatermark");
      return [...endOffsets].every(([partition, offset]) => (reached.get(partition) ?? offset) >= offset);
    }),
  );
}

/** Resolves when every node has applied the metadata that any of them has now, including all registrations. */
export async function untilAllKnow(members: readonly Member[]): Promise<void> {
  const applied = () => members.flatMap((member) => member.status()?.raft.appliedIndex ?? []);
  const wanted = Math.max(...applied());
  await until(() => applied().every((index) => index >= wanted));
}

/** Returns the given offset of each partition that the node leads. */
function ledBy(member: Member, offset: "logEndOffset" | "highWatermark"): ReadonlyMap<string, number> {
  const status = member.status();
  const led = status?.partitions.filter(({ leader }) => leader === status.nodeId) ?? [];
  return new Map(led.map((each) => [`${each.topic}-${each.partition}`, each[offset]]));
}

async function until(condition: () => boolean): Promise<void> {
  const deadlineMs = performance.now() + WAIT_MS_MAX;
  while (!condition() && performance.now() < deadlineMs) await sleep(POLL_MS);
}
