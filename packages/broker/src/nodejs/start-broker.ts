import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { requireNode } from "@chronik/diagnostics";
import { nodeBufferPool, restrictDirectory } from "@chronik/wal/internal/node";
import { createDurableDirectory, SocketLock } from "@chronik/wal/node";
import { checkFunction, checkName, checkObject, checkPort, checkString } from "../checks.ts";
import type { BrokerOptions } from "../config/index.ts";
import { BrokerError } from "../errors.ts";
import type { Endpoint } from "../metadata/index.ts";
import { abandonNode, BrokerNode, checkPlacement, checkValues } from "../node/index.ts";
import type { BrokerPorts } from "../ports.ts";
import { claimDirectory } from "./claim-directory.ts";
import { ClientServer } from "./client-server.ts";
import { META_FILE } from "./directory-identity.ts";
import { nodePorts } from "./node-ports.ts";
import { nodeRandom } from "./node-random.ts";
import { oneNodeOptions } from "./one-node-options.ts";

const LISTENER = "PLAINTEXT";

/** Options of {@link startBroker}. */
export interface StartBrokerOptions {
  /** Directory for the broker's data. Created if it does not exist. */
  readonly dataDir: string;
  /** Address to listen on. Default: `127.0.0.1`, which only this machine can reach. */
  readonly host?: string;
  /** Port to listen on. Default: a free port. */
  readonly port?: number;
  /**
   * Overrides the defaults of `oneNodeOptions`, which are Kafka's, with `nodeId: 1`. Options with which the node would
   * wait for other nodes, such as `voters: [1, 2]`, are rejected.
   *
   * The data directory determines `clusterId` and `directoryId`, and each start draws a new `incarnation`, so these
   * three are ignored here. So is `dataDir`: only the top-level one applies.
   */
  readonly options?: Partial<BrokerOptions>;
  /** Overrides the defaults of `nodePorts`, for example the logger. */
  readonly ports?: Partial<BrokerPorts>;
  /**
   * Called on a fatal error, such as a disk failure. The broker acknowledges nothing afterward. Default: throws an
   * uncaught exception, which exits the process.
   */
  readonly onFatal?: (error: BrokerError) => void;
}

/** The checked options, with their defaults. The ids in `options` are placeholders until the directory is claimed. */
interface Settings extends Required<Pick<StartBrokerOptions, "host" | "port" | "onFatal">> {
  readonly options: BrokerOptions;
  readonly ports: BrokerPorts;
}

const NAMES = ["dataDir", "host", "port", "options", "ports", "onFatal"];

/** A single-node Kafka broker that runs in this process. */
export interface RunningBroker {
  /** The address for clients: `host:port`. */
  readonly bootstrapServer: string;
  /** The node, for its status and its metrics. */
  readonly node: BrokerNode;
  /** Syncs all data, closes all connections and releases the data directory. */
  stop(): Promise<void>;
}

/**
 * Starts a broker, and resolves once it serves clients.
 *
 * @throws TypeError if an option is invalid, before the data directory is touched.
 * @throws BrokerError `folderNotUsable` if the data directory is in use or belongs to something else.
 * @throws the system error if the port is in use, or the storage error if the data cannot be read.
 */
export async function startBroker(init: StartBrokerOptions): Promise<RunningBroker> {
  requireNode(process.versions);
  const settings = settingsOf(init);
  const { host, port, ports } = settings;
  const dataDir = settings.options.dataDir;
  createDurableDirectory(dataDir, { isPrivate: true });
  const lock = await SocketLock.acquire(dataDir, (owner = "another process") => {
    return new BrokerError("folderNotUsable", `${dataDir} is in use by ${owner}: stop it, or choose another directory`);
  });
  const server = new ClientServer({ listener: LISTENER, logger: ports.logger, clock: ports.clock });
  let created: BrokerNode | undefined;
  const close = async () => {
    await server.close();
    await new Promise<void>((done) => (created === undefined ? done() : abandonNode(created, done)));
    await lock?.release();
  };
  try {
    const endpoint = { listener: LISTENER, host, port: await server.listen(host, port) };
    const node = await bringUp(settings, endpoint, (starting) => (created = starting));
    server.serve(node);
    const stop = () => shutDown(node).finally(close);
    let stopped: Promise<void> | undefined;
    return { bootstrapServer: `${host}:${endpoint.port}`, node, stop: () => (stopped ??= stop()) };
  } catch (error) {
    await close();
    throw error;
  }
}

