#!/usr/bin/env node
// Stands in for the Kafka scripts that health checks and setup commands call, by running the matching chronik command.
// The name of the link to this file selects the script. Anything else fails, and names its replacement.
import { spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { appendFileSync, readlinkSync } from "node:fs";
import { basename } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";

const tool = basename(process.argv[1], ".sh");

/** Kafka's `default.api.timeout.ms`. */
const CONNECT_WAIT_MS = 60_000;

const REPLACEMENTS = {
  "kafka-topics": "chronik topics",
  "kafka-consumer-groups": "chronik groups",
  "kafka-acls": "chronik acls",
  "kafka-configs": "chronik configs, chronik users or chronik quotas",
  "kafka-console-consumer": "chronik consume",
  "kafka-console-producer": "chronik produce",
  "kafka-features": "chronik features",
  "kafka-get-offsets": "chronik topics describe",
  "kafka-log-dirs": "chronik partitions list",
  "kafka-reassign-partitions": "chronik partitions move",
  "kafka-metadata-quorum": "chronik member",
  "kafka-storage": "CLUSTER_ID, KAFKA_CONTROLLER_QUORUM_VOTERS and KAFKA_CHRONIK_BOOTSTRAP_USERS",
};

const text = { type: "string" };
const flag = { type: "boolean" };
const flags = (...names) => Object.fromEntries(names.map((name) => [name, flag]));
const CONNECTION = { "bootstrap-server": { ...text, short: "b" }, "command-config": text };

/** Each script's supported options, and a function that returns false if their combination is not supported. */
const TOOLS = {
  "kafka-topics": {
    options: {
      ...CONNECTION,
      ...flags("list", "describe", "create", "if-not-exists", "exclude-internal"),
      topic: text,
      partitions: text,
      "replication-factor": text,
      config: { ...text, multiple: true },
    },
    run: topics,
  },
  "kafka-broker-api-versions": { options: CONNECTION, run: printBrokers },
  "kafka-cluster": {
    options: { ...CONNECTION, config: { ...text, short: "c" } },
    run: (values, [command]) => command === "cluster-id" && console.log(`Cluster ID: ${status(values).clusterId}`),
  },
  "kafka-metadata-quorum": { options: { ...CONNECTION, ...flags("status") }, run: describeQuorum },
  "kafka-consumer-groups": {
    options: { ...CONNECTION, ...flags("list") },
    run: (values) => values.list === true && printAll(query(values, "groups", "list").map(({ group }) => group)),
  },
  "kafka-storage": {
    options: {
      config: { ...text, short: "c" },
      "cluster-id": { ...text, short: "t" },
      "ignore-formatted": { ...flag, short: "g" },
      standalone: { ...flag, short: "s" },
    },
    run: storage,
  },
  cub: { options: { ...CONNECTION, config: { ...text, short: "c" } }, run: waitForBrokers },
};

function topics(values) {
  const { topic, list, describe, create } = values;
  if ([list, describe, create].filter(Boolean).length !== 1) return false;
  if (create) {
    const passed = ["partitions", "replication-factor", "config"].flatMap((name) => {
      return [values[name] ?? []].flat().map((value) => `--${name}=${value}`);
    });
    if (values["if-not-exists"]) passed.push("--if-not-exists");
    return (
      topic !== undefined && void process.stdout.write(chronik(values, "topics", "create", ...passed, "--", topic))
    );
  }
  const all = query(values, "topics", "list", ...(values["exclude-internal"] ? [] : ["--internal"]));
  const names = all.map((each) => each.topic).filter((name) => new RegExp(`^(?:${topic ?? ".*"})$`).test(name));
  if (list) return printAll(names);
  if (names.length === 0) return topic !== undefined ? fail(`Topic '${topic}' does not exist`) : undefined;
  for (const { topic: name, partitions } of query(values, "topics", "describe", ...names)) {
    const replicationFactor = partitions[0].replicas.length;
    console.log(`Topic: ${name}\tPartitionCount: ${partitions.length}\tReplicationFactor: ${replicationFactor}`);
    for (const { partition, leader, replicas, inSync } of partitions) {
      const placement = `Leader: ${leader ?? "none"}\tReplicas: ${replicas}\tIsr: ${inSync}`;
      console.log(`\tTopic: ${name}\tPartition: ${partition}\t${placement}`);
    }
  }
}

function printBrokers(values) {
  // Health checks search the output for "ApiVersions".
  const apis = "ApiVersions(18): supported; other APIs are not listed";
  printAll(
    brokersOf(status(values)).map(
      ({ nodeId, address: { host, port } }) => `${host}:${port} (id: ${nodeId}) -> (${apis})`,
    ),
  );
}

function describeQuorum(values, [command]) {
  if (command !== "describe" || !values.status) return false;
  const { clusterId, metadataLeader, quorum } = status(values);
  if (!Number.isInteger(metadataLeader)) fail("the cluster has no controller");
  printAll([`ClusterId: ${clusterId}`, `LeaderId: ${metadataLeader}`, `CurrentVoters: [${quorum.voters}]`]);
}

function storage(_values, [command]) {
  // Kafka's ids never start with a hyphen, which would look like an option.
  if (command === "random-uuid") return console.log(randomBytes(16).toString("base64url").replace(/^-/, "A"));
  return command === "format" && console.log("Nothing to format: the node does that when it starts, with CLUSTER_ID.");
}

/** `cub kafka-ready -b <host:port> <brokers> <seconds>` */
async function waitForBrokers(values, [command, count, seconds]) {
  if (command !== "kafka-ready" || !/^\d+ \d+$/.test(`${count} ${seconds}`)) return false;
  const deadlineMs = performance.now() + seconds * 1000;
  for (;;) {
    const { stdout, stderr } = spawn(values, ["status", "--json"]);
    const found = stdout === "" ? 0 : brokersOf(JSON.parse(stdout)).length;
    if (found >= count) return;
    if (performance.now() > deadlineMs) fail(stderr.trim() || `expected ${count} brokers, but found ${found}`);
    await sleep(1000);
  }
}

function brokersOf({ nodes }) {
  return nodes.filter(({ state }) => state === "up");
}

/** Like Kafka's scripts, succeeds if the cluster responds, even if it is not healthy. */
function status(values) {
  const { stdout, stderr } = spawnUntilConnected(values, ["status", "--json"]);
  return stdout === "" ? fail(stderr.trim()) : JSON.parse(stdout);
}

function query(values, ...command) {
  return (chronik(values, ...command, "--json").match(/.+/g) ?? []).map((line) => JSON.parse(line));
}

function chronik(values, ...command) {
  const { status: code, stdout, stderr } = spawnUntilConnected(values, command);
  return code === 0 ? stdout : fail(stderr.trim());
}

/** Like Kafka's scripts, waits for a broker that is still starting, which setup services rely on. */
function spawnUntilConnected(values, command) {
  for (;;) {
    const result = spawn(values, command);
    const isUnreachable = result.status !== 0 && result.stderr.includes("cannot connect to a Kafka broker");
    if (!isUnreachable || performance.now() > CONNECT_WAIT_MS) return result;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1000);
  }
}

