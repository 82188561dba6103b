/**
 * One process incarnation of a node: the broker on simulated ports, started and stopped in the same order as in the
 * server (`apps/server/src/node/startup.ts`). Each step runs in its own event loop turn, so a crash can occur
 * between any two steps.
 */

import { BrokerNode, type ClusterEvent, ForgottenError } from "@chronik/broker";
import { connectionIncarnation, FEATURE_LEVEL } from "@chronik/broker/internal";
import { DEFAULT_LIMITS, type LogRecord, type Sockets, TcpPeerNetwork } from "@chronik/transport-tcp";
import { BufferPool } from "@chronik/wal/internal";
import type { ProcessPorts, Program } from "../machine/sim-machine.ts";
import type { Trace } from "../world/trace.ts";
import { hostOf, KAFKA_PORT, LISTENER, peerAddressOf } from "./addresses.ts";
import { ClientListener } from "./client-listener.ts";
import { openDataDir, renewDirectoryId } from "./data-dir.ts";
import { type ClusterKnobs, defaultOptions, SMALL_STORAGE } from "./knobs.ts";
import { runLengthPorts } from "./run-length-codec.ts";
import { traceLogger } from "./trace-logger.ts";

/** As in the server: how long the broker may take to hand off its leaderships and to flush. */
const SHUTDOWN_MS_MAX = 10_000;
const CLIENT_BUFFER_BYTES_MAX = 1024 * 1024;

/** A node's lifecycle phase. */
export type NodeStep = "recovering" | "waitingForLeader" | "registering" | "ready" | "stopping";

/** Callbacks that report a node's events synchronously. Observers must not modify any state. */
export interface NodeHooks {
  /** Called when a node finds that it has lost data, before it restarts with a new directory id. */
  onForgotten?(id: number): void;
  /** Called when a node starts serving clients. */
  onReady?(id: number): void;
  /**
   * Called on a fatal error, before the process exits. See `SimMachine.storageWasFaulty` for when that is legitimate.
   */
  onFatal?(id: number, error: Error): void;
  /** Called after a requested shutdown, with an error if it was not clean. */
  onStopped?(id: number, error: Error | null): void;
  /** Receives cluster events, like `BrokerPorts.onEvent`. */
  onEvent?(id: number, event: ClusterEvent): void;
  /** Called before a node handles batches from a leader. */
  onReplicated?(id: number, batches: Uint8Array): void;
}

export interface SimNodeInit {
  readonly id: number;
  readonly ports: ProcessPorts;
  /** The sockets of this incarnation. */
  readonly sockets: Sockets;
  readonly trace: Trace;
  /** Schedules the start of the next process. */
  readonly restartLater: () => void;
  readonly knobs: ClusterKnobs;
  readonly hooks: NodeHooks;
}

export class SimNode implements Program {
  readonly id: number;
  readonly broker: BrokerNode;
  readonly network: TcpPeerNetwork;
  readonly #init: SimNodeInit;
  #step: NodeStep = "recovering";
  #listener: ClientListener | null = null;
  #cancelWait: () => void = () => {};

  /** Opens the data directory and throws if it is unusable. {@link start} does the rest. */
  constructor(init: SimNodeInit) {
    const { id, ports, sockets, trace, hooks, knobs } = init;
    const logger = traceLogger(trace, id);
    const { disk, clock, random, process } = ports;
    this.#init = init;
    this.id = id;
    const options = { ...defaultOptions(knobs.nodeCount ?? 3, knobs.firstId), ...knobs.broker };
    const initialVoters = new Map(options.voters.map((voter) => [voter, peerAddressOf(voter)]));
    const joins = !initialVoters.has(id);
    const { directoryId, earlierDirectoryIds } = this.#directoryIds(options.dataDir);
    const incarnation = random.uuid();
    const { timers } = process;
    // Simulated batches are small, so every buffer is reused.
    const buffers = new BufferPool({ bytesMin: 1 });
    this.network = new TcpPeerNetwork({
      clusterId: options.clusterId,
      nodeId: id,
      incarnation: connectionIncarnation(incarnation),
      directoryId,
      featureLevel: FEATURE_LEVEL,
      listen: peerAddressOf(id),
      peers: joins ? new Map() : initialVoters,
      logger: ({ level, message, attributes }: LogRecord) => logger[level](message, attributes),
      timers: {
        set: (callback, delayMs) => {
          const timer = timers.set(delayMs, callback);
          return () => timer.cancel();
        },
        defer: (callback) => timers.defer(callback),
      },
      random,
      sockets,
      zeroCopy: true,
      buffers,
      handlers: {
        onRaftMessage: (message, instanceId) => this.broker.onRaftMessage(message, instanceId),
        onReplicationMessage: (node, message, release) => {
          if (message.kind === "batches") hooks.onReplicated?.(id, message.payload);
          this.broker.onReplicationMessage(node, message, release);
        },
        onReplicationWritable: (node) => this.broker.onReplicationWritable(node),
        onConnection: (event) => this.broker.onPeerConnection(event),
        onRefused: (event) => this.broker.onPeerRefused(event),
        onPeerRequest: (request, respond) => this.broker.onPeerRequest(request, respond),
      },
    });
    const { firstId = 1, nodesPerMachine = 1 } = knobs;
    const rack = knobs.rackCount ? `rack ${id % knobs.rackCount}` : null;
    this.broker = new BrokerNode({
      ports: {
        clock,
        timers,
        random,
        disk,
        logger,
        ...(hooks.onEvent && { onEvent: (event) => hooks.onEvent!(id, event) }),
        network: this.network,
        buffers,
        ...(knobs.verifyingReader && { verifyingReader: knobs.verifyingReader }),
        ...(knobs.codecs ?? runLengthPorts(timers)),
      },
      options: {
        ...options,
        nodeId: id,
        incarnation,
        directoryId,
        earlierDirectoryIds,
        rack,
        machine: id - ((id - firstId) % nodesPerMachine),
        voters: joins ? [] : options.voters,
        peering: {
          address: peerAddressOf(id),
          voters: joins ? new Map() : initialVoters,
          bootstrapServers: joins ? [...initialVoters.values()] : [],
          autoJoin: joins && (knobs.joinersVote ?? true),
        },
      },
      storage: knobs.storage ?? SMALL_STORAGE,
      createBackup: knobs.createBackup,
      createTierReader: knobs.createTierReader,
      createMirror: knobs.createMirror,
      mirrorSource: knobs.mirrorSourceOf?.({ clock, timers, sockets }),
      onFatal: (error) => this.fail(error),
      onForgotten: (error) => this.#forget(error),
    });
  }

