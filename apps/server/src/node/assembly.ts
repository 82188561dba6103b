import type { RequestListener } from "node:http";
import { gzipSync } from "node:zlib";
import { Backup, BorrowingReader } from "@chronik/backup";
import { Stores } from "@chronik/backup/node";
import {
  BrokerNode,
  type BrokerNodeInit,
  type ForgottenError,
  type Logger,
  type LogLevelControl,
} from "@chronik/broker";
import { mirrorSubsystem } from "@chronik/broker/internal";
import { nodeHashing } from "@chronik/broker/node";
import { type Address, formatAddress } from "@chronik/common";
import { nodeDecompression } from "@chronik/common/compression";
import type { TcpPeerNetwork } from "@chronik/transport-tcp";
import type { Buffers } from "@chronik/wal";
import { onViolation } from "@chronik/wal/internal";
import { nodeAllocate, nodeBufferPool } from "@chronik/wal/internal/node";
import { openFilesLimit } from "../adapters/file-limit.ts";
import { type HeldPort, type HeldPorts, holdPort } from "../adapters/held-port.ts";
import { mirrorSource } from "../adapters/mirror-source.ts";
import { NetworkThreads } from "../adapters/network/network-threads.ts";
import { immediately, oneAtATime } from "../adapters/threads/job-gate.ts";
import { compactionThread, recompressionThread, recordsThreads } from "../adapters/threads/threads.ts";
import type { HttpServer } from "../admin/http-server.ts";
import type { NodeConfig } from "../config/node-config.ts";
import type { DataDir } from "../data-dir/data-dir.ts";
import { withDirectoryErrors } from "../data-dir/directory-errors.ts";
import { readForkSchemaId } from "../data-dir/fork-schema-ids.ts";
import type { JournalDir } from "../data-dir/journal-dir.ts";
import { NodeRegistry } from "../schema-registry/node-registry.ts";
import { metricsRoute } from "../telemetry/metrics-route.ts";
import type { NodeTelemetry } from "../telemetry/node-telemetry.ts";
import { ClientListeners } from "./client-listeners.ts";
import { disposeAll } from "./dispose-all.ts";
import { withAdminToken, withClusterSecret } from "./generated-secrets.ts";
import { withInheritedAcls } from "./inherited-acls.ts";
import { type Machine, realMachine } from "./machine.ts";
import { nodeFindings } from "./node-findings.ts";
import { placeOf } from "./node-place.ts";
import { Observers } from "./observers.ts";
import { networkThreadsWithin, type OpenFiles, shareOpenFiles } from "./open-files.ts";
import { RAFT_LISTENER, startPeerNetwork } from "./peer-network.ts";
import type { NodePorts } from "./ready-message.ts";
import { shutDown, shutdownMsMaxOf } from "./shutdown.ts";
import { startAdmin } from "./start-admin.ts";
import { StartupProgress } from "./startup-progress.ts";
import { isOnlyNode, namesPeers, withControllerAddress } from "./stored-peers.ts";

export interface ChronikNodeOptions {
  readonly config: NodeConfig;
  readonly logger: Logger;
  /** Default: clients cannot read or change the level of the logger. */
  readonly logLevel?: LogLevelControl;
  /** Default: a plain `BrokerNode`. */
  readonly createBroker?: ((init: BrokerNodeInit) => BrokerNode) | undefined;
  /** Called on a fatal error. The node must exit immediately. */
  readonly onFatal: (error: Error) => void;
  /** Called with the node's peers once it is registered, and whenever they may have changed. */
  readonly onPeers?: (clusterId: string, peers: readonly number[]) => void;
  /** Default: the real machine. */
  readonly machine?: Machine;
  /** Default: none. */
  readonly heldPorts?: HeldPorts;
  /** Whether the node runs in a test's process. Default: false. */
  readonly isEmbedded?: boolean;
  /** Serves `/test/` on the admin listener. */
  readonly testControls?: RequestListener | undefined;
}

const LIBRARIES = {
  allocate: nodeAllocate,
  decompression: nodeDecompression,
  gzip: (bytes: Uint8Array) => gzipSync(bytes),
  hashing: nodeHashing,
} as const;

/** The resources that startup step 1 has opened. */
export interface Opened {
  readonly directory: DataDir;
  readonly listeners: ClientListeners;
  /** The configuration with the Raft listener adjusted to the stored metadata, and the generated secrets. */
  readonly config: NodeConfig;
  /** The port of the Raft listener. */
  readonly raftPort: HeldPort;
  /** The event loop's pool. */
  readonly buffers: Buffers;
  readonly networkThreads: NetworkThreads;
}

