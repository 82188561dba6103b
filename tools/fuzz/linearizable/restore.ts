/** The fault that moves the clients to a new group, which is restored from a backup while the original still runs. */
import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import type { Member } from "./cluster.ts";
import type { Context } from "./context.ts";

/** Number of earlier writes that are repeated on the restored node. */
const RETRIES = 100;
/** They are among this many latest ones, because a group keeps the results of 100,000. */
const RETRY_WINDOW = 50_000;

export async function restoreFromBackup(context: Context): Promise<void> {
  const { cluster, clients } = context;
  // A client must not see a write that the backup lacks, or the history could not be linearizable.
  const original = await clients.suspendDuring(() => replaceGroup(context));
  const seeds = cluster.addresses;
  while (cluster.members.length < original.length) await cluster.startingWith({ seeds }, () => cluster.startNewNode());
  await cluster.untilHealthy();
  await Promise.all(original.map((member) => cluster.destroyDisk(member)));
}

/** Makes a restored node the cluster's only member, and returns the former members, which keep running. */
async function replaceGroup({ cluster, clients, random }: Context): Promise<Member[]> {
  const backup = join(cluster.directory, "backup");
  await cluster.request("a backup", random, cluster.members, (node) => node.call("backup", backup));
  const late = { command: { kind: "increment", key: "late" }, requestId: crypto.randomUUID() } as const;
  const submitLate = () => cluster.request("a write", random, cluster.members, (node) => node.call("submit", late));
  const lost = await submitLate();

  const original = cluster.members.splice(0);
  await cluster.startingWith({ backup }, () => cluster.startNewNode());
  rmSync(backup);

  // The backup lacks this write and its request id, so the new group applies it to the same state.
  const { index, ...output } = await submitLate();
  assert.deepEqual(output, { result: lost.result, version: cluster.version });
  assert.ok(index > lost.index, `the restored group issued index ${index} after the original's ${lost.index}`);
  const retries = random.shuffled(clients.acknowledged.slice(-RETRY_WINDOW)).slice(0, RETRIES);
  for (const { request, output } of retries) {
    const repeated = await cluster.request("a retry", random, cluster.members, (node) => node.call("submit", request));
    assert.deepEqual(repeated, output);
  }
  return original;
}
