import { pathToFileURL } from "node:url";
import { findFreePorts } from "../../../packages/chaos-cli/src/free-ports.ts";
import { startChronikNode } from "../../servers/chronik.ts";
import { createTopics } from "../../servers/create-topics.ts";
import { KafkaNode } from "../../servers/kafka-node.ts";
import { TOPIC } from "./cases.ts";
import { addressOf, PORT_COUNT, type ServerPlan, serverProperties } from "./listeners.ts";
import { type Materials, USER } from "./materials.ts";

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
  const node = await KafkaNode.spawn({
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

/** Resolves when the server has the topic that all cases use. Stops the server on failure. */
async function whenReady(server: Server, signal: AbortSignal): Promise<Server> {
  const topics = [{ topic: TOPIC, numPartitions: 1, replicationFactor: 1 }];
  try {
    await createTopics(addressOf(server.plan, "OPEN"), topics, signal);
    return server;
  } catch (error) {
    await server.stop();
    throw error;
  }
}
