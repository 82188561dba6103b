/** Lists the checks of a release. */
import { openDataDirectory, restoreBackup } from "./data-directory.ts";
import { runExample } from "./examples.ts";
import { listExamples } from "./history.ts";
import { addPeerSecret, OPEN_PEERS_COMMIT } from "./peer-secret.ts";
import type { Trial } from "./release-cluster.ts";
import { RELEASES, type Release, ROLLING_RELEASES, supports } from "./releases.ts";
import { upgradeAndRollBack } from "./rolling.ts";

export const PARTS = ["data", "backup", "rolling", "secret", "examples"] as const;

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
  if (ROLLING_RELEASES.includes(release)) {
    checks.push({ part: "rolling", name: "rolling upgrade, rollback, upgrade, finalization", run: upgradeAndRollBack });
  }
  if (release.commit === OPEN_PEERS_COMMIT) {
    checks.push({ part: "secret", name: "secured cluster that gains a cluster secret", run: addPeerSecret });
  }
  for (const { name, tree } of release === RELEASES.at(-1) ? listExamples(release.commit) : []) {
    const run = ({ current, directory }: Trial) => runExample(name, tree, current, directory);
    checks.push({ part: "examples", name: `examples/${name}`, run });
  }
  return checks;
}