function spawn(values, command) {
  const config = values["command-config"] ?? (typeof values.config === "string" ? values.config : undefined);
  const env = { ...process.env };
  // Kafka takes an empty host for the local one.
  const servers = values["bootstrap-server"]?.replace(/(^|,):/g, "$1localhost:");
  if (servers) env.CHRONIK_BOOTSTRAP_SERVER = servers;
  if (config) env.CHRONIK_COMMAND_CONFIG = config;
  const result = spawnSync("chronik", command, { env, encoding: "utf8", maxBuffer: Number.POSITIVE_INFINITY });
  if (result.error) throw result.error;
  // With --json, errors are JSON too.
  const stderr = result.stderr.replace(/^\{.*\}$/gm, (line) => JSON.parse(line).message ?? line);
  return { ...result, stderr };
}

function printAll(lines) {
  for (const line of lines) console.log(line);
}

function fail(message) {
  // Drop chronik's own prefixes if they would repeat something.
  console.error(`${tool}: ${message.replace(/^chronik: (?:(topic \S+): (?=\1 ))?/, "")}`);
  process.exit(1);
}

/** The output of a health check is not part of the container's log, so the message is also written there. */
function reject(what) {
  const message =
    `${what} is not supported in Chronik's image; use ${REPLACEMENTS[tool] ?? "chronik status"} instead. For a ` +
    'health check, remove it, or use ["CMD", "node", "/etc/chronik/healthy.mjs"]';
  if (process.env.CHRONIK_IN_IMAGE && !process.stderr.isTTY) {
    try {
      const log = "/proc/1/fd/2";
      if (readlinkSync(log) !== readlinkSync("/proc/self/fd/2")) appendFileSync(log, `${tool}: ${message}\n`);
    } catch (error) {
      console.error(`${tool}: cannot write to the container's log (${error.code})`);
    }
  }
  fail(message);
}

function parse({ options }) {
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    const [option] = /--?[\w-]+/.exec(error.message) ?? [];
    return error.code === "ERR_PARSE_ARGS_UNKNOWN_OPTION" ? reject(`the option ${option}`) : fail(error.message);
  }
}

if (!Object.hasOwn(TOOLS, tool)) reject("this script");
const { values, positionals } = parse(TOOLS[tool]);
if ((await TOOLS[tool].run(values, positionals)) === false) reject("this use of the script");
