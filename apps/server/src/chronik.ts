import { requireNode } from "@chronik/diagnostics";
import { createProgram } from "./commands/program.ts";
import { readVersion } from "./version.ts";

try {
  requireNode(process.versions);
} catch (error) {
  console.error(`chronik: ${(error as Error).message}`);
  process.exit(1);
}
await createProgram(readVersion()).parseAsync();
