/* Runs Chronik's administrative commands against Apache Kafka. */
import { join } from "node:path";
import { ADMIN_STEPS, ADMIN_USER, AdminSession, BROKER_SETTINGS } from "../../apps/server/test/cli/admin-scenario.ts";
import { findFreePorts } from "../../packages/chaos-cli/src/free-ports.ts";
import { exitWithUsageError, inTempDir, parseFlags } from "../command.ts";
import { runChronik } from "../servers/chronik.ts";
import { KafkaNode } from "../servers/kafka-node.ts";

const HELP = `npm run verify clients -- admin --kafka-libs <dir>

Starts Apache Kafka with SCRAM and ACLs, and runs the chronik commands for users, ACLs, tokens, quotas, configurations,
partitions and transactions against it.

  --kafka-libs <dir>  Apache Kafka's jars (see docs/internals/client-checks.md)`;

const { values: flags } = parseFlags(HELP, { options: { "kafka-libs": { type: "string" } } });
const libs = flags["kafka-libs"] ?? exitWithUsageError("--kafka-libs is required");

/** Clients use `port`. The broker talks to itself on the next two, without authentication. */
function startKafka(directory: string, port: number, signal: AbortSignal): Promise<KafkaNode> {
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
  return KafkaNode.start(port + 1, { libs, directory, name: "kafka", properties, signal, ...options });
}

await inTempDir({ name: "admin" }, async (directory, signal) => {
  const port = await findFreePorts(3);
  const kafka = await startKafka(directory, port, signal);
  const run = async (args: readonly string[]) => (await runChronik(args, signal)).trimEnd().split("\n");
  const session = new AdminSession(run, `127.0.0.1:${port}`, directory);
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
