import type { BrokerNode } from "@chronik/broker";
import { assemblyOf, type NodeAssembly } from "@chronik/broker/internal";
import { type ProcessPorts, SimMachine } from "../machine/sim-machine.ts";
import type { Death } from "../machine/sim-process.ts";
import type { SimNetwork } from "../network/sim-network.ts";
import type { EventQueue } from "../world/event-queue.ts";
import type { RandomStreams } from "../world/random-streams.ts";
import type { Trace } from "../world/trace.ts";
import { hostOf, KAFKA_PORT } from "./addresses.ts";
import { type ClusterKnobs, DEFAULT_DISK_LATENCY } from "./knobs.ts";
import { type NodeHooks, SimNode } from "./sim-node.ts";

/** Restart delay of a node whose directory got a new id. */
const RESTART_MS = 20;

/** Callbacks that report events synchronously. Observers must not modify any state. */
export interface ClusterHooks extends NodeHooks {
  /** Called after each callback that a node completes without dying. */
  onStep?(id: number): void;
  /** Called when a process starts, before any of its code runs. */
  onStart?(id: number): void;
  /** Called when a process has exited, for any reason. */
  onDeath?(id: number, death: Death): void;
  /** Called when a node's code throws, which is always a bug. By default, the run fails. */
  onThrow?(id: number, error: unknown): void;
}

export interface SimClusterInit {
  readonly streams: RandomStreams;
  readonly queue: EventQueue;
  readonly network: SimNetwork;
  readonly trace: Trace;
  readonly knobs?: ClusterKnobs;
  readonly hooks?: ClusterHooks;
}

/**
 * A deterministic cluster of simulated machines on a simulated network. Each machine runs the production code, from the
 * peer network's sockets down to the bytes on disk.
 *
 * Use {@link machine} to start, kill and break machines. They do not restart automatically.
 */
export class SimCluster {
  readonly #init: SimClusterInit;
  /** Sorted by id. Machines from {@link add} come last. */
  readonly #machines: SimMachine[];
  readonly #firstId: number;
  readonly #initialVoterCount: number;
  readonly #retired = new Set<number>();
  readonly #leaving = new Set<number>();
  readonly #nodes = new Map<number, SimNode>();

  constructor(init: SimClusterInit) {
    this.#init = init;
    const count = init.knobs?.nodeCount ?? 3;
    this.#initialVoterCount = count;
    this.#firstId = init.knobs?.firstId ?? 1;
    this.#machines = Array.from({ length: count }, (_, index) => this.#makeMachine(this.#firstId + index));
  }

  /** The machines of all current and joining members. */
  get machines(): readonly SimMachine[] {
    return this.#machines.filter(({ id }) => !this.#retired.has(id));
  }

  /** All nodes, up or down. */
  get ids(): number[] {
    return this.machines.map(({ id }) => id);
  }

  /** Nodes whose process is running or suspended. */
  get liveNodes(): number[] {
    return this.machines.filter(({ isUp }) => isUp).map(({ id }) => id);
  }

  /** Nodes that serve clients. */
  get readyNodes(): number[] {
    return this.liveNodes.filter((id) => this.#nodes.get(id)?.step === "ready");
  }

  /** The bootstrap servers for clients. */
  get bootstrap(): { readonly host: string; readonly port: number }[] {
    return this.ids.map((id) => ({ host: hostOf(id), port: KAFKA_PORT }));
  }

  machine(id: number): SimMachine {
    const machine = this.#machines[id - this.#firstId];
    if (machine === undefined) throw new RangeError(`no node ${id} in this cluster`);
    return machine;
  }

  /** Returns the node's current incarnation, or null while it is down. */
  simNode(id: number): SimNode | null {
    return this.#nodes.get(id) ?? null;
  }

  /** Returns the broker, or null while it is down. */
  node(id: number): BrokerNode | null {
    return this.#nodes.get(id)?.broker ?? null;
  }

  /** Returns a node's components for inspection, or null while it is down or its storage is not open. */
  inspect(id: number): NodeAssembly | null {
    const node = this.node(id);
    return node === null ? null : assemblyOf(node);
  }

  /** Adds a machine without starting it. Its node joins the cluster on start. */
  add(): SimMachine {
    const machine = this.#makeMachine(this.#firstId + this.#machines.length);
    this.#machines.push(machine);
    return machine;
  }

  /** Marks a node as permanently removed, so that it is neither restarted nor waited for. */
  retire(id: number): void {
    this.#retired.add(id);
  }

  isRetired(id: number): boolean {
    return this.#retired.has(id);
  }

  /** Records that an operator has requested the node's removal. */
  removalRequested(id: number): void {
    this.#leaving.add(id);
  }

  /**
   * An initial voter that is being removed and loses its disk before it stops rejoins as a learner, because initial
   * voters do not auto-join.
   */
  mayRejoinAsLearner(id: number): boolean {
    return this.#leaving.has(id) && id < this.#firstId + this.#initialVoterCount;
  }

  startAll(): void {
    for (const machine of this.machines) machine.start();
  }

  #makeMachine(id: number): SimMachine {
    const { queue, trace, streams, knobs = {}, hooks = {}, network } = this.#init;
    return new SimMachine({
      id,
      queue,
      trace,
      streams,
      diskLatency: knobs.diskLatency ?? DEFAULT_DISK_LATENCY,
      writesLater: knobs.writesLater ?? false,
      reportsFreeSpace: knobs.reportsFreeSpace ?? false,
      journalFreeBytesMax: knobs.journalFreeBytesMax,
      clockSkewPpm: knobs.clockSkewPpm?.[id - this.#firstId] ?? 0,
      boot: (ports) => this.#boot(id, ports),
      hooks: {
        onStep: () => hooks.onStep?.(id),
        onStart: () => hooks.onStart?.(id),
        onDeath: (death) => {
          network.processEnded(hostOf(id), death);
          this.#nodes.delete(id);
          hooks.onDeath?.(id, death);
        },
        onThrow: (error) => this.#onThrow(id, error),
      },
    });
  }

  #boot(id: number, ports: ProcessPorts): SimNode {
    const { queue, trace, knobs = {}, hooks = {}, network } = this.#init;
    const sockets = network.sockets(hostOf(id), ports.process);
    const restartLater = () => queue.after(RESTART_MS, () => this.machine(id).start());
    const own = { ...knobs, ...(knobs.brokerOf && { broker: knobs.brokerOf(id) }) };
    const node = new SimNode({ id, ports, sockets, trace, restartLater, knobs: own, hooks });
    this.#nodes.set(id, node);
    node.start();
    return node;
  }

  #onThrow(id: number, error: unknown): void {
    const { trace, hooks = {} } = this.#init;
    trace.event(id, "throw", 0, 0, () => String((error as Error).stack ?? error));
    if (hooks.onThrow === undefined) throw new Error(`node ${id} threw: ${String(error)}`, { cause: error });
    hooks.onThrow(id, error);
  }
}
