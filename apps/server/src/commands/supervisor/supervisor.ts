import { setTimeout as sleep } from "node:timers/promises";
import { nodeClock } from "@chronik/common";
import type { ReadyMessage } from "../../node/ready-message.ts";
import { EXIT_CODES } from "./exit-codes.ts";
import { type NodeExit, NodeProcess } from "./node-process.ts";
import { RestartPause, type RestartPauseOptions } from "./restart-pause.ts";

type Command = readonly [string, ...string[]];

export interface SupervisorOptions {
  /** The command line of each node, by node id. */
  readonly commands: ReadonlyMap<number, Command>;
  /**
   * Formats the line that is printed once every running node is ready. With `restarts`, it waits until every node has
   * been ready once.
   */
  readonly readyLine: (bootstrapServers: readonly string[]) => string;
  readonly print: (line: string) => void;
  /** Prints a node's output line. Default: prefixed with the node id in brackets. */
  readonly printNodeLine?: (nodeId: number, line: string) => void;
  /** How long nodes may take to stop. */
  readonly stopMsMax: number;
  /** Restart nodes that exit, with this backoff. Default: they stay down and the others keep running. */
  readonly restarts?: RestartPauseOptions;
  /** The node to stop last, because the others need it to hand over their leaderships. Default: all stop together. */
  readonly lastToStop?: number;
}

/** A node whose invalid configuration caused all nodes to be stopped. */
export interface Misconfigured {
  readonly nodeId: number;
  /** Its error output. */
  readonly stderrTail: readonly string[];
}

/** Runs several nodes as child processes: forwards their output, optionally restarts them, and stops them together. */
export class Supervisor {
  readonly #options: SupervisorOptions;
  /** The most recent process of each node. */
  readonly #nodes = new Map<number, NodeProcess>();
  /** The addresses of each node that has been ready. */
  readonly #ready = new Map<number, ReadyMessage>();
  readonly #stopping = new AbortController();
  #allClean = true;
  #hasReportedReady = false;
  #misconfigured: Misconfigured | null = null;

  constructor(options: SupervisorOptions) {
    this.#options = options;
  }

  /** Set only if `restarts` is enabled. */
  get misconfigured(): Misconfigured | null {
    return this.#misconfigured;
  }

  /** Starts the nodes and resolves when all have exited. The result is true after a requested, clean shutdown. */
  async run(): Promise<boolean> {
    await Promise.all(Array.from(this.#options.commands, ([nodeId, command]) => this.#supervise(nodeId, command)));
    return this.#isStopping && this.#allClean;
  }

  /** Asks every node to stop, and kills those that do not exit within `stopMsMax`. */
  async stop(): Promise<void> {
    if (this.#isStopping) return;
    this.#stopping.abort();
    const { lastToStop } = this.#options;
    const nodes = [...this.#nodes.values()];
    await this.#stop(nodes.filter(({ nodeId }) => nodeId !== lastToStop));
    await this.#stop(nodes.filter(({ nodeId }) => nodeId === lastToStop));
  }

  /** Kills every node. */
  kill(): void {
    this.#stopping.abort();
    this.#allClean = false;
    for (const node of this.#nodes.values()) node.kill();
  }

  get #isStopping(): boolean {
    return this.#stopping.signal.aborted;
  }

  async #stop(nodes: readonly NodeProcess[]): Promise<void> {
    for (const node of nodes) node.stop();
    const { stopMsMax, print } = this.#options;
    const deadline = setTimeout(() => {
      for (const node of nodes.filter((each) => each.isRunning)) {
        print(`node ${node.nodeId} did not stop within ${stopMsMax / 1000} s; killing it`);
        node.kill();
      }
    }, stopMsMax);
    await Promise.all(nodes.map((node) => node.ended));
    clearTimeout(deadline);
  }

  /** Runs a node, restarting it as configured. */
  async #supervise(nodeId: number, command: Command): Promise<void> {
    const { restarts } = this.#options;
    const pause = restarts && new RestartPause(restarts);
    while (!this.#isStopping) {
      const startMs = nodeClock.monotonicMs();
      const end = await this.#runOnce(nodeId, command);
      if (this.#isStopping || pause === undefined) this.#allClean &&= end.code === 0;
      if (this.#isStopping) return;
      const pauseMs =
        pause === undefined ? null : this.#pauseAfter(nodeId, end, pause, nodeClock.monotonicMs() - startMs);
      this.#reportExit(nodeId, end, pauseMs);
      if (pauseMs === null) return;
      await sleep(pauseMs, undefined, { signal: this.#stopping.signal }).catch(() => {});
    }
  }

  async #runOnce(nodeId: number, command: Command): Promise<NodeExit> {
    const { print, printNodeLine = (id, line) => print(`[${id}] ${line}`) } = this.#options;
    const onLine = (line: string) => printNodeLine(nodeId, line);
    const onReady = (addresses: ReadyMessage) => {
      this.#ready.set(nodeId, addresses);
      this.#reportReady();
    };
    const node = new NodeProcess({ nodeId, command, onLine, onReady });
    this.#nodes.set(nodeId, node);
    return node.ended;
  }

  /** Returns the restart delay, or null if the node must not be restarted. */
  #pauseAfter(nodeId: number, { code, stderrTail }: NodeExit, pause: RestartPause, ranMs: number): number | null {
    if (code === EXIT_CODES.removed) return null;
    // If the node has been ready before, the problem may be transient.
    if (code !== EXIT_CODES.misconfigured || this.#ready.has(nodeId)) return pause.after(ranMs);
    this.#misconfigured ??= { nodeId, stderrTail };
    void this.stop();
    return null;
  }

  #reportExit(nodeId: number, { description }: NodeExit, pauseMs: number | null): void {
    const running = this.#running().filter((node) => node.nodeId !== nodeId);
    const ids = running.map((node) => node.nodeId).sort((a, b) => a - b);
    const others = ids.length === 0 ? "no node is left" : `still running: ${ids.join(", ")}`;
    const early = this.#ready.has(nodeId) ? "" : " before it was ready";
    const restart = pauseMs === null ? "" : ` and restarts in ${pauseMs / 1000} s`;
    this.#options.print(`node ${nodeId} exited${early} (${description})${restart}; ${others}`);
    this.#reportReady();
  }

  #reportReady(): void {
    const { commands, restarts, print, readyLine } = this.#options;
    const awaited = restarts === undefined ? this.#running().map(({ nodeId }) => nodeId) : [...commands.keys()];
    if (this.#hasReportedReady || awaited.length === 0 || !awaited.every((nodeId) => this.#ready.has(nodeId))) return;
    this.#hasReportedReady = true;
    const ready = awaited.map((nodeId) => this.#ready.get(nodeId)!);
    // Every node's console shows the whole cluster.
    const url = ready[0]!.adminUrl;
    if (url) print(`console: ${url}`);
    const registries = ready.flatMap(({ schemaRegistryUrl }) => schemaRegistryUrl ?? []);
    const others = registries.length > 1 ? ` (also ${registries.slice(1).join(", ")})` : "";
    if (registries.length > 0) print(`schema registry: ${registries[0]}${others}`);
    print(readyLine(ready.map(({ bootstrapServers }) => bootstrapServers)));
  }

  #running(): NodeProcess[] {
    return [...this.#nodes.values()].filter((node) => node.isRunning);
  }
}