function settingsOf(init: StartBrokerOptions): Settings {
  checkObject(init, "the argument of startBroker");
  const { host = "127.0.0.1" } = init;
  const givenPort = init.port ?? 0;
  const onFatal = init.onFatal ?? throwUncaught;
  // As in `node:net`, the port may be a string of digits.
  const port = typeof givenPort === "string" && /^\d+$/.test(givenPort) ? Number(givenPort) : givenPort;
  checkString(host, "host");
  checkPort(port, "port");
  checkFunction(onFatal, "onFatal");
  checkPlacement(init, NAMES);
  checkName(init.dataDir, "dataDir");
  const dataDir = resolve(init.dataDir);
  const own = { clusterId: "unclaimed", directoryId: "unclaimed", dataDir, incarnation: nodeRandom.uuid() };
  const options = oneNodeOptions({ ...init.options, ...own });
  const given = nodePorts(init.ports ?? {});
  // An interceptor may keep the requests that it sees.
  const ports = given.intercept === undefined ? { buffers: nodeBufferPool(), ...given } : given;
  checkValues({ options, ports });
  checkSingleVoter(options);
  return { host, port, onFatal, options, ports };
}

/** The broker receives no messages from other nodes, so it would wait forever for a cluster that needs them. */
function checkSingleVoter({ nodeId, voters, peering, bootstrapPolicy, dataDir }: BrokerOptions): void {
  const rejected = (problem: string) =>
    new TypeError(`${problem}, but startBroker runs node ${nodeId} alone; remove the option, or use BrokerNode`);
  // The other options apply only until the cluster has been bootstrapped.
  const isNew = !existsSync(join(dataDir, META_FILE));
  if (!voters.includes(nodeId) || (isNew && voters.length > 1)) throw rejected(`options.voters is [${voters}]`);
  if (isNew && peering.voters.size > 1) throw rejected(`options.peering.voters has ${peering.voters.size} nodes`);
  if (isNew && peering.voters.size === 1 && bootstrapPolicy === "never") {
    throw rejected('options.bootstrapPolicy is "never"');
  }
}

/** Resolves when clients can be served. */
function bringUp(
  { options, ports, onFatal }: Settings,
  endpoint: Endpoint,
  onCreated: (node: BrokerNode) => void,
): Promise<BrokerNode> {
  const { clusterId, directoryId } = claimDirectory(options.dataDir, options.nodeId, ports.logger);
  const [path] = restrictDirectory(options.dataDir);
  if (path !== undefined)
    ports.logger.warn("other users may be able to read a file whose mode cannot be changed", { path });
  return new Promise((resolve, reject) => {
    let isUp = false;
    const node = new BrokerNode({
      ports,
      options: { ...options, clusterId, directoryId },
      onFatal: (error) => (isUp ? onFatal(error) : reject(error)),
    });
    onCreated(node);
    node.recover();
    node.startRaft();
    node.whenLeaderKnown(() => {
      node.register([endpoint], () => {
        isUp = true;
        resolve(node);
      });
    });
  });
}

function shutDown(node: BrokerNode): Promise<void> {
  return new Promise((done, failed) => node.shutdown((error) => (error === null ? done() : failed(error))));
}

function throwUncaught(error: BrokerError): void {
  process.nextTick(() => {
    throw error;
  });
}
