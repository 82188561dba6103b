/* The model checker's command-line entry point. See `--help`. */
import { runTool } from "../command/arguments.ts";
import { MODEL_HELP, parseModelFlags } from "./flags.ts";
import { runModelBugs, runScopes } from "./run.ts";

await runTool(async (args) => {
  const flags = parseModelFlags(args);
  if (flags.mode === "bugs") return runModelBugs(flags);
  if (flags.mode === "scopes") return runScopes(flags);
  console.log(MODEL_HELP);
  return 0;
}, "; see --help");
