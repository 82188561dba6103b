/* Entry point of `raft:fuzz` and `raft:bugs`. See `--help`. */
import { type Arguments, BUGS_HELP, FUZZ_HELP, parseArguments, UsageError } from "./arguments.ts";
import { fuzz, injectBugs } from "./fuzz.ts";
import { hashes } from "./hashes.ts";

process.exitCode = await main(process.argv.slice(2));

async function main(argv: readonly string[]): Promise<number> {
  const injectsBugs = argv.includes("--bugs");
  let wanted: Arguments;
  try {
    wanted = parseArguments(argv);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    console.error(`${error.message}; see --help`);
    return 2;
  }
  switch (wanted.mode) {
    case "help":
      console.log(injectsBugs ? BUGS_HELP : FUZZ_HELP);
      return 0;
    case "bugs":
      return injectBugs(wanted);
    case "hashes":
      return hashes(wanted);
    case "fuzz":
      return fuzz(wanted);
  }
}