/**
 * Builds the parts of a node and connects them. `startup.ts` decides the order.
 *
 * The parts have two lifetimes. {@link open} starts those that last as long as the node: the data directory, the ports,
 * the admin listener and the network threads. {@link createBroker} starts those that are recreated if the node must rejoin under a new
 * directory id: the broker, the peer network and the other threads.
 */
export class Assembly {
  readonly logger: Logger;
  readonly progress: StartupProgress;
  readonly files: OpenFiles;
  readonly machine: Machine;
  readonly #options: ChronikNodeOptions;
  readonly #abort = new AbortController();
  readonly #observers: Observers;
  readonly #running = new AsyncDisposableStack();
  #membership = new AsyncDisposableStack();

  #directory: DataDir | undefined;
  #journal: JournalDir | null = null;
  #admin: HttpServer | undefined;
  #network: TcpPeerNetwork | undefined;
  /** Set after recovery. */
  #broker: BrokerNode | undefined;
  #listeners: ClientListeners | undefined;
  #registry: NodeRegistry | undefined;
  #isRegistered = false;

  constructor(options: ChronikNodeOptions) {
    this.#options = options;
    this.logger = options.logger;
    this.machine = options.machine ?? realMachine;
    const parts = () => ({
      broker: this.#broker,
      network: this.#network,
      listeners: this.#listeners,
      registry: this.#registry,
    });
    this.#observers = new Observers(parts, this.machine);
    this.files = shareOpenFiles(
      openFilesLimit(),
      options.config.connectionsMax,
      options.config.schemaRegistry !== null,
    );
    const isFull = () => this.#broker?.diskFull === true;
    const standing = () => this.#broker?.standing() ?? null;
    const blocker = () => this.#network?.distrust ?? this.#broker?.bootstrapBlocker ?? null;
    const diskStall = () => this.#broker?.diskStall ?? null;
    this.progress = new StartupProgress(options.logger, isFull, blocker, standing, diskStall);
  }

  /** Aborted when the node is stopped. */
  get stopping(): AbortSignal {
    return this.#abort.signal;
  }

  get clusterId(): string | undefined {
    return this.#directory?.clusterId;
  }

  get telemetry(): NodeTelemetry {
    return this.#observers.telemetry;
  }

  /** Undefined until the storage is recovered. */
  get broker(): BrokerNode | undefined {
    return this.#broker;
  }

  /** Undefined if the schema registry is off, and before the first startup step. */
  get schemaRegistry(): NodeRegistry | undefined {
    return this.#registry;
  }

  get listenerGuards(): ClientListeners["guards"] {
    return this.#listeners?.guards ?? [];
  }

