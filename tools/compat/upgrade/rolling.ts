import type { Build } from "./builds.ts";
import { during, expectSame, WAIT_MS_MAX } from "./expect.ts";
import { finalize, startNode, stopCleanly, type Trial, withReleaseCluster } from "./release-cluster.ts";

const WAIT_SECONDS = `${WAIT_MS_MAX / 1000}`;

export function upgradeAndRollBack(trial: Trial): Promise<void> {
  const { release, old, current } = trial;
  return withReleaseCluster(trial, 3, async (started) => {
    const { cluster, traffic, target, bucket, chronik } = started;

    async function restartWith(build: Build): Promise<void> {
      cluster.install(build.command);
      for (const nodeId of cluster.nodeIds) {
        const response = await fetch(`${cluster.adminUrl(nodeId)}/can-stop?wait=${WAIT_SECONDS}`);
        expectSame(`whether node ${nodeId} can stop`, (await response.text()).trim(), "yes");
        await stopCleanly(cluster, [nodeId]);
        await startNode(trial, cluster, nodeId);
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
