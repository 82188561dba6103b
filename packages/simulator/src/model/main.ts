/* The model checker's command-line entry point. See `--help`. */
import { FlagError, MODEL_HELP, parseModelFlags } from "./flags.ts";
import { runModelBugs, runScopes } from "./run.ts";

process.exitCode = await main(process.argv.slice(2));

async function main(args: readonly string[]): Promise<number> {
  try {
    const flags = parseModelFlags(args);
    if (flags.mode === "bugs") return await runModelBugs(flags);
    if (flags.mode === "scopes") return await runScopes(flags);
    console.log(MODEL_HELP);
    return 0;
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    console.error(`${error.message}; see --help`);
    return 2;
  }
}
