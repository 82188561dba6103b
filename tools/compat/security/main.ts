/*
 * Tests third-party clients with every valid and invalid SASL and TLS setup against Chronik and Apache Kafka:
 *
 * `npm run verify clients -- security --kafka-libs <directory>`
 */
import { join } from "node:path";
import { exitWithUsageError, inTempDir, parseFlags } from "../../command.ts";
import { kafkaVersion } from "../../servers/kafka-node.ts";
import { type Case, makeCases, toLine } from "./cases.ts";
import { CLIENTS, type ClientName, HOW_TO_INSTALL, runClient } from "./clients.ts";
import { makeMaterials } from "./materials.ts";
import {
  asTable,
  type ClientOutcomes,
  compare,
  type Difference,
  type Outcomes,
  readRecording,
  record,
} from "./outcomes.ts";
import { type Server, startChronik, startKafka } from "./servers.ts";

const HELP = `npm run verify clients -- security [options]

Each client produces and consumes a record with each mechanism, with and without TLS, and with valid and invalid
credentials and certificates. Every outcome must be the same with Chronik as with Apache Kafka.

  --only <client>        Test only this client, which must be installed (repeatable). One of
                         ${Object.keys(CLIENTS).join(", ")}
  --kafka-libs <dir>     Apache Kafka's jars (see docs/internals/client-checks.md). Adds the Java client and compares
                         with this Kafka instead of the recorded outcomes
  --record               Test only Apache Kafka and record its outcomes
  --python <program>     A Python that can import confluent_kafka (default: python3)
  --verbose              Print the outcome of each case with the client's error message
  --keep                 Keep data, logs and certificates (always kept after a mismatch)`;

const NAMES = Object.keys(CLIENTS) as ClientName[];
type Programs = ReadonlyMap<ClientName, readonly [string, ...string[]]>;
type Results = ReadonlyMap<ClientName, ClientOutcomes>;

const { values: flags } = parseFlags(HELP, {
  options: {
    only: { type: "string", multiple: true },
    "kafka-libs": { type: "string" },
    record: { type: "boolean", default: false },
    python: { type: "string", default: "python3" },
    verbose: { type: "boolean", default: false },
    keep: { type: "boolean", default: false },
  },
});
const libs = flags["kafka-libs"];
if (flags.record && libs === undefined) exitWithUsageError("--record needs --kafka-libs");
const unknown = flags.only?.find((name) => !Object.hasOwn(CLIENTS, name));
if (unknown !== undefined) exitWithUsageError(`unknown client ${unknown}`);
await inTempDir({ name: "security", keep: flags.keep }, main);

async function main(directory: string, signal: AbortSignal): Promise<boolean> {
  const programs = await findPrograms(directory);
  const materials = await makeMaterials(join(directory, "materials"));
  const cases = makeCases(materials);
  const start = { materials, signal };
  let expected = readRecording();
  if (libs !== undefined) {
    const server = `Apache Kafka ${kafkaVersion(libs)}`;
    const kafka = await startKafka(libs, { ...start, directory: join(directory, "kafka") });
    const results = await tryServer(kafka, cases, programs, signal);
    if (flags.record) {
      record(server, results);
      console.log(`recorded the outcomes of ${server}: ${cases.length} cases, ${programs.size} clients`);
      return true;
    }
    expected = { server, outcomes: asTable(results) };
  }
  const chronik = await startChronik({ ...start, directory: join(directory, "chronik") });
  return judge(await tryServer(chronik, cases, programs, signal), expected);
}

/** @throws Error if a requested client is not installed. */
async function findPrograms(directory: string): Promise<Programs> {
  const programs = new Map<ClientName, readonly [string, ...string[]]>();
  for (const name of NAMES.filter((each) => flags.only?.includes(each) ?? true)) {
    const program = await CLIENTS[name]({ python: flags.python, libs, directory });
    if (program !== undefined) programs.set(name, program as [string, ...string[]]);
    else if (flags.only === undefined) console.log(`skipped  ${name}: ${HOW_TO_INSTALL[name]}`);
    else throw new Error(`${name} is not installed: ${HOW_TO_INSTALL[name]}`);
  }
  return programs;
}

/** Runs all clients concurrently, since they mostly wait, and then stops the server. */
async function tryServer(
  server: Server,
  cases: readonly Case[],
  programs: Programs,
  signal: AbortSignal,
): Promise<Results> {
  console.log(`${server.name}: ${cases.length} cases with ${[...programs.keys()].join(", ")}`);
  try {
    const lines = cases.map((each) => toLine(each, server.plan));
    const results = [...programs].map(async ([client, program]): Promise<[ClientName, ClientOutcomes]> => {
      const logFile = join(server.plan.directory, `${client}.log`);
      const outcomes = await runClient(program, { lines, logFile, signal });
      if (flags.verbose) {
        for (const [index, { outcome, detail }] of outcomes.entries()) {
          console.log(`${server.name}, ${client}: ${cases[index]!.name}: ${outcome}${detail && ` (${detail})`}`);
        }
      }
      return [client, new Map(cases.map(({ name }, index) => [name, outcomes[index]!]))];
    });
    return new Map(await Promise.all(results));
  } finally {
    await server.stop();
  }
}

function judge(results: Results, { server, outcomes }: { server: string; outcomes: Outcomes }): boolean {
  const differences = [...results].flatMap(([client, of]) => compare(client, of, outcomes));
  for (const difference of differences) console.log(format(difference));
  const count = [...results.values()].reduce((sum, { size }) => sum + size, 0);
  console.log(`${count - differences.length} of ${count} outcomes match ${server}`);
  return count > 0 && differences.length === 0;
}

function format({ client, case: name, expected, actual }: Difference): string {
  const detail = actual.detail === "" ? "" : ` (${actual.detail.slice(0, 300)})`;
  return `DIFFERENT ${client}: ${name}: ${actual.outcome}${detail} instead of ${expected}`;
}
