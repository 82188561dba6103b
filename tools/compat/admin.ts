/* Runs Chronik's administrative commands against Apache Kafka. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { ADMIN_STEPS, ADMIN_USER, AdminSession, BROKER_SETTINGS } from "../../apps/server/test/cli/admin-scenario.ts";
import { findChronik } from "../../packages/chaos-cli/src/chronik-command.ts";
import { findFreePorts } from "../../packages/chaos-cli/src/free-ports.ts";
import { KafkaNode } from "../bench/cluster/kafka-node.ts";
import { untilServing } from "../bench/cluster/until-serving.ts";
import { exitWithUsageError, inTempDir, parseFlags } from "../command.ts";

const HELP = `npm run verify clients -- admin --kafka-libs <dir>

Starts Apache Kafka with SCRAM and ACLs, and runs the chronik commands for users, ACLs, tokens, quotas, configurations,
partitions and transactions against it.

  --kafka-libs <dir>  Apache Kafka's jars (see docs/internals/client-checks.md)`;

const READY_MS_MAX = 300_000;

const { values: flags } = parseFlags(HELP, { options: { "kafka-libs": { type: "string" } } });
const libs = flags["kafka-libs"] ?? exitWithUsageError("--kafka-libs is required");

async function runChronik(args: readonly string[], signal: AbortSignal): Promise<readonly string[]> {
  const [program, ...prefix] = findChronik(undefined);
  const { stdout } = await promisify(execFile)(program, [...prefix, ...args], { signal });
  return stdout.trimEnd().split("\n");
}

/** Clients use `port`. The broker talks to itself on the next two, without authentication. */
async function startKafka(directory: string, port: number, signal: AbortSignal): Promise<{ stop(): Promise<unknown> }> {
  const [clients, broker, controller] = [port, port + 1, port + 2].map((each) => `127.0.0.1:${each}`);
  const settings = {
    ...BROKER_SETTINGS,
    "node.id": 1,
    "process.roles": "broker,controller",
    "log.dirs": join(directory, "data"),
    "controller.quorum.voters": `1@${controller}`,
    "controller.listener.names": "CONTROLLER",
    "inter.broker.listener.name": "BROKER",
    listeners: `CLIENTS://${clients},BROKER://${broker},CONTROLLER://${controller}`,
    "listener.security.protocol.map": "CLIENTS:SASL_PLAINTEXT,BROKER:PLAINTEXT,CONTROLLER:PLAINTEXT",
    "listener.name.clients.scram-sha-256.sasl.jaas.config":
      "org.apache.kafka.common.security.scram.ScramLoginModule required;",
    "super.users": "User:admin;User:ANONYMOUS",
    "transaction.state.log.replication.factor": 1,
    "transaction.state.log.min.isr": 1,
  };
  const properties = Object.entries(settings)
    .map(([name, value]) => `${name}=${value}\n`)
    .join("");
  const options = { format: ["--add-scram", ADMIN_USER], javaFlags: ["-XX:TieredStopAtLevel=1"] };
  const node = await KafkaNode.start({ libs, directory, name: "kafka", properties, signal, ...options });
  const server = { name: "Apache Kafka", stop: () => node.stop() };
  return untilServing(server, {
    broker: broker!,
    topics: [{ topic: "ready" }],
    directory,
    timeoutMs: READY_MS_MAX,
    signal,
  });
}

await inTempDir({ name: "admin" }, async (directory, signal) => {
  const port = await findFreePorts(3);
  const kafka = await startKafka(directory, port, signal);
  const session = new AdminSession((args) => runChronik(args, signal), `127.0.0.1:${port}`, directory);
  let hasPassed = true;
  for (const [name, step] of Object.entries(ADMIN_STEPS)) {
    try {
      await step(session);
      console.log(`ok      ${name}`);
    } catch (error) {
      hasPassed = false;
      console.log(`FAILED  ${name}\n`, error);
    }
  }
  await kafka.stop();
  return hasPassed;
});
