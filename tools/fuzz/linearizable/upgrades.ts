/** The faults that change the version of the state machine. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { until } from "../../raft-node/until.ts";
import { type Cluster, ELECTION_TIMEOUT_MS, type Member } from "./cluster.ts";
import type { Context } from "./context.ts";
import type { Start } from "./node.ts";

/** Restarts one node at a time with the next version, which must take effect only after the last. */
export async function upgrade(context: Context): Promise<void> {
  const { cluster, random } = context;
  const version = cluster.version + 1;
  for (const member of random.shuffled(cluster.members)) {
    await requireUnchangedVersion(cluster);
    await restart(context, member, { version });
  }
  cluster.version = version;
  await until(`version ${version} to take effect on all nodes`, cluster.signal, async () =>
    (await versionsInEffect(cluster)).every((each) => each === version),
  );
}

/** Upgrades some nodes but not all, lets them write snapshots, and rolls them back. */
export async function rollBackInTime(context: Context): Promise<void> {
  const { cluster, random } = context;
  const upgraded = random.shuffled(cluster.members).slice(1 + random.below(cluster.members.length - 1));
  for (const member of upgraded) await restart(context, member, { version: cluster.version + 1 });
  await requireUnchangedVersion(cluster);
  await Promise.all(upgraded.map((member) => member.process.call("snapshot")));
  // Long enough for a leader that would wrongly raise the version.
  await sleep(2 * ELECTION_TIMEOUT_MS);
  for (const member of upgraded) {
    await requireUnchangedVersion(cluster);
    await restart(context, member, {});
  }
}

/** Rolls a node back after an upgrade. It must stop with `machineOutdated`, and then continue with the newer code. */
export async function rollBackTooLate(context: Context): Promise<void> {
  const { cluster, random } = context;
  await upgrade(context);
  const victim = random.pick(cluster.members);
  // The node then meets the version in its snapshot instead of its log.
  if (random.chance(0.5)) await victim.process.call("snapshot");
  await restart(context, victim, { version: cluster.version - 1, isOutdated: true });
  await victim.process.call("untilClosed", undefined, 60_000);
  assert.equal((await victim.process.call("status")).state, "failed", "the state of the outdated node");
  await victim.process.kill();
  await cluster.restart(victim);
}

async function restart({ cluster, random }: Context, member: Member, start: Partial<Start>): Promise<void> {
  if (random.chance(0.5)) await member.process.call("close");
  await member.process.kill();
  await cluster.startingWith(start, () => cluster.restart(member));
}

/** Also waits until the cluster has recovered from the last restart. */
async function requireUnchangedVersion(cluster: Cluster): Promise<void> {
  await cluster.untilHealthy();
  const versions = new Set(await versionsInEffect(cluster));
  assert.deepEqual(
    versions,
    new Set([cluster.version]),
    `the versions in effect are ${[...versions]}, not ${cluster.version}`,
  );
}

function versionsInEffect(cluster: Cluster): Promise<(number | null)[]> {
  return Promise.all(cluster.members.map(async (member) => (await member.process.call("status")).version));
}
