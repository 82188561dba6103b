import { pathToFileURL } from "node:url";
import { findFreePorts } from "../../../packages/chaos-cli/src/free-ports.ts";
import { startChronikNode } from "../../bench/cluster/chronik-node.ts";
import { KafkaNode } from "../../bench/cluster/kafka-node.ts";
import { untilServing } from "../../bench/cluster/until-serving.ts";
import { TOPIC } from "./cases.ts";
import { addressOf, PORT_COUNT, type ServerPlan, serverProperties } from "./listeners.ts";
import { type Materials, USER } from "./materials.ts";

const READY_MS_MAX = 300_000;
const STOP_MS_MAX = 15_000;

/** Bootstrap users, in the format that both servers accept. */
const SCRAM_USERS = ["SCRAM-SHA-256", "SCRAM-SHA-512"].map(
  (mechanism) => `${mechanism}=[name=${USER.name},password=${USER.password}]`,
);

export interface Server {
  readonly name: string;
  readonly plan: ServerPlan;
  stop(): Promise<unknown>;
}

interface Start {
  readonly directory: string;
  readonly materials: Materials;
  readonly signal: AbortSignal;
}

export async function startKafka(libs: string, { directory, materials, signal }: Start): Promise<Server> {
  const plan = { directory, materials, basePort: await findFreePorts(PORT_COUNT) };
  const node = await KafkaNode.start({
    libs,
    directory,
    name: "kafka",
    properties: serverProperties(plan),
    format: SCRAM_USERS.flatMap((user) => ["--add-scram", user]),
    javaFlags: [`-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=${pathToFileURL(materials.jwks)}`],
    signal,
  });
  return whenReady({ name: "Apache Kafka", plan, stop: () => node.stop() }, signal);
}

export async function startChronik({ directory, materials, signal }: Start): Promise<Server> {
  const plan = { directory, materials, basePort: await findFreePorts(PORT_COUNT) };
  const node = await startChronikNode(
    directory,
    `${serverProperties(plan)}chronik.bootstrap.users=${SCRAM_USERS.join(",")}\n`,
  );
  return whenReady({ name: "Chronik", plan, stop: () => node.stop(STOP_MS_MAX) }, signal);
}

/** Creates the topic that all cases use. */
function whenReady(server: Server, signal: AbortSignal): Promise<Server> {
  const { plan } = server;
  const topics = [{ topic: TOPIC, numPartitions: 1, replicationFactor: 1 }];
  const broker = addressOf(plan, "OPEN");
  return untilServing(server, { broker, topics, directory: plan.directory, timeoutMs: READY_MS_MAX, signal });
}
