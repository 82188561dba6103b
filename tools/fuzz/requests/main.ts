/* A protocol fuzzer. See `--help`. */
import { parseArgs } from "node:util";
import { runSeed } from "./run.ts";

const HELP = `Start a node on a free port of 127.0.0.1 and send it unusual and malformed requests for every API version.
The node must keep serving another client, stay within its memory limits, and never block its event loop for long.

  npm run verify fuzz -- [options]

  --seed N      Seed for the generated requests (default 1)
  --minutes M   Run successive seeds for this long, each with a new node (default: one seed).
                A seed that has started sends every API version at least once, even if the time is up
  --slow-is-ok  Report long event loop turns without failing, for shared machines
  --help        Show this help

Exit codes: 0 passed; 1 failed (the seed is printed); 2 invalid arguments.`;

process.exitCode = await main(process.argv.slice(2));

async function main(args: readonly string[]): Promise<number> {
  const flags = parse(args);
  if (typeof flags === "string") {
    console.error(`${flags}; see --help`);
    return 2;
  }
  if (flags.help) {
    console.log(HELP);
    return 0;
  }
  const endMs = flags.minutes === null ? Number.POSITIVE_INFINITY : performance.now() + flags.minutes * 60_000;
  const isOver = () => performance.now() > endMs;
  for (let seed = flags.seed; seed === flags.seed || (flags.minutes !== null && !isOver()); seed++) {
    try {
      const summary = await runSeed(seed, isOver);
      const { requests, responses, closed, longestTurnMs, takenBytes, grownBytes, problems, slow } = summary;
      const waiting = requests - responses - closed;
      const ends = `${responses} responses, ${closed} connections closed, ${waiting} left waiting`;
      const memory = `${megabytes(takenBytes)} MB for one request, ${megabytes(grownBytes)} MB more in use`;
      const cost = `longest turn ${longestTurnMs.toFixed(1)} ms, ${memory}`;
      console.log(`seed ${seed}: ${requests} requests, ${ends}; ${cost}`);
      if (flags.slowIsOk) for (const one of slow) console.warn(`SLOW: ${one}`);
      const failures = flags.slowIsOk ? problems : [...problems, ...slow];
      if (failures.length > 0) throw new Error(failures.join("\n\n"));
    } catch (error) {
      console.error(`FAILED: ${(error as Error).message}\nreproduce: npm run verify fuzz -- --seed ${seed}`);
      return 1;
    }
  }
  return 0;
}

interface Flags {
  readonly seed: number;
  readonly minutes: number | null;
  readonly slowIsOk: boolean;
  readonly help: boolean;
}

function megabytes(bytes: number): string {
  return (bytes / 1024 / 1024).toFixed(1);
}

/** Returns the flags, or an error message. */
function parse(args: readonly string[]): Flags | string {
  try {
    const options = {
      seed: { type: "string", default: "1" },
      minutes: { type: "string" },
      "slow-is-ok": { type: "boolean", default: false },
      help: { type: "boolean", short: "h", default: false },
    } as const;
    const { values } = parseArgs({ args: [...args], options });
    const [seed, minutes] = [Number(values.seed), values.minutes === undefined ? null : Number(values.minutes)];
    if (!Number.isInteger(seed) || seed < 0) return `--seed must be a non-negative integer, not "${values.seed}"`;
    if (minutes !== null && !(minutes > 0)) return `--minutes must be a positive number, not "${values.minutes}"`;
    return { seed, minutes, slowIsOk: values["slow-is-ok"], help: values.help };
  } catch (error) {
    return (error as Error).message.split(/\. |\n/)[0]!;
  }
}
