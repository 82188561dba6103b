import type { Random } from "@chronik/raft-core";
import { checkKeys, flag, show } from "../checks.ts";
import type { RaftNodeError } from "../errors.ts";
import type { StateMachine } from "../machine.ts";
import { type Metadata, parseAddress } from "../members.ts";
import { NodeRuntime } from "../node-runtime.ts";
import {
  checkMachine,
  metadataOf,
  TUNING_KEYS,
  type Tuning,
  type TuningOptions,
  tuningOf,
  versionOf,
} from "../options.ts";
import { RaftNode } from "../raft-node.ts";
import { sleep } from "../timing.ts";
import { checkedMachine } from "./checked-machine.ts";
import { MemoryDisk } from "./memory-disk.ts";
import { MemoryNetwork } from "./memory-network.ts";

/** The options of {@link createTestCluster}. The timeouts and limits mean the same as those of a real node. */
export interface TestClusterOptions<Machine extends StateMachine> extends TuningOptions {
  /** Creates an empty state machine. It is called for every start of a node. */
  readonly machine: (id: number) => Machine;
  /** Number of nodes, with the ids 1, 2 and so on. Default 3. */
  readonly size?: number | undefined;
  /** Seeds the election timeouts and the losses. A run repeats exactly only with fake timers. Default 1. */
  readonly seed?: number | undefined;
  /** Default 100. */
  readonly electionTimeoutMs?: number | undefined;
  /** Default 3,000. */
  readonly timeoutMs?: number | undefined;
  /** Default 100. */
  readonly snapshotIntervalCommands?: number | undefined;
}

/** The options of one start of a test node. They mean the same as those of a real node. */
export interface TestNodeOptions {
  /** The ids of the nodes through which it joins. */
  readonly seeds?: readonly number[] | undefined;
  readonly readReplica?: boolean | undefined;
  readonly metadata?: Metadata | undefined;
}

type NodeOf<Machine extends StateMachine> = RaftNode<
  Parameters<Machine["apply"]>[0],
  Awaited<ReturnType<Machine["apply"]>>
>;

interface Process<Machine extends StateMachine> {
  readonly node: NodeOf<Machine>;
  readonly runtime: NodeRuntime;
  readonly machine: Machine;
}

/** Short times, and frequent snapshots so that `snapshot` and `restore` are tested too. */
const DEFAULTS = { electionTimeoutMs: 100, timeoutMs: 3000, snapshotIntervalCommands: 100 };

/**
 * Starts a group in memory, and resolves once it has a leader. A node that falls behind a snapshot restores it. The
 * cluster runs on the global timers, so if you replace those with fake ones, keep advancing them while you await a
 * call.
 */
export async function createTestCluster<Machine extends StateMachine>(
  options: TestClusterOptions<Machine>,
): Promise<TestCluster<Machine>> {
  const cluster = new TestCluster(options);
  try {
    await cluster.settle();
    return cluster;
  } catch (error) {
    await cluster.close().catch(() => {}); // It would throw the same error.
    throw error;
  }
}

/** Real nodes on an in-memory network and in-memory disks, with faults. */
export class TestCluster<Machine extends StateMachine> {
  readonly #createMachine: (id: number) => Machine;
  readonly #size: number;
  readonly #tuning: Tuning;
  readonly #random: Random;
  readonly #network: MemoryNetwork;
  readonly #disks = new Map<number, MemoryDisk>();
  readonly #processes = new Map<number, Process<Machine>>();
  readonly #stopping: Promise<void>[] = [];
  #lastStorageId = 0;
  #failure: Error | undefined;

