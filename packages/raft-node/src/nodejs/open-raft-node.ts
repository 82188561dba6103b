import { randomInt } from "node:crypto";
import { resolve } from "node:path";
import { types } from "node:util";
import type { Meter } from "@opentelemetry/api";
import { checkDirectory, checkKeys, flag, show } from "../checks.ts";
import type { StateMachine } from "../machine.ts";
import { checkReachable, compareIds, type Metadata, type NodeId, nodeIdOf, parseAddress } from "../members.ts";
import { NodeRuntime } from "../node-runtime.ts";
import {
  checkMachine,
  metadataOf,
  type NodeSettings,
  TUNING_KEYS,
  type TuningOptions,
  tuningOf,
  versionOf,
} from "../options.ts";
import { RaftNode } from "../raft-node.ts";
import { openDirectory } from "./node-directory.ts";
import { checkOwnCertificate, type Security, type SecurityOptions, securityOf } from "./security.ts";
import { TcpNetwork } from "./tcp-network.ts";

/** The options of {@link openRaftNode}. Use the same timeouts and intervals on all nodes. */
// biome-ignore lint/suspicious/noExplicitAny: an untyped state machine takes any command
export interface RaftNodeOptions<Command = any, Result = unknown> extends TuningOptions, SecurityOptions {
  /** This node's name. It never changes. */
  readonly id: NodeId;
  /** Where the node keeps its log and snapshots. It is created if necessary, and locked. */
  readonly directory: string;
  /** The replicated state, with its methods `apply`, `snapshot` and `restore`. */
  readonly machine: StateMachine<Command, Result>;
  /**
   * The addresses of the initial voters, by id. They create the group once all of them are running with empty
   * directories. A node that is not listed waits to be added. Later starts take the members from the log.
   */
  readonly bootstrap?: Readonly<Record<NodeId, string>> | ReadonlyMap<NodeId, string> | undefined;
  /**
   * The `host:port` of some members, which may include this node. With an empty directory, the node joins their group
   * without a call of `add`. If the group has a member with the same id and address, the node replaces it.
   */
  readonly seeds?: readonly string[] | undefined;
  /** Makes the node join as a member that serves all calls, but never votes or leads. Default false. */
  readonly readReplica?: boolean | undefined;
  /** What `status().members` shows about this node on every member. At most 4 KiB as JSON. */
  readonly metadata?: Metadata | undefined;
  /** The `host:port` at which the other nodes reach this one. Default: its entry in `bootstrap`. */
  readonly address?: string | undefined;
  /** The `host:port` to listen on, such as `0.0.0.0:7000` in a container. Default: `address`. */
  readonly listen?: string | undefined;
  /** Receives the metrics. Default: a meter of the global OpenTelemetry provider. */
  readonly meter?: Meter | undefined;
}

const KEYS = [
  ...["id", "directory", "machine", "bootstrap", "seeds", "readReplica", "metadata", "address", "listen"],
  ...["secret", "tls", "insecure", "meter"],
];

/**
 * Opens a node's directory and port, and starts the node. It does not wait for the other nodes, or for the state to be
 * restored: calls do. An open node keeps the process alive.
 *
 * @example
 * ```js
 * const bootstrap = { 1: "127.0.0.1:7001", 2: "127.0.0.1:7002", 3: "127.0.0.1:7003" };
 * const node = await openRaftNode({ id: 1, directory: "data/node-1", bootstrap, machine });
 * ```
 *
 * @throws TypeError for an unknown or invalid option, or a `RangeError` for a number that is out of range.
 * @throws RaftNodeError with the code `directoryInvalid`, `storageFailed` or `listenFailed`.
 */
export async function openRaftNode<Command, Result>(
  options: RaftNodeOptions<Command, Result>,
): Promise<RaftNode<Command, Result>> {
  checkKeys(options, "the options of openRaftNode", [...KEYS, ...TUNING_KEYS]);
  const security = securityOf(options);
  const settings = settingsOf(options, security);
  const { directory, listen = settings.address } = options;
  security.checkAddress(listen, "listen");
  checkDirectory(directory);
  const storage = await openDirectory(resolve(directory), settings.id);
  const { storageId } = storage;
  const network = new TcpNetwork({ ...settings, ...security, storageId, listen: parseAddress(listen, "listen") });
  try {
    await network.listen();
    const random = { below: (bound: number) => randomInt(bound) };
    return new RaftNode((events) => new NodeRuntime(settings, { storage, network, random }, events));
  } catch (error) {
    await network.close();
    await storage.close();
    throw error;
  }
}

function settingsOf(options: RaftNodeOptions, security: Security): NodeSettings {
  const id = nodeIdOf(options.id);
  const checkAddress = (address: string, name: string): void => {
    checkReachable(address, name);
    security.checkAddress(address, name);
  };
  const bootstrap = votersOf(options.bootstrap);
  for (const voter of bootstrap) checkAddress(voter.address, `the address of node ${voter.id} in bootstrap`);
  const address = options.address ?? bootstrap.find((voter) => voter.id === id)?.address;
  if (address === undefined) throw new TypeError(`set address, because bootstrap has no entry for node ${id}`);
  checkAddress(address, "address");
  if (options.tls !== undefined) checkOwnCertificate(options.tls, address);
  const { machine, meter, seeds = [] } = options;
  if (!Array.isArray(seeds)) throw new TypeError(`seeds must be an array of addresses, not ${show(seeds)}`);
  for (const seed of seeds) checkAddress(seed, "a seed");
  const isReadReplica = flag(options.readReplica, "readReplica");
  if (isReadReplica && bootstrap.some((voter) => voter.id === id)) {
    throw new TypeError(`node ${id} is a read replica, so bootstrap must not list it`);
  }
  if (meter !== undefined && typeof meter?.createObservableGauge !== "function") {
    throw new TypeError("meter must be an OpenTelemetry Meter, as returned by getMeter");
  }
  const tuning = { ...tuningOf(options), keepEntries: 10_000 };
  return {
    ...tuning,
    id,
    address,
    machine: checkMachine(machine),
    version: versionOf(machine),
    bootstrap,
    seeds: [...seeds],
    isReadReplica,
    metadata: metadataOf(options.metadata),
    checkAddress,
    meter,
  };
}

function votersOf(bootstrap: RaftNodeOptions["bootstrap"]): NodeSettings["bootstrap"] {
  if (bootstrap === undefined) return [];
  if (typeof bootstrap !== "object" || bootstrap === null || Array.isArray(bootstrap)) {
    throw new TypeError(`bootstrap must map ids to addresses, such as { 1: "10.0.0.1:7000" }, not ${show(bootstrap)}`);
  }
  const entries = types.isMap(bootstrap) ? [...bootstrap] : Object.entries(bootstrap);
  const voters = (entries as [NodeId, string][]).map(([id, address]) => ({ id: nodeIdOf(id), address }));
  for (const key of ["id", "address"] as const) {
    const twice = voters.find((voter, at) => voters.findIndex((other) => other[key] === voter[key]) < at);
    if (twice !== undefined) throw new TypeError(`bootstrap has the ${key} ${show(twice[key])} twice`);
  }
  return voters.sort((one, other) => compareIds(one.id, other.id));
}
