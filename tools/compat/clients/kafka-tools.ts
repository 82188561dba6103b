import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../../scripts/bootstrap.mjs";
import { type Checks, linesOf, matches, type Run, same, works } from "./checks.ts";
import { javaWith, type KafkaTools } from "./java.ts";
import { checkJavaTransactions } from "./java-transactions.ts";
import type { LocalTarget } from "./target.ts";

const CLIENT = "Apache Kafka";
const HOW = "install Java 25 or later, and pass --kafka-libs <directory> (see docs/internals/client-checks.md)";
const TOPIC = "tools-topic";
const GROUP = "tools-group";
const RECORDS = Array.from({ length: 50 }, (_, index) => `record ${index}`);
/** A JVM takes many seconds to start on a busy machine. */
const JAVA_MS_MAX = 90_000;
const PERFORMANCE_RECORDS = 20_000;

/** Source files that `java` compiles on launch. */
const RECREATED_TOPIC = join(import.meta.dirname, "RecreatedTopic.java");
const NEARBY = join(import.meta.dirname, "NearbyConsumer.java");
const CONSUMER_PROTOCOL = join(import.meta.dirname, "ConsumerProtocol.java");
/** `KNOWN_APIS` is this program's recorded output, which a test compares with a node. */
const KAFKA_APIS = join(import.meta.dirname, "KafkaApis.java");
const KNOWN_APIS = join(root, "packages/broker/src/testing/kafka-apis.json");
const TOPICS = "org.apache.kafka.tools.TopicCommand";
const PRODUCER = "org.apache.kafka.tools.ConsoleProducer";
const CONSUMER = "org.apache.kafka.tools.consumer.ConsoleConsumer";
const GROUPS = "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand";
const OFFSETS = "org.apache.kafka.tools.GetOffsetShell";
const VERSIONS = "org.apache.kafka.tools.BrokerApiVersionsCommand";
const CONFIGS = "org.apache.kafka.tools.ConfigCommand";
const DUMP = "org.apache.kafka.tools.DumpLogSegments";
const ELECTION = "org.apache.kafka.tools.LeaderElectionCommand";
const PERFORMANCE = "org.apache.kafka.tools.ProducerPerformance";
const REASSIGN = "org.apache.kafka.tools.reassign.ReassignPartitionsCommand";
const QUORUM = "org.apache.kafka.tools.MetadataQuorumCommand";
const CLUSTER = "org.apache.kafka.tools.ClusterTool";
const LOG_DIRS = "org.apache.kafka.tools.LogDirsCommand";
const TRANSACTIONS = "org.apache.kafka.tools.TransactionsCommand";
const ACLS = "org.apache.kafka.tools.AclCommand";
const ALL_GROUPS = "org.apache.kafka.tools.GroupsCommand";
const CLIENT_METRICS = "org.apache.kafka.tools.ClientMetricsCommand";
const FEATURES = "org.apache.kafka.tools.FeatureCommand";
const DELETE_RECORDS = "org.apache.kafka.tools.DeleteRecordsCommand";

/** The output of kafka-log-dirs. */
interface LogDirs {
  readonly brokers: { readonly logDirs: { readonly partitions: { readonly size: number }[] }[] }[];
}

interface QuorumMember {
  readonly id: string;
  readonly directory: string;
  readonly votes: boolean;
}

