/** Follows docs/operations/upgrade.md on three nodes, under traffic. */
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import type { Build } from "./builds.ts";
import { during, expectSame, WAIT_MS_MAX } from "./expect.ts";
import { finalize, stopCleanly, type Trial, withReleaseCluster } from "./release-cluster.ts";

const WAIT_SECONDS = `${WAIT_MS_MAX / 1000}`;

export function upgradeAndRollBack(trial: Trial): Promise<void> {
  const { release, old, current } = trial;
  return withReleaseCluster(trial, 3, async (started) => {
    const { cluster, traffic, target, bucket, chronik } = started;

    /** @throws Error with what the node has logged since this start, which names the cause of an exit. */
    async function start(nodeId: number): Promise<void> {
      const logFile = join(trial.directory, `node-${nodeId}.log`);
      const { size } = statSync(logFile);
      await cluster.start([nodeId]).catch((cause: Error) => {
        throw new Error(`${cause.message}\n${readFileSync(logFile).subarray(size)}`, { cause });
      });
    }

    async function restartWith(build: Build): Promise<void> {
      cluster.install(build.command);
      for (const nodeId of cluster.nodeIds) {
        const response = await fetch(`${cluster.adminUrl(nodeId)}/can-stop?wait=${WAIT_SECONDS}`);
        expectSame(`whether node ${nodeId} can stop`, (await response.text()).trim(), "yes");
        await stopCleanly(cluster, [nodeId]);
        await start(nodeId);
        await chronik(build, "status", "--wait", WAIT_SECONDS);
        expectSame(`the feature level of node ${nodeId}`, await cluster.featureLevel(nodeId), release.featureLevel);
      }
    }

    const phases = {
      // Without a hold, so that the rollback shows that the release's clients do not finalize the upgrade.
      upgrade: () => restartWith(current),
      rollback: () => restartWith(old),
      async "second upgrade"() {
        await chronik(current, "features", "hold");
        await restartWith(current);
      },
      finalization: () => finalize(trial, started),
    };
    for (const [name, work] of Object.entries(phases)) {
      await during(`during the ${name}`, () => traffic.writeDuring(work));
      await during(`after the ${name}`, () => traffic.check(target));
    }
    await during("at the end", async () => {
      await traffic.write();
      await traffic.check(target);
      await traffic.finish();
      await chronik(current, "backup", "now");
      await current.run("backup", "verify", "--from", bucket);
      await chronik(current, "status", "--wait", WAIT_SECONDS);
    });
  });
}
