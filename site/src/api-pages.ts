// Generates the API pages from the doc comments. They are not committed.
import { rmSync } from "node:fs";
import { join } from "node:path";
import { ensureGenerated, ensureInstalled, root, run } from "../../scripts/bootstrap.mjs";
import { API_PAGES } from "./paths.ts";

export function generateApiPages(): void {
  // The generator compiles the packages, so it needs the workspace and its generated code.
  ensureInstalled();
  ensureGenerated();
  console.log("generating the API pages …");
  rmSync(API_PAGES, { recursive: true, force: true });
  run(process.execPath, [join(root, "tools/docs/api/main.ts"), API_PAGES]);
}