/** Tests Apache Kafka's command-line tools, and with them its Java clients. */
export async function checkKafkaTools(
  checks: Checks,
  { bootstrap, directory: workDir, libs }: LocalTarget,
): Promise<void> {
  if (libs === undefined || !(await works(["java", "-version"]))) return checks.notInstalled(CLIENT, HOW);
  if (!existsSync(libs) || !readdirSync(libs).some((name) => /^kafka-tools-4\.4\..*\.jar$/.test(name))) {
    throw new Error(`no kafka-tools-4.4 jar in ${libs}; docs/internals/client-checks.md explains how to get it`);
  }
  const java = javaWith(libs);
  const tools: KafkaTools = {
    bootstrap,
    directory: workDir,
    java,
    command: (main, ...args) => java(main, "--bootstrap-server", bootstrap, ...args),
    check: (what, body) =>
      checks.check(CLIENT, what, (run) => body((args, options) => run(args, { timeoutMs: JAVA_MS_MAX, ...options }))),
  };
  await checkApis(tools);
  await checkTopics(tools);
  await checkRecords(tools);
  await tools.check("the Java producer, with its topic deleted and recreated", async (run) => {
    await run(java(RECREATED_TOPIC, bootstrap));
  });
  await tools.check("the Java consumer, 500 partitions with a session, read in its rack", async (run) => {
    await run(java(NEARBY, bootstrap, "rack-2", "2"));
  });
  await tools.check("the Java consumer, a group with group.protocol=consumer", async (run) => {
    await run(java(CONSUMER_PROTOCOL, bootstrap));
    const { stdout } = await run(tools.command(ALL_GROUPS, "--list"));
    matches("the group", stdout, /^java-protocol\s+Consumer\s+consumer/m);
  });
  await checkJavaTransactions(tools);
  await checkGroups(tools);
  await checkInsights(tools);
  await checkReassignments(tools);
  await checkMembers(tools);
  await checkChanges(tools);
  await tools.check("kafka-topics --delete", async (run) => {
    await run(tools.command(TOPICS, "--delete", "--topic", TOPIC));
    const { stdout } = await run(tools.command(TOPICS, "--list"));
    if (linesOf(stdout).includes(TOPIC)) throw new Error("the topic is still listed");
  });
}

async function checkApis({ check, java }: KafkaTools): Promise<void> {
  await check("its APIs match the recorded list", async (run) => {
    const { stdout } = await run(java(KAFKA_APIS));
    same("APIs", JSON.parse(stdout).apis, JSON.parse(readFileSync(KNOWN_APIS, "utf8")).apis);
  });
}