  ports({ listeners, raftPort }: Opened): NodePorts {
    return {
      bootstrapServers: listeners.endpoints.map(formatAddress).join(","),
      listeners: Object.fromEntries(listeners.ports),
      peers: raftPort.port,
      admin: this.#admin?.port ?? null,
      ...(this.#registry?.url && { schemaRegistryUrl: this.#registry.url }),
    };
  }

  /** Assigns a new directory id, under which the cluster admits the node again and sends it the missing state. */
  async renew(opened: Opened, error: ForgottenError): Promise<Opened> {
    const { path, directoryId } = opened.directory;
    const message = `${error.message}; the node rejoins its cluster with a new directory id`;
    this.logger.warn(message, { path, directoryId });
    this.#broker = undefined;
    // The node restarts whether or not this shutdown is clean.
    await disposeAll(this.#membership).catch((cause: Error) => this.logger.warn(cause.message));
    this.#membership = new AsyncDisposableStack();
    const directory = this.machine.renewDirectory(opened.directory, error);
    this.#directory = directory;
    this.progress.again();
    return { ...opened, directory };
  }

  /** Locks the data directory, starts the admin listener and reserves the other ports. */
  async open(): Promise<Opened> {
    const { logger, onFatal: onLost } = this.#options;
    const { nodeId, clusterId, dataDir, journalDir } = this.#options.config;
    const hasPeers = namesPeers(this.#options.config);
    const onWait = (message: string) => logger.warn(message);
    const directory = await this.machine.openDirectory({ path: dataDir, nodeId, clusterId, hasPeers, onLost, onWait });
    this.#running.defer(() => directory.release());
    this.#directory = directory;
    this.#journal = await this.machine.openJournal(dataDir, journalDir, { onLost, onWait });
    this.#running.defer(() => this.#journal?.release());
    const { testControls, heldPorts, isEmbedded } = this.#options;
    const disk = this.machine.diskOf(directory);
    const given = withAdminToken(withInheritedAcls(this.#options.config, disk), this.machine);
    this.#observers.start(this.#running, given, this.progress);
    this.#admin = await startAdmin(this.#running, {
      config: given,
      clusterId: directory.clusterId,
      logger,
      progress: this.progress,
      broker: () => this.#broker,
      listeners: () => this.#listeners,
      registry: () => this.schemaRegistry,
      timeline: this.#observers.timeline,
      status: () => this.#status(),
      metrics: metricsRoute(() => this.telemetry.sources(), logger),
      onInvalidToken: this.telemetry.onInvalidToken,
      testControls,
      connectionsMax: this.files.adminConnections,
    });
    const isInProcess = this.machine.privateNetwork !== undefined;
    const addressed = await withControllerAddress(given, disk, { isInProcess });
    const config = isInProcess ? addressed : withClusterSecret(addressed, disk, { isEmbedded });
    const raftPort = heldPorts?.raft ?? (await holdPort(config.raftListener, RAFT_LISTENER));
    this.#running.defer(() => raftPort.release());
    const accept: BrokerNode["accept"] = (connection) => this.#broker!.accept(connection);
    const connectionRate = (address: string) => this.#broker?.connectionRate(address);
    const limits = { openMax: this.files.connections, connectionRate };
    const buffers = nodeBufferPool({ freeBytesMax: config.memory.freeBufferBytes });
    const threads = this.#startNetworkThreads(config, buffers);
    const firstPort = heldPorts?.client;
    const listeners = await ClientListeners.plan({ config, logger, accept, threads, ...limits, firstPort });
    this.#running.defer(() => listeners.close());
    this.#listeners = listeners;
    this.#registry = await this.#planRegistry(listeners, directory);
    return { directory, listeners, config, raftPort, buffers, networkThreads: threads };
  }

  #startNetworkThreads({ memory, broker, networkThreads }: NodeConfig, buffers: Buffers): NetworkThreads {
    const { logger, isEmbedded } = this.#options;
    // A test would wait for the threads to start, and rarely sends enough to gain from them.
    const wanted = isEmbedded && networkThreads.isDefault ? 0 : networkThreads.count;
    const threadsMax = Math.min(wanted, networkThreadsWithin(this.files));
    const limits = { freeBufferBytes: memory.freeBufferBytes, reservedBytesMax: broker.queuedRequestBytesMax! };
    const responseBytesMax = broker.queuedResponseBytesMax!;
    const threads = new NetworkThreads({ threadsMax, limits, responseBytesMax, buffers, logger });
    this.#running.defer(() => threads.close());
    return threads;
  }

  /** Creates the broker with its threads and its peer network. None of them does any work yet. */
  async createBroker(
    { directory, config, listeners, raftPort: { port: raftPort }, buffers, networkThreads }: Opened,
    onForgotten: (error: ForgottenError) => void,
  ): Promise<{ broker: BrokerNode; network: TcpPeerNetwork }> {
    const { logger, logLevel, createBroker = (init) => new BrokerNode(init), onFatal } = this.#options;
    const { clock, timers, random, storage, privateNetwork } = this.machine;
    const { clusterId, directoryId, earlierDirectoryIds = [] } = directory;
    const { peering } = config.broker;
    const own = { clusterId, directoryId, incarnation: random.uuid() };
    const membership = this.#membership;
    const close = (part: { close(): void | Promise<void> }) => part.close();
    const { backup, memory } = config;
    const closing = new AbortController();
    const gate = memory.hasSerialBatchJobs ? oneAtATime(closing.signal) : immediately;
    const threads = {
      recordsReader: membership.adopt(recordsThreads({ logger, gate }, memory.decompressedBytesMax), close),
      ...(networkThreads.isEnabled && { verifyingReader: networkThreads }),
      recompressor: membership.adopt(recompressionThread({ logger, gate }), close),
      compactionThread: membership.adopt(compactionThread({ logger, gate }), close),
    };
    // Parts close in reverse order, so this precedes the threads.
    membership.defer(() => closing.abort());
    const store = membership.adopt(new Stores(backup?.location ?? null, logger, memory), close);
    const place = this.machine.isTemporary ? undefined : placeOf(this.#options.config, directory);
    const toBroker = { config, raftPort, ...own, logger, privateNetwork, broker: () => broker };
    const isAlone = () => isOnlyNode(config, this.machine.diskOf(directory));
    const guards = [...listeners.guards, ...(this.#registry?.guards ?? [])];
    const onConnection = () => this.#reportPeers();
    const toPeers = { buffers, guards, isAlone, onConnection, threads: networkThreads };
    const network = await startPeerNetwork(membership, { ...toBroker, ...toPeers });
    this.#network = network;
    const journal = this.#journal;
    const requireHeld = (): void => {
      directory.requireHeld();
      journal?.requireHeld();
    };
    const disk = this.machine.diskOf(journal === null ? directory : { requireHeld }, this.#observers.onSynced);
    const settings = { listenerSettings: listeners.settings, subjects: this.#registry, ...this.#observers.ports };
    const io = { disk, network, buffers, ...threads };
    const broker = createBroker({
      ports: { clock, timers, random, ...LIBRARIES, ...io, logger, logLevel, onViolation, ...settings },
      options: {
        ...config.broker,
        ...memory.caches,
        ...own,
        earlierDirectoryIds,
        hasJournalDevice: this.machine.hasJournalDevice?.(directory.path) ?? false,
        schemaRegistryUrl: () => this.#registry?.boundUrl ?? null,
        peering: { ...peering, address: withPort(peering.address, raftPort) },
      },
      storage: {
        ...storage,
        wal: { filesOpenMax: this.files.partitionFiles, ...memory.wal, ...storage?.wal },
        replication: { ...memory.replication, ...storage?.replication },
      },
      createBackup:
        backup === null ? undefined : (host) => new Backup(host, { ...backup, ...memory.backup, store, place }),
      createTierReader: (host) => new BorrowingReader(host, { store, place, cacheBytes: config.remoteCacheBytes }),
      createMirror: mirrorSubsystem,
      mirrorSource: config.mirror === null ? undefined : mirrorSource(config.mirror),
      onFatal: (error) => onFatal(journal?.lostError(error) ?? error),
      onForgotten,
    });
    return { broker, network };
  }

  /** Recovers the broker's storage. From then on, the broker is shut down with the node. */
  recover(broker: BrokerNode, directory: DataDir): void {
    withDirectoryErrors(directory.path, () => broker.recover());
    this.#membership.defer(() => shutDown(broker, this.#listeners, shutdownMsMaxOf(this.#options.config)));
    withDirectoryErrors(directory.path, () => this.#journal?.recovered());
    this.#broker = broker;
  }

  /** Called once the node belongs to its cluster. */
  registered(): void {
    this.#isRegistered = true;
    this.#reportPeers();
  }

  #reportPeers(): void {
    if (!this.#isRegistered) return;
    this.#options.onPeers?.(
      this.#directory!.clusterId,
      this.#network!.status().map(({ node }) => node),
    );
  }

  /** Reports that the node is stopping and accepts no more clients. Then stops all parts, once `starting` settles. */
  async stop(starting: Promise<unknown>): Promise<void> {
    this.progress.stopping();
    this.#observers.stop();
    this.#abort.abort();
    this.#listeners?.stopAccepting();
    await starting;
    this.#listeners?.stopAccepting();
    if (this.#registry !== undefined) await this.#registry.drain();
    try {
      await disposeAll(this.#membership);
    } finally {
      await disposeAll(this.#running);
    }
  }

  async #planRegistry(
    { guards, settings }: ClientListeners,
    { path, clusterId }: DataDir,
  ): Promise<NodeRegistry | undefined> {
    const { config, logger, heldPorts } = this.#options;
    if (config.schemaRegistry === null) return undefined;
    const options = {
      config: config.schemaRegistry,
      clusterId,
      forkSchemaId: readForkSchemaId(path, clusterId),
      logger,
      broker: () => this.#broker,
      guards,
      hasAcls: config.broker.acls !== undefined,
      connectionsMax: this.files.adminConnections,
      port: heldPorts?.registry,
    };
    const registry = await NodeRegistry.plan(options);
    this.#running.defer(() => registry.close());
    settings.addFollowers(registry.guards);
    return registry;
  }

  #status(): object {
    const { nodeId, dataDir } = this.#options.config;
    const peers = (this.#network?.status() ?? []).map(({ node, host, port, reachable, error }) => {
      return { nodeId: node, address: formatAddress({ host, port }), reachable, error: error?.message ?? null };
    });
    const clusterId = this.#directory?.clusterId ?? null;
    const status = this.#broker?.status();
    const findings = status ? nodeFindings(this.#broker!) : null;
    return { nodeId, clusterId, dataDir, findings, ...status, peers };
  }
}

/** Replaces port 0 with the port that the listener was assigned. */
function withPort({ host, port }: Address, assignedPort: number): Address {
  return { host, port: port || assignedPort };
}
