// Publishes the packages whose version is not in the registry yet. See docs/internals/releasing.md.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { root, run, toolEnvironment } from "../../scripts/bootstrap.mjs";
import { checkoutProblems } from "./preconditions.ts";
import { confineToLoopback } from "./rehearsal/loopback.ts";
import { releasedRepository } from "./repository.ts";
import { stagePackages } from "./stage.ts";

try {
  const flags = process.argv.slice(2).join(" ");
  if (flags !== "" && flags !== "--rehearse")
    throw new Error(
      `npm run release takes pack, check, switch-to-npm or no argument, but got ${flags}; ` +
        "set npm_config_registry to use another registry",
    );
  publish(flags === "--rehearse");
} catch (error) {
  console.error((error as Error).message);
  process.exit(1);
}

function publish(isRehearsal: boolean): void {
  const repository = releasedRepository(root, process.env);
  const problems = checkoutProblems(root).join("\n");
  if (problems !== "" && !isRehearsal) throw new Error(problems);
  // CI rehearses every commit, and most commits have pending changesets.
  if (problems !== "") console.log(`a real release would stop here: ${problems}`);

  const workspace = mkdtempSync(join(tmpdir(), "chronik-publish-"));
  process.on("exit", () => rmSync(workspace, { recursive: true, force: true }));
  const env = isRehearsal ? confineToLoopback(toolEnvironment(), workspace) : toolEnvironment();
  if (env.ACTIONS_ID_TOKEN_REQUEST_URL) env.NPM_CONFIG_PROVENANCE = "true";
  else console.log("publishing without provenance: this is not a workflow run that can attest the build");
  stagePackages(workspace, repository);
  run("changeset", ["publish", "--no-git-tag"], { cwd: workspace, env });
}
