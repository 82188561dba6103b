import { drawKafkaUuid } from "@chronik/broker/node";
import { ServerError } from "@chronik/common";
import { type HeldPort, holdPort } from "../adapters/held-port.ts";
import type { Machine } from "../node/machine.ts";
import { RAFT_LISTENER } from "../node/peer-network.ts";
import { removeAbsentMembers } from "./absent-members.ts";
import { ClusterNetwork, virtualAddressOf } from "./cluster-network.ts";
import { HOST, memberConfigs, nodeConfigs, WITHOUT_EXPIRATION, withOverrides } from "./configs.ts";
import { formatValue, invalid } from "./controls/control-error.ts";
import type { Controls } from "./controls/controls.ts";
import { serveControls } from "./controls/http/control-server.ts";
import { Testbed } from "./controls/testbed.ts";
import { copyFrom } from "./copy/copy-from.ts";
import { isClusterSource, MIRROR_FILE, MIRROR_SERVERS, resolveCopyOptions } from "./copy/copy-options.ts";
import { SourceLink } from "./copy/source-link.ts";
import { Forks, withLifetime } from "./forks.ts";
import { type ConfigValues, Member } from "./member.ts";
import { openStorage } from "./open-storage.ts";
import { RestartableNode } from "./restartable-node.ts";
import { FOR_RESTORED_NODE, restoreFrom } from "./restore-from.ts";
import { EmbeddedCluster, EmbeddedNode, type RunningParts } from "./running.ts";
import { resolveSecurity, securityConfigs, storeScramUser } from "./security.ts";
import { silentLogger } from "./silent-logger.ts";
import { expectStartOptions, warnOnce } from "./start-options.ts";
import type { Storage } from "./storage.ts";
import type { ClusterOptions, ClusterSource, KafkaOptions, NodeOptions, RunningCluster, RunningNode } from "./types.ts";
import { untilAllKnow } from "./until-replicated.ts";

const NODES_DEFAULT = 3;

/**
 * Starts a single Kafka node in this process. Resolves when it serves clients.
 *
 * @throws Error if an option or setting is invalid, the port or data directory is in use, or `from` cannot be read.
 * @example
 * ```ts
 * await using kafka = await startNode({ memory: true, topics: ["orders"] });
 * const client = new Kafka({ brokers: kafka.brokers });
 * ```
 */
export async function startNode(options: NodeOptions = {}): Promise<RunningNode> {
  expectStartOptions("startNode()", options);
  const { from } = options;
  if (from === undefined) return launch(options, (environment) => runNode(options, environment));
  if (isClusterSource(from)) return launch(options, withCopy(from, options, runNode));
  return launch(options, async (environment) => {
    await restoreFrom(from, options.configs ?? {}, environment.storage.locationOf(1));
    const node = await runNode({ ...options, configs: { ...FOR_RESTORED_NODE, ...options.configs } }, environment);
    await removeAbsentMembers(environment.testbed);
    return node;
  });
}

/**
 * Starts a cluster of Kafka nodes in this process. Resolves when all of them serve clients.
 *
 * @throws Error if an option or setting is invalid, a node cannot start, or `from` cannot be read. All nodes are then
 * closed.
 * @example
 * ```ts
 * await using cluster = await startCluster({ nodes: 3, topics: ["orders"] });
 * await cluster.nodes[0].stop(); // the other two nodes take over
 * ```
 */
export async function startCluster(options: ClusterOptions = {}): Promise<RunningCluster> {
  expectStartOptions("startCluster()", options);
  const { nodes: count = NODES_DEFAULT, from } = options;
  if (!Number.isInteger(count) || count < 1)
    throw new ServerError("INVALID_CONFIGURATION", `nodes must be an integer of at least 1, not ${formatValue(count)}`);
  const nodeIds = Array.from({ length: count }, (_, at) => at + 1);
  if (from === undefined) return launch(options, (environment) => runCluster(nodeIds, options, environment), nodeIds);
  if (!isClusterSource(from))
    throw invalid("startCluster() takes from: { brokers, topics }; to start from a backup, use startNode()");
  const run = withCopy(from, options, (own, environment) => runCluster(nodeIds, own, environment));
  return launch(options, run, nodeIds);
}

/** The resources on which nodes are started. */
interface Environment {
  readonly storage: Storage;
  /** Owns everything that is started. */
  readonly lifetime: AsyncDisposableStack;
  readonly testbed: Testbed;
  /** Set for the nodes that copy a cluster, and never for their forks. */
  readonly sourceLink?: SourceLink;
}

/** Returns a function that runs the nodes, and fills them from a running cluster. */
function withCopy<Options extends KafkaOptions, Kafka>(
  from: ClusterSource,
  options: Options,
  run: (options: Options, environment: Environment) => Promise<Kafka>,
): (environment: Environment) => Promise<Kafka> {
  const sourceLink = new SourceLink(resolveCopyOptions(from, options.configs));
  const configs = { ...WITHOUT_EXPIRATION, ...options.configs };
  const { logger } = options;
  return async (environment) => {
    try {
      const kafka = await run({ ...options, configs }, { ...environment, sourceLink });
      await copyFrom(environment.testbed, sourceLink, logger ? (message) => logger.warn(message) : warnOnce);
      return kafka;
    } finally {
      sourceLink.close();
    }
  };
}

