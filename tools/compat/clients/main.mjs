// Starts a cluster on free loopback ports and tests the third-party Kafka clients installed on this host. Prints one
// line per check (`ok`, `FAILED` with the client's output, or `skipped` with installation advice), and exits with code
// 1 if any failed. Leaves no process running, even after Ctrl-C.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { ensureInstalled, root, run } from "../../../scripts/bootstrap.mjs";
import { Checks } from "./checks.mjs";
import { checkConnect } from "./connect.mjs";
import { checkFranzGo } from "./franz-go.mjs";
import { checkKafkaTools } from "./kafka-tools.mjs";
import { checkKafkaJs } from "./kafkajs.mjs";
import { checkKcat } from "./kcat.mjs";
import { checkProtocolMigration } from "./protocol-migration.mjs";
import { checkConfluentKafka, checkKafkaPython } from "./python.mjs";
import { checkStreams } from "./streams.mjs";

/** Tested in this order. */
const CLIENTS = {
  kafkajs: checkKafkaJs,
  kcat: checkKcat,
  "confluent-kafka": checkConfluentKafka,
  "kafka-python": checkKafkaPython,
  "franz-go": checkFranzGo,
  java: checkKafkaTools,
  "protocol-migration": checkProtocolMigration,
  streams: checkStreams,
  connect: checkConnect,
};

const HELP = `npm run verify clients -- [--only <client>] [--kafka-libs <dir>] [--python <program>] [--keep]

  --only <client>        Test only this client, which must be installed (repeatable). One of
                         ${Object.keys(CLIENTS).join(", ")}
  --kafka-libs <dir>     Jars of Apache Kafka's tools (see docs/reference/clients.md)
  --python <program>     A Python that can import confluent_kafka or kafka (default: python3)
  --keep                 Keep data and logs (always kept after a failure)

Related checks, each with its own --help:
  npm run verify clients -- security    TLS and authentication
  npm run verify clients -- schemas     Schema registry clients
  npm run verify clients -- import      Migration from Apache Kafka`;

const flags = parseFlags();
ensureInstalled();
run("turbo", [
  "run",
  "build",
  "--filter=@chronik/server",
  "--filter=@chronik/chaos-cli",
  "--output-logs=errors-only",
  "--log-order=grouped",
]);
const { Cluster, findChronik } = await import("../../../packages/chaos-cli/dist/index.js");

const abort = new AbortController();
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) {
  process.on(signal, () => abort.abort(new Error(`interrupted by ${signal}`)));
}
const directory = mkdtempSync(join(tmpdir(), "chronik-clients-"));
process.exitCode = (await main()) ? 0 : 1;

/** Returns whether all checks passed. */
async function main() {
  const chronik = findChronik(join(root, "apps/server/dist/chronik.js"));
  const { signal } = abort;
  const cluster = await Cluster.prepare({ chronik, directory, basePort: undefined, overrides, signal });
  const allNeeded = flags.only !== undefined;
  const checks = new Checks({ signal, print: (line) => console.log(line), allNeeded });
  let passed = false;
  try {
    await cluster.start();
    const { bootstrapServers: brokers } = cluster;
    const { python, "kafka-libs": libs } = flags;
    const target = { brokers, bootstrap: brokers.join(","), directory, cluster, python, libs, signal };
    console.log(`three nodes: ${target.bootstrap}`);
    for (const client of flags.only ?? Object.keys(CLIENTS)) await CLIENTS[client](checks, target);
    const unclean = await cluster.stop();
    if (unclean.length > 0) console.error(`did not stop cleanly: ${unclean.join(", ")}`);
    passed = checks.failed === 0 && unclean.length === 0;
    console.log(checks.summary());
  } catch (error) {
    console.error(`clients: ${error.message}`);
  } finally {
    await cluster.killAll();
  }
  if (passed && !flags.keep) rmSync(directory, { recursive: true });
  else console.log(`data and logs are in ${directory}`);
  return passed;
}

/**
 * Each node has its own rack, for follower fetching. The short heartbeat speeds up rebalances with the consumer
 * protocol.
 */
function overrides(nodeId) {
  return [
    `broker.rack=rack-${nodeId}`,
    "replica.selector.class=RackAwareReplicaSelector",
    "group.consumer.heartbeat.interval.ms=1000",
  ];
}

function parseFlags() {
  const options = {
    only: { type: "string", multiple: true },
    "kafka-libs": { type: "string" },
    python: { type: "string", default: "python3" },
    keep: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  };
  try {
    const { values } = parseArgs({ options });
    const unknown = values.only?.find((client) => !Object.hasOwn(CLIENTS, client));
    if (unknown !== undefined) throw new Error(`unknown client ${unknown}`);
    if (!values.help) return values;
    console.log(HELP);
    process.exit(0);
  } catch (error) {
    console.error(`${error.message}\n\n${HELP}`);
    process.exit(1);
  }
}
