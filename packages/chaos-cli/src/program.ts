/** The commands and options of `chronik-chaos`. */

import { readFileSync } from "node:fs";
import { inspect } from "node:util";
import { Command, InvalidArgumentError, Option } from "commander";
import { type Command as ChronikCommand, findChronik } from "./chronik-command.ts";
import { confirmPlan } from "./confirm.ts";
import type { CrowdSizes } from "./crowd/crowd.ts";
import { hideKafkaJsWarning } from "./kafkajs-warning.ts";
import { makeReport, type Report } from "./report.ts";
import { runScenario } from "./runner.ts";
import type { RunnerOptions } from "./runner-options.ts";
import { bulkCatchUp } from "./scenario/bulk-catch-up.ts";
import { catchUp } from "./scenario/catch-up.ts";
import { cold } from "./scenario/cold.ts";
import { crowd } from "./scenario/crowd.ts";
import { elections } from "./scenario/elections.ts";
import { failover } from "./scenario/failover.ts";
import { type RollingOptions, rolling } from "./scenario/rolling.ts";
import { scale } from "./scenario/scale.ts";
import { needsChronik, type Scenario } from "./scenario/scenario.ts";
import { schemas } from "./scenario/schemas.ts";
import { soak } from "./scenario/soak.ts";
import { stoppedLeader } from "./scenario/stopped-leader.ts";
import { transactions } from "./scenario/transactions.ts";
import { SCENARIO_DETAILS, type ScenarioName, unwrap } from "./scenario-details.ts";

interface Flags {
  readonly runs: number;
  readonly basePort?: number;
  readonly data?: string;
  readonly keep?: true;
  readonly json?: true;
  readonly chronik?: string;
  readonly verbose?: true;
  readonly secure?: true;
  readonly report?: string;
  readonly cluster?: string;
  readonly yes?: true;
  readonly acks?: "all" | 1;
}

const DOWN_SECONDS = 30;
const ELECTION_RUNS = 20;
const KILLS_BY_DEFAULT = 10;
const QUEUE_KILLS = 100;
const SCALE_NODES = 5;
const SCALE_PARTITIONS = 1000;
/** Three ports for each of at most nine nodes. */
const PORTS_MAX = 27;
const COUNT_MAX = 999_999;
const SECURE = [
  "--secure",
  "Use mutual TLS between nodes, and TLS with SCRAM-SHA-512 for clients, with new credentials for each run",
] as const;
const ACKS = [
  "--acks <all|1>",
  "Produce with this acks setting; 1 skips the checks for duplicates and order (default: all)",
  parseAcks,
] as const;
/** The scenarios that can test a running cluster. The others reject `--cluster` with an explanation. */
const PORTABLE = ["failover", "cold", "soak", "transactions", "rolling"];
const CROWD = { idle: 5000, slow: 500, deaf: 1500, steady: 20 } as const;

interface ChosenFaults {
  readonly kills: number;
  readonly seed?: number;
}

const KILLS = [
  "--kills <count>",
  "Kill at least this many processes with SIGKILL, in addition to other faults",
  parseCount,
  KILLS_BY_DEFAULT,
] as const;
const SEED = ["--seed <number>", "Seed the choice of faults (default: random)", parseCount] as const;

function chooseFaults({ kills, seed = 1 + Math.floor(Math.random() * COUNT_MAX) }: ChosenFaults) {
  return { kills, seed };
}

