import { join } from "node:path";
import { ClientError } from "@chronik/client";
import { formatAddress } from "@chronik/common";
import type { Address } from "../address.ts";
import { Brokers } from "../brokers.ts";
import { ClusterUnderTest, type ExternalAction, type Network } from "../cluster-under-test.ts";
import { type Wait, waitFor } from "../wait-for.ts";
import type { ClusterFile } from "./cluster-file.ts";
import { formatCommand } from "./command-template.ts";
import { healthProblem, METADATA_MS_MAX } from "./discovery.ts";
import { type FaultCommand, NodeControl, type UndoCommand } from "./node-control.ts";
import { ATTEMPTS, describeNoReturn, NotLiveError, restoreNode } from "./restore-node.ts";

/** Other clients use the cluster too, so it is polled less often than a local one. */
const POLL_MS = 50;
const HEALTH_POLL_MS = 500;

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
  /** The advertised addresses, by node id. The cluster updates them if a node returns with another one. */
  readonly addresses: Map<number, Address>;
  /** Receives the output of each node's commands. */
  readonly directory: string;
  readonly onNodeAction?: ((nodeId: number, action: ExternalAction, agoMs?: number) => void) | undefined;
  readonly print: (line: string) => void;
  /** Called if a command fails after its fault has taken effect, when the scenario has already continued. */
  readonly onFailure: (error: Error) => void;
  readonly signal: AbortSignal;
}

/** A cluster that was already running, and whose nodes are controlled by the commands of a cluster file. */
export class ExternalCluster extends ClusterUnderTest {
  override readonly external: NonNullable<ClusterUnderTest["external"]>;
  readonly #options: ExternalClusterOptions;
  readonly #nodes = new Map<number, NodeControl>();
  readonly #brokers: Brokers;

  constructor(options: ExternalClusterOptions) {
    const { file, addresses, print, signal } = options;
    // The file may name one server only, which a fault can take down.
    const advertised = [...file.nodes.keys()].map((nodeId) => formatAddress(addresses.get(nodeId)!));
    const bootstrapServers = [...new Set([...advertised, ...file.bootstrapServers])];
    const access = { bootstrapServers, commandConfig: file.commandConfig };
    super({ access, waitMsMax: file.timeoutMs, pollMs: POLL_MS, signal });
    this.#options = options;
    this.#brokers = new Brokers(access);
    const isAnyNodeSuspended = () => [...this.#nodes.values()].some(({ pending }) => pending.includes("resume"));
    for (const [nodeId, commands] of file.nodes) {
      const logFile = join(options.directory, `commands-${nodeId}.log`);
      const { directory, timeoutMs } = file;
      this.#nodes.set(
        nodeId,
        new NodeControl({ nodeId, commands, access, directory, logFile, timeoutMs, print, isAnyNodeSuspended, signal }),
      );
    }
    const network: Network = {
      disconnect: (nodeId) => this.#disconnect(nodeId),
      reconnect: (nodeId) => this.#reconnect(nodeId),
    };
    const canDisconnect = [...file.nodes.values()].every((commands) => commands.disconnect !== undefined);
    this.external = { sessionTimeoutMs: file.sessionTimeoutMs, network: canDisconnect ? network : undefined };
  }

