import { gzipSync } from "node:zlib";
import { ForgottenError, type Logger } from "@chronik/broker";
import { type Address, formatAddress } from "@chronik/common";
import { nodeDecompression } from "@chronik/common/compression";
import type { TcpPeerNetwork } from "@chronik/transport-tcp";
import { nodeAllocate } from "@chronik/wal/node";
import { CompactionThread } from "../adapters/compaction-thread.ts";
import { openFilesLimit } from "../adapters/file-limit.ts";
import { nodeHashing } from "../adapters/node-hashing.ts";
import { nodeTimers } from "../adapters/node-timers.ts";
import { RecompressionThread } from "../adapters/recompression/recompression-thread.ts";
import { RecordsThreads } from "../adapters/records-threads.ts";
import type { AdminServer, MoreRoutes } from "../admin/admin-server.ts";
import { startAdmin } from "../admin/start-admin.ts";
import type { NodeConfig } from "../config/node-config.ts";
import { openToOthers } from "../config/open-to-others.ts";
import { startConsole } from "../console/start-console.ts";
import type { DataDir } from "../data-dir/data-dir.ts";
import { withDirectoryErrors } from "../data-dir/directory-errors.ts";
import { withDeprecatedFields } from "../deprecated.ts";
import type { NodeTelemetry } from "../telemetry/node-telemetry.ts";
import type { Broker, BrokerFactory } from "./broker.ts";
import { ClientListeners } from "./client-listeners.ts";
import { type HeldPort, holdPort } from "./held-port.ts";
import { waitForLeader } from "./leader-wait.ts";
import { Lifetime } from "./lifetime.ts";
import { type Machine, realMachine } from "./machine.ts";
import { pageCacheBytes } from "./memory-shares.ts";
import { Observers } from "./observers.ts";
import { type OpenFiles, shareOpenFiles, warnOfLowFileLimit } from "./open-files.ts";
import { listenForPeers, RAFT_LISTENER, startPeerNetwork, unreachablePeers } from "./peer-network.ts";
import type { NodePorts } from "./ready-message.ts";
import { StartupProgress } from "./startup-progress.ts";
import { configuredConnectionsMax, logStartupWarnings } from "./startup-warnings.ts";
import { hasStoredPeers } from "./stored-peers.ts";

export interface ChronikNodeOptions {
  readonly config: NodeConfig;
  readonly logger: Logger;
  readonly createBroker: BrokerFactory;
  /** Called on a fatal error. The node must exit immediately. */
  readonly onFatal: (error: Error) => void;
  /** Default: the real machine. */
  readonly machine?: Machine;
  /** A port that is already reserved for the Raft listener. */
  readonly raftPort?: HeldPort;
  /** A port that is already reserved for the first client listener. */
  readonly clientPort?: HeldPort;
  /** Additional routes for the admin listener. */
  readonly moreRoutes?: MoreRoutes | undefined;
}

/** How long the broker may take to hand off its leaderships and to flush. */
const SHUTDOWN_MS_MAX = 10_000;
/** How long shutdown waits for the responses to requests that were already received. */
const DRAIN_MS_MAX = 2_000;

const LIBRARIES = {
  allocate: nodeAllocate,
  decompression: nodeDecompression,
  gzip: (bytes: Uint8Array) => gzipSync(bytes),
  hashing: nodeHashing,
} as const;

/** The resources that startup step 1 has opened. */
interface Opened {
  readonly directory: DataDir;
  readonly listeners: ClientListeners;
  /** The configuration with the Raft listener adjusted to the stored metadata. */
  readonly config: NodeConfig;
  /** The port of the Raft listener. */
  readonly raftPort: HeldPort;
}

/**
 * One node: the broker together with the real network, disk and clock.
 *
 * Its parts have two lifetimes. `#prepare` starts those that last as long as the node: the data directory, the ports
 * and the admin listener. `#assemble` starts those that are recreated if the node must rejoin under a new directory id:
 * the broker, the peer network and the threads.
 *
 * Startup logs one line for each of its steps:
 *
 * 1. Lock the data directory and reserve the ports.
 * 2. Recover the journals and open the partition logs.
 * 3. Start the Raft message loop.
 * 4. Start receiving messages from peers.
 * 5. Wait until the metadata quorum has a leader.
 * 6. Register the node and apply the cluster metadata.
 * 7. Open the Kafka listeners.
 *
 * Invariant: `stop` closes everything that `start` has opened, at whatever step it is called, and nothing is opened
 * afterwards.
 */