export function createProgram(): Command {
  const program = new Command("chronik-chaos")
    .description(
      "Inject faults into a new Chronik cluster, or into any running Kafka cluster, and check for lost records.",
    )
    .version(readVersion(), "-V, --version", "Print the version")
    .helpOption("-h, --help", "Show help")
    .helpCommand("help [command]", "Show help for a command")
    .showSuggestionAfterError();
  verb(program, "failover", "Kill a partition leader between two batches of records")
    .option("--stop", "Suspend the leader with SIGSTOP instead")
    .option(...SECURE)
    .option(...ACKS)
    .action((flags: Flags & { stop?: true }) => main(flags.stop ? stoppedLeader : failover, flags));
  verb(program, "cold", "Kill all nodes at once under load, then restart them")
    .option(...SECURE)
    .option(...ACKS)
    .action((flags: Flags) => main(cold, flags));
  verb(program, "catch-up", "Kill a follower under load and restart it later")
    .option("--seconds <seconds>", "Keep the follower down for this long", parseCount, DOWN_SECONDS)
    .option(
      "--gigabytes <count>",
      "Keep it down until it lags by this much, and measure the impact of its return on producers",
      parseAmount,
    )
    .action((flags: Flags & { seconds: number; gigabytes?: number }) =>
      main(flags.gigabytes === undefined ? catchUp(flags.seconds) : bulkCatchUp(flags.gigabytes), flags),
    );
  verb(program, "elections", "Start three new nodes and time their first election", ELECTION_RUNS).action(
    (flags: Flags) => main(elections, flags),
  );
  verb(program, "soak", "Kill, suspend and restart nodes at random under load, then verify all records")
    .option(...KILLS)
    .option(...SEED)
    .option(...SECURE)
    .option(...ACKS)
    .action((flags: Flags & ChosenFaults) => main(soak(chooseFaults(flags)), flags));
  verb(program, "transactions", "Kill nodes and producers during transactions, then verify all records")
    .option(...KILLS)
    .option(...SEED)
    .action((flags: Flags & ChosenFaults) => main(transactions(chooseFaults(flags)), flags));
  verb(program, "schemas", "Kill the leader of _schemas during concurrent registrations, then verify all ids")
    .option("--kills <count>", "Kill the leader this many times", parseCount, KILLS_BY_DEFAULT)
    .action((flags: Flags & { kills: number }) => main(schemas(flags.kills), flags));
  verb(program, "queue", "Kill nodes and workers of a job queue, then verify all jobs and dead letters")
    .option("--kills <count>", "Kill this many nodes and workers with SIGKILL", parseCount, QUEUE_KILLS)
    .option(...SEED)
    .action(async (flags: Flags & ChosenFaults, command: Command) => {
      // This scenario alone needs the optional package @chronik/queue.
      if (flags.cluster !== undefined) command.error(`chronik-chaos: ${needsChronik("queue")}`);
      const { queue } = await import("./scenario/queue.ts").catch((error: NodeJS.ErrnoException) => {
        if (error.code !== "ERR_MODULE_NOT_FOUND") throw error;
        return command.error("chronik-chaos: queue needs @chronik/queue; install it beside @chronik/chaos-cli");
      });
      await main(queue(chooseFaults(flags)), flags);
    });
  verb(program, "rolling", "Restart the nodes one at a time under load, as in an upgrade")
    .option("--rounds <count>", "Restart each node this many times", parseCount, 1)
    .option(...SECURE)
    .option(...ACKS)
    .option(
      "--from <path>",
      "Upgrade from this earlier chronik command, which each node runs until its restart",
      parseChronik,
    )
    .addOption(
      new Option("--rollback", "With --from: roll the upgrade back once, and then repeat it").conflicts("cluster"),
    )
    .action((flags: Flags & RollingOptions) => main(rolling(flags), flags));
  verb(program, "scale", "Create many partitions, measure their idle cost, then kill a leader")
    .option("--nodes <count>", "Run this many nodes", parseNodes, SCALE_NODES)
    .option(
      "--partitions <count>",
      "Create this many partitions, with three replicas each",
      parseCount,
      SCALE_PARTITIONS,
    )
    .action((flags: Flags & { nodes: number; partitions: number }) => main(scale(flags), flags));
  verb(program, "crowd", "Measure the impact of thousands of idle, slow and stalled connections on normal clients")
    .option("--idle <count>", "Open this many idle connections", parseCount, CROWD.idle)
    .option(
      "--slow <count>",
      "Open this many connections that send a request a few bytes at a time",
      parseCount,
      CROWD.slow,
    )
    .option(
      "--deaf <count>",
      "Open this many connections that fetch records but never read them",
      parseCount,
      CROWD.deaf,
    )
    .option(
      "--steady <count>",
      "Open this many connections that read responses slowly but steadily",
      parseCount,
      CROWD.steady,
    )
    .action((flags: Flags & CrowdSizes) => main(crowd(flags), flags));
  return program;
}

