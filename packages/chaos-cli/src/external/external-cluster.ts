import { join } from "node:path";
import { formatAddress } from "@chronik/common";
import type { Address } from "../address.ts";
import { Brokers } from "../brokers.ts";
import { ClusterUnderTest, type ExternalAction, type Network } from "../cluster-under-test.ts";
import { waitFor } from "../wait-for.ts";
import type { ClusterFile } from "./cluster-file.ts";
import { healthProblem, METADATA_MS_MAX } from "./discovery.ts";
import { type FaultCommand, NodeControl, type UndoCommand } from "./node-control.ts";

/** Other clients use the cluster too, so it is polled less often than a local one. */
const POLL_MS = 50;
const HEALTH_POLL_MS = 500;
/** How long the other nodes get to return if a command has failed, since they may lack a quorum. */
const AFTER_FAILURE_MS_MAX = 30_000;

const ACTIONS: Readonly<Record<FaultCommand | UndoCommand, ExternalAction>> = {
  kill: "killed",
  stop: "stopped",
  start: "started",
  pause: "paused",
  resume: "resumed",
  disconnect: "disconnected",
  reconnect: "reconnected",
};

export interface ExternalClusterOptions {
  readonly file: ClusterFile;
  readonly addresses: ReadonlyMap<number, Address>;
  /** Receives the output of each node's commands. */
  readonly directory: string;
  readonly onNodeAction?: ((nodeId: number, action: ExternalAction) => void) | undefined;
  /** Called if a command fails after its fault has taken effect, when the scenario has already continued. */
  readonly onFailure: (error: Error) => void;
  readonly signal: AbortSignal;
}

/** A cluster that was already running, and whose nodes are controlled by the commands of a cluster file. */
export class ExternalCluster extends ClusterUnderTest {
  override readonly external: NonNullable<ClusterUnderTest["external"]>;
  readonly #options: ExternalClusterOptions;
  readonly #addresses: Map<number, Address>;
  readonly #nodes = new Map<number, NodeControl>();
  readonly #brokers: Brokers;

  constructor(options: ExternalClusterOptions) {
    const { file, addresses, signal } = options;
    // The file may name one server only, which a fault can take down.
    const advertised = [...file.nodes.keys()].map((nodeId) => formatAddress(addresses.get(nodeId)!));
    const bootstrapServers = [...new Set([...advertised, ...file.bootstrapServers])];
    const access = { bootstrapServers, commandConfig: file.commandConfig };
    super({ access, waitMsMax: file.timeoutMs, pollMs: POLL_MS, signal });
    this.#options = options;
    this.#addresses = new Map(addresses);
    this.#brokers = new Brokers(access);
    for (const [nodeId, commands] of file.nodes) {
      const logFile = join(options.directory, `commands-${nodeId}.log`);
      const { directory, timeoutMs } = file;
      this.#nodes.set(nodeId, new NodeControl({ nodeId, commands, access, directory, logFile, timeoutMs, signal }));
    }
    const network: Network = {
      disconnect: (nodeId) => this.#disconnect(nodeId),
      reconnect: (nodeId) => this.#undo("reconnect", nodeId).then(() => this.#awaitReady(nodeId)),
    };
    const canDisconnect = [...file.nodes.values()].every((commands) => commands.disconnect !== undefined);
    this.external = { sessionTimeoutMs: file.sessionTimeoutMs, network: canDisconnect ? network : undefined };
  }

