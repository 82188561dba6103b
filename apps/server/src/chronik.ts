import { createProgram } from "./commands/program.ts";
import { readVersion } from "./version.ts";

await createProgram(readVersion()).parseAsync();
