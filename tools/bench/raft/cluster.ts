/** Three node processes of one system, and a fourth on demand. */
import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { findFreePorts } from "../../../packages/chaos-cli/src/free-ports.ts";
import { NodeProcess } from "../../raft-node/node-process.ts";
import { until } from "../../raft-node/until.ts";
import { CountingProxy } from "./counting-proxy.ts";
import type { BenchNode, Status } from "./protocol.ts";

const INITIAL_IDS = [1, 2, 3];
const ADDED_ID = 4;

export type BenchProcess = NodeProcess<BenchNode>;

export interface System {
  readonly name: string;
  /** Starts a program that implements `BenchNode`. */
  readonly command: readonly string[];
}

export interface ClusterOptions {
  readonly directory: string;
  readonly signal: AbortSignal;
  readonly automaticSnapshots?: boolean;
  /** Routes every connection between the nodes through `Cluster.proxy`. */
  readonly isProxied?: boolean;
}

export class Cluster {
  readonly proxy = new CountingProxy();
  readonly signal: AbortSignal;
  readonly #nodes: BenchProcess[] = [];
  readonly #system: System;
  readonly #options: ClusterOptions;
  readonly #firstPort: number;

  private constructor(system: System, options: ClusterOptions, firstPort: number) {
    this.#system = system;
    this.#options = options;
    this.#firstPort = firstPort;
    this.signal = options.signal;
  }

  /** Runs `work` on a new cluster. Its data and logs are deleted unless `work` fails. */
  static async run<Result>(
    system: System,
    options: ClusterOptions,
    work: (cluster: Cluster) => Promise<Result>,
  ): Promise<Result> {
    const directory = mkdtempSync(join(options.directory, "cluster-"));
    const cluster = new Cluster(system, { ...options, directory }, await findFreePorts(2 * ADDED_ID));
    const result = await cluster
      .#start()
      .then(() => work(cluster))
      .finally(() => cluster.#stop());
    rmSync(directory, { recursive: true });
    return result;
  }

  statuses(): Promise<Status[]> {
    return Promise.all(this.#nodes.map((node) => node.call("status")));
  }

  leader(): Promise<BenchProcess> {
    return until(`a leader of ${this.#system.name}`, this.signal, async () => {
      const statuses = await this.statuses();
      return this.#nodes.find((_, index) => statuses[index]!.isLeader);
    });
  }

  /** Starts a node that is not a member yet. */
  async startFourthNode(): Promise<{ node: BenchProcess; id: number; address: string }> {
    return { node: await this.#startNode(ADDED_ID), id: ADDED_ID, address: this.#advertisedAddress(ADDED_ID) };
  }

  async #start(): Promise<void> {
    const bootstrap = Object.fromEntries(INITIAL_IDS.map((id) => [id, this.#advertisedAddress(id)]));
    if (this.#options.isProxied) {
      for (const id of [...INITIAL_IDS, ADDED_ID]) await this.proxy.forward(this.#proxyPort(id), this.#port(id));
    }
    await Promise.all(INITIAL_IDS.map((id) => this.#startNode(id, bootstrap)));
    await this.leader();
  }

  async #startNode(id: number, bootstrap?: Record<number, string>): Promise<BenchProcess> {
    const directory = join(this.#options.directory, `node-${id}`);
    const name = `node ${id} of ${this.#system.name}`;
    const node = new NodeProcess<BenchNode>(name, this.#system.command, `${directory}.log`);
    this.#nodes.push(node);
    await node.call("open", {
      id,
      directory,
      listenAddress: `127.0.0.1:${this.#port(id)}`,
      advertisedAddress: this.#advertisedAddress(id),
      automaticSnapshots: this.#options.automaticSnapshots ?? false,
      ...(bootstrap && { bootstrap }),
    });
    return node;
  }

  async #stop(): Promise<void> {
    this.proxy.close();
    await Promise.all(this.#nodes.map((node) => node.kill()));
  }

  #port(id: number): number {
    return this.#firstPort + id - 1;
  }

  #proxyPort(id: number): number {
    return this.#port(id) + ADDED_ID;
  }

  #advertisedAddress(id: number): string {
    return `127.0.0.1:${this.#options.isProxied ? this.#proxyPort(id) : this.#port(id)}`;
  }
}
