/** Checks that the current build returns all that a release has stored. */
import type * as Server from "../../../apps/server/src/index.ts";
import { during } from "./expect.ts";
import { connect, FEATURE_SETTINGS, finalize, stopCleanly, type Trial, withReleaseCluster } from "./release-cluster.ts";

/** Opens the data directory of a node that was shut down cleanly or killed, and continues to use it. */
export function openDataDirectory(trial: Trial, ending: "stopped" | "killed"): Promise<void> {
  return withReleaseCluster(trial, 1, async (started) => {
    const { cluster, traffic, target } = started;
    // After a kill, the newest records are only in the journal.
    await traffic.write();
    await (ending === "killed" ? cluster.kill() : stopCleanly(cluster));
    cluster.install(trial.current.command);
    await during("after the upgrade", async () => {
      await cluster.start();
      await traffic.check({ ...target, wasKilled: ending === "killed" });
    });
    await during("after finalizing, more writes and a restart", async () => {
      await finalize(trial, started);
      await traffic.write();
      await stopCleanly(cluster);
      await cluster.start();
      await traffic.check(target);
      await traffic.finish();
    });
  });
}

/** Verifies the release's backup, and starts a new cluster from it. */
export function restoreBackup(trial: Trial): Promise<void> {
  return withReleaseCluster(trial, 1, async ({ traffic, bucket, chronik }) => {
    await chronik(trial.old, "backup", "now");
    await trial.current.run("backup", "verify", "--from", bucket);
    await during("after the restore", async () => {
      const { startNode } = trial.current.require<typeof Server>("server");
      const configs = Object.assign({}, ...Object.values(FEATURE_SETTINGS));
      const node = await startNode({ from: { url: bucket }, schemaRegistry: true, configs });
      const restored = { ...connect(node.brokers, [node.schemaRegistryUrl], trial.signal), isRestored: true };
      try {
        await traffic.check(restored);
      } finally {
        restored.client.close();
        await node.close();
      }
    });
  });
}
