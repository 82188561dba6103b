import { drawKafkaUuid } from "@chronik/broker/node";
import { ServerError } from "@chronik/common";
import { type HeldPort, holdPort } from "../node/held-port.ts";
import type { Lifetime } from "../node/lifetime.ts";
import type { Machine } from "../node/machine.ts";
import { RAFT_LISTENER } from "../node/peer-network.ts";
import { removeAbsentMembers } from "./absent-members.ts";
import { ClusterNetwork, virtualAddressOf } from "./cluster-network.ts";
import { HOST, memberConfigs, nodeConfigs, withOverrides } from "./configs.ts";
import { formatValue } from "./controls/control-error.ts";
import type { Controls } from "./controls/controls.ts";
import { serveControls } from "./controls/http/control-server.ts";
import { Testbed } from "./controls/testbed.ts";
import { Forks, type ForksOptions, withLifetime } from "./forks.ts";
import { type ConfigValues, Member } from "./member.ts";
import { openStorage } from "./open-storage.ts";
import { RestartableNode } from "./restartable-node.ts";
import { EmbeddedCluster, EmbeddedNode } from "./running.ts";
import { registryConfigs, resolveSecurity, securityConfigs, storeScramUser } from "./security.ts";
import { silentLogger } from "./silent-logger.ts";
import { expectStartOptions, warnOnce } from "./start-options.ts";
import type { Storage } from "./storage.ts";
import type { ClusterOptions, KafkaNode, KafkaOptions, NodeOptions, RunningCluster, RunningNode } from "./types.ts";
import { untilAllKnow } from "./until-replicated.ts";

const NODES_DEFAULT = 3;

/**
 * Starts a single Kafka node in this process. Resolves when it serves clients.
 *
 * @throws Error if an option or setting is invalid, or the port or data directory is in use.
 * @example
 * ```ts
 * await using kafka = await startNode({ memory: true, topics: ["orders"] });
 * const client = new Kafka({ brokers: kafka.brokers });
 * ```
 */
export async function startNode(options: NodeOptions = {}): Promise<RunningNode> {
  expectStartOptions("startNode()", options);
  const testbed = new Testbed(await resolveSecurity(options));
  return withLifetime(async (lifetime) => {
    const environment = { storage: await openStorage(options, lifetime), lifetime, testbed };
    return withTopics(await runNode(options, environment), options);
  });
}

/**
 * Starts a cluster of Kafka nodes in this process. Resolves when all of them serve clients.
 *
 * @throws Error if an option or setting is invalid, or the data directory is in use.
 * @example
 * ```ts
 * await using cluster = await startCluster({ nodes: 3, topics: ["orders"] });
 * await cluster.nodes[0].stop(); // the other two nodes take over
 * ```
 */
export async function startCluster(options: ClusterOptions = {}): Promise<RunningCluster> {
  expectStartOptions("startCluster()", options);
  const { nodes: count = NODES_DEFAULT } = options;
  if (!Number.isInteger(count) || count < 1)
    throw new ServerError("INVALID_CONFIGURATION", `nodes must be an integer of at least 1, not ${formatValue(count)}`);
  const nodeIds = Array.from({ length: count }, (_, at) => at + 1);
  const testbed = new Testbed(await resolveSecurity(options));
  return withLifetime(async (lifetime) => {
    const environment = { storage: await openStorage(options, lifetime, nodeIds), lifetime, testbed };
    return withTopics(await runCluster(nodeIds, options, environment), options);
  });
}

/** The resources on which nodes are started. */
interface Environment {
  readonly storage: Storage;
  /** Owns everything that is started. */
  readonly lifetime: Lifetime;
  readonly testbed: Testbed;
}

async function withTopics<Kafka extends RunningNode | RunningCluster>(
  kafka: Kafka & Pick<Controls, "createMissingTopics">,
  { topics = [] }: KafkaOptions,
): Promise<Kafka> {
  await kafka.createMissingTopics(topics);
  return kafka;
}

