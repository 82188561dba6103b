/** Migrates three nodes whose feature level is too low for a rolling upgrade. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { during, expectSame, WAIT_MS_MAX } from "./expect.ts";
import { finalize, startNode, stopCleanly, type Trial, withReleaseCluster } from "./release-cluster.ts";

const REJECTION = /an earlier version is running at .* a rolling upgrade needs feature level \d+\. Either/;
/** The files with which a process claims a data directory. */
const CLAIMS = /^(\.lock|owner)/;

/** @param via `"previous"`: the cluster first moves to the previous release, but never finalizes that upgrade. */
export function migrateCluster(trial: Trial, via: "nothing" | "previous"): Promise<void> {
  const { old, previous, current } = trial;
  return withReleaseCluster(trial, 3, async (started) => {
    const { cluster, traffic, target, chronik } = started;
    const last = via === "previous" ? previous : old;
    if (via === "previous") {
      await during("with the previous release", async () => {
        await chronik(previous, "features", "hold");
        await stopCleanly(cluster);
        cluster.install(previous.command);
        await cluster.start();
        await traffic.write();
      });
    }
    await during("during a rolling upgrade", async () => {
      await stopCleanly(cluster, [1]);
      const dataDir = join(trial.directory, "node-1");
      const before = digestsOf(dataDir);
      cluster.install(current.command);
      await assert.rejects(startNode(trial, cluster, 1), { message: REJECTION });
      expectSame("the files of the rejected node", digestsOf(dataDir), before);
      cluster.install(last.command);
      await startNode(trial, cluster, 1);
      await traffic.write();
    });
    await during("after the migration of two nodes", async () => {
      // First, so that it is not the last in-sync replica of any partition.
      await stopCleanly(cluster, [3]);
      await traffic.write();
      await cluster.kill([1, 2]);
      cluster.install(current.command);
      await cluster.start([1, 2]);
      await traffic.check({ ...target, wasKilled: true, registries: target.registries.slice(0, 2) });
      await traffic.write();
    });
    await during("after the return of the third node", async () => {
      await startNode(trial, cluster, 3);
      await chronik(current, "status", "--wait", `${WAIT_MS_MAX / 1000}`);
      await finalize(trial, started);
      await traffic.write();
      await traffic.check(target);
      await traffic.finish();
    });
  });
}

/** Returns the digest of each stored file, by path. */
function digestsOf(directory: string): Record<string, string> {
  const files = readdirSync(directory, { recursive: true, withFileTypes: true });
  const paths = files
    .filter((file) => file.isFile() && !CLAIMS.test(file.name))
    .map((file) => join(file.parentPath, file.name));
  return Object.fromEntries(paths.map((path) => [path, createHash("sha256").update(readFileSync(path)).digest("hex")]));
}
