/** The node processes of one Raft group. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { findFreePorts } from "../../packages/chaos-cli/src/free-ports.ts";
import { type Methods, NodeProcess } from "./node-process.ts";

const HOST = "127.0.0.1";

/** The options of `openRaftNode` that place a node in its group. */
export interface MemberOptions {
  readonly id: number;
  readonly directory: string;
  /** The address that other nodes connect to, which may be that of a proxy. */
  readonly address: string;
  readonly listen: string;
  /** Absent on a node that will be added. */
  readonly bootstrap?: Readonly<Record<number, string>>;
}

export interface Member<Api extends Methods<Api>> {
  /** Every start of the node has the same options. */
  readonly options: MemberOptions;
  /** The latest process that has opened the node. */
  process: NodeProcess<Api>;
}

export interface ClusterOptions<Api extends Methods<Api>> {
  /** Starts a program that implements `Api`. */
  readonly command: readonly string[];
  /** Makes a new process open its node. */
  readonly open: (process: NodeProcess<Api>, options: MemberOptions) => Promise<void>;
  /** Starts a proxy in front of a node's port, and returns the proxy's port. Default: nodes connect directly. */
  readonly startProxy?: ((port: number) => Promise<number>) | undefined;
  /** An existing directory for the nodes' data and logs. */
  readonly directory: string;
  readonly signal: AbortSignal;
}

export class RaftCluster<Api extends Methods<Api>> implements AsyncDisposable {
  /** Includes the nodes that are down, joining or leaving. */
  readonly members: Member<Api>[] = [];
  /** Aborts when the run is interrupted, when a process exits without being killed, and at disposal. */
  readonly signal: AbortSignal;
  readonly #failure = new AbortController();
  readonly #options: ClusterOptions<Api>;
  readonly #processes: NodeProcess<Api>[] = [];
  readonly #ports: number[] = [];

  constructor(options: ClusterOptions<Api>) {
    this.#options = options;
    this.signal = AbortSignal.any([options.signal, this.#failure.signal]);
  }

  /** Starts three initial voters. */
  async bootstrap(): Promise<void> {
    const initial = [await this.#allocate(), await this.#allocate(), await this.#allocate()];
    const bootstrap = Object.fromEntries(initial.map(({ id, address }) => [id, address]));
    const start = async (options: MemberOptions) => ({ options, process: await this.#open(options) });
    this.members.push(...(await Promise.all(initial.map((options) => start({ ...options, bootstrap })))));
  }

  /** Starts a node with a new id, which the caller must add to the group. */
  async startNewNode(): Promise<Member<Api>> {
    const options = await this.#allocate();
    const member = { options, process: await this.#open(options) };
    this.members.push(member);
    return member;
  }

  async restart(member: Member<Api>): Promise<void> {
    member.process = await this.#open(member.options);
  }

  async destroyDisk(member: Member<Api>): Promise<void> {
    await member.process.kill();
    rmSync(member.options.directory, { recursive: true });
  }

  /** Deletes a node that was removed from the group. */
  async discard(member: Member<Api>): Promise<void> {
    this.members.splice(this.members.indexOf(member), 1);
    await this.destroyDisk(member);
  }

  /** Kills all processes. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#failure.abort(new Error("the cluster has stopped"));
    await Promise.all(this.#processes.map((node) => node.kill()));
  }

  async #allocate(): Promise<MemberOptions> {
    const port = await findFreePorts(1, this.#ports);
    const id = this.#ports.push(port);
    const advertisedPort = (await this.#options.startProxy?.(port)) ?? port;
    const directory = join(this.#options.directory, `node-${id}`);
    return { id, directory, address: `${HOST}:${advertisedPort}`, listen: `${HOST}:${port}` };
  }

  async #open(options: MemberOptions): Promise<NodeProcess<Api>> {
    this.signal.throwIfAborted();
    const name = `node ${options.id}`;
    const logFile = `${options.directory}.log`;
    const node = new NodeProcess<Api>(name, this.#options.command, logFile);
    this.#processes.push(node);
    void node.exited.then((status) => {
      if (status !== "SIGKILL") this.#failure.abort(new Error(`${name} exited with ${status}; see ${logFile}`));
    });
    await this.#options.open(node, options);
    return node;
  }
}
