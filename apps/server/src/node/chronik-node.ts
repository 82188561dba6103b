import { gzipSync } from "node:zlib";
import { ForgottenError, type Logger } from "@chronik/broker";
import type { TcpPeerNetwork } from "@chronik/transport-tcp";
import { nodeAllocate } from "@chronik/wal/node";
import { CompactionThread } from "../adapters/compaction-thread.ts";
import { nodeDecompression } from "../adapters/decompression.ts";
import { openFilesLimit } from "../adapters/file-limit.ts";
import { nodeHashing } from "../adapters/node-hashing.ts";
import { nodeTimers } from "../adapters/node-timers.ts";
import { RecompressionThread } from "../adapters/recompression/recompression-thread.ts";
import { RecordsThreads } from "../adapters/records-threads.ts";
import type { AdminServer, MoreRoutes } from "../admin/admin-server.ts";
import { startAdmin } from "../admin/start-admin.ts";
import { type Address, formatAddress } from "../config/endpoint.ts";
import type { NodeConfig } from "../config/node-config.ts";
import { openToOthers } from "../config/open-to-others.ts";
import { startConsole } from "../console/start-console.ts";
import type { DataFolder } from "../data-folder/data-folder.ts";
import { naming } from "../data-folder/naming.ts";
import type { NodeTelemetry } from "../telemetry/node-telemetry.ts";
import type { Broker, BrokerFactory } from "./broker.ts";
import { ClientListeners } from "./client-listeners.ts";
import { type HeldPort, holdPort } from "./held-port.ts";
import { waitForLeader } from "./leader-wait.ts";
import { Lifetime } from "./lifetime.ts";
import { type Machine, thisComputer } from "./machine.ts";
import { pageCacheBytes } from "./memory-shares.ts";
import { Observers } from "./observers.ts";
import { type OpenFiles, sayLowLimit, shareOpenFiles } from "./open-files.ts";
import { listenForPeers, RAFT_LISTENER, startPeerNetwork, unreachablePeers } from "./peer-network.ts";
import type { NodePorts } from "./ready-message.ts";
import { StartupProgress } from "./startup-progress.ts";
import { configuredConnectionsMax, logStartupWarnings } from "./startup-warnings.ts";
import { hasStoredPeers } from "./stored-peers.ts";

export interface ChronikNodeOptions {
  readonly config: NodeConfig;
  readonly logger: Logger;
  readonly createBroker: BrokerFactory;
  /** The node cannot go on, and must end at once. */
  readonly onFatal: (error: Error) => void;
  /** Default: this computer. */
  readonly machine?: Machine;
  /** For the raft listener, where somebody has found it already. */
  readonly raftPort?: HeldPort;
  /** The same for the first listener for clients. */
  readonly clientPort?: HeldPort;
  /** Of the admin listener. */
  readonly moreRoutes?: MoreRoutes | undefined;
}

/** How long the broker may take to hand off its leaderships and to flush. */
const SHUTDOWN_MS_MAX = 10_000;
/** How long clients may wait for the answers to what they have sent before that. */
const LAST_ANSWERS_MS_MAX = 2_000;

const LIBRARIES = {
  allocate: nodeAllocate,
  decompression: nodeDecompression,
  gzip: (bytes: Uint8Array) => gzipSync(bytes),
  hashing: nodeHashing,
} as const;

/** What the first step has opened. */
interface Opened {
  readonly folder: DataFolder;
  readonly listeners: ClientListeners;
  /** With the raft listener as it is now that the folder has been looked at. */
  readonly config: NodeConfig;
  /** Of the raft listener. */
  readonly raftPort: HeldPort;
}