async function checkTopics({ check, command }: KafkaTools): Promise<void> {
  await check("kafka-broker-api-versions", async (run) => {
    const { stdout } = await run(command(VERSIONS));
    same("brokers", linesOf(stdout).filter((line) => /^\S+:\d+ \(id: [123] /.test(line)).length, 3);
    matches("Produce", stdout, /Produce\(0\): .*usable/);
  });
  await check("kafka-features describe, upgrade, downgrade", async (run) => {
    const { stdout } = await run(command(FEATURES, "describe"));
    matches("transactions", stdout, /^Feature: transaction\.version\s.*FinalizedVersionLevel: 2\s/m);
    const upgraded = await run(command(FEATURES, "upgrade", "--feature", "transaction.version=2"));
    matches("the present version", upgraded.stdout, /transaction\.version was upgraded to 2/);
    const lower = ["downgrade", "--dry-run", "--feature", "transaction.version=1"];
    const rejected = await run(command(FEATURES, ...lower), { anyExit: true });
    matches("the rejection", rejected.stdout, /Can not downgrade .* transaction\.version stays at 2/);
  });
  await check("kafka-topics --create", (run) =>
    run(command(TOPICS, "--create", "--topic", TOPIC, "--partitions", "1", "--replication-factor", "3")),
  );
  await check("kafka-topics --list", async (run) => {
    const { stdout } = await run(command(TOPICS, "--list"));
    if (!linesOf(stdout).includes(TOPIC)) throw new Error("the topic is not listed");
  });
  await check("kafka-topics --describe", async (run) => {
    const { stdout } = await run(command(TOPICS, "--describe", "--topic", TOPIC));
    matches("the topic", stdout, /PartitionCount: 1\s+ReplicationFactor: 3/);
    const isr = matches("the partition", stdout, /Isr: ([\d,]+)/)[1]!.split(",");
    same("in sync", isr.sort(), ["1", "2", "3"]);
    // The tool prints "N/A" if the node lacks DescribeTopicPartitions.
    matches("eligible leader replicas", stdout, /\tElr: *\t/);
  });
  for (const type of ["preferred", "unclean"]) {
    await check(`kafka-leader-election --election-type ${type}`, async (run) => {
      const which = ["--election-type", type, "--topic", TOPIC, "--partition", "0"];
      matches("the response", (await run(command(ELECTION, ...which))).stdout, /Valid replica already elected/);
    });
  }
}

async function checkRecords({ check, command, bootstrap, java }: KafkaTools): Promise<void> {
  const input = RECORDS.map((line) => `${line}\n`).join("");
  await check("kafka-console-producer, idempotent", (run) => run(command(PRODUCER, "--topic", TOPIC), { input }));
  await check("kafka-console-consumer with a group", async (run) => {
    const from = ["--topic", TOPIC, "--group", GROUP, "--from-beginning"];
    const { stdout } = await run(command(CONSUMER, ...from, "--max-messages", `${RECORDS.length}`));
    same("records", linesOf(stdout), RECORDS);
  });
  await check("kafka-get-offsets", async (run) => {
    const { stdout } = await run(command(OFFSETS, "--topic", TOPIC));
    same("offsets", linesOf(stdout), [`${TOPIC}:0:${RECORDS.length}`]);
    const latest = await run(command(OFFSETS, "--topic", TOPIC, "--time", "max-timestamp"));
    matches("the latest record", latest.stdout, new RegExp(`^${TOPIC}:0:\\d+$`, "m"));
  });
  await check("kafka-transactions describe-producers", async (run) => {
    const { stdout } = await run(command(TRANSACTIONS, "describe-producers", "--topic", TOPIC, "--partition", "0"));
    matches("the console producer", stdout, /^\d+\s+0\s+-1\s+\d+\s+\d+\s+None/m);
  });
  await check(`kafka-producer-perf-test, ${PERFORMANCE_RECORDS} records`, async (run) => {
    const size = ["--num-records", `${PERFORMANCE_RECORDS}`, "--record-size", "100", "--throughput", "-1"];
    const properties = ["--producer-props", `bootstrap.servers=${bootstrap}`, "acks=all", "compression.type=lz4"];
    const { stdout } = await run(java(PERFORMANCE, "--topic", "tools-performance", ...size, ...properties));
    matches("the result", stdout, new RegExp(`^${PERFORMANCE_RECORDS} records sent, `, "m"));
    const offsets = await run(command(OFFSETS, "--topic", "tools-performance"));
    same("offsets", linesOf(offsets.stdout), [`tools-performance:0:${PERFORMANCE_RECORDS}`]);
  });
}

async function checkGroups({ check, command }: KafkaTools): Promise<void> {
  await check("kafka-consumer-groups --list", async (run) => {
    const { stdout } = await run(command(GROUPS, "--list"));
    if (!linesOf(stdout).includes(GROUP)) throw new Error("the group is not listed");
  });
  await check("kafka-consumer-groups --describe", async (run) => {
    const { stdout } = await run(command(GROUPS, "--describe", "--group", GROUP));
    matches("offset, end and lag", stdout, new RegExp(`${GROUP}\\s+${TOPIC}\\s+0\\s+50\\s+50\\s+0`));
  });
  await check("kafka-consumer-groups --reset-offsets", async (run) => {
    const to = ["--reset-offsets", "--group", GROUP, "--topic", TOPIC, "--to-offset", "10", "--execute"];
    await run(command(GROUPS, ...to));
    const { stdout } = await run(command(GROUPS, "--describe", "--group", GROUP));
    matches("offset, end and lag", stdout, new RegExp(`${GROUP}\\s+${TOPIC}\\s+0\\s+10\\s+50\\s+40`));
  });
}

async function checkInsights({ check, command, directory: workDir, java }: KafkaTools): Promise<void> {
  await check("kafka-configs --describe of a topic", async (run) => {
    const about = ["--describe", "--all", "--entity-type", "topics", "--entity-name", TOPIC];
    matches("a setting", (await run(command(CONFIGS, ...about))).stdout, /min\.insync\.replicas=2/);
  });
  await check("kafka-configs --describe of a broker", async (run) => {
    const about = ["--describe", "--all", "--entity-type", "brokers", "--entity-name", "1"];
    matches("a setting", (await run(command(CONFIGS, ...about))).stdout, /default\.replication\.factor=3/);
  });
  await check("kafka-configs --describe of users, clients and groups is empty", async (run) => {
    for (const type of ["users", "clients", "ips", "client-metrics"]) {
      same(type, linesOf((await run(command(CONFIGS, "--describe", "--entity-type", type))).stdout), []);
    }
  });
  await check("kafka-groups --list, kafka-client-metrics --list", async (run) => {
    matches("the group", (await run(command(ALL_GROUPS, "--list"))).stdout, new RegExp(`^${GROUP}\\s+Classic`, "m"));
    same("subscriptions", linesOf((await run(command(CLIENT_METRICS, "--list"))).stdout), []);
  });
  await check("kafka-client-metrics --alter, --describe, --delete", async (run) => {
    const named = (...args: string[]) => run(command(CLIENT_METRICS, "--name", "all", ...args));
    await named("--alter", "--metrics", "*", "--interval", "60000", "--match", "client_id=a.*");
    matches("the interval", (await named("--describe")).stdout, /interval\.ms=60000/);
    await named("--delete");
  });
  await check("kafka-acls --list reports that there is no authorizer", async (run) => {
    const { stdout, stderr } = await run(command(ACLS, "--list"), { anyExit: true });
    matches("the reason", stdout + stderr, /SecurityDisabledException: there is no authorizer, so/);
  });
  await check("kafka-log-dirs --describe", async (run) => {
    const { stdout } = await run(command(LOG_DIRS, "--describe", "--topic-list", TOPIC));
    const { brokers }: LogDirs = JSON.parse(linesOf(stdout).at(-1)!);
    const sizes = brokers.flatMap(({ logDirs }) =>
      logDirs.flatMap(({ partitions }) => partitions.map(({ size }) => size)),
    );
    same("replicas", sizes.length, 3);
    if (new Set(sizes).size !== 1 || sizes[0] === 0) throw new Error(`the replicas have ${sizes} bytes`);
  });
  await check("kafka-dump-log of a segment of the running node", async (run) => {
    const segment = join(workDir, "node-1", `${TOPIC}-0`, "00000000000000000000.log");
    const { stdout } = await run(java(DUMP, "--files", segment, "--print-data-log"));
    const payloads = [...stdout.matchAll(/payload: (.*)$/gm)].map((match) => match[1]);
    same("records", payloads, RECORDS);
    if (/isvalid: false/.test(stdout)) throw new Error("a batch is not valid");
  });
}

/** Moves a dedicated partition from one node to another. */
async function checkReassignments({ check, command, directory: workDir }: KafkaTools): Promise<void> {
  const topic = "tools-moving";
  const topics = join(workDir, "topics-to-move.json");
  const plan = join(workDir, "reassignment.json");
  const back = join(workDir, "way-back.json");
  const reassign = (...args: string[]) => command(REASSIGN, ...args);
  const planned = ["--reassignment-json-file", plan];
  writeFileSync(topics, JSON.stringify({ version: 1, topics: [{ topic }] }));
  writeFileSync(plan, JSON.stringify({ version: 1, partitions: [{ topic, partition: 0, replicas: [3, 2] }] }));
  await check("kafka-reassign-partitions --generate", async (run) => {
    await run(command(TOPICS, "--create", "--topic", topic, "--replica-assignment", "1:2"));
    const { stdout } = await run(reassign("--generate", "--topics-to-move-json-file", topics, "--broker-list", "2,3"));
    matches("the present replicas", stdout, /Current partition replica assignment\s+.*"replicas":\[1,2\]/);
  });
  await check("kafka-reassign-partitions --execute and --verify", async (run) => {
    const executed = await run(reassign("--execute", ...planned));
    writeFileSync(back, matches("the rollback plan", executed.stdout, /^\{"version".*$/m)[0]);
    const { stdout } = await run(reassign("--verify", ...planned));
    matches("the reassignment", stdout, /Reassignment of partition tools-moving-0 is completed/);
    const described = await run(command(TOPICS, "--describe", "--topic", topic));
    matches("the replicas", described.stdout, /Replicas: 3,2\s/);
  });
  await check("kafka-reassign-partitions --execute of the rollback plan, which lists log directories", async (run) => {
    await run(reassign("--execute", "--reassignment-json-file", back));
    const { stdout } = await run(reassign("--verify", "--reassignment-json-file", back));
    matches("the replica", stdout, /Reassignment of replica tools-moving-0-1 completed successfully/);
    const described = await run(command(TOPICS, "--describe", "--topic", topic));
    matches("the replicas", described.stdout, /Replicas: 1,2\s/);
  });
  await check("kafka-reassign-partitions --list and --cancel, with no reassignment in progress", async (run) => {
    matches("the list", (await run(reassign("--list"))).stdout, /No partition reassignments found/);
    const { stdout } = await run(reassign("--cancel", ...planned));
    matches("the canceled reassignments", stdout, /None of the specified partition reassignments are active/);
  });
}

/** Removes node 3 from the voters and adds it back. Unregistering it is rejected because it hosts replicas. */
async function checkMembers({ check, command, java, bootstrap, directory: workDir }: KafkaTools): Promise<void> {
  const describe = async (run: Run): Promise<QuorumMember[]> => {
    const { stdout } = await run(command(QUORUM, "describe", "--replication"));
    return [...stdout.matchAll(/^(\d)\s+(\S+)\s.*(Leader|Follower|Observer)\s*$/gm)].map(
      ([, id, directory, status]) => {
        return { id: id!, directory: directory!, votes: status !== "Observer" };
      },
    );
  };
  const votersOf = (members: readonly QuorumMember[]) =>
    members
      .filter(({ votes }) => votes)
      .map(({ id }) => id)
      .sort();
  await check("kafka-metadata-quorum describe", async (run) => {
    const { stdout } = await run(command(QUORUM, "describe", "--status"));
    matches("the leader", stdout, /^LeaderId:\s+[123]$/m);
    same("voters", votersOf(await describe(run)), ["1", "2", "3"]);
  });
  await check("kafka-metadata-quorum remove-controller, add-controller", async (run) => {
    const { directory } = (await describe(run)).find(({ id }) => id === "3")!;
    const voter = ["--controller-id", "3", "--controller-directory-id", directory];
    await run(command(QUORUM, "remove-controller", ...voter));
    same("voters", votersOf(await describe(run)), ["1", "2"]);
    const config = join(workDir, "controller-3.properties");
    const listener = "controller.listener.names=CONTROLLER\nlisteners=CONTROLLER://127.0.0.1:9192\n";
    const log = `log.dirs=${join(workDir, "node-3")}\n`;
    writeFileSync(config, `process.roles=broker,controller\nnode.id=3\n${listener}${log}`);
    await run(command(QUORUM, "--command-config", config, "add-controller"));
    same("voters", votersOf(await describe(run)), ["1", "2", "3"]);
  });
  await check("kafka-cluster list-endpoints, unregister", async (run) => {
    const cluster = (...args: string[]) => java(CLUSTER, ...args, "--bootstrap-server", bootstrap);
    same("nodes", (await run(cluster("list-endpoints"))).stdout.match(/unfenced/g)?.length, 3);
    const { stdout, stderr } = await run(cluster("unregister", "--id", "3"), { anyExit: true });
    matches("the rejection", stdout + stderr, /node 3 has replicas of \d+ partitions/);
  });
}

async function checkChanges({ check, command, directory: workDir }: KafkaTools): Promise<void> {
  const topic = ["--entity-type", "topics", "--entity-name", TOPIC];
  await check("kafka-configs --alter of a topic", async (run) => {
    await run(command(CONFIGS, "--alter", ...topic, "--add-config", "retention.ms=86400000,segment.ms=3600000"));
    await run(command(CONFIGS, "--alter", ...topic, "--delete-config", "segment.ms"));
    const { stdout } = await run(command(TOPICS, "--describe", "--topic", TOPIC));
    matches("topic configs", stdout, /Configs: (?!\S*segment\.ms)\S*retention\.ms=86400000/);
  });
  await check("kafka-configs --alter of a broker", async (run) => {
    const broker = ["--entity-type", "brokers", "--entity-name", "1"];
    await run(command(CONFIGS, "--alter", ...broker, "--add-config", "log.retention.ms=86400000"));
    matches(
      "topic configs",
      (await run(command(CONFIGS, "--describe", ...broker))).stdout,
      /log\.retention\.ms=86400000/,
    );
  });
  await check("kafka-configs --alter of a broker's log level", async (run) => {
    const logger = ["--entity-type", "broker-loggers", "--entity-name", "2"];
    await run(command(CONFIGS, "--alter", ...logger, "--add-config", "root=DEBUG"));
    matches("the level", (await run(command(CONFIGS, "--describe", ...logger))).stdout, /root=DEBUG/);
    await run(command(CONFIGS, "--alter", ...logger, "--add-config", "root=INFO"));
  });
  await check("kafka-configs --alter of a group", async (run) => {
    const group = ["--entity-type", "groups", "--entity-name", GROUP];
    await run(command(CONFIGS, "--alter", ...group, "--add-config", "consumer.session.timeout.ms=50000"));
    matches("group configs", (await run(command(CONFIGS, "--describe", ...group))).stdout, /timeout\.ms=50000/);
  });
  await check("kafka-configs --alter of a user's SCRAM credential", async (run) => {
    const alice = ["--entity-type", "users", "--entity-name", "alice"];
    const credential = async () => (await run(command(CONFIGS, "--describe", ...alice))).stdout;
    await run(command(CONFIGS, "--alter", ...alice, "--add-config", "SCRAM-SHA-256=[iterations=8192,password=secret]"));
    matches("the credential", await credential(), /SCRAM-SHA-256=iterations=8192/);
    await run(command(CONFIGS, "--alter", ...alice, "--delete-config", "SCRAM-SHA-256"));
    same("remaining credentials", linesOf(await credential()), []);
  });
  await check("kafka-delete-records", async (run) => {
    const offsets = join(workDir, "delete-records.json");
    writeFileSync(offsets, JSON.stringify({ version: 1, partitions: [{ topic: TOPIC, partition: 0, offset: 20 }] }));
    const { stdout } = await run(command(DELETE_RECORDS, "--offset-json-file", offsets));
    matches("the low watermark", stdout, new RegExp(`partition: ${TOPIC}-0\\s+low_watermark: 20`));
    const earliest = await run(command(OFFSETS, "--topic", TOPIC, "--time", "earliest"));
    same("the first offset", linesOf(earliest.stdout), [`${TOPIC}:0:20`]);
  });
  await check("kafka-configs --alter of a user's quota", async (run) => {
    const user = ["--entity-type", "users", "--entity-name", "a"];
    await run(command(CONFIGS, "--alter", ...user, "--add-config", "producer_byte_rate=9"));
    matches("the quota", (await run(command(CONFIGS, "--describe", ...user))).stdout, /producer_byte_rate=9/);
  });
  await check("kafka-topics --alter --partitions", async (run) => {
    await run(command(TOPICS, "--alter", "--topic", TOPIC, "--partitions", "2"));
    matches("the topic", (await run(command(TOPICS, "--describe", "--topic", TOPIC))).stdout, /PartitionCount: 2/);
  });
}
