// Starts a cluster on free loopback ports and tests the third-party Kafka clients installed on this host. Prints one
// line per check (`ok`, `FAILED` with the client's output, or `skipped` with installation advice), and exits with code
// 1 if any failed. Leaves no process running, even after Ctrl-C.
import { exitWithUsageError, inTempDir, parseFlags } from "../../command.ts";
import { startChronikCluster } from "../../servers/chronik.ts";
import { Checks } from "./checks.ts";
import { checkCompactedTopics } from "./compacted-topics.ts";
import { checkConnect } from "./connect.ts";
import { checkFranzGo } from "./franz-go.ts";
import { checkKafkaTools } from "./kafka-tools.ts";
import { checkKafkaJs } from "./kafkajs.ts";
import { checkKcat } from "./kcat.ts";
import { checkConfluentJavaScript, checkKafkaCore } from "./node-clients.ts";
import { checkProtocolMigration } from "./protocol-migration.ts";
import { checkConfluentKafka, checkKafkaPython, checkPythonShareConsumer } from "./python.ts";
import { checkJavaShareConsumer, checkShareTools } from "./share-groups.ts";
import { checkStreams } from "./streams.ts";
import type { LocalTarget, Target } from "./target.ts";

type Clients<Own extends Target> = Readonly<Record<string, (checks: Checks, target: Own) => Promise<void>>>;

/** These need only an address, so they also run against Apache Kafka. */
const SHARE_CLIENTS: Clients<Target> = {
  "python-share": checkPythonShareConsumer,
  "java-share": checkJavaShareConsumer,
  "share-tools": checkShareTools,
};
/** Tested in this order. */
const CLIENTS: Clients<LocalTarget> = {
  kafkajs: checkKafkaJs,
  "confluent-javascript": checkConfluentJavaScript,
  "kafka-core": checkKafkaCore,
  kcat: checkKcat,
  "confluent-kafka": checkConfluentKafka,
  "kafka-python": checkKafkaPython,
  "franz-go": checkFranzGo,
  "compacted-topics": checkCompactedTopics,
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
  npm run verify clients -- import      Migration from Apache Kafka
  npm run verify clients -- mirror      Migration of running applications with a mirror
  npm run verify clients -- rollback    The return to Apache Kafka`;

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
const installed = { python: flags.python, libs: flags["kafka-libs"], project: flags["node-project"] };
const existing = flags["bootstrap-server"];
const known = Object.keys(existing === undefined ? CLIENTS : SHARE_CLIENTS);
const unknown = flags.only?.find((client) => !known.includes(client));
if (unknown !== undefined) exitWithUsageError(`unknown client ${unknown}; use one of ${known.join(", ")}`);
await inTempDir({ name: "clients", keep: flags.keep }, (directory, signal) =>
  existing === undefined
    ? checkNewCluster(directory, signal)
    : checkClients(SHARE_CLIENTS, { ...installed, bootstrap: existing, signal }),
);

/** Returns whether all checks passed. */
async function checkClients<Own extends Target>(clients: Clients<Own>, target: Own): Promise<boolean> {
  const checks = new Checks({ signal: target.signal, allNeeded: flags.only !== undefined });
  for (const client of flags.only ?? known) await clients[client]!(checks, target);
  console.log(checks.summary());
  return checks.failed === 0;
}

async function checkNewCluster(directory: string, signal: AbortSignal): Promise<boolean> {
  const cluster = await startChronikCluster({ directory, nodeCount: 3, settings, signal });
  try {
    const bootstrap = cluster.bootstrapServers.join(",");
    console.log(`three nodes: ${bootstrap}`);
    const passed = await checkClients(CLIENTS, { ...installed, bootstrap, directory, cluster, signal });
    const unclean = await cluster.stop();
    if (unclean.length > 0) console.error(`did not stop cleanly: ${unclean.join(", ")}`);
    return passed && unclean.length === 0;
  } finally {
    await cluster.killAll();
  }
}

/**
 * Each node has its own rack, for follower fetching. Short heartbeats speed up rebalances, and short locks speed up
 * redelivery in share groups. Compaction runs every second.
 */
function settings(nodeId: number): string[] {
  return [
    `broker.rack=rack-${nodeId}`,
    "replica.selector.class=RackAwareReplicaSelector",
    "log.cleaner.backoff.ms=1000",
    "group.consumer.heartbeat.interval.ms=1000",
    "group.share.heartbeat.interval.ms=1000",
    "group.share.min.heartbeat.interval.ms=1000",
    "group.share.min.record.lock.duration.ms=1000",
  ];
}
