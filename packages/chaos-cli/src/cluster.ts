import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { Address } from "./address.ts";
import type { Command } from "./chronik-command.ts";
import { ClusterUnderTest, type NodeAction } from "./cluster-under-test.ts";
import { findFreePorts } from "./free-ports.ts";
import { NodeProcess } from "./node-process.ts";
import { type ProcessUsage, readProcessUsage } from "./process-usage.ts";
import type { ClientSecurity } from "./security/client-security.ts";
import type { ClusterSecurity } from "./security/cluster-security.ts";
import { within } from "./wait-for.ts";

/** Options of {@link Cluster.prepare}. */
export interface ClusterOptions {
  readonly chronik: Command;
  /** Directory for the nodes' data and logs. */
  readonly directory: string;
  /** Default 3. */
  readonly nodeCount?: number | undefined;
  /** First of three consecutive ports per node: all Kafka ports, then Raft, then admin. Undefined picks free ports. */
  readonly basePort: number | undefined;
  /** Extra settings for a node, each as name=value. */
  readonly overrides?: ((nodeId: number) => readonly string[]) | undefined;
  /** Whether to use mutual TLS between nodes, and TLS with SASL for clients. Default false. */
  readonly secure?: boolean | undefined;
  /** Called for each lifecycle action. */
  readonly onNodeAction?: ((nodeId: number, action: NodeAction) => void) | undefined;
  readonly signal: AbortSignal;
}

interface Ports {
  readonly kafka: number;
  readonly raft: number;
  readonly admin: number;
}

/** Node ids of a default cluster. */
export const NODE_IDS = [1, 2, 3] as const;
const PORTS_PER_NODE = 3;
const HOST = "127.0.0.1";
const READY_MS_MAX = 60_000;
const STOP_MS_MAX = 15_000;
const WAIT_MS_MAX = 60_000;

/** A cluster of three or more node processes that can be killed, suspended and restarted individually. */
export class Cluster extends ClusterUnderTest {
  readonly #options: ClusterOptions;
  readonly #ports: ReadonlyMap<number, Ports>;
  readonly #processes = new Map<number, NodeProcess>();
  readonly #clusterId = `chaos-${process.pid}`;
  readonly #security: ClusterSecurity | undefined;
  #chronik: Command;
  #settings: ClusterOptions["overrides"];

  private constructor(options: ClusterOptions, ports: ReadonlyMap<number, Ports>, security?: ClusterSecurity) {
    const bootstrapServers = [...ports.values()].map(({ kafka }) => `${HOST}:${kafka}`);
    super({ access: { bootstrapServers, security: security?.client }, waitMsMax: WAIT_MS_MAX, signal: options.signal });
    this.#options = options;
    this.#security = security;
    this.#chronik = options.chronik;
    this.#ports = ports;
  }

  /** Allocates ports without starting any node. */
  static async prepare(options: ClusterOptions): Promise<Cluster> {
    mkdirSync(options.directory, { recursive: true });
    const count = options.nodeCount ?? NODE_IDS.length;
    const base = options.basePort ?? (await findFreePorts(PORTS_PER_NODE * count));
    const ports = assignPorts(base, count);
    if (!options.secure) return new Cluster(options, ports);
    // The certificate library is slow to load.
    const { secure } = await import("./security/cluster-security.ts");
    return new Cluster(options, ports, await secure(join(options.directory, "certificates"), [...ports.keys()], HOST));
  }

  /** Client credentials, or undefined for a plaintext cluster. */
  get clientSecurity(): ClientSecurity | undefined {
    return this.#security?.client;
  }

  /** The directory of the nodes' data and logs. */
  get directory(): string {
    return this.#options.directory;
  }