  /** Not for applications. */
  constructor(options: TestClusterOptions<Machine>) {
    checkKeys(options, "the options of createTestCluster", ["machine", "size", "seed", ...TUNING_KEYS]);
    const { machine, size = 3, seed = 1 } = options;
    if (typeof machine !== "function") throw new TypeError("machine must be a function that creates a state machine");
    if (!Number.isSafeInteger(seed)) throw new RangeError(`seed must be an integer, not ${show(seed)}`);
    this.#createMachine = machine;
    this.#size = checkId(size, "size");
    this.#tuning = tuningOf(options, DEFAULTS);
    this.#random = seededRandom(seed);
    this.#network = new MemoryNetwork(this.#random);
    try {
      for (let id = 1; id <= size; id++) this.start(id);
    } catch (error) {
      for (const id of this.#running()) this.kill(id);
      throw error;
    }
  }

  /** The running nodes, by ascending id. */
  get nodes(): NodeOf<Machine>[] {
    return this.#running().map((id) => this.node(id));
  }

  /** Returns the node's current or last process. */
  node(id: number): NodeOf<Machine> {
    return this.#process(id).node;
  }

  /** Returns the state machine of the node's current or last process. */
  machine(id: number): Machine {
    return this.#process(id).machine;
  }

  /** Returns the address to pass to `add`. */
  address(id: number): string {
    return `node-${checkId(id, "a node id")}:7000`;
  }

  /**
   * Starts a stopped node on its disk, or a new node that waits for `add`, with a new state machine. Once a restarted
   * node has caught up, its state passes through `snapshot` and `restore`, so that a test shows what they lose.
   */
  start(id: number, options: TestNodeOptions = {}): NodeOf<Machine> {
    checkKeys(options, "the options of start", ["seeds", "readReplica", "metadata"]);
    const joining = {
      seeds: (options.seeds ?? []).map((seed) => this.address(seed)),
      isReadReplica: flag(options.readReplica, "readReplica"),
      metadata: metadataOf(options.metadata),
    };
    const address = this.address(id);
    if (this.#running().includes(id)) throw new Error(`node ${id} is running; kill it first`);
    const machine = this.#createMachine(id);
    const version = versionOf(checkMachine(machine));
    if (this.#running().some((other) => this.machine(other) === machine)) {
      throw new TypeError("machine must create a new state machine for each node");
    }
    const isRestart = this.#disks.has(id);
    const disk = this.#disks.get(id) ?? new MemoryDisk(++this.#lastStorageId);
    disk.crash(this.#random);
    this.#disks.set(id, disk);
    const bootstrap = Array.from({ length: this.#size }, (_, at) => ({ id: at + 1, address: this.address(at + 1) }));
    // Without kept entries, a node that falls behind is sent a snapshot, and restores it over its state.
    const tuning = { ...this.#tuning, keepEntries: 0, checkAddress: parseAddress };
    let runtime!: NodeRuntime;
    const applied = [...this.#processes.values()].map((process) => process.runtime.replica.state.commands);
    const checked = checkedMachine(machine, {
      version,
      reloadIndex: isRestart ? Math.max(...applied) : 0,
      isWritingSnapshot: () => runtime.end === null && (runtime.store.isBusy || runtime.digests.running !== null),
      onFailure: (error) => {
        if (error.code === "snapshotFailed") node.emit("warning", error);
        else this.#failure ??= error;
      },
    });
    const settings = { ...tuning, ...joining, id, address, machine: checked, version, bootstrap };
    const storage = disk.open();
    const ports = { storage, network: this.#network.open(address, storage.storageId), random: this.#random };
    const node: NodeOf<Machine> = new RaftNode((events) => (runtime = new NodeRuntime(settings, ports, events)));
    node.on("error", (error) => {
      if (node.listenerCount("error") === 1) this.#failure ??= error;
    });
    node.on("warning", (warning) => {
      const isFailure = warning.code === "snapshotFailed" || warning.code === "diverged";
      if (node.listenerCount("warning") === 1 && isFailure) this.#failure ??= warning;
    });
    this.#processes.set(id, { node, runtime, machine });
    return node;
  }

  /**
   * Stops a node at once, like a power failure. Its pending calls reject, and it stays down until {@link start}. With
   * `loseDisk`, its disk is empty at that start, so it has to be replaced.
   */
  kill(id: number, options: { readonly loseDisk?: boolean } = {}): void {
    checkKeys(options, "the options of kill", ["loseDisk"]);
    const { runtime } = this.#process(id);
    this.#disks.get(id)?.crash(this.#random);
    const stopping = runtime.stop("closed", `node ${id} was killed`);
    // The state machine of a killed node may never finish its call.
    this.#stopping.push(
      stopping.catch((error: RaftNodeError) => (error.code === "timeout" ? undefined : Promise.reject(error))),
    );
    if (options.loseDisk) this.#disks.delete(id);
  }

  /** Splits the network into these groups of ids, and one more for all other nodes. */
  partition(...groups: readonly (readonly number[])[]): void {
    if (!groups.every(Array.isArray))
      throw new TypeError("partition takes arrays of ids, such as partition([1], [2, 3])");
    const sides = new Map(groups.flatMap((group, side) => group.map((id) => [this.address(id), side] as const)));
    this.#network.connects = (one, other) => sides.get(one) === sides.get(other);
  }

  /** Loses this share of all messages, from 0 to 1. */
  loseMessages(rate: number): void {
    if (!(rate >= 0 && rate <= 1)) throw new RangeError(`the rate must be from 0 to 1, not ${show(rate)}`);
    this.#network.lossRate = rate;
  }

  /** Ends partitions and losses. */
  heal(): void {
    this.partition();
    this.loseMessages(0);
  }

  /** Resolves to the id of a leader that a majority has just confirmed. */
  async leader(): Promise<number> {
    const endMs = performance.now() + this.#tuning.timeoutMs;
    for (;;) {
      if (this.#failure !== undefined) throw this.#failure;
      const node = this.nodes.filter(({ isLeader }) => isLeader).sort((a, b) => b.status().term - a.status().term)[0];
      // A read fails on a leader that has been cut off.
      const read = node?.read(() => node.isLeader, { timeoutMs: this.#tuning.electionTimeoutMs });
      if (await read?.catch(() => false)) return node!.id as number;
      if (performance.now() > endMs) {
        throw new Error(`no leader: ${this.nodes[0]?.status().problem ?? "no majority of the nodes is connected"}`);
      }
      await sleep(this.#tuning.electionTimeoutMs / 10);
    }
  }

  /** Resolves once every running member has applied all commands that have completed, so their states can be compared. */
  async settle(): Promise<void> {
    const { members } = this.node(await this.leader()).status();
    const nodes = this.nodes.filter((node) => members.some(({ id }) => id === node.id));
    await Promise.all(nodes.map((node) => node.read(() => {}))).catch((error: unknown) => {
      throw this.#failure ?? error;
    });
    // A node that has just failed reports its error once it has released its resources.
    const failed = [...this.#processes.values()].filter(({ runtime }) => runtime.end?.state === "failed");
    await Promise.allSettled(failed.map(({ node }) => node.close()));
    if (this.#failure !== undefined) throw this.#failure;
  }

  /** Stops all nodes. Rejects if a node or a snapshot has failed or a node has diverged, unless the test listened. */
  async close(): Promise<void> {
    for (const id of this.#processes.keys()) this.kill(id);
    await Promise.all(this.#stopping);
    if (this.#failure !== undefined) throw this.#failure;
  }

  #running(): number[] {
    return [...this.#processes.keys()].filter((id) => this.#process(id).runtime.end === null).sort((a, b) => a - b);
  }

  #process(id: number): Process<Machine> {
    const process = this.#processes.get(id);
    if (process !== undefined) return process;
    throw new RangeError(`there is no node ${show(id)}; the ids are ${[...this.#processes.keys()].join(", ")}`);
  }
}

function checkId(value: number, name: string): number {
  if (Number.isInteger(value) && value >= 1 && value <= 1000) return value;
  throw new RangeError(`${name} must be an integer from 1 to 1,000, not ${show(value)}`);
}

/** The Lehmer generator of Park and Miller. */
function seededRandom(seed: number): Random {
  const modulus = 2 ** 31 - 1;
  let state = (Math.abs(seed) % (modulus - 1)) + 1;
  return {
    below(bound) {
      state = (state * 48_271) % modulus;
      return state % bound;
    },
  };
}
