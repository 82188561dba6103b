/** Starts the two clusters. Both enforce ACLs. */
import { join } from "node:path";
import type { Cluster as Nodes } from "../../../packages/chaos-cli/src/cluster.ts";
import { findFreePorts } from "../../../packages/chaos-cli/src/free-ports.ts";
import type { Cluster } from "../../../packages/client/src/index.ts";
import { startChronikCluster } from "../../servers/chronik.ts";
import { connect } from "../../servers/client.ts";
import { KafkaNode } from "../../servers/kafka-node.ts";
import { prepareTlsListener } from "../../servers/tls-listener.ts";
import { MIRROR } from "./access.ts";
import { LOGIN_MODULE, MECHANISM, Site, type User } from "./site.ts";

const AUTHORIZER = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";
const SMALL_JVM = ["-Xms128m", "-Xmx512m", "-XX:TieredStopAtLevel=1"];

export interface Source extends AsyncDisposable {
  readonly site: Site;
  /** The `host:port` of a plaintext listener, whose clients are super users. Only the check itself uses it. */
  readonly openServer: string;
  /** A client of {@link openServer}. */
  readonly client: Cluster;
  readonly dataDirectory: string;
  kill(): Promise<void>;
  restart(): Promise<void>;
}

export interface Destination extends AsyncDisposable {
  readonly site: Site;
  readonly nodes: Nodes;
  /** A super user. */
  readonly admin: User;
  /** A client of {@link admin}. */
  readonly client: Cluster;
}

export async function startSource(libs: string, directory: string, signal: AbortSignal): Promise<Source> {
  const tls = await prepareTlsListener(directory);
  const port = await findFreePorts(2, [tls.port]);
  const [openServer, controller, secured] = [port, port + 1, tls.port].map((each) => `${tls.host}:${each}`);
  const dataDirectory = join(directory, "data");
  const properties = [
    "process.roles=broker,controller",
    "node.id=1",
    `log.dirs=${dataDirectory}`,
    `listeners=PLAINTEXT://${openServer},CONTROLLER://${controller},SSL://${secured}`,
    "controller.listener.names=CONTROLLER",
    `controller.quorum.voters=1@${controller}`,
    ...tls.settings.map((setting) => setting.replace("SSL:SSL", "SSL:SASL_SSL")),
    `listener.name.ssl.sasl.enabled.mechanisms=${MECHANISM}`,
    `listener.name.ssl.${MECHANISM.toLowerCase()}.sasl.jaas.config=${LOGIN_MODULE} required;`,
    AUTHORIZER,
    "super.users=User:ANONYMOUS",
    "auto.create.topics.enable=false",
    "offsets.topic.replication.factor=1",
    "offsets.topic.num.partitions=3",
    "transaction.state.log.replication.factor=1",
    "transaction.state.log.min.isr=1",
    "transaction.state.log.num.partitions=3",
    "group.initial.rebalance.delay.ms=0",
  ].join("\n");
  const node = await KafkaNode.start(port, {
    libs,
    directory,
    name: "kafka",
    properties,
    javaFlags: SMALL_JVM,
    signal,
  });
  const client = connect([openServer!]);
  return {
    site: new Site("Kafka", join(directory, "clients"), [secured!], tls.ca),
    openServer: openServer!,
    client,
    dataDirectory,
    kill: () => node.signal("SIGKILL"),
    restart() {
      node.restart();
      return node.untilServing(port, 1, signal);
    },
    [Symbol.asyncDispose]() {
      client.close();
      return node.signal("SIGKILL");
    },
  };
}

export async function startDestination(source: Site, directory: string, signal: AbortSignal): Promise<Destination> {
  const settings = [
    `chronik.mirror.bootstrap.servers=${source.servers}`,
    `chronik.mirror.command.config=${source.configFile(MIRROR)}`,
    AUTHORIZER,
    // The user that a secure cluster begins with.
    "super.users=User:chaos",
  ];
  const nodes = await startChronikCluster({ directory, nodeCount: 3, secure: true, settings: () => settings, signal });
  const { ca, user: name, password } = nodes.clientSecurity!;
  const site = new Site("Chronik", join(directory, "clients"), nodes.bootstrapServers, ca);
  const client = await site.connect({ name, password });
  return {
    site,
    nodes,
    admin: { name, password },
    client,
    [Symbol.asyncDispose]() {
      client.close();
      nodes.close();
      return nodes.killAll();
    },
  };
}