  /** The ids of all nodes, whether or not they are running. */
  get nodeIds(): number[] {
    return [...this.#ports.keys()];
  }

  /** The ports of all nodes. */
  get ports(): number[] {
    return [...this.#ports.values()].flatMap(({ kafka, raft, admin }) => [kafka, raft, admin]);
  }

  /** Returns a node's client address. */
  address(nodeId: number): Address {
    return { host: HOST, port: this.#ports.get(nodeId)!.kafka, security: this.#security?.client };
  }

  /** Sets the command that nodes run from their next start. Defaults to the one in the options. */
  install(chronik: Command = this.#options.chronik): void {
    this.#chronik = chronik;
  }

  /** Sets further settings, each as name=value, that nodes use from their next start. */
  configure(settings: (nodeId: number) => readonly string[]): void {
    this.#settings = settings;
  }

  /** Starts these nodes, and resolves when all of them serve clients. */
  async start(nodeIds: readonly number[] = this.nodeIds): Promise<void> {
    this.#options.signal.throwIfAborted();
    const { directory } = this.#options;
    const started = nodeIds.map((nodeId) => {
      const logFile = join(directory, `node-${nodeId}.log`);
      const node = new NodeProcess({ nodeId, command: this.#command(nodeId), logFile });
      this.#processes.set(nodeId, node);
      this.#options.onNodeAction?.(nodeId, "started");
      return node;
    });
    const limit = { what: `nodes ${nodeIds.join(", ")} to be ready`, timeoutMs: READY_MS_MAX };
    await within({ ...limit, signal: this.#options.signal }, Promise.all(started.map((node) => node.ready())));
  }

  /** Sends SIGKILL synchronously, and resolves when the processes have exited. */
  async kill(nodeIds: readonly number[] = this.nodeIds): Promise<void> {
    const nodes = this.#running(nodeIds, "killed");
    this.faultMs = performance.now();
    await Promise.all(nodes.map((node) => node.kill()));
  }

  /** Stops these nodes with SIGTERM. Returns a description of each node that did not shut down cleanly. */
  async stop(nodeIds: readonly number[] = this.nodeIds): Promise<string[]> {
    const nodes = this.#running(nodeIds, "stopped");
    const ends = await Promise.all(nodes.map(async (node) => ({ node, how: await node.stop(STOP_MS_MAX) })));
    return ends.filter(({ how }) => how !== "exit code 0").map(({ node, how }) => `node ${node.nodeId} (${how})`);
  }

  /** Suspends a node with SIGSTOP. Its connections stay open. */
  pause(nodeId: number): void {
    this.faultMs = performance.now();
    this.#processes.get(nodeId)?.signal("SIGSTOP");
    this.#options.onNodeAction?.(nodeId, "paused");
  }

  /** Resumes a node with SIGCONT. */
  resume(nodeId: number): void {
    this.#processes.get(nodeId)?.signal("SIGCONT");
    this.#options.onNodeAction?.(nodeId, "resumed");
  }

  /** Returns those of the nodes that are running, and reports the action for each. */
  #running(nodeIds: readonly number[], action: NodeAction): NodeProcess[] {
    const nodes = nodeIds.flatMap((nodeId) => this.#processes.get(nodeId) ?? []).filter((node) => node.isRunning);
    for (const { nodeId } of nodes) this.#options.onNodeAction?.(nodeId, action);
    return nodes;
  }

  /**
   * Returns the id of the node's latest process, or undefined if it has had none.
   *
   * @internal
   */
  pid(nodeId: number): number | undefined {
    return this.#processes.get(nodeId)?.pid;
  }

  /** Returns the resource usage of the node's current process, or undefined if it is unavailable. */
  usage(nodeId: number): ProcessUsage | undefined {
    const pid = this.pid(nodeId);
    return pid === undefined ? undefined : readProcessUsage(pid);
  }

  /** Kills all processes. */
  async killAll(): Promise<void> {
    await Promise.all([...this.#processes.values()].map((node) => node.kill()));
  }

  protected responsiveNodes(): number[] {
    return [...this.#processes.values()].filter((node) => node.isAwake).map(({ nodeId }) => nodeId);
  }

  /** Returns the base URL of a node's admin listener. */
  adminUrl(nodeId: number): string {
    return `http://${HOST}:${this.#ports.get(nodeId)!.admin}`;
  }

  /** Reads a node's Raft term from its admin listener. */
  async raftTerm(nodeId: number): Promise<number> {
    const term = (await this.#status(nodeId)).raft?.term;
    if (typeof term !== "number") throw new Error(`node ${nodeId} reports no term on its admin listener`);
    return term;
  }

  /** Reads the cluster's metadata feature level from a node's admin listener. Undefined for versions without one. */
  async featureLevel(nodeId: number): Promise<number | undefined> {
    return (await this.#status(nodeId)).featureLevel;
  }

  async #status(
    nodeId: number,
  ): Promise<{ readonly raft?: { readonly term?: number }; readonly featureLevel?: number }> {
    const headers = this.#security === undefined ? {} : { authorization: `Bearer ${this.#security.adminToken}` };
    const response = await fetch(`${this.adminUrl(nodeId)}/status`, { headers });
    return (await response.json()) as object;
  }

  #command(nodeId: number): Command {
    const { kafka, raft, admin } = this.#ports.get(nodeId)!;
    const voters = [...this.#ports].map(([id, ports]) => `${id}@${HOST}:${ports.raft}`);
    const listener = this.#security === undefined ? "PLAINTEXT" : "CLIENTS";
    const overrides = [
      `node.id=${nodeId}`,
      `cluster.id=${this.#clusterId}`,
      `log.dirs=${join(this.#options.directory, `node-${nodeId}`)}`,
      `listeners=${listener}://${HOST}:${kafka},CONTROLLER://${HOST}:${raft}`,
      `controller.quorum.voters=${voters.join(",")}`,
      `chronik.admin.port=${admin}`,
      "default.replication.factor=3",
      "min.insync.replicas=2",
      // The groups here have a single member, so there is no need to wait for others.
      "group.initial.rebalance.delay.ms=0",
      ...(this.#security?.settings(nodeId) ?? []),
      ...(this.#options.overrides?.(nodeId) ?? []),
      ...(this.#settings?.(nodeId) ?? []),
    ];
    const [program, ...args] = this.#chronik;
    return [program, ...args, "start", "--supervised", ...overrides.flatMap((each) => ["--override", each])];
  }
}

function assignPorts(base: number, count: number): Map<number, Ports> {
  return new Map(
    Array.from({ length: count }, (_, index) => {
      const kafka = base + index;
      return [index + 1, { kafka, raft: kafka + count, admin: kafka + 2 * count }];
    }),
  );
}