/**
 * One node: the broker, with the real network, disk and clock around it.
 *
 * Its parts are in two lifetimes. What stays as long as the node runs (its folder, ports, the admin listener) starts in `#prepare`. What begins anew where the
 * cluster lets the node in only under another directory id (broker, network, threads) starts in `#assemble`.
 *
 * Invariant: `stop` closes everything that `start` has opened, whatever step the start was at, and nothing is opened
 * after it.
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

  #folder: DataFolder | undefined;
  #admin: AdminServer | undefined;
  #network: TcpPeerNetwork | undefined;
  /** Set once it has recovered. */
  #broker: Broker | undefined;
  #listeners: ClientListeners | undefined;

  constructor(options: ChronikNodeOptions) {
    this.#options = options;
    this.#machine = options.machine ?? thisComputer;
    const parts = () => ({ broker: this.#broker, network: this.#network, listeners: this.#listeners });
    this.#observers = new Observers(parts, this.#machine);
    this.#files = shareOpenFiles(openFilesLimit(), options.config.connectionsMax);
    const isFull = () => this.#broker?.diskFull === true;
    const standing = () => this.#broker?.standing() ?? null;
    this.#progress = new StartupProgress(options.logger, isFull, () => this.#network?.distrust ?? null, standing);
  }

  /** What monitoring can learn of it. */
  get telemetry(): NodeTelemetry {
    return this.#observers.telemetry;
  }

  /**
   * Resolves when the node serves clients, with where; with null where it was stopped before that.
   *
   * @throws ServerError, or the storage's error, whose message says what is wrong. Call {@link stop} then, too.
   */
  start(): Promise<NodePorts | null> {
    const started = this.#start();
    this.#starting = started.catch(() => {});
    return started;
  }

  /**
   * Stops accepting, hands off leaderships, flushes and closes. Resolves when nothing of the node is left.
   *
   * @throws Error where the broker did not shut down cleanly, or not in time; everything else is closed all the same.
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
   * Steps 2 to 6, or as many as there are before the node is stopped.
   *
   * @throws ForgottenError where the data folder is not what the cluster takes it for.
   */
  async #join(opened: Opened): Promise<void> {
    const forgotten = new AbortController();
    const signal = AbortSignal.any([this.#abort.signal, forgotten.signal]);
    const { broker, network } = await this.#assemble(opened, (error) => forgotten.abort(error));
    // Before the recovery, which may take long: others that have lost their disks see then that somebody is there, and found no cluster.
    await opened.raftPort.release();
    await listenForPeers(network, opened.config);
    if (this.#isStopping) return;
    await this.#recover(broker, opened.folder);
    this.#openPeerReceiver(network, opened);
    await this.#awaitLeader(broker, network, signal);
    if (!signal.aborted) await this.#register(broker, opened.listeners, signal);
    forgotten.signal.throwIfAborted();
  }

  /** Under another directory id the others let the node in again, and give it what it lacks. */
  async #renew(opened: Opened, error: ForgottenError): Promise<Opened> {
    const { path, directoryId } = opened.folder;
    const message = `${error.message}; the node joins its cluster again with another directory id`;
    this.#options.logger.warn(message, { path, directoryId });
    this.#broker = undefined;
    // It begins anew, however it has ended.
    await this.#membership.stop().catch((cause: Error) => this.#options.logger.warn(cause.message));
    const folder = this.#machine.renewFolder(opened.folder, error);
    this.#folder = folder;
    this.#progress.again();
    return { ...opened, folder };
  }

  get #isStopping(): boolean {
    return this.#abort.signal.aborted;
  }

  /** Step 1. Addresses are tried here too, so that one that is taken is found out before any work is done. */
  async #prepare(): Promise<Opened> {
    const { logger, onFatal: onLost } = this.#options;
    const { nodeId, clusterId, dataFolder } = this.#options.config;
    const onWait = (message: string) => logger.warn(message);
    const folder = await this.#running.start(
      () => this.#machine.openFolder({ path: dataFolder, nodeId, clusterId, onLost, onWait }),
      (opened) => opened.release(),
    );
    this.#folder = folder;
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
    const open = await startConsole(this.#running, { ...parts, config: given, clusterId: folder.clusterId, logger });
    const connectionsMax = this.#files.adminConnections;
    const source = { progress: this.#progress, status: () => this.#status(), more, open, connectionsMax };
    this.#admin = await startAdmin(this.#running, { config: given, logger, source });
    const config = given.raftIsPrivate && this.#hasOthers(folder) ? openToOthers(given) : given;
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
    const how = folder.isNew ? "made and locked" : "locked";
    this.#progress.completed(`data folder ${how}: ${folder.path}`, { nodeId, clusterId: folder.clusterId });
    return { folder, listeners, config, raftPort };
  }

  async #assemble(
    { folder, config, listeners, raftPort: { port: raftPort } }: Opened,
    onForgotten: (error: ForgottenError) => void,
  ): Promise<{ broker: Broker; network: TcpPeerNetwork }> {
    const { logger, createBroker, onFatal } = this.#options;
    const { clock, timers, random, storage, wires } = this.#machine;
    const { clusterId, directoryId, earlierDirectoryIds = [] } = folder;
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
    const disk = this.#machine.diskOf(folder, this.#observers.onSynced);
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
  async #recover(broker: Broker, folder: DataFolder): Promise<void> {
    const { config } = this.#options;
    const { clock } = this.#machine;
    const startMs = clock.monotonicMs();
    await this.#membership.start(
      () => naming(folder.path, () => broker.recover()),
      () => shutDown(broker, this.#listeners),
    );
    this.#broker = broker;
    const tookMs = Math.round(clock.monotonicMs() - startMs);
    this.#progress.completed("journals recovered, partition logs opened", { tookMs });
    broker.startRaft();
    const founders = [...config.voters.keys()].join(",");
    this.#progress.completed("raft message loop started", founders === "" ? { joins: true } : { voters: founders });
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
    this.#sayLowLimit(broker);
  }

  #sayLowLimit(broker: Broker): void {
    const { config, logger } = this.#options;
    const partitions = broker.status()?.partitions.length ?? 0;
    // A limit that is too low regardless of the partitions is among the startup warnings.
    if (partitions <= this.#files.partitionFiles) return;
    sayLowLimit(this.#files, { partitions, connectionsMax: configuredConnectionsMax(config) }, logger);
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

  #hasOthers(folder: DataFolder): boolean {
    return !folder.isNew && hasStoredPeers(this.#machine.diskOf(folder), folder.path, this.#options.config.nodeId);
  }

  #status(): object {
    const { nodeId, dataFolder } = this.#options.config;
    const peers = (this.#network?.status() ?? []).map(({ node, host, port, reachable, error }) => {
      return { nodeId: node, address: formatAddress({ host, port }), reachable, error: error?.message ?? null };
    });
    const clusterId = this.#folder?.clusterId ?? null;
    return { nodeId, clusterId, dataFolder, ...this.#broker?.status(), peers };
  }
}

/** Port 0 stands for the one that the listener gets. */
function withPort({ host, port }: Address, listened: number): Address {
  return { host, port: port || listened };
}

/** @throws Error that says why the broker did not shut down cleanly, or not in time. */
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
      // A client that hears nothing of its records writes them again, and one that hears that its group is nowhere may give up.
      clients?.stopReading();
      let isOver = false;
      const end = () => {
        if (isOver) return;
        isOver = true;
        patience.cancel();
        clients?.end();
        stop();
      };
      const patience = nodeTimers.set(LAST_ANSWERS_MS_MAX, end);
      broker.checkpoint(end);
    });
  });
}