  #directoryIds(dataDir: string): ReturnType<typeof openDataDir> {
    const { disk, random } = this.#init.ports;
    try {
      return openDataDir(disk, dataDir, random);
    } catch (error) {
      this.fail(error as Error);
    }
  }

  get step(): NodeStep {
    return this.#step;
  }

  /** Recovers storage synchronously. The remaining startup steps run in later event loop turns. */
  start(): void {
    void this.network.listen();
    try {
      this.broker.recover();
    } catch (error) {
      if (error instanceof ForgottenError) this.#forget(error);
      this.fail(error as Error);
    }
    this.#inSteps([() => this.broker.startRaft(), () => this.network.start(), () => this.#awaitLeader()]);
  }

  /** Runs an action on the broker in its own event loop turn, like a client request. */
  post(action: (broker: BrokerNode) => void): void {
    this.#init.ports.process.timers.defer(() => action(this.broker));
  }

  /** SIGTERM. */
  terminate(): void {
    if (this.#step === "stopping") return;
    const { timers } = this.#init.ports.process;
    this.#step = "stopping";
    this.#cancelWait();
    this.#listener?.stopAccepting();
    let isOver = false;
    const end = (error: Error | null) => {
      if (isOver) return;
      isOver = true;
      deadline.cancel();
      this.#close(error);
    };
    const deadline = timers.set(SHUTDOWN_MS_MAX, () => end(new Error("the broker did not finish in time")));
    this.broker.shutdown(end);
  }

  /** Exits the process because of an error. Does not return. */
  fail(error: Error): never {
    const { process } = this.#init.ports;
    // If the process is already dead, the error is only a consequence of its death.
    process.requireAlive();
    this.#init.trace.event(this.id, "fatal", 0, 0, () => error.message);
    this.#init.hooks.onFatal?.(this.id, error);
    process.die("exited");
    process.requireAlive();
    throw error;
  }

  /** Unlike the server, which continues in the same process, the simulated node restarts. */
  #forget(error: ForgottenError): never {
    const { ports, knobs, hooks, trace, restartLater } = this.#init;
    const { process, disk, random } = ports;
    const { dataDir } = { ...defaultOptions(knobs.nodeCount ?? 3, knobs.firstId), ...knobs.broker };
    process.requireAlive();
    renewDirectoryId(disk, dataDir, random, error);
    trace.event(this.id, "forgotten", 0, 0, () => error.message);
    hooks.onForgotten?.(this.id);
    restartLater();
    process.die("exited");
    process.requireAlive();
    throw error;
  }

  #inSteps(steps: readonly (() => void)[]): void {
    const [first, ...others] = steps;
    if (first === undefined) return;
    this.#init.ports.process.timers.defer(() => {
      if (this.#step === "stopping") return;
      first();
      this.#inSteps(others);
    });
  }

  #awaitLeader(): void {
    this.#step = "waitingForLeader";
    this.#cancelWait = this.broker.whenLeaderKnown(() => this.#register());
  }

  #register(): void {
    this.#step = "registering";
    const { advertisedHostOf = hostOf } = this.#init.knobs;
    const endpoints = [{ listener: LISTENER, host: advertisedHostOf(this.id), port: KAFKA_PORT }];
    this.broker.register(endpoints, () => this.#open());
  }

  #open(): void {
    if (this.#step === "stopping") return;
    const { sockets, ports, knobs, hooks, trace } = this.#init;
    this.#listener = new ClientListener({
      node: this.id,
      sockets,
      process: ports.process,
      bufferBytesMax: knobs.clientBufferBytesMax ?? CLIENT_BUFFER_BYTES_MAX,
      accept: (connection) => this.broker.accept(connection),
    });
    this.#step = "ready";
    trace.event(this.id, "ready");
    hooks.onReady?.(this.id);
  }

  /**
   * The server waits until its output is flushed. The simulated process stays alive for the longest time that this may
   * take.
   */
  #close(error: Error | null): void {
    const { ports, hooks } = this.#init;
    this.#listener?.close();
    this.network.close().catch((error) => {
      // Ignore errors from a process that died while closing.
      if (!ports.process.isDead) throw error;
    });
    ports.process.timers.set(DEFAULT_LIMITS.closeTimeoutMs, () => {
      hooks.onStopped?.(this.id, error);
      ports.process.die("exited");
    });
  }
}