async function runNode(options: NodeOptions, environment: Environment): Promise<EmbeddedNode> {
  const { storage, lifetime, testbed } = environment;
  const { machine, dataDir } = storage.locationOf(1);
  const configs = nodeConfigs({
    nodeId: 1,
    port: options.port ?? 0,
    raftPort: 0,
    dataDir,
    protocol: testbed.security?.protocol,
  });
  const { member, node } = await startMember(environment, configs, { options, machine });
  await storeScramUser(testbed);
  const start = (copy: Storage, forkLifetime: Lifetime) =>
    copied(testbed, (own) => runNode({ ...options, port: 0 }, { storage: copy, lifetime: forkLifetime, testbed: own }));
  const controlUrl = options.httpControls ? await serveControls(lifetime, testbed, node.nodeId) : null;
  const forks = await forksOf(lifetime, { members: [member], storage, start });
  return new EmbeddedNode([node], { lifetime, forks, testbed, controlUrl });
}

async function runCluster(
  nodeIds: readonly number[],
  options: ClusterOptions,
  environment: Environment,
): Promise<EmbeddedCluster> {
  const { storage, lifetime, testbed } = environment;
  const clusterId = storage.clusterId ?? drawKafkaUuid();
  const initialVoters = nodeIds.map((nodeId) => ({ nodeId, address: virtualAddressOf(nodeId) }));
  const wires = new ClusterNetwork();
  const held = new Map<number, HeldPort>();
  for (const nodeId of nodeIds) {
    const raftPort = await lifetime.start(
      () => holdPort({ host: HOST, port: 0 }, RAFT_LISTENER),
      (port) => port.release(),
    );
    held.set(nodeId, raftPort);
    wires.add(nodeId, raftPort.port);
  }
  // Start concurrently, because the nodes wait for each other.
  const started = await allOf(
    nodeIds.map((nodeId) => {
      const { machine, dataDir } = storage.locationOf(nodeId);
      const raftPort = held.get(nodeId)!;
      const location = { nodeId, port: 0, raftPort: raftPort.port, dataDir, protocol: testbed.security?.protocol };
      const configs = memberConfigs(location, initialVoters, clusterId);
      return startMember(environment, configs, { options, machine: { ...machine, wires }, raftPort });
    }),
  );
  const members = started.map(({ member }) => member);
  await storeScramUser(testbed);
  await untilAllKnow(members);
  const start = (copy: Storage, forkLifetime: Lifetime) =>
    copied(testbed, (own) => runCluster(nodeIds, options, { storage: copy, lifetime: forkLifetime, testbed: own }));
  const nodes = started.map(({ node }) => node);
  const controlUrl = options.httpControls ? await serveControls(lifetime, testbed, nodes[0]!.nodeId) : null;
  const forks = await forksOf(lifetime, { members, storage, start });
  return new EmbeddedCluster(nodes, { lifetime, forks, testbed, controlUrl });
}

async function copied<Kafka>(testbed: Testbed, run: (own: Testbed) => Promise<Kafka>): Promise<Kafka> {
  const own = testbed.fork();
  const kafka = await run(own);
  await removeAbsentMembers(own);
  return kafka;
}

/** Call after everything else has started, so that pending forks finish before the nodes stop. */
function forksOf<Kafka>(lifetime: Lifetime, options: ForksOptions<Kafka>): Promise<Forks<Kafka>> {
  return lifetime.start(
    () => new Forks(options),
    (forks) => forks.end(),
  );
}

async function startMember(
  { lifetime, testbed }: Environment,
  configs: ConfigValues,
  how: { readonly options: KafkaOptions; readonly machine: Machine; readonly raftPort?: HeldPort },
): Promise<{ member: Member; node: KafkaNode }> {
  const { options, machine, raftPort } = how;
  const { logger = silentLogger } = options;
  const warn = options.logger === undefined ? warnOnce : undefined;
  const defaults = {
    ...configs,
    ...(testbed.security && securityConfigs(testbed.security)),
    ...(options.schemaRegistry && registryConfigs(testbed.security)),
  };
  const member = new Member({ configs: withOverrides(defaults, options.configs), logger, warn, machine, testbed });
  const node = new RestartableNode({ nodeId: Number(configs["node.id"]), member, testbed, raftPort });
  await lifetime.start(
    () => node.start(),
    () => node.close(),
  );
  return { member, node };
}

/** Like `Promise.all`, but waits for every promise to settle before it throws the first error. */
async function allOf<Result>(promises: readonly Promise<Result>[]): Promise<Result[]> {
  const outcomes = await Promise.allSettled(promises);
  return outcomes.map((outcome) => {
    if (outcome.status === "rejected") throw outcome.reason;
    return outcome.value;
  });
}