export class ChronikNode {
  readonly #options: ChronikNodeOptions;
  readonly #progress: StartupProgress;
  readonly #files: OpenFiles;
  readonly #abort = new AbortController();
  readonly #machine: Machine;
  readonly #observers: Observers;
  readonly #running = new Lifetime();
  readonly #membership = new Lifetime();
  #starting: Promise<unknown> = Promise.resolve();
  #stopping: Promise<void> | undefined;

  #directory: DataDir | undefined;
  #admin: AdminServer | undefined;
  #network: TcpPeerNetwork | undefined;
  /** Set after recovery. */
  #broker: Broker | undefined;
  #listeners: ClientListeners | undefined;

  constructor(options: ChronikNodeOptions) {
    this.#options = options;
    this.#machine = options.machine ?? realMachine;
    const parts = () => ({ broker: this.#broker, network: this.#network, listeners: this.#listeners });
    this.#observers = new Observers(parts, this.#machine);
    this.#files = shareOpenFiles(openFilesLimit(), options.config.connectionsMax);
    const isFull = () => this.#broker?.diskFull === true;
    const standing = () => this.#broker?.standing() ?? null;
    this.#progress = new StartupProgress(options.logger, isFull, () => this.#network?.distrust ?? null, standing);
  }

  /** The node's metrics and traces. */
  get telemetry(): NodeTelemetry {
    return this.#observers.telemetry;
  }

  /**
   * Starts the node. Resolves with its ports once it serves clients, or with null if it was stopped first.
   *
   * @throws ServerError or a storage error. The caller must still call {@link stop}.
   */
  start(): Promise<NodePorts | null> {
    const started = this.#start();
    this.#starting = started.catch(() => {});
    return started;
  }

  /**
   * Stops accepting connections, hands off leaderships, flushes and closes. Resolves when all resources are released.
   *
   * @throws Error if the broker did not shut down cleanly or in time. Everything else is still closed.
   */
  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  async #start(): Promise<NodePorts | null> {
    let opened = await this.#prepare();
    while (!this.#isStopping) {
      try {
        await this.#join(opened);
        if (this.#isStopping) return null;
        await opened.listeners.listen();
        if (this.#isStopping) return null;
        const ports = this.#ports(opened);
        const { peers, admin } = ports;
        this.#progress.completed(`Kafka listener opened, node is ready: ${opened.listeners}`, { peers, admin });
        return ports;
      } catch (error) {
        if (!(error instanceof ForgottenError)) throw error;
        opened = await this.#renew(opened, error);
      }
    }
    return null;
  }

  #ports({ listeners, raftPort }: Opened): NodePorts {
    return {
      bootstrapServers: listeners.endpoints.map(formatAddress).join(","),
      listeners: Object.fromEntries(listeners.ports),
      peers: raftPort.port,
      admin: this.#admin?.port ?? null,
    };
  }

  /**
   * Runs startup steps 2 to 6, unless the node is stopped first.
   *
   * @throws ForgottenError if the data directory lacks state that the cluster expects it to have.
   */
  async #join(opened: Opened): Promise<void> {
    const forgotten = new AbortController();
    const signal = AbortSignal.any([this.#abort.signal, forgotten.signal]);
    const { broker, network } = await this.#assemble(opened, (error) => forgotten.abort(error));
    // Listen before recovery, which may be slow. Peers that lost their disks then see that this node exists and do not
    // bootstrap a new cluster.
    await opened.raftPort.release();
    await listenForPeers(network, opened.config);
    if (this.#isStopping) return;
    await this.#recover(broker, opened.directory);
    this.#openPeerReceiver(network, opened);
    await this.#awaitLeader(broker, network, signal);
    if (!signal.aborted) await this.#register(broker, opened.listeners, signal);
    forgotten.signal.throwIfAborted();
  }

  /** Assigns a new directory id, under which the cluster admits the node again and sends it the missing state. */
  async #renew(opened: Opened, error: ForgottenError): Promise<Opened> {
    const { path, directoryId } = opened.directory;
    const message = `${error.message}; the node rejoins its cluster with a new directory id`;
    this.#options.logger.warn(message, { path, directoryId });
    this.#broker = undefined;
    // The node restarts whether or not this shutdown is clean.
    await this.#membership.stop().catch((cause: Error) => this.#options.logger.warn(cause.message));
    const directory = this.#machine.renewDirectory(opened.directory, error);
    this.#directory = directory;
    this.#progress.again();
    return { ...opened, directory };
  }

  get #isStopping(): boolean {
    return this.#abort.signal.aborted;
  }

  /** Step 1. Also probes the addresses, so that a port conflict is reported before any work is done. */
  async #prepare(): Promise<Opened> {
    const { logger, onFatal: onLost } = this.#options;
    const { nodeId, clusterId, dataDir } = this.#options.config;
    const onWait = (message: string) => logger.warn(message);
    const directory = await this.#running.start(
      () => this.#machine.openDirectory({ path: dataDir, nodeId, clusterId, onLost, onWait }),
      (opened) => opened.release(),
    );
    this.#directory = directory;
    const { config: given, moreRoutes } = this.#options;
    await this.#observers.start(this.#running, { config: given, progress: this.#progress });
    const more = [...this.#observers.routes, ...(moreRoutes === undefined ? [] : [moreRoutes])];
    const { rates, timeline } = this.#observers;
    const parts = {
      progress: this.#progress,
      broker: () => this.#broker,
      listeners: () => this.#listeners,
      rates,
      timeline,
    };
    const open = await startConsole(this.#running, { ...parts, config: given, clusterId: directory.clusterId, logger });
    const connectionsMax = this.#files.adminConnections;
    const source = { progress: this.#progress, status: () => this.#status(), more, open, connectionsMax };
    this.#admin = await startAdmin(this.#running, { config: given, logger, source });
    const config = given.raftIsPrivate && this.#hasPeers(directory) ? openToOthers(given) : given;
    const raftPort = await this.#running.start(
      () => this.#options.raftPort ?? holdPort(config.raftListener, RAFT_LISTENER),
      (port) => port.release(),
    );
    const accept: Broker["accept"] = (connection) => this.#broker!.accept(connection);
    const connectionRate = (address: string) => this.#broker?.connectionRate?.(address);
    const limits = { openMax: this.#files.connections, connectionRate };
    const listeners = await this.#running.start(
      () => ClientListeners.plan({ config, logger, accept, ...limits, firstPort: this.#options.clientPort }),
      (planned) => planned.close(),
    );
    this.#listeners = listeners;
    const how = directory.isNew ? "created and locked" : "locked";
    this.#progress.completed(`data directory ${how}: ${directory.path}`, { nodeId, clusterId: directory.clusterId });
    return { directory, listeners, config, raftPort };
  }

  async #assemble(
    { directory, config, listeners, raftPort: { port: raftPort } }: Opened,
    onForgotten: (error: ForgottenError) => void,
  ): Promise<{ broker: Broker; network: TcpPeerNetwork }> {
    const { logger, createBroker, onFatal } = this.#options;
    const { clock, timers, random, storage, wires } = this.#machine;
    const { clusterId, directoryId, earlierDirectoryIds = [] } = directory;
    const { peering } = config.broker;
    const own = { clusterId, directoryId, incarnation: random.uuid() };
    const membership = this.#membership;
    const close = (part: { close(): void | Promise<void> }) => part.close();
    const recordsReader = await membership.start(() => new RecordsThreads({ logger }), close);
    const recompressor = await membership.start(() => new RecompressionThread({ logger }), close);
    const compactionThread = await membership.start(() => new CompactionThread({ logger }), close);
    const toBroker = { config, raftPort, ...own, logger, wires, broker: () => broker };
    const network = await startPeerNetwork(membership, { ...toBroker, gates: listeners.gates });
    this.#network = network;
    const disk = this.#machine.diskOf(directory, this.#observers.onSynced);
    const threads = { recordsReader, recompressor, compactionThread };
    const settings = { listenerSettings: listeners.settings, ...this.#observers.ports };
    const broker = createBroker({
      ports: { clock, timers, random, ...LIBRARIES, disk, ...threads, network, logger, ...settings },
      options: {
        ...config.broker,
        ...own,
        earlierDirectoryIds,
        peering: { ...peering, address: withPort(peering.address, raftPort) },
      },
      storage: {
        ...storage,
        wal: {
          filesOpenMax: this.#files.partitionFiles,
          recentBytes: pageCacheBytes(config.nodeCount),
          ...storage?.wal,
        },
      },
      onFatal,
      onForgotten,
    });
    return { broker, network };
  }

  /** Steps 2 and 3. */
  async #recover(broker: Broker, directory: DataDir): Promise<void> {
    const { config } = this.#options;
    const { clock } = this.#machine;
    const startMs = clock.monotonicMs();
    await this.#membership.start(
      () => withDirectoryErrors(directory.path, () => broker.recover()),
      () => shutDown(broker, this.#listeners),
    );
    this.#broker = broker;
    const tookMs = Math.round(clock.monotonicMs() - startMs);
    this.#progress.completed("journals recovered, partition logs opened", { tookMs });
    broker.startRaft();
    const initialVoters = [...config.voters.keys()].join(",");
    this.#progress.completed(
      "raft message loop started",
      initialVoters === "" ? { joins: true } : { voters: initialVoters },
    );
  }

  /** Step 4. */
  #openPeerReceiver(network: TcpPeerNetwork, { config, raftPort }: Opened): void {
    network.start();
    const address = formatAddress({ host: config.raftListener.host || "0.0.0.0", port: raftPort.port });
    this.#progress.completed(`peer receiver listens on ${address}`);
    const peerPort = this.#machine.wires === undefined ? raftPort.port : null;
    logStartupWarnings({ config, peerPort, files: this.#files }, this.#options.logger);
  }

  /** Step 5. */
  async #awaitLeader(broker: Broker, network: TcpPeerNetwork, signal: AbortSignal): Promise<void> {
    this.#machine.wires?.awaitsLeader(this.#options.config.nodeId, broker);
    await waitForLeader({
      broker,
      unreachablePeers: () => unreachablePeers(network),
      joins: this.#options.config.voters.size === 0,
      timers: this.#machine.timers,
      logger: this.#options.logger,
      signal,
    });
    if (!signal.aborted) this.#progress.completed("a leader is known");
  }

  /** Step 6. */
  async #register(broker: Broker, { endpoints }: ClientListeners, signal: AbortSignal): Promise<void> {
    await new Promise<void>((resolve) => {
      signal.addEventListener("abort", () => resolve(), { once: true });
      broker.register(endpoints, resolve);
    });
    if (signal.aborted) return;
    this.#progress.completed("node is registered, its metadata is applied");
    this.#warnOfLowFileLimit(broker);
  }

  #warnOfLowFileLimit(broker: Broker): void {
    const { config, logger } = this.#options;
    const partitions = broker.status()?.partitions.length ?? 0;
    // A limit that is too low regardless of the partitions is among the startup warnings.
    if (partitions <= this.#files.partitionFiles) return;
    warnOfLowFileLimit(this.#files, { partitions, connectionsMax: configuredConnectionsMax(config) }, logger);
  }

  async #stop(): Promise<void> {
    this.#progress.stopping();
    this.#observers.stop();
    this.#abort.abort();
    this.#listeners?.stopAccepting();
    await this.#starting;
    this.#listeners?.stopAccepting();
    try {
      await this.#membership.stop();
    } finally {
      await this.#running.stop();
    }
  }

  #hasPeers(directory: DataDir): boolean {
    return (
      !directory.isNew && hasStoredPeers(this.#machine.diskOf(directory), directory.path, this.#options.config.nodeId)
    );
  }

  #status(): object {
    const { nodeId, dataDir } = this.#options.config;
    const peers = (this.#network?.status() ?? []).map(({ node, host, port, reachable, error }) => {
      return { nodeId: node, address: formatAddress({ host, port }), reachable, error: error?.message ?? null };
    });
    const clusterId = this.#directory?.clusterId ?? null;
    return { ...withDeprecatedFields({ nodeId, clusterId, dataDir }), ...this.#broker?.status(), peers };
  }
}

/** Replaces port 0 with the port that the listener was assigned. */
function withPort({ host, port }: Address, assignedPort: number): Address {
  return { host, port: port || assignedPort };
}

/** @throws Error if the broker did not shut down cleanly or in time. */
function shutDown(broker: Broker, clients: ClientListeners | undefined): Promise<void> {
  return new Promise((resolve, reject) => {
    const deadline = nodeTimers.set(SHUTDOWN_MS_MAX, () => {
      reject(new Error(`the broker did not finish within ${SHUTDOWN_MS_MAX / 1000} s`));
    });
    const done = (error: Error | null) => {
      deadline.cancel();
      if (error === null) resolve();
      else reject(error);
    };
    broker.shutdown(done, (stop) => {
      // Finish the requests in flight. A producer without an acknowledgment would write its records again, and a
      // consumer that is told its group has no coordinator may give up.
      clients?.stopReading();
      let isOver = false;
      const end = () => {
        if (isOver) return;
        isOver = true;
        drainTimer.cancel();
        clients?.end();
        stop();
      };
      const drainTimer = nodeTimers.set(DRAIN_MS_MAX, end);
      broker.checkpoint(end);
    });
  });
}
