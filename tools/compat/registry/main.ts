/* Sends generated sequences of requests to Chronik's schema registry and to Confluent's, and compares the responses. */
import { exitWithUsageError, parseFlags } from "../../command.ts";
import { Comparison } from "./comparison.ts";
import { API_DIFFERENCES } from "./differences.ts";
import { connect, LocalRegistry } from "./endpoint.ts";
import type { Difference } from "./explanation.ts";
import { SchemasTopic } from "./migration.ts";
import type { Family, Random } from "./schemas/family.ts";
import type { Outcome } from "./setup.ts";

const HELP = `npm run verify registry -- --confluent <url> [options]

  --confluent <url>      A Confluent Schema Registry 8.3 without subjects. Its global settings are reset.
  --sequences <n>        Number of sequences (default: 2000)
  --from <seed>          Seed of the first sequence (default: 1)
  --format <name>        Use only avro, protobuf or json (default: each in turn)
  --schemas-only         Send only requests whose outcome depends on the format
  --shared               Leave global settings and other subjects alone, so that the registry need not be empty
  --kafka <host:port>    After each sequence, also load Confluent's records from Kafka and compare all reads
  --topic <name>         The topic of those records (default: _schemas)
  --examples <n>         Number of unlisted differences to print (default: 5)
  --verbose              Also print the requests that led to each of them`;

const FORMATS = ["avro", "protobuf", "json"];

interface Generator {
  generateFamily(random: Random): Family;
  readonly listedDifferences?: readonly Difference[];
}

const { values: flags } = parseFlags(HELP, {
  options: {
    confluent: { type: "string" },
    sequences: { type: "string", default: "2000" },
    from: { type: "string", default: "1" },
    format: { type: "string" },
    "schemas-only": { type: "boolean", default: false },
    shared: { type: "boolean", default: false },
    kafka: { type: "string" },
    topic: { type: "string", default: "_schemas" },
    examples: { type: "string", default: "5" },
    verbose: { type: "boolean", default: false },
  },
});

function readCount(name: "sequences" | "from" | "examples"): number {
  if (!/^\d+$/.test(flags[name])) exitWithUsageError(`--${name} must be a non-negative integer`);
  return Number(flags[name]);
}

function printUnlisted(seed: number, { history, unlisted, hasForeignId }: Outcome): void {
  const { method, path, body, versions, chronik, confluent } = unlisted!;
  console.log(`\nseed ${seed}, request ${history.length}:`);
  for (const { request, status } of flags.verbose ? history.slice(0, -1) : []) {
    console.log(`  ${status} ${request.method} ${request.path} ${JSON.stringify(request.body) ?? ""}`);
  }
  console.log(`  ${method} ${path} ${history.at(-1)!.request.rawBody ?? JSON.stringify(body) ?? ""}`);
  if (body && versions.length > 0) console.log(`  latest:    ${JSON.stringify(versions.at(-1))}`);
  console.log(`  Chronik:   ${chronik.status} ${JSON.stringify(chronik.body)}`);
  console.log(`  Confluent: ${confluent.status} ${JSON.stringify(confluent.body)}`);
  if (hasForeignId) console.log("  Confluent used an id from before this sequence; try again with a new registry");
}

if (flags.confluent === undefined) exitWithUsageError("--confluent is required");
if (flags.format !== undefined && !FORMATS.includes(flags.format)) {
  exitWithUsageError(`--format must be one of ${FORMATS.join(", ")}`);
}
if (flags.kafka && flags.shared) exitWithUsageError("--kafka cannot be used with --shared");
const sequences = readCount("sequences");
const from = readCount("from");
const examples = readCount("examples");
const generators: Generator[] = await Promise.all(
  (flags.format ? [flags.format] : FORMATS).map((format) => import(`./schemas/${format}.ts`)),
);
const differences = [...API_DIFFERENCES, ...generators.flatMap((generator) => generator.listedDifferences ?? [])];
const local = new LocalRegistry();
const topic = flags.kafka ? new SchemasTopic(flags.kafka, flags.topic) : undefined;
const comparison = new Comparison({
  local,
  chronik: await local.listen(),
  confluent: connect(flags.confluent!),
  differences,
  topic,
  isShared: flags.shared,
  isSchemasOnly: flags["schemas-only"],
});

const counts = new Map(differences.map(({ name }) => [name, { occurred: 0, ended: 0 }]));
const failedSeeds: number[] = [];
const total = { sequences: 0, requests: 0, ended: 0 };
// The current sequence still deletes its subjects.
let isInterrupted = false;
for (const signal of ["SIGINT", "SIGTERM"]) {
  process.on(signal, () => {
    isInterrupted = true;
  });
}
try {
  await topic?.connect();
  await comparison.prepare();
  for (let seed = from; seed < from + sequences && !isInterrupted; seed++) {
    const outcome = await comparison.run(seed, generators[seed % generators.length]!.generateFamily);
    total.sequences++;
    total.requests += outcome.history.length;
    for (const name of outcome.listed) counts.get(name)!.occurred++;
    if (outcome.endedAt) {
      total.ended++;
      counts.get(outcome.endedAt)!.ended++;
    }
    if (outcome.unlisted && failedSeeds.push(seed) <= examples) printUnlisted(seed, outcome);
  }
} finally {
  local.close();
  await topic?.close();
}

console.log(`\n${total.sequences} sequences, ${total.requests} requests`);
console.log(`${total.ended} sequences ended early at a listed difference\n\n  Count  Ended  Listed difference`);
for (const [name, { occurred, ended }] of counts) {
  console.log(`${String(occurred).padStart(7)}${String(ended).padStart(7)}  ${name}`);
}
console.log(`\nUnlisted differences: ${failedSeeds.length}`);
if (failedSeeds.length > 0) console.log(`Seeds: ${failedSeeds.slice(0, 50).join(" ")}`);
if (failedSeeds.length > 0 || isInterrupted) process.exitCode = 1;
