import { cpSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../../scripts/bootstrap.mjs";
import { runCommand, type Steps } from "./steps.ts";

/** Common combinations of `module` and `moduleResolution`. */
const SETTINGS = [
  ["node16", "node16"],
  ["nodenext", "nodenext"],
  ["preserve", "bundler"],
];

/**
 * Compiles a TypeScript project with each module resolution mode. `skipLibCheck` is off, so the package's types are
 * checked too.
 */
export async function checkTypes(steps: Steps, project: string): Promise<void> {
  cpSync(join(root, "tools/docs/examples/common-js.cts"), join(project, "src/common-js.cts"));
  await steps.try("vitest: TypeScript, node16, nodenext and bundler", async () => {
    for (const [module, resolution] of SETTINGS) {
      await runCommand(`npx tsc --module ${module} --moduleResolution ${resolution} --skipLibCheck false`, project);
    }
  });
}