  get nodeIds(): number[] {
    return [...this.#nodes.keys()];
  }

  address(nodeId: number): Address {
    return this.#options.addresses.get(nodeId)!;
  }

  async start(nodeIds: readonly number[] = this.nodeIds): Promise<void> {
    await Promise.all(nodeIds.map((nodeId) => this.#startNode(nodeId)));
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

  async resume(nodeId: number): Promise<void> {
    await this.#undo("resume", nodeId);
    // A response is enough, because the cluster may have no quorum that could count the node as live.
    const limits = { timeoutMs: this.waitMsMax, signal: this.#options.signal };
    await this.#awaitRecovery(nodeId, limits, () => this.view(nodeId)).catch((error: Error) => {
      throw this.#noReturn("resume", nodeId, error);
    });
  }

  override waitForHealth(): Promise<void> {
    return this.#awaitHealth(this.#options.signal);
  }

  /** Asks every node, because one that has just returned may still report the state from before its fault. */
  async #awaitHealth(signal?: AbortSignal): Promise<void> {
    const { file } = this.#options;
    const limits = { what: "the cluster to be healthy", timeoutMs: this.waitMsMax, pollMs: HEALTH_POLL_MS, signal };
    await waitFor(limits, async () => {
      for (const nodeId of this.nodeIds) {
        const problem = healthProblem(await this.#brokers.metadata(null, this.address(nodeId), METADATA_MS_MAX), file);
        if (problem !== undefined) throw new Error(problem);
      }
      return true;
    });
  }

  /** Resolves when no command is running. */
  async idle(): Promise<void> {
    await Promise.all([...this.#nodes.values()].map((node) => node.idle()));
  }

  /**
   * Undoes all faults, and waits until the cluster is healthy. Call it after the signal has been aborted.
   *
   * @returns The reason for each node that is not back, or else why the cluster is not healthy.
   */
  async restore(): Promise<{ readonly notRestored: Map<number, string>; readonly unhealthy?: string }> {
    await this.idle();
    const notRestored = await this.#restoreNodes();
    if (notRestored.size > 0) return { notRestored };
    const [health] = await Promise.allSettled([this.#awaitHealth()]);
    if (health.status === "fulfilled") return { notRestored };
    // A node may have failed after it was found ready.
    return { notRestored: await this.#restoreNodes(), unhealthy: (health.reason as Error).message };
  }

  async #restoreNodes(): Promise<Map<number, string>> {
    const { file, print, onNodeAction } = this.#options;
    // A shutdown that has waited for the other nodes continues once they are back.
    const hasSeveralFaults = [...this.#nodes.values()].filter(({ fault }) => fault !== undefined).length > 1;
    const problems = [...this.#nodes].map(async ([nodeId, node]): Promise<[number, string][]> => {
      const hadFault = node.fault !== undefined;
      await node.settle(hasSeveralFaults ? this.waitMsMax : 0);
      let hadCommand = false;
      const problem = await restoreNode({
        nodeId,
        node,
        timeoutMs: this.waitMsMax,
        awaitReady: (timeoutMs) => this.#awaitReady(nodeId, { timeoutMs }),
        onCommand(name) {
          const command = file.nodes.get(nodeId)![name];
          if (command === undefined) return;
          hadCommand = true;
          print(`restoring node ${nodeId}: ${formatCommand(command)}`);
          onNodeAction?.(nodeId, ACTIONS[name]);
        },
        onFailure: (error) => print(error.message),
      });
      if (hadCommand && !hadFault) {
        print(
          `warning: node ${nodeId} did not serve clients although it had no fault; did a command hit the wrong node?`,
        );
      }
      if (problem === undefined && hadCommand) onNodeAction?.(nodeId, "ready");
      return problem === undefined ? [] : [[nodeId, problem]];
    });
    return new Map((await Promise.all(problems)).flat());
  }

  override close(): void {
    super.close();
    this.#brokers.close();
  }

  responsiveNodes(): number[] {
    return this.nodeIds.filter((nodeId) => this.#nodes.get(nodeId)!.pending.length === 0);
  }

  #inject(fault: FaultCommand, nodeId: number): Promise<void> {
    const { onNodeAction, onFailure } = this.#options;
    // A clean shutdown takes time, and moves the leaders before the node is gone.
    if (fault === "stop") onNodeAction?.(nodeId, ACTIONS[fault]);
    return new Promise((resolve, reject) => {
      const onEffect = (atMs: number) => {
        this.faultMs = atMs;
        if (fault !== "stop") onNodeAction?.(nodeId, ACTIONS[fault], performance.now() - atMs);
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

  async #reconnect(nodeId: number): Promise<void> {
    await this.#undo("reconnect", nodeId);
    await this.#awaitReturn(nodeId).catch((error: Error) => {
      throw this.#noReturn("reconnect", nodeId, error);
    });
  }

  #noReturn(command: UndoCommand, nodeId: number, cause: Error): Error {
    if (this.#options.signal.aborted) return cause;
    return new Error(describeNoReturn(command, { nodeId, timeoutMs: this.waitMsMax, reason: cause.message }), {
      cause,
    });
  }

  /** Repeats the command until the node responds, because it does nothing while the old process is still exiting. */
  async #startNode(nodeId: number): Promise<void> {
    const { print, signal } = this.#options;
    let isRunning = false;
    for (const [attempt, share] of ATTEMPTS.entries()) {
      if (!isRunning) await this.#undo("start", nodeId);
      const [ready] = await Promise.allSettled([this.#awaitReturn(nodeId, share * this.waitMsMax)]);
      if (ready.status === "fulfilled") return;
      if (signal.aborted || attempt === ATTEMPTS.length - 1) throw this.#noReturn("start", nodeId, ready.reason);
      isRunning = ready.reason instanceof NotLiveError;
      if (!isRunning) print(`waiting for node ${nodeId} to start; repeating its start command as a precaution`);
    }
  }

  async #awaitReturn(nodeId: number, timeoutMs: number = this.waitMsMax): Promise<void> {
    const { signal, onNodeAction } = this.#options;
    await this.#awaitReady(nodeId, { timeoutMs, signal });
    onNodeAction?.(nodeId, "ready");
  }

  /**
   * Waits until the node responds, and every node that responds counts it among the live brokers. Its own word is not
   * enough, because an isolated node still lists itself.
   */
  async #awaitReady(nodeId: number, limits: Pick<Wait, "timeoutMs" | "signal">): Promise<void> {
    await this.#awaitRecovery(nodeId, limits, async () => {
      const address = this.address(nodeId);
      const own = this.#brokers.metadata([], address);
      const peers = this.responsiveNodes().filter((other) => other !== nodeId);
      const views = await Promise.allSettled([
        own,
        ...peers.map((peer) => this.#brokers.metadata([], this.address(peer))),
      ]);
      const responses = views.flatMap((view) => (view.status === "fulfilled" ? [view.value] : []));
      // If all nodes have moved, only the file's bootstrap servers lead to them.
      // Their errors are about other nodes, so the node's own is reported.
      if (responses.length === 0) responses.push(await this.#brokers.metadata([]).catch(() => own));
      const listed = responses.map(({ brokers }) => brokers.find((one) => one.nodeId === nodeId));
      const moved = listed.find((broker) => broker && formatAddress(broker) !== formatAddress(address));
      if (moved) this.#options.addresses.set(nodeId, { host: moved.host, port: moved.port });
      await own;
      if (listed.includes(undefined)) throw new NotLiveError("not all nodes count it among the live brokers");
      return moved ? undefined : true;
    });
  }

  /** Polls until the node has recovered from its fault. @throws Error that says only why it has not. */
  async #awaitRecovery(
    nodeId: number,
    limits: Pick<Wait, "timeoutMs" | "signal">,
    poll: () => Promise<unknown>,
  ): Promise<void> {
    let lastError: unknown;
    const noteError = (error: unknown) => {
      lastError = error;
    };
    await waitFor({ what: `node ${nodeId}`, pollMs: POLL_MS, ...limits }, () => poll().catch(noteError)).catch(() => {
      limits.signal?.throwIfAborted();
      // The client blames a silent node on TLS settings, but these have already worked.
      const hasResponded =
        lastError instanceof NotLiveError || (lastError instanceof ClientError && lastError.code === "REFUSED");
      throw hasResponded ? lastError : new Error(`it does not respond at ${formatAddress(this.address(nodeId))}`);
    });
    this.#nodes.get(nodeId)!.fault = undefined;
  }
}
