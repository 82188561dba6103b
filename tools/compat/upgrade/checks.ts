/** Lists the checks of a release. */

import { openDataDirectory, restoreBackup } from "./data-directory.ts";
import { runExample } from "./examples.ts";
import { listExamples } from "./history.ts";
import { migrateCluster } from "./migration.ts";
import { addPeerSecret, OPEN_PEERS_COMMIT } from "./peer-secret.ts";
import { openRaftDirectories, upgradeRaftGroup } from "./raft-node/scenarios.ts";
import type { Trial } from "./release-cluster.ts";
import { PREVIOUS_RELEASE, RELEASES, type Release, supports } from "./releases.ts";
import { upgradeAndRollBack } from "./rolling.ts";

export const PARTS = ["data", "backup", "migration", "rolling", "secret", "raft-node", "examples"] as const;

export interface Check {
  readonly part: (typeof PARTS)[number];
  readonly name: string;
  run(trial: Trial): Promise<void>;
}

export function checksOf(release: Release): Check[] {
  const checks: Check[] = (["stopped", "killed"] as const).map((ending) => ({
    part: "data",
    name: `data directory of a ${ending} node`,
    run: (trial) => openDataDirectory(trial, ending),
  }));
  if (supports(release, "backup")) checks.push({ part: "backup", name: "backup", run: restoreBackup });
  if (release !== PREVIOUS_RELEASE) {
    checks.push({
      part: "migration",
      name: "migration of three nodes",
      run: (trial) => migrateCluster(trial, "nothing"),
    });
  }
  if (release === RELEASES.at(-2)) {
    const name = "migration of three nodes whose last upgrade was never finalized";
    checks.push({ part: "migration", name, run: (trial) => migrateCluster(trial, "previous") });
  }
  if (release === PREVIOUS_RELEASE) {
    checks.push({ part: "rolling", name: "rolling upgrade, rollback, upgrade, finalization", run: upgradeAndRollBack });
  }
  if (release.commit === OPEN_PEERS_COMMIT) {
    checks.push({ part: "secret", name: "secured cluster that gains a cluster secret", run: addPeerSecret });
  }
  if (supports(release, "raft-node")) {
    for (const ending of ["closed", "killed"] as const) {
      const name = `raft-node directories of ${ending} nodes`;
      checks.push({ part: "raft-node", name, run: (trial) => openRaftDirectories(trial, ending) });
    }
    for (const leading of ["old", "current"] as const) {
      const name = `raft-node rolling upgrade while the ${leading} code leads`;
      checks.push({ part: "raft-node", name, run: (trial) => upgradeRaftGroup(trial, leading) });
    }
  }
  for (const { name, tree } of release === PREVIOUS_RELEASE ? listExamples(release.commit) : []) {
    const run = ({ current, directory }: Trial) => runExample(name, tree, current, directory);
    checks.push({ part: "examples", name: `examples/${name}`, run });
  }
  return checks;
}
