// Starts a cluster on free loopback ports and tests the third-party Kafka clients installed on this host. Prints one
// line per check (`ok`, `FAILED` with the client's output, or `skipped` with installation advice), and exits with code
// 1 if any failed. Leaves no process running, even after Ctrl-C.
import { join } from "node:path";
import { ensureInstalled, root, run } from "../../../scripts/bootstrap.ts";
import { exitWithUsageError, inTempDir, parseFlags } from "../../command.ts";
import { Checks } from "./checks.mjs";
import { checkConnect } from "./connect.mjs";
import { checkFranzGo } from "./franz-go.mjs";
import { checkKafkaTools } from "./kafka-tools.mjs";
import { checkKafkaJs } from "./kafkajs.mjs";
import { checkKcat } from "./kcat.mjs";
import { checkConfluentJavaScript, checkKafkaCore } from "./node-clients.mjs";
import { checkProtocolMigration } from "./protocol-migration.mjs";
import { checkConfluentKafka, checkKafkaPython, checkPythonShareConsumer } from "./python.mjs";
import { checkJavaShareConsumer, checkShareTools } from "./share-groups.mjs";
import { checkStreams } from "./streams.mjs";

/** These need only an address, so they also run against Apache Kafka. */
const SHARE_CLIENTS = {
  "python-share": checkPythonShareConsumer,
  "java-share": checkJavaShareConsumer,
  "share-tools": checkShareTools,
};
/** Tested in this order. */
const CLIENTS = {
  kafkajs: checkKafkaJs,
  "confluent-javascript": checkConfluentJavaScript,
  "kafka-core": checkKafkaCore,
  kcat: checkKcat,
  "confluent-kafka": checkConfluentKafka,
  "kafka-python": checkKafkaPython,
  "franz-go": checkFranzGo,
  java: checkKafkaTools,
  ...SHARE_CLIENTS,
  "protocol-migration": checkProtocolMigration,
  streams: checkStreams,
  connect: checkConnect,
};

const HELP = `npm run verify clients -- [options]

  --only <client>        Test only this client, which must be installed (repeatable). One of
                         ${Object.keys(CLIENTS)
                           .join(", ")
                           .replace(/(.{60,}?,) /g, `$1\n${" ".repeat(25)}`)}
  --kafka-libs <dir>     Jars of Apache Kafka's tools (see docs/internals/client-checks.md)
  --python <program>     A Python that can import confluent_kafka or kafka (default: python3)
  --node-project <dir>   A project that has installed @confluentinc/kafka-javascript or @cookiemonsterdev/kafka-core
  --keep                 Keep data and logs (always kept after a failure)
  --bootstrap-server <host:port>
                         Run the share group checks against this cluster, such as Apache Kafka. It needs
                         group.share.min.record.lock.duration.ms=1000. Topics and groups are left behind

Related checks, each with its own --help:
  npm run verify clients -- security    TLS and authentication
  npm run verify clients -- schemas     Schema registry clients
  npm run verify clients -- import      Migration from Apache Kafka`;

const { values: flags } = parseFlags(HELP, {
  options: {
    only: { type: "string", multiple: true },
    "kafka-libs": { type: "string" },
    "node-project": { type: "string" },
    python: { type: "string", default: "python3" },
    "bootstrap-server": { type: "string" },
    keep: { type: "boolean", default: false },
  },
});
const { python, "kafka-libs": libs, "node-project": project, "bootstrap-server": existing } = flags;
const known = Object.keys(existing === undefined ? CLIENTS : SHARE_CLIENTS);
const unknown = flags.only?.find((client) => !known.includes(client));
if (unknown !== undefined) exitWithUsageError(`unknown client ${unknown}; use one of ${known.join(", ")}`);
await inTempDir({ name: "clients", keep: flags.keep }, (directory, signal) =>
  existing === undefined ? checkNewCluster(directory, signal) : checkClients({ bootstrap: existing, signal }),
);

/** Returns whether all checks passed. */
async function checkClients(target) {
  const checks = new Checks({ signal: target.signal, allNeeded: flags.only !== undefined });
  for (const client of flags.only ?? known) await CLIENTS[client](checks, { ...target, python, libs, project });
  console.log(checks.summary());
  return checks.failed === 0;
}

async function checkNewCluster(directory, signal) {
  ensureInstalled();
  const filters = ["--filter=@chronik/server", "--filter=@chronik/chaos-cli"];
  run("turbo", ["run", "build", ...filters, "--output-logs=errors-only", "--log-order=grouped"]);
  const { Cluster, findChronik } = await import("../../../packages/chaos-cli/dist/index.js");
  const chronik = findChronik(join(root, "apps/server/dist/chronik.js"));
  const cluster = await Cluster.prepare({ chronik, directory, basePort: undefined, overrides, signal });
  try {
    await cluster.start();
    const { bootstrapServers: brokers } = cluster;
    const bootstrap = brokers.join(",");
    console.log(`three nodes: ${bootstrap}`);
    const passed = await checkClients({ brokers, bootstrap, directory, cluster, signal });
    const unclean = await cluster.stop();
    if (unclean.length > 0) console.error(`did not stop cleanly: ${unclean.join(", ")}`);
    return passed && unclean.length === 0;
  } finally {
    await cluster.killAll();
  }
}

/**
 * Each node has its own rack, for follower fetching. Short heartbeats speed up rebalances, and short locks speed up
 * redelivery in share groups.
 */
function overrides(nodeId) {
  return [
    `broker.rack=rack-${nodeId}`,
    "replica.selector.class=RackAwareReplicaSelector",
    "group.consumer.heartbeat.interval.ms=1000",
    "group.share.heartbeat.interval.ms=1000",
    "group.share.min.heartbeat.interval.ms=1000",
    "group.share.min.record.lock.duration.ms=1000",
  ];
}