/** Opens the storage, runs nodes on it and creates the topics. */
async function launch<Kafka extends Controls>(
  options: NodeOptions | ClusterOptions,
  run: (environment: Environment) => Promise<Kafka>,
  nodeIds?: readonly number[],
): Promise<Kafka> {
  const testbed = new Testbed(await resolveSecurity(options));
  return withLifetime(async (lifetime) => {
    const kafka = await run({ storage: openStorage(options, lifetime, nodeIds), lifetime, testbed });
    const { topics = [] } = options;
    await kafka.createMissingTopics(topics);
    return kafka;
  });
}

async function runNode(options: NodeOptions, environment: Environment): Promise<EmbeddedNode> {
  const { machine, dataDir } = environment.storage.locationOf(1);
  const protocol = environment.testbed.security?.protocol;
  const configs = nodeConfigs({ nodeId: 1, port: options.port ?? 0, raftPort: 0, dataDir, protocol });
  const { member, node } = createMember(environment, configs, { options, machine });
  await startAll(environment.lifetime, [{ member, node }]);
  const runFork = (fork: Environment) => runNode({ ...forFork(options), port: 0 }, fork);
  return new EmbeddedNode([node], await finishStartup(environment, [member], options, runFork));
}

async function runCluster(
  nodeIds: readonly number[],
  options: ClusterOptions,
  environment: Environment,
): Promise<EmbeddedCluster> {
  const { storage, lifetime, testbed } = environment;
  const clusterId = storage.clusterId ?? drawKafkaUuid();
  const initialVoters = nodeIds.map((nodeId) => ({ nodeId, address: virtualAddressOf(nodeId) }));
  const privateNetwork = new ClusterNetwork();
  const held = new Map<number, HeldPort>();
  for (const nodeId of nodeIds) {
    const raftPort = await holdPort({ host: HOST, port: 0 }, RAFT_LISTENER);
    lifetime.defer(() => raftPort.release());
    held.set(nodeId, raftPort);
    privateNetwork.add(nodeId, raftPort.port);
  }
  const created = nodeIds.map((nodeId) => {
    const { machine, dataDir } = storage.locationOf(nodeId);
    const raftPort = held.get(nodeId)!;
    const location = { nodeId, port: 0, raftPort: raftPort.port, dataDir, protocol: testbed.security?.protocol };
    const configs = memberConfigs(location, initialVoters, clusterId);
    return createMember(environment, configs, { options, machine: { ...machine, privateNetwork }, raftPort });
  });
  await startAll(lifetime, created);
  const members = created.map(({ member }) => member);
  const nodes = created.map(({ node }) => node);
  const runFork = (fork: Environment) => runCluster(nodeIds, forFork(options), fork);
  return new EmbeddedCluster(nodes, await finishStartup(environment, members, options, runFork));
}

/** A fork has the identity of its original, so it must not write to the same backup or follow the same source. */
function forFork<Options extends KafkaOptions>(options: Options): Options {
  const {
    "remote.storage.url": _url,
    [MIRROR_SERVERS]: _servers,
    [MIRROR_FILE]: _file,
    ...configs
  } = options.configs ?? {};
  return { ...options, configs };
}

/** Prepares the started nodes for clients, and starts the parts that they share. */
async function finishStartup<Kafka>(
  { storage, lifetime, testbed }: Environment,
  members: readonly Member[],
  { httpControls }: KafkaOptions,
  runFork: (environment: Environment) => Promise<Kafka>,
): Promise<RunningParts<Kafka>> {
  await storeScramUser(testbed);
  await untilAllKnow(members);
  const controlUrl = httpControls ? await serveControls(lifetime, testbed, members[0]!) : null;
  const start = async (copy: Storage, forkLifetime: AsyncDisposableStack) => {
    const own = testbed.fork();
    const kafka = await runFork({ storage: copy, lifetime: forkLifetime, testbed: own });
    await removeAbsentMembers(own);
    return kafka;
  };
  // Started last, so that pending forks finish before the nodes stop.
  const forks = new Forks({ members, storage, start });
  lifetime.defer(() => forks.end());
  return { lifetime, forks, testbed, controlUrl };
}

interface CreatedMember {
  readonly member: Member;
  readonly node: RestartableNode;
}

function createMember(
  { testbed, sourceLink }: Environment,
  configs: ConfigValues,
  how: { readonly options: KafkaOptions; readonly machine: Machine; readonly raftPort?: HeldPort },
): CreatedMember {
  const { options, machine, raftPort } = how;
  const { logger = silentLogger } = options;
  const warn = options.logger === undefined ? warnOnce : undefined;
  const defaults = {
    ...configs,
    ...(testbed.security && securityConfigs(testbed.security)),
    ...(options.schemaRegistry && { "chronik.schema.registry.listener": 0 }),
  };
  const own = withOverrides(defaults, options.configs);
  const member = new Member({ configs: own, logger, warn, machine, testbed, sourceLink });
  const node = new RestartableNode({ nodeId: Number(configs["node.id"]), member, testbed, raftPort });
  return { member, node };
}

/**
 * Starts the nodes concurrently, because they wait for each other. If one fails, stops the others, which might wait for
 * it forever, and throws its error.
 */
async function startAll(lifetime: AsyncDisposableStack, created: readonly CreatedMember[]): Promise<void> {
  const starts = created.map(async ({ node }) => {
    await node.start();
    lifetime.defer(() => node.close());
  });
  try {
    await Promise.all(starts);
  } catch (error) {
    // The caller needs the cause of the failed start, so a second error must not replace it.
    const stops = created.map(({ member }) =>
      member.stop().catch((second: Error) => second === error || process.emitWarning(second)),
    );
    await Promise.allSettled([...stops, ...starts]);
    throw error;
  }
}