  get nodeIds(): number[] {
    return [...this.#nodes.keys()];
  }

  address(nodeId: number): Address {
    return this.#addresses.get(nodeId)!;
  }

  async start(nodeIds: readonly number[] = this.nodeIds): Promise<void> {
    await Promise.all(nodeIds.map((nodeId) => this.#undo("start", nodeId).then(() => this.#awaitReady(nodeId))));
  }

  async kill(nodeIds: readonly number[] = this.nodeIds): Promise<void> {
    await Promise.all(nodeIds.map((nodeId) => this.#inject("kill", nodeId)));
  }

  /** A node's exit code is unknown here, so only a failed command is reported, as an error. */
  async stop(nodeIds: readonly number[] = this.nodeIds): Promise<string[]> {
    await Promise.all(nodeIds.map((nodeId) => this.#inject("stop", nodeId)));
    return [];
  }

  pause(nodeId: number): Promise<void> {
    return this.#inject("pause", nodeId);
  }

  resume(nodeId: number): Promise<void> {
    return this.#undo("resume", nodeId);
  }

  override async waitForHealth(): Promise<void> {
    const { file, signal } = this.#options;
    const limits = { what: "the cluster to be healthy", timeoutMs: this.waitMsMax, pollMs: HEALTH_POLL_MS, signal };
    await waitFor(limits, async () => {
      const problem = healthProblem(await this.#brokers.metadata(null, undefined, METADATA_MS_MAX), file);
      if (problem !== undefined) throw new Error(problem);
      return true;
    });
  }

  /** Resolves when no command is running. */
  async idle(): Promise<void> {
    await Promise.all([...this.#nodes.values()].map((node) => node.idle()));
  }

  /**
   * Undoes all faults, and waits until every node serves clients. Call it after the signal has been aborted.
   *
   * @returns The reason for each node that is not back.
   */
  async restore(print: (line: string) => void): Promise<Map<number, string>> {
    const nodes = [...this.#nodes].map(async ([nodeId, node]) => ({ nodeId, failures: await node.restore(print) }));
    const results = await Promise.all(nodes);
    const hasFailed = results.some(({ failures }) => failures.size > 0);
    const timeoutMs = Math.min(this.waitMsMax, hasFailed ? AFTER_FAILURE_MS_MAX : this.waitMsMax);
    const problems = results.map(async ({ nodeId, failures }): Promise<[number, string][]> => {
      const [ready] = await Promise.allSettled([this.#awaitReady(nodeId, { timeoutMs })]);
      // A node that serves clients needs no start and no resume, but it may still be cut off from some peers.
      if (ready.status === "fulfilled") return failures.has("reconnect") ? [[nodeId, failures.get("reconnect")!]] : [];
      return [[nodeId, [...failures.values()].join("; ") || (ready.reason as Error).message]];
    });
    return new Map((await Promise.all(problems)).flat());
  }

  override close(): void {
    super.close();
    this.#brokers.close();
  }

  responsiveNodes(): number[] {
    return this.nodeIds.filter((nodeId) => !this.#nodes.get(nodeId)!.hasFault);
  }

  #inject(fault: FaultCommand, nodeId: number): Promise<void> {
    const { onNodeAction, onFailure } = this.#options;
    // A clean shutdown takes time, and moves the leaders before the node is gone.
    if (fault === "stop") onNodeAction?.(nodeId, ACTIONS[fault]);
    return new Promise((resolve, reject) => {
      const onEffect = (atMs: number) => {
        this.faultMs = atMs;
        if (fault !== "stop") onNodeAction?.(nodeId, ACTIONS[fault]);
        resolve();
      };
      const node = this.#nodes.get(nodeId)!;
      node.inject(fault, this.address(nodeId), onEffect).catch((error: Error) => {
        onFailure(error);
        reject(error);
      });
    });
  }

  async #undo(command: UndoCommand, nodeId: number): Promise<void> {
    const node = this.#nodes.get(nodeId)!;
    await node.idle();
    this.#options.onNodeAction?.(nodeId, ACTIONS[command]);
    await node.undo(command);
  }

  async #disconnect(nodeId: number): Promise<void> {
    await this.#inject("disconnect", nodeId);
    const what = `the other nodes to drop node ${nodeId} after its disconnect command`;
    await waitFor({ what, timeoutMs: this.waitMsMax, pollMs: POLL_MS, signal: this.#options.signal }, async () => {
      const views = await Promise.all(this.responsiveNodes().map((other) => this.view(other)));
      return views.some(({ brokerIds }) => brokerIds.includes(nodeId)) ? undefined : true;
    });
  }

  /** Waits until the node counts itself among the live brokers. It may have returned with a new address. */
  async #awaitReady(nodeId: number, limits?: { readonly timeoutMs: number }): Promise<void> {
    const { signal, onNodeAction } = this.#options;
    const wait = { what: `node ${nodeId} to serve clients`, pollMs: POLL_MS };
    await waitFor({ ...wait, ...(limits ?? { timeoutMs: this.waitMsMax, signal }) }, async () => {
      const [own] = await Promise.allSettled([this.view(nodeId)]);
      if (own.status === "fulfilled") return own.value.brokerIds.includes(nodeId) ? true : undefined;
      const [other] = await Promise.allSettled([this.#brokers.metadata([])]);
      const broker =
        other.status === "fulfilled" ? other.value.brokers.find((one) => one.nodeId === nodeId) : undefined;
      if (broker !== undefined) this.#addresses.set(nodeId, { host: broker.host, port: broker.port });
      throw own.reason;
    });
    if (limits === undefined) onNodeAction?.(nodeId, "ready");
  }
}
