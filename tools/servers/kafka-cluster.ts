import { join } from "node:path";
import { findFreePorts } from "../../packages/chaos-cli/src/free-ports.ts";
import { KafkaNode } from "./kafka-node.ts";
import type { TlsListener } from "./tls-listener.ts";

const HOST = "127.0.0.1";

export interface KafkaClusterOptions {
  /** Directory of Apache Kafka's jars. */
  readonly libs: string;
  /** Directory for the nodes' data and logs. */
  readonly directory: string;
  readonly brokerCount: number;
  /** Otherwise each broker is also a controller, like Chronik's nodes. */
  readonly hasSeparateController?: boolean | undefined;
  /** Further settings, each as name=value. */
  readonly settings: readonly string[];
  /** An additional listener. Requires a single node. */
  readonly tls?: TlsListener | undefined;
  readonly signal: AbortSignal;
}

export interface KafkaCluster {
  readonly bootstrapServers: readonly string[];
  /** By node id. The ids of the brokers start at 1, and that of a separate controller follows them. */
  readonly nodes: ReadonlyMap<number, KafkaNode>;
  killAll(): Promise<void>;
}

/** Starts Apache Kafka in KRaft mode. Resolves when every broker lists all brokers, and kills them if one does not. */
export async function startKafkaCluster(options: KafkaClusterOptions): Promise<KafkaCluster> {
  const { libs, directory, brokerCount, hasSeparateController, settings, tls, signal } = options;
  const brokerIds = Array.from({ length: brokerCount }, (_, index) => index + 1);
  const controllerIds = hasSeparateController ? [brokerCount + 1] : brokerIds;
  const nodeIds = new Set([...controllerIds, ...brokerIds]);
  const basePort = await findFreePorts(2 * nodeIds.size, tls && [tls.port]);
  const clientPort = (nodeId: number) => basePort + nodeId - 1;
  const controllerPort = (nodeId: number) => clientPort(nodeId) + nodeIds.size;
  const nodes = new Map<number, KafkaNode>();
  const killAll = async (): Promise<void> => {
    await Promise.all(nodes.values().map((node) => node.signal("SIGKILL")));
  };
  try {
    for (const nodeId of nodeIds) {
      const name = `node-${nodeId}`;
      const listenerByRole = {
        ...(brokerIds.includes(nodeId) && { broker: `PLAINTEXT://${HOST}:${clientPort(nodeId)}` }),
        ...(controllerIds.includes(nodeId) && { controller: `CONTROLLER://${HOST}:${controllerPort(nodeId)}` }),
      };
      const properties = [
        `process.roles=${Object.keys(listenerByRole)}`,
        `node.id=${nodeId}`,
        `log.dirs=${join(directory, name)}`,
        `listeners=${[...Object.values(listenerByRole), ...(tls ? [tls.url] : [])]}`,
        ...(tls?.settings ?? ["listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT"]),
        "controller.listener.names=CONTROLLER",
        `controller.quorum.voters=${controllerIds.map((id) => `${id}@${HOST}:${controllerPort(id)}`)}`,
        ...settings,
      ].join("\n");
      nodes.set(nodeId, await KafkaNode.spawn({ libs, directory, name, properties, signal }));
    }
    for (const id of brokerIds) await nodes.get(id)!.untilServing(clientPort(id), brokerCount, signal);
  } catch (error) {
    await killAll();
    throw error;
  }
  return { bootstrapServers: brokerIds.map((id) => `${HOST}:${clientPort(id)}`), nodes, killAll };
}