function verb(program: Command, name: ScenarioName, summary: string, runs = 1): Command {
  const forRunning = (flags: string, text: string) => new Option(flags, text).hideHelp(!PORTABLE.includes(name));
  return program
    .command(name)
    .summary(summary)
    .description(`${summary}.\n\n${unwrap(SCENARIO_DETAILS[name])}`)
    .addOption(forRunning("--cluster <file>", "Test the running cluster that this file describes, not a new one"))
    .addOption(forRunning("-y, --yes", "With --cluster: do not ask for confirmation"))
    .option("--runs <count>", "Run this many times, and print the median and the worst time", parseCount, runs)
    .option(
      "--base-port <port>",
      "Use three ports per node from this one on: all Kafka ports, then Raft, then admin (default: free ports)",
      parsePort,
    )
    .option(
      "--data <directory>",
      "Store node data in this directory (with --cluster: the output of the commands; default: a temporary directory)",
    )
    .option("--keep", "Also keep the data of passing runs (with --cluster: their topics and groups)")
    .option("--report <file>", "Write an HTML timeline of the run")
    .option("--json", "Print the report as JSON on standard output, and everything else on standard error")
    .option("--chronik <path>", "Use this chronik command (default: this checkout's build, then PATH)")
    .option("--verbose", "Show KafkaJS logs");
}

/** Runs the scenario. The exit code is 0 if every run passed, otherwise 1. */
async function main(scenario: Scenario, flags: Flags): Promise<void> {
  const output = flags.json ? process.stderr : process.stdout;
  const abort = new AbortController();
  hideKafkaJsWarning();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP", process.platform === "win32" ? "SIGBREAK" : "SIGQUIT"]) {
    process.on(signal, () => {
      if (flags.cluster !== undefined) output.write("interrupted; exiting as soon as all nodes are restored\n");
      abort.abort(new Error(`interrupted by ${signal}`));
    });
  }
  // Whatever goes wrong, including a closed terminal or pipe, the run must still bring the nodes back.
  for (const stream of [process.stdout, process.stderr]) stream.on("error", (error) => abort.abort(error));
  let hasCrashed = false;
  process.on("uncaughtException", (error) => {
    hasCrashed = true;
    process.stderr.write(`chronik-chaos: internal error: ${inspect(error)}\n`);
    abort.abort(error);
  });
  const options: RunnerOptions = {
    cluster: flags.cluster,
    confirm: () => flags.yes ?? confirmPlan(abort.signal),
    acks: flags.acks,
    runs: flags.runs,
    basePort: flags.basePort,
    data: flags.data,
    keep: flags.keep ?? false,
    chronik: flags.chronik,
    verbose: flags.verbose ?? false,
    secure: flags.secure ?? false,
    report: flags.report,
    print: (line) => output.write(`${line}\n`),
    signal: abort.signal,
  };
  const printJson = (report: Report) => flags.json && process.stdout.write(`${JSON.stringify(report, null, 2)}\n`);
  try {
    const report = await runScenario(scenario, options);
    printJson(hasCrashed && report.failure !== "data" ? { ...report, passed: false, failure: "other" } : report);
    process.exitCode = report.passed && !hasCrashed ? 0 : 1;
  } catch (error) {
    const { message } = error as Error;
    process.stderr.write(`chronik-chaos: ${message}\n`);
    const failure = abort.signal.aborted ? "interrupted" : "setup";
    printJson({ ...makeReport(scenario.name, scenario.measure, []), failure, error: message });
    process.exitCode = 1;
  }
  // KafkaJS may still be retrying connections to stopped nodes.
  process.exit();
}

function parseChronik(path: string): ChronikCommand {
  try {
    return findChronik(path);
  } catch (error) {
    throw new InvalidArgumentError((error as Error).message);
  }
}

function parseAcks(text: string): "all" | 1 {
  if (text === "all" || text === "-1") return "all";
  if (text === "1") return 1;
  throw new InvalidArgumentError("It must be all or 1. With 0, nothing is acknowledged that could be verified.");
}

function parseCount(text: string): number {
  if (/^[1-9]\d{0,5}$/.test(text)) return Number(text);
  throw new InvalidArgumentError("It must be an integer from 1 to 999999.");
}

function parseAmount(text: string): number {
  if (/^\d{1,4}(\.\d+)?$/.test(text) && Number(text) > 0) return Number(text);
  throw new InvalidArgumentError("It must be a number from 0.001 to 9999.");
}

function parseNodes(text: string): number {
  if (/^[3-9]$/.test(text)) return Number(text);
  throw new InvalidArgumentError("It must be an integer from 3 to 9.");
}

function parsePort(text: string): number {
  const port = Number(text);
  if (/^\d+$/.test(text) && port >= 1 && port + PORTS_MAX - 1 <= 65_535) return port;
  throw new InvalidArgumentError("It must be an integer from 1 to 65509.");
}

/** Reads this package's version. The source and the bundle are at the same depth. */
function readVersion(): string {
  const manifest: unknown = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));
  return (manifest as { version: string }).version;
}
